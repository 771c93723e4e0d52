// Any text as a configuration file, and so any list of members, addresses, times and tokens in it.
// What comes of it must be a member that can start, or a refusal.

#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "raft/core/ensure.h"
#include "raftd/app/options.h"

namespace {

using namespace raft;
using namespace raft::service;

void check(const Options& options) {
  const MemberSettings& member = options.member;
  ensure(member.book.find(member.me) != nullptr, "a member of its own cluster");
  ensure(!options.client_addresses.empty() && !options.peer_addresses.empty(), "a place to listen");
  ensure(member.tick > member.tick.zero(), "a clock that goes on");
  const Timing& timing = member.timing;
  ensure(timing.heartbeat_interval < timing.election_timeout_min &&
             timing.election_timeout_min < timing.election_timeout_max,
         "heartbeats before elections, and elections that differ");
  for (const AddressBook::Entry& one : member.book.members()) {
    ensure(!one.name.empty() && !one.peer_urls.empty() && one.id != 0, "members that are somebody");
  }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  static const int file = ::memfd_create("raftd.conf", 0);
  static std::string path = "/proc/self/fd/" + std::to_string(file);
  const bool written =
      ::ftruncate(file, 0) == 0 && ::pwrite(file, data, size, 0) == static_cast<ssize_t>(size);
  ensure(written, "a file in memory");
  std::string program = "raftd";
  std::string option = "--config-file";
  std::array words = {program.data(), option.data(), path.data()};
  const auto options = options_in(static_cast<int>(words.size()), words.data());
  if (options) check(*options);
  ensure(options || options.error() == 2, "a refusal");
  return 0;
}
