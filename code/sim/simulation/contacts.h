#pragma once
/// @file
/// Who has been in touch with whom, and for how long. Raft promises a leader only to servers that
/// hear each other much sooner than they lose patience (paper section 5.6), so whoever demands one
/// must know who does.

#include <cstddef>
#include <vector>

#include "analysis/trace/event.h"
#include "raft/core/server_set.h"

namespace raft {

class Stage;

/// Since when each two servers of a stage have been in touch. Two are *in touch* while both run and
/// are not paused, their clocks are right, their disks work, and neither link between them is cut,
/// holds anything back or can lose anything. Messages and syncs must be so quick that a heartbeat,
/// the sync that it causes and the answer take less than the shortest election timeout.
class Contacts {
 public:
  /// Looks at every link. Who is not in touch now was not until now.
  void look(const Stage& stage);
  /// The same where only servers can have changed, and no link.
  void look_at_servers(const Stage& stage);
  /// This much time has passed, with all as it was at the last look.
  void pass(VirtualTime time) { now_ += time; }
  /// These two were not in touch until now, whatever their links say.
  void interrupt(ServerId a, ServerId b);

  /// Those that have been in touch with this server for longer than `time`, itself included; nobody
  /// if it has not worked for so long.
  ServerSet of(ServerId server, VirtualTime time = VirtualTime{0}) const;

  /// Whether these two have been in touch for longer than `time`.
  bool between(ServerId a, ServerId b, VirtualTime time = VirtualTime{0}) const;

  /// How long a message or a sync may take on this stage.
  static VirtualTime soon(const Stage& stage);

 private:
  static constexpr VirtualTime never = VirtualTime::max();

  VirtualTime now_{0};
  ServerSet working_;
  ServerSet seats_;
  std::vector<VirtualTime> since_;  // of each pair, and of each server with itself
};

}  // namespace raft
