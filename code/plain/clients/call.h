#pragma once
// Sends one request to one server, and waits up to a second for the response.

#include "network.h"

namespace plain {

// Returns nothing if the connection ends or times out before the newline.
inline std::optional<std::string> read_line(int connection) {
  std::string line;
  while (true) {
    char byte = 0;
    const ssize_t count = read(connection, &byte, 1);
    if (count != 1) return std::nullopt;
    if (byte == '\n') return line;
    line += byte;
  }
}

// One attempt. It has its own connection, so a late response can't be mistaken for the next one.
inline std::string call(std::size_t server, const std::string& line) {
  const Address address(server);
  const int connection = socket(AF_INET, SOCK_STREAM, 0);
  if (connection < 0) return "unknown: cannot create a socket";

  const timeval timeout{.tv_sec = 1, .tv_usec = 0};
  setsockopt(connection, SOL_SOCKET, SO_SNDTIMEO, &timeout, sizeof timeout);
  setsockopt(connection, SOL_SOCKET, SO_RCVTIMEO, &timeout, sizeof timeout);

  std::optional<std::string> response;
  const int result = connect(connection, address.get(), sizeof address.ip);
  if (result == 0) {
    send(connection, line.data(), line.size(), MSG_NOSIGNAL);
    response = read_line(connection);
  }
  close(connection);
  return response.value_or("unknown: no response");
}

}  // namespace plain
