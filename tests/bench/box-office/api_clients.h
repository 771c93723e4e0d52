#pragma once
// Minimal clients of the two APIs. Those of gRPC and cpp-httplib would take about as much of the
// machine's CPU time as the servers do.

#include <arpa/inet.h>
#include <fmt/format.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <nghttp2/nghttp2.h>
#include <openssl/ssl.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <stdexcept>
#include <string>
#include <string_view>
#include <system_error>

#include "load.h"

namespace box_office_bench {

// A blocking TLS connection to a port on loopback.
class Connection {
 public:
  // `protocol` is in ALPN's format, which starts with the length.
  Connection(SSL_CTX* context, std::uint16_t port, std::string_view protocol)
      : tls_(SSL_new(context), SSL_free) {
    const int descriptor = socket(AF_INET, SOCK_STREAM, 0);
    if (descriptor < 0) throw std::system_error(errno, std::generic_category(), "socket");
    BIO* const stream = BIO_new_socket(descriptor, BIO_CLOSE);
    SSL_set_bio(tls_.get(), stream, stream);
    SSL_set_read_ahead(tls_.get(), 1);
    SSL_set_alpn_protos(tls_.get(), reinterpret_cast<const unsigned char*>(protocol.data()),
                        static_cast<unsigned>(protocol.size()));
    const int yes = 1;
    setsockopt(descriptor, IPPROTO_TCP, TCP_NODELAY, &yes, sizeof yes);
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_port = htons(port);
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    if (connect(descriptor, reinterpret_cast<const sockaddr*>(&address), sizeof address) != 0 ||
        SSL_connect(tls_.get()) != 1) {
      throw std::runtime_error(fmt::format("cannot connect to port {}", port));
    }
  }

  void send(std::string_view bytes) {
    if (bytes.empty()) return;
    require(SSL_write(tls_.get(), bytes.data(), static_cast<int>(bytes.size())));
  }

  // The bytes are valid until the next call.
  std::string_view receive() {
    const int size = SSL_read(tls_.get(), buffer_.data(), static_cast<int>(buffer_.size()));
    require(size);
    return {buffer_.data(), static_cast<std::size_t>(size)};
  }

 private:
  static void require(int size) {
    if (size <= 0) throw std::runtime_error("the replica closed the connection");
  }

  std::unique_ptr<SSL, decltype(&SSL_free)> tls_;
  std::array<char, 4096> buffer_{};
};

class HttpsClient {
 public:
  HttpsClient(SSL_CTX* context, std::uint16_t port) : context_(context), port_(port) {}

  void call(const Request& request) {
    if (!connection_) connection_ = std::make_unique<Connection>(context_, port_, "\x08http/1.1");
    connection_->send(text_of(request));
    std::string response;
    while (!response.ends_with("}\n")) response += connection_->receive();
    if (!response.starts_with("HTTP/1.1 200")) throw std::runtime_error(response);
    if (response.contains("Connection: close")) connection_.reset();
  }

 private:
  static std::string text_of(const Request& request) {
    const std::string start = "HTTP/1.1\r\nHost: 127.0.0.1\r\n";
    if (request.verb == Verb::get) return "GET /v1/seats/" + request.seat + " " + start + "\r\n";
    const std::string headers = start + "Idempotency-Key: " + request.key + "\r\n";
    if (request.verb == Verb::release) {
      return "DELETE /v1/holds/" + request.seat + " " + headers + "\r\n";
    }
    const std::string body = R"({"seat":")" + request.seat + "\"}";
    return fmt::format(
        "POST /v1/holds {}Content-Type: application/json\r\nContent-Length: {}\r\n\r\n{}", headers,
        body.size(), body);
  }

  SSL_CTX* context_;
  std::uint16_t port_;
  std::unique_ptr<Connection> connection_;
};

