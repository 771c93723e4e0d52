#pragma once
/// @file
/// While two sets of voters decide together, nothing happens without a majority of the old ones.
/// They are the voters of the configuration before. Where they are strangers, the entry was damaged
/// on its way; and whoever believed it would wait for their votes for ever.

#include <algorithm>
#include <span>
#include <tuple>

#include "raft/core/log.h"
#include "raft/membership/configuration.h"
#include "raft/membership/membership.h"
#include "raft/node/events.h"
#include "raft/node/part.h"
#include "raft/node/setup.h"
#include "raft/replication/replication.h"

namespace raft {

/// Refuses a joint configuration whose outgoing voters nobody has heard of.
struct KnownVoters {
  using builds_on = After<Replication, Membership>;
  using objects_to = Questions<Plausible<AppendEntries>>;

  explicit KnownVoters(const Setup&) {}

  // One of them is enough. If it is this server that was told something wrong before, it must not
  // refuse what is right.
  bool allows(const Plausible<AppendEntries>& question, const auto& node) const {
    const AppendEntries& message = question.received.message;
    const std::span<const Entry> entries = message.entries.span();
    if (std::ranges::find(entries, EntryKind::configuration, &Entry::kind) == entries.end())
      return true;
    if (!node.log.holds(message.prev_log)) return true;
    ServerSet voters = voters_at(message.prev_log.index, node);
    for (const Entry& entry : entries) {
      if (entry.kind != EntryKind::configuration) continue;
      const Configuration next = *decode_configuration(entry.command);
      if (next.joint() && !voters.empty() && (voters & next.outgoing).empty()) return false;
      voters = next.voters;
    }
    return true;
  }

  // Nobody, if that is forgotten, or this server is new.
  static ServerSet voters_at(LogIndex index, const auto& node) {
    ServerSet voters;
    for (const InForce& one : node.configurations) {
      if (one.since <= index) voters = one.members.voters;
    }
    return voters;
  }

  auto fields() const { return std::tuple<>(); }
  friend bool operator==(const KnownVoters&, const KnownVoters&) = default;
};

}  // namespace raft
