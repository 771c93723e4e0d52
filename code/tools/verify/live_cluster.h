#pragma once
// Runs the reader's ./server on free loopback ports, and sends it requests.

#include <arpa/inet.h>
#include <poll.h>
#include <sys/socket.h>

#include <ctime>
#include <memory>

#include "programs.h"
#include "replicas.h"

namespace chapter_tests {

inline const std::string data_file = CHAPTER >= 11 ? "service1.data" : "server1.data";

struct Socket {
  int descriptor;

  explicit Socket(int existing = socket(AF_INET, SOCK_STREAM, 0)) : descriptor(existing) {
    fcntl(descriptor, F_SETFD, FD_CLOEXEC);
  }
  Socket(const Socket&) = delete;
  Socket& operator=(const Socket&) = delete;
  ~Socket() { close(descriptor); }

  static sockaddr_in loopback(in_port_t port) {
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    address.sin_port = htons(port);
    return address;
  }

  in_port_t bind_to_free_port() const {
    sockaddr_in address = loopback(0);
    socklen_t size = sizeof address;
    auto* generic = reinterpret_cast<sockaddr*>(&address);
    if (bind(descriptor, generic, size) != 0 || getsockname(descriptor, generic, &size) != 0) {
      fail("whether the test can get a port on 127.0.0.1", true, std::strerror(errno));
    }
    return ntohs(address.sin_port);
  }

  bool connect_to(in_port_t port) const {
    const sockaddr_in address = loopback(port);
    return connect(descriptor, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0;
  }

  bool has_input(int milliseconds) const {
    pollfd request{.fd = descriptor, .events = POLLIN, .revents = 0};
    return poll(&request, 1, milliseconds) > 0;
  }

  bool write_line(const std::string& text) const {
    const std::string line = text + "\n";
    return write(descriptor, line.data(), line.size()) > 0;
  }

  std::string read_line() const {
    std::string line;
    char byte = 0;
    while (has_input(50 * timeout_seconds()) && read(descriptor, &byte, 1) == 1) {
      if (byte == '\n') return line;
      line += byte;
    }
    return "no response";
  }
};

inline void set_address(ServerId id, in_port_t port) {
  setenv(("RAFT_" + name_of(id)).c_str(), ("127.0.0.1:" + Value(port).text).c_str(), 1);
}

inline void certify(const std::vector<std::string>& names) {
  const char* script = std::getenv("CERTIFY");  // the script `run` sets it
  std::vector<std::string> command = {"bash", script != nullptr ? script : "certify"};
  command.insert(command.end(), names.begin(), names.end());
  Process(command).expect_success();
}

struct LiveCluster {
  std::array<Socket, 5> reserved;
  std::array<in_port_t, 5> ports{};  // of S1 to S4; every other ID gets ports[0], which is unused
  std::map<ServerId, std::unique_ptr<Process>> servers;

  LiveCluster() {
    for (std::size_t i = 0; i < ports.size(); ++i) ports[i] = reserved[i].bind_to_free_port();
    for (Socket& socket : reserved) {
#ifdef __linux__
      const int on = 1;  // our server can now use the port, but it is not given to anyone else
      setsockopt(socket.descriptor, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
#else
      close(std::exchange(socket.descriptor, -1));
#endif
    }
    for (ServerId id = 0; id <= 99; ++id) set_address(id, ports[id < ports.size() ? id : 0]);
    unsetenv("RAFT_USER");
    if (CHAPTER >= 12) share_certificates();
  }

  static void share_certificates() {
    if (mkdir("../certs", 0700) != 0 && errno != EEXIST) fail("mkdir", "ok", std::strerror(errno));
    expect("whether the test can link to its certificates", symlink("../certs", "certs") == 0,
           true);
    if (access("certs/alice.crt", F_OK) != 0) certify({"S1", "S2", "S3", "S4", "root", "alice"});
  }

  static std::vector<std::string> server_command(ServerId id) {
    return {"../server", Value(id).text};
  }

  void start(ServerId id) { servers[id] = std::make_unique<Process>(server_command(id)); }

  // S1's data file makes it the only voter, so no timing can cost it the leadership.
  void start_alone() {
    PosixDisk disk;
    plain::Storage{.disk = &disk, .name = data_file}.save(new_server({1}));
    start(1);
    await("status", "is the leader");
  }

  std::string ask_without_tls(ServerId id, const std::string& request) const {
    const Socket socket;
    if (!socket.connect_to(ports[id]) || !socket.write_line(request)) return "no connection";
    return socket.read_line();
  }

  std::string ask(ServerId id, const std::string& request) const {
    if (CHAPTER < 12) return ask_without_tls(id, request);
    Process client({"../client", name_of(id), request});
    client.wait();
    const std::string text = client.output() + client.errors();
    return text.substr(0, text.find('\n'));
  }

  // Asks each server in turn until a response contains `part`, so the request must be repeatable.
  void await(const std::string& request, const std::string& part) {
    std::string responses;
    Timeout timeout;
    while (timeout.naps_left > 0) {
      responses.clear();
      for (const auto& [id, server] : servers) {
        server->expect_running();
        const auto start = std::time(nullptr);
        const std::string response = ask(id, request);
        if (has(response, part)) return;
        responses += name_of(id) + ": " + response + "\n";
        if (std::time(nullptr) != start) timeout.naps_left -= 100;  // it waited for a response
      }
      for (int i = 0; i < 20; ++i) timeout.nap();
    }
    fail("the response of ./server to \"" + request + "\"", "..." + part + "...", responses);
  }
};

}  // namespace chapter_tests
