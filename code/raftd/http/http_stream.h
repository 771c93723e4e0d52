#pragma once
/// @file
/// A connection over which HTTP is spoken, encrypted or not. To its user both are one type, so
/// that what reads and writes is compiled once.

#include <algorithm>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/context.hpp>
#include <memory>
#include <string>
#include <utility>

#include "raftd/listener/acceptor.h"
#include "raftd/tls/tls_stream.h"

namespace raft::service {

/// An AsyncReadStream and AsyncWriteStream of Boost.Asio.
class HttpStream {
 public:
  using executor_type = boost::asio::ip::tcp::socket::executor_type;
  using Tls = std::shared_ptr<boost::asio::ssl::context>;

  /// @param tls  how to encrypt it; null: not at all
  HttpStream(boost::asio::ip::tcp::socket socket, const Tls& tls) : tcp_(std::move(socket)) {
    if (!tls) return;
    const int file = tcp_.native_handle();
    tls_ = std::make_unique<TlsStream>(TlsContext(tls, tls->native_handle()), file,
                                       caller_name(file), Http2::never);
  }
  /// Continues a TLS connection that another listener has started on the same socket.
  void adopt(std::unique_ptr<TlsStream> tls) { tls_ = std::move(tls); }

  executor_type get_executor() { return tcp_.get_executor(); }
  boost::asio::ip::tcp::socket& socket() { return tcp_; }
  bool has_certificate() const { return tls_ && tls_->has_certificate(); }

  /// Both sides agree on keys, if it is to be encrypted; then `begun` hears whether they could.
  template <class Begun>
  void handshake(Begun begun) {
    if (!tls_) return begun(boost::system::error_code());
    async_tls(
        tcp_, [this] { return tls_->handshake(); },
        [then = std::move(begun)](boost::system::error_code error, std::size_t) mutable {
          then(error);
        });
  }
  template <class Buffers, class Handler>
  void async_read_some(const Buffers& buffers, Handler&& handler) {
    if (!tls_) return tcp_.async_read_some(buffers, std::forward<Handler>(handler));
    const boost::asio::mutable_buffer first = *boost::asio::buffer_sequence_begin(buffers);
    async_tls(
        tcp_,
        [this, first] { return tls_->read({static_cast<char*>(first.data()), first.size()}); },
        std::forward<Handler>(handler));
  }
  template <class Buffers, class Handler>
  void async_write_some(const Buffers& buffers, Handler&& handler) {
    if (!tls_) return tcp_.async_write_some(buffers, std::forward<Handler>(handler));
    // Joining the buffers puts a header and a short body into one record.
    std::string record(std::min<std::size_t>(boost::asio::buffer_size(buffers), 16 << 10), '\0');
    boost::asio::buffer_copy(boost::asio::buffer(record), buffers);
    async_tls(
        tcp_, [this, bytes = std::move(record)] { return tls_->write(bytes); },
        std::forward<Handler>(handler));
  }

  /// Ends the output and calls `done`. With TLS it sends close_notify, by which a client can tell a
  /// complete response from a truncated one.
  template <class Done>
  void shutdown(Done done) {
    auto finish = [this, then = std::move(done)](boost::system::error_code error,
                                                 std::size_t) mutable {
      tcp_.shutdown(boost::asio::ip::tcp::socket::shutdown_send, error);
      then();
    };
    if (!tls_) return finish({}, 0);
    async_tls(tcp_, [this] { return tls_->shutdown(); }, std::move(finish));
  }
  void close() {
    boost::system::error_code ignored;
    tcp_.close(ignored);
  }

 private:
  boost::asio::ip::tcp::socket tcp_;
  std::unique_ptr<TlsStream> tls_;
};

}  // namespace raft::service
