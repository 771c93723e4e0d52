// Destroys objects whose callbacks still use them. Unlike libstdc++, libc++ clears a unique_ptr
// before it destroys the object.
// Usage: destroy replica HOST:PORT, or destroy loop

#include <atomic>
#include <chrono>
#include <iostream>
#include <memory>
#include <string_view>
#include <thread>

#include "echo.h"
#include "raft/transport/event_loop.h"
#include "raft/transport/socket.h"

namespace {

constexpr int clients = 20;

struct Progress {
  std::atomic<int> results = 0;
  std::atomic<int> finished_clients = 0;
};

// Each callback proposes the next command, until a rejection is permanent.
void keep_proposing(raft::net::Replica& replica, Progress& progress) {
  replica.propose("job", [&](const raft::net::Result& result) {
    ++progress.results;
    if (result || !result.error().permanent) {
      keep_proposing(replica, progress);
    } else {
      ++progress.finished_clients;
    }
  });
}

void destroy_busy_replica(const char* address) {
  Echo machine;
  Progress progress;
  auto replica = start_replica(machine, address);
  for (int i = 0; i < clients; ++i) keep_proposing(*replica, progress);
  while (progress.results < 5 * clients) std::this_thread::sleep_for(std::chrono::milliseconds(1));
  replica.reset();
  std::cout << progress.finished_clients << " clients finished\n";
}

void destroy_loop_with_canceled_timer() {
  raft::net::EventLoop loop;
  raft::net::Timer timer(loop);
  const auto post_when_destroyed = [](raft::net::EventLoop* target) {
    target->post([] {});
    std::cout << "posted\n";
  };
  timer.start(std::chrono::hours(1),
              [guard = std::shared_ptr<raft::net::EventLoop>(&loop, post_when_destroyed)] {});
}

}  // namespace

int main(int argc, char** argv) {
  if (argc == 3 && std::string_view(argv[1]) == "replica") {
    destroy_busy_replica(argv[2]);
  } else if (argc == 2 && std::string_view(argv[1]) == "loop") {
    destroy_loop_with_canceled_timer();
  } else {
    return 2;
  }
}
