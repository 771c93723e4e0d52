#include "raftd/tls/tls_stream.h"

#include <openssl/err.h>
#include <openssl/ssl.h>
#include <sys/socket.h>

#include <cerrno>

#include "raft/core/ensure.h"
#include "raft/transport/tls_context.h"
#include "raftd/tls/caller_rules.h"
#include "raftd/tls/tls_policy.h"

namespace raft::service {

// OpenSSL's own socket BIO raises SIGPIPE. It also keeps reading for as long as a client sends
// records without data, which would starve the thread's other connections.
struct TlsStream::SocketBio {
  static constexpr int max_reads_per_call = 8;

  static TlsStream& owner(BIO* bio) { return *static_cast<TlsStream*>(BIO_get_data(bio)); }
  static bool would_block() { return errno == EAGAIN || errno == EINTR; }

  static int read(BIO* bio, char* buffer, int size) {
    TlsStream& stream = owner(bio);
    BIO_clear_retry_flags(bio);
    if (stream.reads_left_-- <= 0) {
      BIO_set_retry_read(bio);
      return -1;
    }
    const ssize_t count =
        ::recv(stream.socket_, buffer, static_cast<std::size_t>(size), MSG_DONTWAIT);
    if (count < 0 && would_block()) BIO_set_retry_read(bio);
    stream.at_eof_ = count == 0;
    return static_cast<int>(count);
  }

  static int write(BIO* bio, const char* bytes, int size) {
    BIO_clear_retry_flags(bio);
    const ssize_t count = ::send(owner(bio).socket_, bytes, static_cast<std::size_t>(size),
                                 MSG_DONTWAIT | MSG_NOSIGNAL);
    if (count < 0 && would_block()) BIO_set_retry_write(bio);
    return static_cast<int>(count);
  }

  static long control(BIO* bio, int command, long, void*) {
    return command == BIO_CTRL_FLUSH || (command == BIO_CTRL_EOF && owner(bio).at_eof_) ? 1 : 0;
  }

  static const BIO_METHOD* method() {
    static const BIO_METHOD* const shared = [] {
      BIO_METHOD* const made = BIO_meth_new(BIO_get_new_index() | BIO_TYPE_SOURCE_SINK, "raftd");
      BIO_meth_set_read(made, read);
      BIO_meth_set_write(made, write);
      BIO_meth_set_ctrl(made, control);
      return made;
    }();
    return shared;
  }
};

TlsStream::TlsStream(TlsContext context, int socket, std::string client, Http2 http2)
    : context_(std::move(context)),
      socket_(socket),
      client_(std::move(client)),
      ssl_(SSL_new(context_.get()), SSL_free) {
  BIO* const bio = BIO_new(SocketBio::method());
  ensure(ssl_ != nullptr && bio != nullptr, "memory for a TLS connection");
  BIO_set_data(bio, this);
  BIO_set_init(bio, 1);
  SSL* const ssl = ssl_.get();
  SSL_set_bio(ssl, bio, bio);
  SSL_set_accept_state(ssl);
  SSL_set_read_ahead(ssl, 1);
  SSL_set_mode(ssl, SSL_MODE_ENABLE_PARTIAL_WRITE | SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER |
                        SSL_MODE_RELEASE_BUFFERS);
  // A client may half-close without close_notify. HTTP's framing detects a truncated request.
  SSL_set_options(ssl, SSL_OP_IGNORE_UNEXPECTED_EOF);
  set_http2(*ssl, http2);
}

void TlsStream::begin_call() {
  ERR_clear_error();
  reads_left_ = SocketBio::max_reads_per_call;
}

TlsStream::Status TlsStream::status_of(int result) const {
  switch (SSL_get_error(ssl_.get(), result)) {
    case SSL_ERROR_NONE:
      return Status::done;
    case SSL_ERROR_WANT_READ:
      return Status::wants_read;
    case SSL_ERROR_WANT_WRITE:
      return Status::wants_write;
    case SSL_ERROR_ZERO_RETURN:
      return Status::ended;
    default:
      return Status::failed;
  }
}

TlsStream::Result TlsStream::handshake() {
  begin_call();
  const Status status = status_of(SSL_do_handshake(ssl_.get()));
  if (status == Status::failed && ERR_peek_error() != 0) {
    log_tls_failure(TlsSide::client, client_, net::take_tls_error());
  }
  return {status};
}

TlsStream::Result TlsStream::read(std::span<char> buffer) {
  std::size_t size = unread_.copy(buffer.data(), buffer.size());
  unread_.erase(0, size);
  Status status = input_;
  begin_call();
  // After a short record the socket is probably empty, so another system call would be wasted.
  for (bool more = size == 0; more && status == Status::done && size < buffer.size();) {
    std::size_t count = 0;
    status = status_of(SSL_read_ex(ssl_.get(), &buffer[size], buffer.size() - size, &count));
    size += count;
    more = count == SSL3_RT_MAX_PLAIN_LENGTH || SSL_has_pending(ssl_.get()) == 1;
  }
  if (status == Status::ended || status == Status::failed) input_ = status;
  return {size > 0 ? Status::done : status, size};
}

TlsStream::Result TlsStream::write(std::string_view bytes) {
  if (input_ == Status::failed) return {Status::failed};
  std::size_t size = 0;
  Status status = Status::done;
  begin_call();
  while (status == Status::done && size < bytes.size()) {
    std::size_t count = 0;
    status = status_of(SSL_write_ex(ssl_.get(), &bytes[size], bytes.size() - size, &count));
    size += count;
  }
  if (size > 0) return {Status::done, size};
  return {status == Status::ended ? Status::failed : status};
}

TlsStream::Result TlsStream::shutdown() {
  if (input_ == Status::failed) return {Status::failed};
  begin_call();
  const int result = SSL_shutdown(ssl_.get());
  return {result >= 0 ? Status::done : status_of(result)};
}

bool TlsStream::has_input() const {
  return !unread_.empty() || input_ != Status::done || SSL_has_pending(ssl_.get()) == 1;
}

std::string_view TlsStream::protocol() const {
  const unsigned char* name = nullptr;
  unsigned size = 0;
  SSL_get0_alpn_selected(ssl_.get(), &name, &size);
  return {reinterpret_cast<const char*>(name), size};
}

// A certificate is requested only if it will be verified.
bool TlsStream::has_certificate() const { return SSL_get0_peer_certificate(ssl_.get()) != nullptr; }

std::string TlsStream::common_name() const {
  X509* const certificate = SSL_get0_peer_certificate(ssl_.get());
  return certificate == nullptr ? "" : common_name_of(*certificate);
}

}  // namespace raft::service
