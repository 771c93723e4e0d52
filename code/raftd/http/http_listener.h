#pragma once
/// @file
/// Hears requests over HTTP/1.1 and writes the answers, whatever they are about. It has one thread,
/// which never waits for an answer; so a client that watches for days costs a connection and no
/// more.
///
/// Nobody can make it keep more than they have sent, or wait for what they never send: all that a
/// client says has a limit of size and of time.

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "raftd/listener/http_handoff.h"
#include "raftd/member/client_connection.h"
#include "raftd/tls/tls_files.h"

namespace raft::service {

/// What a client wants, as far as anybody here asks for it.
struct HttpRequest {
  std::string method = {};         ///< "GET"
  std::string target = {};         ///< "/health?serializable=true"
  std::string host = {};           ///< as whom it addresses this member
  std::string origin = {};         ///< the page that asks, if it is one in a browser
  std::string authorization = {};  ///< what the client shows to say who he is
  std::string body = {};
  /// The headers that start with "Grpc-", by their names in lowercase.
  std::map<std::string, std::string> grpc_headers = {};
  std::string client = {};                                 ///< "10.0.0.7:41234"
  member::ClientConnection connection = {.remote = true};  ///< `insecure` is not set

  /// Whether the method is GET or HEAD. The listener leaves out the body of a response to HEAD.
  bool reads_page() const { return method == "GET" || method == "HEAD"; }
};

/// The answer to one request: given at once, or told piece by piece and then ended. For use from
/// any thread; one thing after the other. If it is dropped before its end, the client is hung up
/// on.
class HttpAnswer {
 public:
  virtual ~HttpAnswer() = default;

  /// The whole answer.
  virtual void give(unsigned status, std::string_view type, std::string body) = 0;
  /// A piece of an answer of JSON. The next one may follow when this one is `taken`: true, or false
  /// if the client has left.
  virtual void tell(std::string piece, std::function<void(bool)> taken) = 0;
  virtual void end() = 0;
  /// A page of this site may read the answer, too. To be said first.
  virtual void share_with(std::string site) = 0;
  /// The pieces are server-sent events, and not JSON. Likewise to be said first.
  virtual void tell_events() = 0;
  /// Calls this, once, if the client leaves before the end.
  virtual void when_left(std::function<void()> left) = 0;
  /// A client that has closed its connection looks the same as one that has only finished sending,
  /// so by default both are answered. After this call both count as having left, although a
  /// response is still sent. For requests that can wait without a limit.
  virtual void leave_on_end_of_input() { leave_on_late_end_of_input({}); }
  /// The same, but an end of input within the grace period counts as a half-close.
  virtual void leave_on_late_end_of_input(std::chrono::milliseconds /*grace*/) {}
  /// Sets the Allow header, which a response with status 405 needs. Call it before give().
  virtual void allow_methods(std::string /*methods*/) {}
};

/// What one client can take of this process.
struct HttpLimits {
  std::uint32_t header_bytes = 8 << 10;
  /// What gRPC takes, half as long again for base64.
  std::uint64_t body_bytes = 6 << 20;
  /// Of all bodies that are still arriving. Beyond it only those are heard that are as short as a
  /// header.
  std::uint64_t all_body_bytes = 64 << 20;
  /// For a request, its body and each step of sending an answer, and between requests.
  std::chrono::milliseconds patience = std::chrono::minutes(1);
};

/// The default limits, raised if needed so that a request of `bytes` fits as JSON.
inline HttpLimits http_limits_for_requests_of(std::uint64_t bytes) {
  HttpLimits limits;
  limits.body_bytes = std::max(limits.body_bytes, 2 * bytes);
  limits.all_body_bytes = std::max(limits.all_body_bytes, 2 * limits.body_bytes);
  return limits;
}

class HttpListener {
 public:
  /// Is called on the listener's thread, and waits for nothing.
  using Handler = std::function<void(HttpRequest, std::shared_ptr<HttpAnswer>)>;

  /// @param addresses  "127.0.0.1:2378"; port 0 takes a free one. May be empty
  /// @param tls        with certificates, it is HTTPS
  /// @param option     where the addresses come from, for the error message
  /// @return or why it cannot listen, and what to do about it
  static std::expected<std::unique_ptr<HttpListener>, std::string> start(
      const std::vector<std::string>& addresses, const TlsFiles& tls, Handler handler,
      const HttpLimits& limits = {}, std::string_view option = "--listen-client-http-urls");
  /// Hangs up on everybody, and waits until all answers under way were given or dropped.
  ~HttpListener();

  /// Returns the way in for connections that were accepted at another port, which uses `tls`. It
  /// may outlive the listener, and then closes them.
  HttpHandoff handoff(const TlsFiles& tls);

  /// Closes the ports, and from now on closes each connection after its next response.
  void stop_accepting();
  /// Whether a request is arriving or being served. Those that can wait forever do not count.
  bool has_requests();
  /// Whether a response is still to be completed, even that of a watch or lock request.
  bool owes_responses();

  /// Of the first address.
  std::uint16_t port() const;

 private:
  class Thread;

  explicit HttpListener(std::unique_ptr<Thread> thread);

  std::unique_ptr<Thread> thread_;
};

}  // namespace raft::service
