#include "connection.h"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <stdexcept>
#include <utility>

namespace raft::load {
namespace {

std::string varint(std::uint64_t value) {
  std::string bytes;
  for (; value >= 128; value >>= 7) bytes += static_cast<char>(value | 128);
  return bytes + static_cast<char>(value);
}

nghttp2_nv header(std::string_view name, std::string_view value) {
  const auto bytes = [](std::string_view text) {
    return reinterpret_cast<std::uint8_t*>(const_cast<char*>(text.data()));
  };
  return {bytes(name), bytes(value), name.size(), value.size(),
          NGHTTP2_NV_FLAG_NO_COPY_NAME | NGHTTP2_NV_FLAG_NO_COPY_VALUE};
}

std::string_view text(const std::uint8_t* bytes, std::size_t size) {
  return {reinterpret_cast<const char*>(bytes), size};
}

}  // namespace

int connected(const std::string& address) {
  const std::size_t colon = address.find(':');
  sockaddr_in to{};
  to.sin_family = AF_INET;
  to.sin_port = htons(static_cast<std::uint16_t>(std::stoi(address.substr(colon + 1))));
  inet_pton(AF_INET, address.substr(0, colon).c_str(), &to.sin_addr);
  const int made = ::socket(AF_INET, SOCK_STREAM, 0);
  if (::connect(made, reinterpret_cast<const sockaddr*>(&to), sizeof to) != 0) {
    throw std::runtime_error("nobody listens at " + address);
  }
  const int yes = 1;
  ::setsockopt(made, IPPROTO_TCP, TCP_NODELAY, &yes, sizeof yes);
  return made;
}

std::string field(unsigned number, std::uint64_t value) {
  return varint(number << 3) + varint(value);
}
std::string field(unsigned number, std::string_view bytes) {
  return varint(number << 3 | 2) + varint(bytes.size()) + std::string(bytes);
}

struct Connection::Callbacks {
  static Connection& of(void* user) { return *static_cast<Connection*>(user); }

