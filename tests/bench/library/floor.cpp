// The floor for compare.py: the syncs and messages that a commit needs, without Raft.
//
// Replica 1 sends all the commands in flight to the others as one batch. Each replica stores it
// with one write and one fdatasync. The batch is complete when replica 1 and one other have it.

#include <arpa/inet.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <iostream>
#include <span>
#include <string>
#include <string_view>
#include <thread>
#include <utility>
#include <vector>

#include "workload.h"

namespace library_bench {
namespace {

using BatchSize = std::uint32_t;  // precedes each batch on the connection

void check(bool succeeded, const char* operation) {
  if (succeeded) return;
  std::perror(operation);
  std::_Exit(1);
}

/// A file that is filled once and then overwritten, so that a sync has no metadata to write.
class RingFile {
 public:
  explicit RingFile(const std::string& path)
      : file_(open(path.c_str(), O_CREAT | O_WRONLY | O_CLOEXEC, 0600)) {
    check(file_ >= 0, path.c_str());
    // A page at a time, or the kernel may cache larger units and write a whole one for each sync.
    const std::array<char, 4096> page{};
    while (offset_ < capacity) write(page);
    check(fsync(file_) == 0, "fsync");
  }

  void store(std::span<const char> batch) {
    if (offset_ + std::ssize(batch) > capacity) offset_ = 0;
    write(batch);
    check(fdatasync(file_) == 0, "fdatasync");
  }

 private:
  static constexpr off_t capacity = 32 << 20;  // more than compare.py's largest batch

  void write(std::span<const char> bytes) {
    check(pwrite(file_, bytes.data(), bytes.size(), offset_) == std::ssize(bytes), "pwrite");
    offset_ += std::ssize(bytes);
  }

  int file_;
  off_t offset_ = 0;
};

/// Calls bind or connect with an address of the form "127.0.0.1:PORT".
bool with_address(decltype(&connect) call, int socket, const std::string& address) {
  const std::size_t colon = address.find(':');
  sockaddr_in endpoint{};
  endpoint.sin_family = AF_INET;
  endpoint.sin_port = htons(static_cast<std::uint16_t>(std::stoi(address.substr(colon + 1))));
  check(inet_pton(AF_INET, address.substr(0, colon).c_str(), &endpoint.sin_addr) == 1, "address");
  return call(socket, reinterpret_cast<const sockaddr*>(&endpoint), sizeof endpoint) == 0;
}

void enable(int socket, int level, int option) {
  const int on = 1;
  check(setsockopt(socket, level, option, &on, sizeof on) == 0, "setsockopt");
}

void send_all(int socket, std::span<const char> bytes) {
  check(send(socket, bytes.data(), bytes.size(), MSG_NOSIGNAL) == std::ssize(bytes), "send");
}

bool receive_all(int socket, void* bytes, std::size_t size) {
  return std::cmp_equal(recv(socket, bytes, size, MSG_WAITALL), size);
}

/// Stores each batch, and acknowledges it with one byte.
void follow(RingFile file, const std::string& address) {
  const int listener = socket(AF_INET, SOCK_STREAM, 0);
  enable(listener, SOL_SOCKET, SO_REUSEADDR);
  check(with_address(bind, listener, address) && listen(listener, 1) == 0, address.c_str());
  const int leader = accept(listener, nullptr, nullptr);
  enable(leader, IPPROTO_TCP, TCP_NODELAY);
  std::vector<char> batch;
  for (BatchSize size = 0; receive_all(leader, &size, sizeof size);) {
    batch.resize(size);
    if (!receive_all(leader, batch.data(), size)) return;
    file.store(batch);
    send_all(leader, std::string_view("k"));
  }
}

/// Retries until the follower listens.
int connect_to(const std::string& address) {
  while (true) {
    const int follower = socket(AF_INET, SOCK_STREAM, 0);
    enable(follower, IPPROTO_TCP, TCP_NODELAY);
    if (with_address(connect, follower, address)) return follower;
    close(follower);
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
  }
}

class Leader {
 public:
  Leader(RingFile file, const std::string& first, const std::string& second)
      : file_(file),
        followers_{{{connect_to(first), POLLIN, 0}, {connect_to(second), POLLIN, 0}}} {}

  /// Returns the number of completed commands.
  std::uint64_t write_until_expired(const Run& run) {
    const auto size = static_cast<BatchSize>(run.in_flight() * command_bytes);
    std::vector<char> message(sizeof size + size, 'x');
    std::memcpy(message.data(), &size, sizeof size);
    std::uint64_t completed = 0;
    while (completed == 0 || !run.expired()) {
      for (const pollfd& follower : followers_) send_all(follower.fd, message);
      ++sent_;
      file_.store(std::span(message).last(size));
      while (std::ranges::max(acknowledged_) < sent_) receive_acknowledgments();
      completed += run.in_flight();
    }
    return completed;
  }

 private:
  void receive_acknowledgments() {
    check(poll(followers_.data(), followers_.size(), -1) > 0, "poll");
    for (std::size_t i = 0; i < followers_.size(); ++i) {
      if (followers_[i].revents == 0) continue;
      std::array<char, 256> bytes{};
      const ssize_t count = recv(followers_[i].fd, bytes.data(), bytes.size(), 0);
      check(count > 0, "recv");
      acknowledged_[i] += count;
    }
  }

  RingFile file_;
  std::array<pollfd, 2> followers_;
  std::int64_t sent_ = 0;  // in batches
  std::array<std::int64_t, 2> acknowledged_ = {};
};

}  // namespace
}  // namespace library_bench

int main(int argc, char** argv) {
  using namespace library_bench;
  if (argc != argument_count) {
    std::cerr << "Run ./learn bench library, which starts this program.\n";
    return 2;
  }
  const std::array<std::string, 3> addresses{argv[3], argv[4], argv[5]};
  const std::size_t id = std::stoul(argv[1]);
  const RingFile file(std::string(argv[2]) + "/log");
  if (id == 1) {
    Leader leader(file, addresses[1], addresses[2]);
    while (const auto run = Run::read()) run->report(leader.write_until_expired(*run));
  } else {
    std::thread(follow, file, addresses.at(id - 1)).detach();
    while (const auto run = Run::read()) run->report(0);
  }
}
