#pragma once
/// @file
/// Checks the header of an HTTP request and converts it from Beast's form, and converts that of a
/// response to text.

#include <fmt/chrono.h>
#include <fmt/format.h>

#include <algorithm>
#include <boost/beast/http/message.hpp>
#include <boost/beast/http/status.hpp>
#include <cctype>
#include <ctime>
#include <optional>
#include <string>
#include <string_view>

#include "raftd/http/http_listener.h"

namespace raft::service {

/// The response to a request whose header is not acceptable.
struct HeaderError {
  unsigned status = 400;
  std::string_view reason = {};
};

/// Applies the rules of RFC 9112, sections 3.2 and 6, that Beast's parser leaves to its user.
/// @param chunked  whether the parser found `chunked` as the last transfer coding
inline std::optional<HeaderError> check_header(const boost::beast::http::request_header<>& header,
                                               bool chunked) {
  using Field = boost::beast::http::field;
  if (header.count(Field::transfer_encoding) > 0) {
    // A proxy could disagree about where such a body ends.
    if (!chunked || header.version() == 10) return HeaderError{400, "invalid Transfer-Encoding"};
    if (!boost::beast::iequals(header[Field::transfer_encoding], "chunked")) {
      return HeaderError{501, "the only supported Transfer-Encoding is chunked"};
    }
  }
  const std::size_t hosts = header.count(Field::host);
  if (hosts > 1 || (hosts == 0 && header.version() > 10)) {
    return HeaderError{400, "the request must have exactly one Host header"};
  }
  const auto is_host_character = [](char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0 ||
           std::string_view("-._~%!$&'()*+,;=:[]").contains(c);
  };
  if (!std::ranges::all_of(header[Field::host], is_host_character)) {
    return HeaderError{400, "the Host header must be HOST or HOST:PORT"};
  }
  if (header.method() == boost::beast::http::verb::unknown) {
    return HeaderError{501, "unknown method: use GET, HEAD or POST"};
  }
  return std::nullopt;
}

/// Whether the client waits for status 100 before it sends the body.
inline bool expects_continue(const boost::beast::http::request_header<>& header) {
  return header.version() > 10 &&
         boost::beast::iequals(header[boost::beast::http::field::expect], "100-continue");
}

/// A request that was meant for a proxy has a whole URL as its target. That URL's host takes the
/// place of the Host header (RFC 9112, section 3.2.2).
inline void split_absolute_target(HttpRequest& request) {
  for (const std::string scheme : {"http://", "https://"}) {
    const std::string& url = request.target;
    if (!boost::beast::iequals(url.substr(0, scheme.size()), scheme)) continue;
    const std::size_t path = std::min(url.find_first_of("/?", scheme.size()), url.size());
    request.host = url.substr(scheme.size(), path - scheme.size());
    request.target = (url[path] == '/' ? "" : "/") + url.substr(path);
  }
}

/// Everything but the body and the client.
inline HttpRequest request_of(const boost::beast::http::request_header<>& header) {
  using Field = boost::beast::http::field;
  HttpRequest request = {.method = std::string(header.method_string()),
                         .target = std::string(header.target()),
                         .host = std::string(header[Field::host]),
                         .origin = std::string(header[Field::origin]),
                         .authorization = std::string(header[Field::authorization])};
  for (const auto& field : header) {
    std::string name(field.name_string());
    for (char& c : name) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
    if (name.starts_with("grpc-")) request.grpc_headers.emplace(name, std::string(field.value()));
  }
  split_absolute_target(request);
  return request;
}

/// The parts of a response's header that are known before its status.
struct ResponseHeader {
  bool http_1_0 = false;
  bool keep_alive = false;
  std::string allowed_origin = {};
  std::string allowed_methods = {};

  /// @param framing  the line that tells where the body ends, or nothing
  std::string text(unsigned status, std::string_view type, std::string_view framing) const {
    const std::string reason(obsolete_reason(boost::beast::http::int_to_status(status)));
    std::string header = fmt::format("HTTP/1.{} {} {}\r\nContent-Type: {}\r\n{}", http_1_0 ? 0 : 1,
                                     status, reason, type, framing);
    header +=
        fmt::format("Date: {:%a, %d %b %Y %H:%M:%S} GMT\r\n", fmt::gmtime(std::time(nullptr)));
    if (status == 401) header += "WWW-Authenticate: Bearer realm=\"raftd\"\r\n";
    if (!allowed_methods.empty()) header += "Allow: " + allowed_methods + "\r\n";
    if (!allowed_origin.empty()) {
      header += "Access-Control-Allow-Origin: " + allowed_origin +
                "\r\nAccess-Control-Allow-Headers: Authorization\r\n";
    }
    if (!keep_alive) header += "Connection: close\r\n";
    if (keep_alive && http_1_0) header += "Connection: keep-alive\r\n";
    return header + "\r\n";
  }
};

}  // namespace raft::service
