#include "plain_connection.h"

#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <cstddef>
#include <stdexcept>

#include "connection.h"

namespace raft::load {

PlainConnection::PlainConnection(const std::string& address) : socket_(connected(address)) {}

PlainConnection::~PlainConnection() { ::close(socket_); }

void PlainConnection::call(const std::string& request, std::string_view expected) {
  expected_ = expected;
  response_.clear();
  const std::string line = request + "\n";
  if (::send(socket_, line.data(), line.size(), MSG_NOSIGNAL) < 0) {
    throw std::runtime_error("the server closed the connection");
  }
}

void PlainConnection::hear() {
  std::array<char, 256> buffer{};
  const ssize_t size = ::recv(socket_, buffer.data(), buffer.size(), 0);
  if (size <= 0) throw std::runtime_error("the server closed the connection");
  response_.append(buffer.data(), static_cast<std::size_t>(size));
  if (ended() && !response_.starts_with(expected_)) {
    throw std::runtime_error("the server responded " + response_.substr(0, response_.size() - 1));
  }
}

}  // namespace raft::load