  static ssize_t read(nghttp2_session*, std::int32_t, std::uint8_t* out, std::size_t most,
                      std::uint32_t* flags, nghttp2_data_source*, void* user) {
    Connection& me = of(user);
    const std::size_t size = std::min(most, me.asks_.size());
    if (size == 0) return NGHTTP2_ERR_DEFERRED;
    std::copy_n(me.asks_.begin(), size, out);
    me.asks_.erase(0, size);
    if (me.asks_.empty() && !me.goes_on_) *flags = NGHTTP2_DATA_FLAG_EOF;
    return static_cast<ssize_t>(size);
  }
  static int data(nghttp2_session*, std::uint8_t, std::int32_t, const std::uint8_t* bytes,
                  std::size_t size, void* user) {
    of(user).take(text(bytes, size));
    return 0;
  }
  static int header(nghttp2_session*, const nghttp2_frame*, const std::uint8_t* name,
                    std::size_t name_size, const std::uint8_t* value, std::size_t size,
                    std::uint8_t, void* user) {
    if (text(name, name_size) == "grpc-status") of(user).status_ = text(value, size);
    if (text(name, name_size) == "grpc-message") of(user).complaint_ = text(value, size);
    return 0;
  }
  static int closed(nghttp2_session*, std::int32_t, std::uint32_t, void* user) {
    of(user).ended_ = true;
    return 0;
  }
};

Connection::Connection(const std::string& address, bool tls)
    : address_(address), socket_(connected(address)) {
  if (tls) start_tls();
  nghttp2_session_callbacks* callbacks = nullptr;
  nghttp2_session_callbacks_new(&callbacks);
  nghttp2_session_callbacks_set_on_data_chunk_recv_callback(callbacks, Callbacks::data);
  nghttp2_session_callbacks_set_on_header_callback(callbacks, Callbacks::header);
  nghttp2_session_callbacks_set_on_stream_close_callback(callbacks, Callbacks::closed);
  nghttp2_session* session = nullptr;
  nghttp2_session_client_new(&session, callbacks, this);
  nghttp2_session_callbacks_del(callbacks);
  session_.reset(session);
  nghttp2_submit_settings(session, NGHTTP2_FLAG_NONE, nullptr, 0);
  send();  // a server closes a silent connection, and connecting the other clients takes a while
}

Connection::~Connection() { ::close(socket_); }

void Connection::start_tls() {
  static SSL_CTX* const context = SSL_CTX_new(TLS_client_method());
  tls_.reset(SSL_new(context));
  constexpr std::array<unsigned char, 3> http2 = {2, 'h', '2'};
  SSL_set_alpn_protos(tls_.get(), http2.data(), http2.size());
  SSL_set_read_ahead(tls_.get(), 1);
  SSL_set_fd(tls_.get(), socket_);
  if (SSL_connect(tls_.get()) != 1) throw std::runtime_error("no TLS handshake with " + address_);
  // A record without data, such as a session ticket, must not make a read wait for the next one.
  SSL_clear_mode(tls_.get(), SSL_MODE_AUTO_RETRY);
}

void Connection::call(const std::string& path, std::string_view message, bool goes_on) {
  const std::uint32_t size = htonl(static_cast<std::uint32_t>(message.size()));
  asks_.assign(1, '\0');
  asks_.append(reinterpret_cast<const char*>(&size), sizeof size).append(message);
  goes_on_ = goes_on;
  ended_ = false;
  const std::array headers{header(":method", "POST"),
                           header(":scheme", tls_ ? "https" : "http"),
                           header(":path", path),
                           header(":authority", address_),
                           header("content-type", "application/grpc"),
                           header("te", "trailers"),
                           header("user-agent", "grpc-load/1")};
  const nghttp2_data_provider body{.source = {}, .read_callback = Callbacks::read};
  nghttp2_submit_request(session_.get(), nullptr, headers.data(), headers.size(), &body, nullptr);
  send();
}

std::size_t Connection::receive(std::span<char> buffer) {
  const ssize_t size = tls_ ? SSL_read(tls_.get(), buffer.data(), static_cast<int>(buffer.size()))
                            : ::recv(socket_, buffer.data(), buffer.size(), 0);
  if (size > 0) return static_cast<std::size_t>(size);
  if (tls_ && SSL_get_error(tls_.get(), static_cast<int>(size)) == SSL_ERROR_WANT_READ) return 0;
  throw std::runtime_error(address_ + " has hung up");
}

void Connection::hear() {
  static std::array<char, 1 << 16> buffer;
  do {
    if (nghttp2_session_mem_recv(session_.get(), reinterpret_cast<std::uint8_t*>(buffer.data()),
                                 receive(buffer)) < 0) {
      throw std::runtime_error(address_ + " speaks no HTTP/2");
    }
  } while (tls_ && SSL_has_pending(tls_.get()) == 1);
  if (ended_ && status_ != "0") throw std::runtime_error(address_ + " refuses: " + complaint_);
  send();
}

// As few writes as can be: each costs the server a wake-up.
void Connection::send() {
  std::string out;
  const std::uint8_t* bytes = nullptr;
  while (const ssize_t size = nghttp2_session_mem_send(session_.get(), &bytes)) {
    if (size < 0) throw std::runtime_error("a request cannot be said in HTTP/2");
    out += text(bytes, static_cast<std::size_t>(size));
  }
  if (out.empty()) return;
  const ssize_t sent = tls_ ? SSL_write(tls_.get(), out.data(), static_cast<int>(out.size()))
                            : ::send(socket_, out.data(), out.size(), MSG_NOSIGNAL);
  if (sent <= 0) throw std::runtime_error(address_ + " has hung up");
}

// A message of gRPC has five bytes in front: a flag, and its size.
void Connection::take(std::string_view data) {
  heard_ += data;
  while (heard_.size() >= 5) {
    std::uint32_t size = 0;
    std::copy_n(heard_.data() + 1, sizeof size, reinterpret_cast<char*>(&size));
    if (heard_.size() < 5 + std::size_t{ntohl(size)}) return;
    heard_.erase(0, 5 + std::size_t{ntohl(size)});
    ++messages_;
  }
}

}  // namespace raft::load
