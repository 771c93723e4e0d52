#include "raftd/listener/header_probe.h"

#include <fcntl.h>
#include <grpcpp/server_posix.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <charconv>
#include <string>

namespace raft::service {
namespace {

// RFC 9113, section 6.
enum FrameType : char { headers_frame = 1, settings_frame = 4, ping_frame = 6, continuation = 9 };
constexpr char end_headers = 4;

std::string http2_frame(FrameType type, char flags, char stream, std::string_view payload = {}) {
  std::string frame{0, 0, static_cast<char>(payload.size()), type, flags, 0, 0, 0, stream};
  return frame.append(payload);
}

// Sends `frames` and a ping, and returns whether the connection closes before the ping's reply.
bool closes_before_pong(int socket, const std::string& frames, std::string_view ping) {
  const std::string request = frames + http2_frame(ping_frame, 0, 0, ping);
  if (::send(socket, request.data(), request.size(), MSG_NOSIGNAL) < 0) return true;
  std::array<char, 256> buffer = {};
  for (std::string received; !received.contains(ping);) {
    const ssize_t size = ::recv(socket, buffer.data(), buffer.size(), 0);
    if (size < 0 && errno == EINTR) continue;
    if (size <= 0) return size == 0 || errno == ECONNRESET;
    received.append(buffer.data(), static_cast<std::size_t>(size));
  }
  return false;
}

}  // namespace

bool allows_endless_headers(std::string_view grpc_version) {
  std::array<int, 3> parts = {};
  const char* next = grpc_version.data();
  const char* const end = next + grpc_version.size();
  for (int& part : parts) {
    next = std::from_chars(next, end, part).ptr;
    if (next != end) ++next;
  }
  // The fix was also backported to some earlier branches. Those get a needless warning.
  return parts < std::array{1, 56, 2};
}

bool header_guard_is_active(grpc::Server& server) {
  std::array<int, 2> sockets = {};
  if (::socketpair(AF_UNIX, SOCK_STREAM, 0, sockets.data()) != 0) return false;
  const auto [client, accepted] = sockets;
  ::fcntl(accepted, F_SETFL, O_NONBLOCK);
  const timeval timeout = {.tv_sec = 5, .tv_usec = 0};
  ::setsockopt(client, SOL_SOCKET, SO_RCVTIMEO, &timeout, sizeof timeout);
  grpc::AddInsecureChannelFromFd(&server, accepted);

  const std::string preface =
      "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + http2_frame(settings_frame, 0, 0);
  const std::string split_header = http2_frame(headers_frame, 0, 1, "\x83") +          // POST
                                   http2_frame(continuation, end_headers, 1, "\x86");  // http
  // The guard acts after gRPC has parsed all bytes of one read, so the first ping may get a reply.
  const bool active = closes_before_pong(client, preface + split_header, "probe #1") ||
                      closes_before_pong(client, "", "probe #2");
  ::close(client);
  return active;
}

}  // namespace raft::service
