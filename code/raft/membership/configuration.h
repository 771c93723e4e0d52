#pragma once
/// @file
/// Who is in the cluster. A configuration travels as an entry of the log, so that all servers agree
/// on the members by the same means as on everything else. Paper section 6; dissertation chapter 4.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>

#include "raft/core/log.h"
#include "raft/core/majority.h"
#include "raft/core/roster.h"
#include "raft/core/server_set.h"

namespace raft {

/// The members: `voters` decide. While the cluster moves from an old set of voters to a new one by
/// joint consensus, the old ones are `outgoing`, and a decision needs a majority of each. The
/// `learners` get the log, and decide nothing (chapter 10). The `roster` says who they are, where a
/// seat has had more than one holder.
struct Configuration {
  ServerSet voters = {};
  ServerSet outgoing = {};
  ServerSet learners = {};
  Roster roster = {};

  bool joint() const { return !outgoing.empty(); }
  ServerSet electorate() const { return voters | outgoing; }
  ServerSet everyone() const { return electorate() | learners; }

  auto fields() const { return std::tie(voters, outgoing, learners, roster); }
  friend bool operator==(const Configuration&, const Configuration&) = default;
};

/// The configuration as the content of an entry: voters, outgoing, and learners if there are any,
/// each as 8 bytes, lowest first. If a seat was given again, learners in any case, and the roster.
inline Command encode(const Configuration& configuration) {
  std::string bytes;
  const auto add = [&](ServerSet servers) {
    std::uint64_t word = servers.bits();
    for (int i = 0; i < 8; ++i, word >>= 8) bytes.push_back(static_cast<char>(word & 0xff));
  };
  const std::string roster = encode(configuration.roster);
  add(configuration.voters);
  add(configuration.outgoing);
  if (!configuration.learners.empty() || !roster.empty()) add(configuration.learners);
  return Command(bytes + roster);
}

/// The inverse of encode; nothing if `command` is not a configuration with at least one voter.
[[gnu::noinline]] inline std::optional<Configuration> decode_configuration(const Command& command) {
  const std::string_view bytes = command.bytes();
  if (bytes.size() != 16 && bytes.size() < 24) return std::nullopt;
  const auto word = [&](std::size_t first) {
    std::uint64_t value = 0;
    for (std::size_t i = 8; i-- > 0;)
      value = value << 8 | static_cast<std::uint8_t>(bytes[first + i]);
    return ServerSet::from_bits(value);
  };
  Configuration configuration{.voters = word(0), .outgoing = word(8)};
  if (configuration.voters.empty()) return std::nullopt;
  if (bytes.size() == 16) return configuration;
  configuration.learners = word(16);
  auto roster = decode_roster(bytes.substr(24));
  if (!roster) return std::nullopt;
  configuration.roster = *std::move(roster);
  return configuration;
}

/// "C-old,new" where more than one server differs: then two majorities could miss each other and
/// both must decide. Where one server differs, any majority of the old voters and any of the new
/// overlap (dissertation section 4.1), and the new configuration can follow the old one directly.
inline Configuration first_step(ServerSet from, ServerSet to) {
  const unsigned differing = ((from - to) | (to - from)).size();
  return {.voters = to, .outgoing = differing > 1 ? from : ServerSet{}};
}

}  // namespace raft
