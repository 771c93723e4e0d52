// Any bytes as what an HTTP client says, in two pieces. Whoever answers is handed nothing that is
// larger than the limits, and whatever he does then, each client is answered or hung up on.

#include <arpa/inet.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "raft/core/ensure.h"
#include "raftd/http/http_listener.h"

namespace {

using namespace raft;
using namespace raft::service;

constexpr HttpLimits limits = {
    .header_bytes = 256, .body_bytes = 128, .patience = std::chrono::milliseconds(200)};

void answer(const HttpRequest& request, const std::shared_ptr<HttpAnswer>& answer) {
  ensure(request.method.size() + request.target.size() + request.host.size() +
                 request.origin.size() + request.authorization.size() <=
             limits.header_bytes,
         "a header within its limit");
  ensure(request.body.size() <= limits.body_bytes, "a body within its limit");
  answer->when_left([] {});
  if (request.body.empty()) return answer->give(200, "text/plain", request.target);
  if (request.body[0] == 'd') return;  // it is dropped
  answer->tell(request.body, [answer](bool taken) {
    if (taken) answer->end();
  });
}

std::uint16_t port() {
  static const auto listener = HttpListener::start({"127.0.0.1:0"}, {}, answer, limits);
  ensure(listener.has_value(), "a machine with ports");
  return (*listener)->port();
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const sockaddr_in to = {.sin_family = AF_INET,
                          .sin_port = htons(port()),
                          .sin_addr = {htonl(INADDR_LOOPBACK)},
                          .sin_zero = {}};
  const int client = ::socket(AF_INET, SOCK_STREAM, 0);
  // Hung up on at once, so that no port has to wait before it can be used again.
  const linger at_once = {.l_onoff = 1, .l_linger = 0};
  ::setsockopt(client, SOL_SOCKET, SO_LINGER, &at_once, sizeof at_once);
  const int without_delay = 1;
  ::setsockopt(client, IPPROTO_TCP, TCP_NODELAY, &without_delay, sizeof without_delay);
  const timeval patience = {.tv_sec = 5, .tv_usec = 0};
  ::setsockopt(client, SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof patience);
  const bool connected = ::connect(client, reinterpret_cast<const sockaddr*>(&to), sizeof to) == 0;
  ensure(connected, "somebody who listens");
  ::send(client, data, size / 2, MSG_NOSIGNAL);
  ::send(client, data + size / 2, size - size / 2, MSG_NOSIGNAL);
  ::shutdown(client, SHUT_WR);
  std::array<char, 4096> heard = {};
  ssize_t count = 1;
  while (count > 0) count = ::recv(client, heard.data(), heard.size(), 0);
  ensure(count == 0 || errno != EAGAIN, "an answer, or an end");
  ::close(client);
  return 0;
}
