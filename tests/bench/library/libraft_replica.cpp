// A replica of Debian's libraft, with its libuv backend, for compare.py. Each iteration of the
// event loop submits all new commands in one batch.

#include <unistd.h>
#include <uv.h>

#include <csignal>
#include <cstdint>
#include <cstdlib>
#include <cstring>
#include <iostream>
#include <optional>
#include <string>
#include <vector>

#include "workload.h"

extern "C" {
#include <raft.h>
#include <raft/uv.h>
}

namespace library_bench {
namespace {

// libraft's callbacks are plain functions, so the state is global.
struct raft server;
std::uint64_t applied = 0;  // the whole state machine
std::optional<Run> run;
std::uint64_t applied_before_run = 0;
std::uint64_t submitted = 0;  // in this run

void check(int status) {
  if (status == 0) return;
  std::cerr << "libraft: " << raft_strerror(status) << ": " << raft_errmsg(&server) << '\n';
  std::_Exit(1);
}

raft_buffer allocate_copy(const void* bytes, std::size_t size) {
  return {std::memcpy(raft_malloc(size), bytes, size), size};
}

raft_fsm command_counter() {
  raft_fsm machine{};
  machine.version = 1;
  machine.apply = [](raft_fsm*, const raft_buffer*, void** result) {
    ++applied;
    *result = nullptr;
    return 0;
  };
  machine.snapshot = [](raft_fsm*, raft_buffer** buffers, unsigned* count) {
    *count = 1;
    *buffers = static_cast<raft_buffer*>(raft_malloc(sizeof(raft_buffer)));
    **buffers = allocate_copy(&applied, sizeof applied);
    return 0;
  };
  machine.restore = [](raft_fsm*, raft_buffer* snapshot) {
    std::memcpy(&applied, snapshot->base, sizeof applied);
    raft_free(snapshot->base);
    return 0;
  };
  return machine;
}

void submit(std::uint64_t count) {
  static const std::string command(command_bytes, 'x');
  std::vector<raft_buffer> buffers(count);
  for (auto& buffer : buffers) buffer = allocate_copy(command.data(), command.size());
  check(raft_apply(&server, new struct raft_apply(), buffers.data(), static_cast<unsigned>(count),
                   [](struct raft_apply* request, int, void*) { delete request; }));
  submitted += count;
}

void start_run(uv_poll_t*, int, int) {
  run = Run::read();
  if (!run) std::_Exit(0);
  applied_before_run = applied;
  submitted = 0;
}

void continue_run(uv_prepare_t*) {
  if (!run) return;
  const bool leader = raft_state(&server) == RAFT_LEADER;
  const std::uint64_t completed = applied - applied_before_run;
  if (leader && (submitted == 0 || !run->expired())) {
    const std::uint64_t limit = completed + run->in_flight();
    if (submitted < limit) submit(limit - submitted);
  } else if (!leader || completed >= submitted) {
    run->report(leader ? completed : 0);
    run.reset();
  }
}

// Releases of libraft after Debian 12's have this field, and require it to be set.
void set_version(auto& transport) {
  if constexpr (requires { transport.version; }) transport.version = 1;
}

}  // namespace
}  // namespace library_bench

int main(int argc, char** argv) {
  using namespace library_bench;
  if (argc != argument_count) {
    std::cerr << "Run ./learn bench library, which starts this program.\n";
    return 2;
  }
  std::signal(SIGPIPE, SIG_IGN);
  const raft_id id = std::stoull(argv[1]);
  uv_loop_t* loop = uv_default_loop();
  raft_uv_transport transport{};
  set_version(transport);
  raft_io io{};
  raft_fsm machine = command_counter();
  check(raft_uv_tcp_init(&transport, loop));
  check(raft_uv_init(&io, loop, argv[2], &transport));
  check(raft_init(&server, &io, &machine, id, argv[2 + id]));

  raft_configuration members{};
  raft_configuration_init(&members);
  for (raft_id member = 1; member <= 3; ++member) {
    check(raft_configuration_add(&members, member, argv[2 + member], RAFT_VOTER));
  }
  check(raft_bootstrap(&server, &members));
  raft_uv_set_connect_retry_delay(&io, 50);  // milliseconds
  raft_set_pre_vote(&server, true);
  raft_set_snapshot_threshold(&server, entries_per_snapshot);
  raft_set_snapshot_trailing(&server, 10'000);  // so that the slower follower needs no snapshot
  check(raft_start(&server));

  uv_poll_t input{};
  uv_poll_init(loop, &input, STDIN_FILENO);
  uv_poll_start(&input, UV_READABLE, start_run);
  uv_prepare_t before_waiting{};
  uv_prepare_init(loop, &before_waiting);
  uv_prepare_start(&before_waiting, continue_run);
  return uv_run(loop, UV_RUN_DEFAULT);
}
