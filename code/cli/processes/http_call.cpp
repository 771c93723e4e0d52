#include "cli/processes/http_call.h"

#include <arpa/inet.h>
#include <fcntl.h>
#include <fmt/format.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/time.h>

#include <array>
#include <string_view>

#include "core/ensure.h"

namespace raft {
namespace {

constexpr timeval patience{.tv_sec = 5, .tv_usec = 0};

sockaddr_in at(Port port) {
  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_port = htons(port);
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  return address;
}

storage::Descriptor new_socket() {
  storage::Descriptor socket(::socket(AF_INET, SOCK_STREAM, 0));
  ::fcntl(socket.number(), F_SETFD, FD_CLOEXEC);
  return socket;
}

}  // namespace

Port ReservedPorts::another() {
  const storage::Descriptor& socket = sockets_.emplace_back(new_socket());
  sockaddr_in address = at(0);  // whichever is free
  socklen_t size = sizeof address;
  ensure(::bind(socket.number(), reinterpret_cast<const sockaddr*>(&address), size) == 0 &&
             ::getsockname(socket.number(), reinterpret_cast<sockaddr*>(&address), &size) == 0,
         "a machine with a free port");
  const int yes = 1;
  ::setsockopt(socket.number(), SOL_SOCKET, SO_REUSEADDR, &yes, sizeof yes);
  return ntohs(address.sin_port);
}

std::optional<std::string> post(Port port, const std::string& path, const std::string& body) {
  const storage::Descriptor socket = new_socket();
  ::setsockopt(socket.number(), SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof patience);
  const sockaddr_in address = at(port);
  if (::connect(socket.number(), reinterpret_cast<const sockaddr*>(&address), sizeof address)) {
    return std::nullopt;
  }
  const std::string request = fmt::format(
      "POST {} HTTP/1.1\r\nHost: 127.0.0.1:{}\r\nConnection: close\r\nContent-Length: {}\r\n\r\n{}",
      path, port, body.size(), body);
  if (::send(socket.number(), request.data(), request.size(), MSG_NOSIGNAL) < 0) {
    return std::nullopt;
  }
  std::string answer;
  std::array<char, 4096> piece;
  for (;;) {
    const ssize_t size = ::recv(socket.number(), piece.data(), piece.size(), 0);
    if (size < 0) return std::nullopt;
    if (size == 0) break;  // it has said all, and hung up
    answer.append(piece.data(), static_cast<std::size_t>(size));
  }
  constexpr std::string_view end_of_head = "\r\n\r\n";
  const std::size_t head = answer.find(end_of_head);
  if (head == answer.npos) return std::nullopt;
  return answer.substr(head + end_of_head.size());
}

}  // namespace raft
