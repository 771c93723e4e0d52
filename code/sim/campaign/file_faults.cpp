// Faults that delete a server's files, or replace them with older copies, while it is down.
// The server must either refuse to start or remember everything; Stable Storage checks that.

#include <fmt/format.h>

#include <array>
#include <cstddef>
#include <span>
#include <string>
#include <string_view>

#include "sim/campaign/trouble.h"
#include "sim/simulation/file_fault.h"

namespace raft {
namespace {

// No server can detect that the manifest and the log were lost or rolled back together. So the
// fuzzer never uses FileSet::all or an older manifest, and it repairs one fault before the next.
constexpr std::array lost_sets = {FileSet::segment, FileSet::segment, FileSet::segments,
                                  FileSet::snapshot, FileSet::manifest};
constexpr std::array outdated_sets = {FileSet::segment, FileSet::segments, FileSet::snapshot};

void damage_files(Scene& s, ServerId server, std::string_view verb, std::span<const FileSet> sets) {
  const auto files = static_cast<std::size_t>(sets[s.dice.number(0, sets.size() - 1)]);
  const std::string name = to_string(server);
  s.script.attempt("crash " + name);
  if (s.stage().disk_model(server).rotten) s.script.say(fmt::format("disk {} well", name));
  const bool damaged =
      s.script.attempt(fmt::format("disk {} {} {}", name, verb, file_set_words[files]));
  s.script.attempt("restart " + name);
  if (damaged && s.dice.chance(60)) s.bring_back(server);
}

void lost_file(Scene& s) { damage_files(s, s.dice.one_of(s.acting()), "loses", lost_sets); }

void outdated_file(Scene& s) {
  const ServerId server = s.dice.one_of(s.acting());
  s.script.say(fmt::format("disk {} backup", to_string(server)));
  const ServerId leader = s.leader_or_any();
  for (auto left = s.dice.number(1, 6); left > 0; --left) s.propose(leader);
  s.wait(10, 300);
  damage_files(s, server, "reverts", outdated_sets);
}

}  // namespace

std::span<const Trouble> file_faults() {
  static constexpr std::array kinds = {
      Trouble{.name = "lost file", .weight = 3, .make = lost_file, .needs_bytes = true},
      Trouble{.name = "outdated file", .weight = 3, .make = outdated_file, .needs_bytes = true},
  };
  return kinds;
}

}  // namespace raft
