#pragma once
// Sends one request to one server over TLS, and waits up to a second for the response.

#include "network.h"

namespace plain {

inline SSL_CTX* tls_context = nullptr;  // main sets it

// The variable RAFT_USER chooses the certificate.
inline std::string user_name() {
  const char* setting = std::getenv("RAFT_USER");
  std::string name = setting != nullptr ? setting : "root";
  if (!is_name(name)) errx(2, "RAFT_USER must be a name of letters, digits and _");
  return name;
}

// Returns nothing if the connection ends or times out before the newline.
inline std::optional<std::string> read_line(Tls& tls) {
  std::string line;
  while (true) {
    char byte = 0;
    const ssize_t count = tls.read(&byte, 1);
    if (count != 1) return std::nullopt;
    if (byte == '\n') return line;
    line += byte;
  }
}

// Exits if a certificate is wrong, because trying again won't fix that.
inline std::optional<std::string> call_with_tls(int connection, std::size_t server,
                                                const std::string& line) {
  const int on = 1;
  setsockopt(connection, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);  // sends at once
  Tls tls = start_tls(tls_context, connection, static_cast<unsigned>(server));

  std::optional<std::string> response;
  const ssize_t sent = tls.write(line.data(), line.size());
  if (sent > 0) response = read_line(tls);
  if (tls.problem.empty()) return response;
  if (sent > 0) errx(1, "the outcome on S%zu is unknown: %s", server, tls.problem.c_str());
  errx(1, "%s", tls.describe_problem().c_str());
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
  if (result == 0) response = call_with_tls(connection, server, line);
  close(connection);
  return response.value_or("unknown: no response");
}

// Like ./ask, "S2 status" sends the rest of the line to S2 alone. Returns the response, or nothing
// if the command doesn't start with a server.
inline std::optional<std::string> call_named_server(const std::string& command) {
  if (!command.starts_with('S')) return std::nullopt;
  Reader in{std::string_view(command).substr(1)};
  const std::size_t server = in.number();
  if (!in.more() || server < 1 || server > 99) return std::nullopt;
  return call(server, std::string(in.rest) + "\n");
}

}  // namespace plain
