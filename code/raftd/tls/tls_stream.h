#pragma once
/// @file
/// The server's end of a client's TLS connection. Unlike Asio's stream, it can move to another
/// thread after the handshake, when the client's protocol is known.

#include <boost/asio/error.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "raftd/tls/tls_context.h"

namespace raft::service {

/// No function blocks. Use it from one thread at a time, and only while its socket is open.
class TlsStream {
 public:
  enum class Status : std::uint8_t {
    done,
    wants_read,   ///< repeat the call when the socket is readable
    wants_write,  ///< repeat the call when the socket is writable
    ended,        ///< the client sends nothing more, but may still read
    failed,
  };
  struct Result {
    Status status = Status::done;
    std::size_t bytes = 0;  ///< 0 unless `done`
  };

  /// @param socket  connected; the caller keeps owning it
  /// @param client  its address, for the log
  TlsStream(TlsContext context, int socket, std::string client, Http2 http2);
  TlsStream(const TlsStream&) = delete;
  TlsStream& operator=(const TlsStream&) = delete;

  /// Logs the reason if it fails, unless the client has only disconnected.
  Result handshake();
  Result read(std::span<char> buffer);
  /// May take only some of the bytes. A repeated call must begin with the same ones.
  Result write(std::string_view bytes);
  /// Sends close_notify.
  Result shutdown();

  /// Makes read() return these bytes first.
  void put_back(std::string_view bytes) { unread_.insert(0, bytes); }
  /// Whether read() may have a result although the socket is not readable.
  bool has_input() const;
  /// The protocol from ALPN, or an empty string.
  std::string_view protocol() const;
  /// Whether the client has presented a certificate, which the handshake has verified.
  bool has_certificate() const;
  /// The common name in the client's verified certificate, or an empty string.
  std::string common_name() const;

 private:
  struct SocketBio;

  void begin_call();
  Status status_of(int result) const;

  TlsContext context_;
  int socket_;
  std::string client_;
  std::string unread_;
  Status input_ = Status::done;  // `ended` or `failed` once nothing more can be read
  int reads_left_ = 0;           // system calls, in this call
  bool at_eof_ = false;
  std::unique_ptr<SSL, void (*)(SSL*)> ssl_;
};

/// Repeats `step`, which returns a TlsStream::Result, until it no longer has to wait for `socket`.
/// Then calls `done(error, bytes)`, never from within this call. The error for `ended` is `eof`.
template <class Step, class Done>
void async_tls(boost::asio::ip::tcp::socket& socket, Step step, Done done) {
  using Socket = boost::asio::ip::tcp::socket;
  using Status = TlsStream::Status;
  const TlsStream::Result result = socket.is_open() ? step() : TlsStream::Result{Status::failed};
  if (result.status == Status::wants_read || result.status == Status::wants_write) {
    return socket.async_wait(
        result.status == Status::wants_read ? Socket::wait_read : Socket::wait_write,
        [&socket, again = std::move(step),
         then = std::move(done)](boost::system::error_code error) mutable {
          if (error) return then(error, std::size_t{0});
          async_tls(socket, std::move(again), std::move(then));
        });
  }
  boost::system::error_code error;
  if (result.status == Status::ended) error = boost::asio::error::eof;
  if (result.status == Status::failed) error = boost::asio::error::connection_aborted;
  boost::asio::post(
      socket.get_executor(),
      [then = std::move(done), error, bytes = result.bytes]() mutable { then(error, bytes); });
}

}  // namespace raft::service