class GrpcClient {
 public:
  GrpcClient(SSL_CTX* context, std::uint16_t port) : connection_(context, port, "\x02h2") {
    nghttp2_session_callbacks* callbacks = nullptr;
    nghttp2_session_callbacks_new(&callbacks);
    nghttp2_session_callbacks_set_on_header_callback(callbacks, on_header);
    nghttp2_session* session = nullptr;
    nghttp2_session_client_new(&session, callbacks, this);
    nghttp2_session_callbacks_del(callbacks);
    session_.reset(session);
    nghttp2_submit_settings(session, NGHTTP2_FLAG_NONE, nullptr, 0);
  }

  void call(const Request& request) {
    // gRPC's flag and length, and then the field `seat`.
    const auto size = static_cast<char>(request.seat.size());
    message_ = std::string{0, 0, 0, 0, static_cast<char>(size + 2), 0x0a, size} + request.seat;
    constexpr std::array paths{"/theater.BoxOffice/Hold", "/theater.BoxOffice/Release",
                               "/theater.BoxOffice/GetSeat"};
    const std::array headers{header(":method", "POST"),
                             header(":scheme", "https"),
                             header(":path", paths.at(static_cast<std::size_t>(request.verb))),
                             header(":authority", "127.0.0.1"),
                             header("content-type", "application/grpc"),
                             header("te", "trailers"),
                             header("idempotency-key", request.key)};
    const nghttp2_data_provider body{.source = {}, .read_callback = copy_message};
    nghttp2_submit_request(session_.get(), nullptr, headers.data(),
                           headers.size() - (request.key.empty() ? 1 : 0), &body, nullptr);
    for (status_.clear(); status_.empty();) exchange();
    if (status_ != "0") throw std::runtime_error("the call failed with gRPC's status " + status_);
  }

 private:
  void exchange() {
    std::string output;
    const std::uint8_t* bytes = nullptr;
    for (ssize_t size = 0; (size = nghttp2_session_mem_send(session_.get(), &bytes)) > 0;) {
      output += text(bytes, static_cast<std::size_t>(size));
    }
    connection_.send(output);
    const std::string_view input = connection_.receive();
    if (nghttp2_session_mem_recv(session_.get(), bytes_of(input), input.size()) < 0) {
      throw std::runtime_error("the response is not valid HTTP/2");
    }
  }

  static std::string_view text(const std::uint8_t* bytes, std::size_t size) {
    return {reinterpret_cast<const char*>(bytes), size};
  }

  static std::uint8_t* bytes_of(std::string_view text) {
    return reinterpret_cast<std::uint8_t*>(const_cast<char*>(text.data()));
  }

  static nghttp2_nv header(std::string_view name, std::string_view value) {
    return {bytes_of(name), bytes_of(value), name.size(), value.size(), NGHTTP2_NV_FLAG_NONE};
  }

  static ssize_t copy_message(nghttp2_session*, std::int32_t, std::uint8_t* output,
                              std::size_t space, std::uint32_t* flags, nghttp2_data_source*,
                              void* client) {
    std::string& message = static_cast<GrpcClient*>(client)->message_;
    const std::size_t size = std::min(space, message.size());
    std::copy_n(message.begin(), size, output);
    if (message.erase(0, size).empty()) *flags = NGHTTP2_DATA_FLAG_EOF;
    return static_cast<ssize_t>(size);
  }

  static int on_header(nghttp2_session*, const nghttp2_frame*, const std::uint8_t* name,
                       std::size_t name_size, const std::uint8_t* value, std::size_t size,
                       std::uint8_t, void* client) {
    if (text(name, name_size) == "grpc-status") {
      static_cast<GrpcClient*>(client)->status_ = text(value, size);
    }
    return 0;
  }

  Connection connection_;
  std::unique_ptr<nghttp2_session, decltype(&nghttp2_session_del)> session_{nullptr,
                                                                            nghttp2_session_del};
  std::string message_;  // the part that is not sent yet
  std::string status_;   // empty until the call ends
};

}  // namespace box_office_bench
