#include "raftd/http2/first_request.h"

#include <grpcpp/grpcpp.h>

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

#include "raftd/http2/frames.h"
#include "raftd/http2/request_scanner.h"

namespace raft::service {
namespace {

// Most gRPC clients send no request before the server's SETTINGS frame, so this class sends one.
// gRPC does not expect the acknowledgment, which is therefore left out of the bytes that it gets.
// Kept alive by its pending waits.
class FirstRequest : public std::enable_shared_from_this<FirstRequest> {
 public:
  using Socket = boost::asio::ip::tcp::socket;

  FirstRequest(Socket socket, std::uint32_t max_streams, Http2Handler handler)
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

  // Until gRPC has the connection, the client's own SETTINGS frame is not acknowledged.
  static constexpr std::chrono::seconds request_timeout{5};
  static constexpr std::chrono::seconds ack_timeout{1};
  // Newer versions of gRPC close a connection after an acknowledgment that they do not expect.
  static constexpr bool must_wait_for_ack = GRPC_CPP_VERSION_MINOR > 51;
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
    if (decided_ && (!must_wait_for_ack || !awaits_ack_ || has_resets_)) return finish();
    if (!decided_ && has_settings_) send_settings();
    socket_.async_wait(Socket::wait_read, [self = shared_from_this()](boost::system::error_code) {
      if (!self->finished_) self->read();
    });
  }

  void inspect(std::string_view bytes) {
    received_ += bytes;
    frames_.read(bytes, [&](const http2::FrameHeader& frame, std::size_t, std::string_view part) {
      has_frames_ = true;
      has_resets_ = has_resets_ || frame.type == FrameType::rst_stream;
      if (!has_settings_) return add_settings(frame, part);
      needs_grpc_ = needs_grpc_ || !can_wait(frame.type);
      const bool is_ack =
          frame.type == FrameType::settings && frame.has(http2::ack_flag) && frame.length == 0;
      if (!is_ack || !std::exchange(awaits_ack_, false)) return;
      const std::size_t rest = bytes.size() - static_cast<std::size_t>(part.data() - bytes.data());
      received_.erase(received_.size() - rest - http2::frame_header_bytes,
                      http2::frame_header_bytes);
    });
    const auto requests = requests_.scan(bytes);
    if (!requests.empty()) decide(requests.front().is_grpc && requests.front().has_grpc_agent);
    if (needs_grpc_) decide(false);
  }

  void add_settings(const http2::FrameHeader& frame, std::string_view part) {
    if (frame.type != FrameType::settings) return decide(false);
    settings_ += part;
    has_settings_ = settings_.size() == frame.length;
    if (!has_settings_) return;
    if (const auto known = http2::are_settings_of_grpc_library(settings_)) decide(*known);
  }

  // Any other frame is a ping, which needs a prompt reply, or an error for gRPC to report.
  static bool can_wait(FrameType type) {
    return type == FrameType::settings || type == FrameType::window_update ||
           type == FrameType::priority || type == FrameType::headers ||
           type == FrameType::continuation;
  }

  // The first decision counts.
  void decide(bool is_grpc_library) {
    if (std::exchange(decided_, true)) return;
    is_grpc_library_ = is_grpc_library;
    finish_after(ack_timeout);
  }

  void send_settings() {
    if (std::exchange(sent_settings_, true)) return;
    awaits_ack_ = true;
    const std::string max_concurrent_streams{0, 3};
    const std::string frame = http2::encode_frame(
        FrameType::settings, 0, 0, max_concurrent_streams + http2::big_endian(max_streams_));
    // A new socket has room for these few bytes. After an error, the next read fails too.
    boost::system::error_code ignored;
    socket_.write_some(boost::asio::buffer(frame), ignored);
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
    if (has_frames_) handler_(std::move(socket_), std::move(received_), is_grpc_library_);
  }

  Socket socket_;
  boost::asio::steady_timer timer_;
  std::uint32_t max_streams_;
  Http2Handler handler_;
  std::string received_;
  http2::RequestScanner requests_;
  http2::FrameReader frames_{http2::preface_bytes};
  std::string settings_;  // the payload of the client's first frame
  bool has_settings_ = false;
  bool decided_ = false;
  bool is_grpc_library_ = false;
  bool needs_grpc_ = false;  // to reply to a frame
  bool has_frames_ = false;
  bool has_resets_ = false;
  bool sent_settings_ = false;
  bool awaits_ack_ = false;
  bool finished_ = false;
};

}  // namespace

void check_first_request(boost::asio::ip::tcp::socket socket, std::uint32_t max_streams,
                         Http2Handler handler) {
  std::make_shared<FirstRequest>(std::move(socket), max_streams, std::move(handler))->start();
}

}  // namespace raft::service
