// Presents a reader's copy of the library's Raft to startup.cpp, and chooses its priorities.

#include <algorithm>
#include <cstdint>
#include <memory>

#include "sim/campaign/scene.h"
#include "tools/cli/console/reader_program.h"
#include "tools/cli/mine/library_node.h"
#include "tools/cli/mine/version.h"

namespace raft::mine {
namespace {

constexpr const char* priorities_note =
    "S1, S2 and S3 have the priorities 3, 2 and 1, and the pattern repeats from S4.\n";

// A priority depends only on the ID, so that a saved scenario replays the same run. The map covers
// every server that the fuzzer can add. With all 64 IDs, a copy that waits once for each server
// that outranks it would miss the fuzzer's deadlines.
Priorities priorities_for(const Setup& setup) {
  unsigned last = std::max<unsigned>(most_servers, setup.me.value);
  for (const ServerId voter : setup.voters) last = std::max<unsigned>(last, voter.value);
  Priorities priorities;
  for (unsigned id = 1; id <= last; ++id) {
    priorities[ServerId{static_cast<std::uint8_t>(id)}] = 3 - (id - 1) % 3;
  }
  return priorities;
}

const ReadersNode& node() {
  static const ReadersNode instance = readers_node();
  return instance;
}

std::unique_ptr<Host> make_host(const Setup& setup, RuleSet disabled) {
  return node().make_host(setup, priorities_for(setup), disabled);
}

}  // namespace

Version readers_version() {
  return {.chapter = library_chapter,
          .rules = node().rules,
          .make_host = make_host,
          .note = node().takes_priorities ? priorities_note : ""};
}

}  // namespace raft::mine
