#include "service/http2/first_request.h"

#include <algorithm>
#include <array>
#include <boost/asio/steady_timer.hpp>
#include <chrono>
#include <cstddef>
#include <limits>
#include <memory>
#include <string_view>
#include <tuple>
#include <utility>

#include "service/http2/frames.h"
#include "service/http2/request_scanner.h"

namespace raft::service {
namespace {

// Most gRPC clients send no request before the server's SETTINGS frame, so this class sends one.
// gRPC does not expect the acknowledgment, which is therefore left out of the bytes that it gets.
// Kept alive by its pending waits.
class FirstRequest : public std::enable_shared_from_this<FirstRequest> {
 public:
  using Socket = boost::asio::ip::tcp::socket;

  FirstRequest(Socket socket, std::uint32_t max_streams, GrpcHandler handler)
      : socket_(std::move(socket)),
        timer_(socket_.get_executor()),
        max_streams_(std::min(max_streams, std::uint32_t{std::numeric_limits<int>::max()})),
        handler_(std::move(handler)) {}

  void start() {
    boost::system::error_code ignored;
    std::ignore = socket_.non_blocking(true, ignored);
    std::ignore = socket_.set_option(boost::asio::ip::tcp::no_delay(true), ignored);
    finish_after(request_timeout);
    read();
  }

 private:
  using FrameType = http2::FrameType;
  enum class Verdict : std::uint8_t { none, for_grpc, rejected };

  // Until gRPC has the connection, the client's own SETTINGS frame is not acknowledged.
  static constexpr std::chrono::seconds request_timeout{5};
  // For the client to acknowledge the SETTINGS frame, or to read the rejection.
  static constexpr std::chrono::seconds reply_timeout{1};
  // More than the initial flow control window and the headers of a request.
  static constexpr std::size_t max_bytes = std::size_t{80} << 10;

  void read() {
    std::array<char, std::size_t{16} << 10> buffer = {};
    boost::system::error_code error;
    const std::size_t size = socket_.read_some(boost::asio::buffer(buffer), error);
    if (error && error != boost::asio::error::would_block) return finish();
    inspect({buffer.data(), size});
    if (received_.size() >= max_bytes) return finish();
    // The detection of reset floods (listener/cancellations.h) needs to see resets as they arrive.
    if (verdict_ == Verdict::for_grpc && (!awaits_ack_ || has_resets_)) return finish();
    if (verdict_ == Verdict::none) send_settings();
    socket_.async_wait(Socket::wait_read, [self = shared_from_this()](boost::system::error_code) {
      if (!self->finished_) self->read();
    });
  }

  void inspect(std::string_view bytes) {
    received_ += bytes;
    if (verdict_ == Verdict::rejected) return;
    const auto requests = requests_.scan(bytes);
    if (verdict_ == Verdict::none && !requests.empty()) {
      if (!requests.front().is_grpc) return reject(requests.front().stream);
      decide(Verdict::for_grpc);
    }
    frames_.read(bytes, [&](const http2::FrameHeader& frame, std::size_t, std::string_view part) {
      has_frames_ = true;
      has_resets_ = has_resets_ || frame.type == FrameType::rst_stream;
      if (verdict_ == Verdict::none && !can_wait(frame.type)) decide(Verdict::for_grpc);
      const bool is_ack =
          frame.type == FrameType::settings && frame.has(http2::ack_flag) && frame.length == 0;
      if (!is_ack || !std::exchange(awaits_ack_, false)) return;
      const std::size_t rest = bytes.size() - static_cast<std::size_t>(part.data() - bytes.data());
      received_.erase(received_.size() - rest - http2::frame_header_bytes,
                      http2::frame_header_bytes);
    });
  }

  // Any other frame is a ping, which needs a prompt reply, or an error for gRPC to report.
  static bool can_wait(FrameType type) {
    return type == FrameType::settings || type == FrameType::window_update ||
           type == FrameType::priority || type == FrameType::headers ||
           type == FrameType::continuation;
  }

  void decide(Verdict verdict) {
    verdict_ = verdict;
    finish_after(reply_timeout);
  }

  // The socket stays open for a moment, because closing it with unread input would reset it.
  void reject(std::uint32_t stream) {
    decide(Verdict::rejected);
    send_settings();
    // In HPACK, these are ":status: 415" and "content-type: text/plain".
    constexpr std::string_view headers = "\010\003415\017\020\012text/plain";
    constexpr std::string_view body = "HTTP/2 serves only gRPC on this port. Use HTTP/1.1\n";
    constexpr std::uint32_t no_error = 0;
    send(http2::encode_frame(FrameType::settings, http2::ack_flag, 0) +
         http2::encode_frame(FrameType::headers, http2::end_headers_flag, stream, headers) +
         http2::encode_frame(FrameType::data, http2::end_stream_flag, stream, body) +
         http2::encode_frame(FrameType::goaway, 0, 0,
                             http2::big_endian(stream) + http2::big_endian(no_error)));
  }

  void send_settings() {
    if (std::exchange(sent_settings_, true)) return;
    awaits_ack_ = true;
    const std::string max_concurrent_streams{0, 3};
    send(http2::encode_frame(FrameType::settings, 0, 0,
                             max_concurrent_streams + http2::big_endian(max_streams_)));
  }

  // A new socket has room for these few bytes. After an error, the next read fails too.
  void send(const std::string& bytes) {
    boost::system::error_code ignored;
    socket_.write_some(boost::asio::buffer(bytes), ignored);
  }

  void finish_after(std::chrono::seconds timeout) {
    timer_.expires_after(timeout);
    timer_.async_wait([self = shared_from_this()](boost::system::error_code canceled) {
      if (!canceled) self->finish();
    });
  }

  void finish() {
    if (std::exchange(finished_, true)) return;
    timer_.cancel();
    boost::system::error_code ignored;
    std::ignore = socket_.cancel(ignored);
    if (verdict_ == Verdict::rejected || !has_frames_) return;
    handler_(std::move(socket_), std::move(received_));
  }

  Socket socket_;
  boost::asio::steady_timer timer_;
  std::uint32_t max_streams_;
  GrpcHandler handler_;
  std::string received_;
  http2::RequestScanner requests_;
  http2::FrameReader frames_{http2::preface_bytes};
  Verdict verdict_ = Verdict::none;
  bool has_frames_ = false;
  bool has_resets_ = false;
  bool sent_settings_ = false;
  bool awaits_ack_ = false;
  bool finished_ = false;
};

}  // namespace

void check_first_request(boost::asio::ip::tcp::socket socket, std::uint32_t max_streams,
                         GrpcHandler handler) {
  std::make_shared<FirstRequest>(std::move(socket), max_streams, std::move(handler))->start();
}

}  // namespace raft::service
