#include "raftd/listener/connection_router.h"

#include <algorithm>
#include <array>
#include <boost/asio/steady_timer.hpp>
#include <memory>
#include <optional>
#include <string>
#include <tuple>
#include <utility>

#include "raftd/listener/acceptor.h"

namespace raft::service {
namespace {

// Kept alive by its pending waits. The socket closes when none is left.
class UnroutedConnection : public std::enable_shared_from_this<UnroutedConnection> {
 public:
  using Socket = boost::asio::ip::tcp::socket;

  UnroutedConnection(Socket socket, std::chrono::milliseconds timeout, RouteHandler handler)
      : socket_(std::move(socket)),
        timer_(socket_.get_executor()),
        deadline_(std::chrono::steady_clock::now() + timeout),
        handler_(std::move(handler)) {}

  void wait_for_first_byte() {
    timer_.expires_at(deadline_);
    timer_.async_wait([self = shared_from_this()](boost::system::error_code canceled) {
      if (!canceled) std::ignore = self->socket_.close(canceled);
    });
    socket_.async_wait(Socket::wait_read,
                       [self = shared_from_this()](boost::system::error_code error) {
                         self->timer_.cancel();
                         if (!error) self->peek();
                       });
  }

 private:
  void peek() {
    std::array<char, max_detection_bytes> bytes;
    boost::system::error_code error;
    std::ignore = socket_.non_blocking(true, error);
    const std::size_t size =
        socket_.receive(boost::asio::buffer(bytes), Socket::message_peek, error);
    if (error && error != boost::asio::error::would_block) return;
    if (const auto protocol = detect_protocol({bytes.data(), size})) {
      return handler_(std::move(socket_), *protocol);
    }
    if (std::chrono::steady_clock::now() < deadline_) peek_later();
  }

  // The unread bytes keep the socket readable, so waiting on it would spin.
  void peek_later() {
    timer_.expires_after(delay_);
    delay_ = std::min(2 * delay_, std::chrono::milliseconds(500));
    timer_.async_wait([self = shared_from_this()](boost::system::error_code) { self->peek(); });
  }

  Socket socket_;
  boost::asio::steady_timer timer_;
  std::chrono::steady_clock::time_point deadline_;
  std::chrono::milliseconds delay_{1};
  RouteHandler handler_;
};

// Kept alive in the same way.
class UnroutedTlsConnection : public std::enable_shared_from_this<UnroutedTlsConnection> {
 public:
  using Socket = boost::asio::ip::tcp::socket;

  UnroutedTlsConnection(Socket socket, const TlsPolicy& policy, Http2 http2,
                        TlsRouteHandler handler)
      : socket_(std::move(socket)),
        timer_(socket_.get_executor()),
        policy_(policy),
        http2_(http2),
        handler_(std::move(handler)) {}

  void start(std::chrono::milliseconds timeout) {
    const auto self = shared_from_this();
    timer_.expires_after(timeout);
    timer_.async_wait([self](boost::system::error_code error) {
      if (error) return;
      self->expired_ = true;
      std::ignore = self->socket_.cancel(error);
    });
    boost::system::error_code ignored;
    std::ignore = socket_.set_option(boost::asio::ip::tcp::no_delay(true), ignored);
    async_tls(
        socket_, [self] { return self->advance(); },
        [self](boost::system::error_code, std::size_t) { self->finish(); });
  }

 private:
  using Status = TlsStream::Status;

  TlsStream::Result advance() {
    if (expired_) return {Status::ended};
    // A silent connection should not cost the memory of a handshake.
    if (!std::exchange(waited_, true)) return {Status::wants_read};
    if (!tls_) {
      const int file = socket_.native_handle();
      tls_ = std::make_unique<TlsStream>(policy_.context(), file, caller_name(file), http2_);
    }
    if (!protocol_) {
      if (const auto result = tls_->handshake(); result.status != Status::done) return result;
      protocol_ = tls_->protocol() == "h2" ? ClientProtocol::grpc : ClientProtocol::http;
      if (!tls_->protocol().empty()) return {};
    }
    while (!detect_protocol(first_bytes_)) {
      std::array<char, max_detection_bytes> bytes = {};
      const auto result = tls_->read(bytes);
      if (result.status != Status::done) return result;
      first_bytes_.append(bytes.data(), result.bytes);
    }
    protocol_ = detect_protocol(first_bytes_);
    return {};
  }

  void finish() {
    timer_.cancel();
    if (!protocol_) return;
    tls_->put_back(first_bytes_);
    handler_(std::move(socket_), std::move(tls_), *protocol_);
  }

  Socket socket_;
  boost::asio::steady_timer timer_;
  const TlsPolicy& policy_;
  Http2 http2_;
  TlsRouteHandler handler_;
  std::unique_ptr<TlsStream> tls_;
  bool waited_ = false;
  bool expired_ = false;
  std::optional<ClientProtocol> protocol_;  // the best guess, once the handshake is complete
  std::string first_bytes_;
};

}  // namespace

void route_connection(boost::asio::ip::tcp::socket socket, std::chrono::milliseconds timeout,
                      RouteHandler handler) {
  std::make_shared<UnroutedConnection>(std::move(socket), timeout, std::move(handler))
      ->wait_for_first_byte();
}

void route_tls_connection(boost::asio::ip::tcp::socket socket, const TlsPolicy& policy, Http2 http2,
                          std::chrono::milliseconds timeout, TlsRouteHandler handler) {
  std::make_shared<UnroutedTlsConnection>(std::move(socket), policy, http2, std::move(handler))
      ->start(timeout);
}

}  // namespace raft::service
