#pragma once
/// @file
/// A leader that streams does not wait for answers; so what is under way to a follower that is
/// slow, or gone, grows without bound. And a message that overtakes entries on the way is refused,
/// after which chapter 3's leader asks for the right place all over again. Here a few messages are
/// under way at a time, none is very large, and what has no entries can arrive at any time.
/// Dissertation section 10.2.2.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <tuple>
#include <utility>
#include <vector>

#include "raft/availability/window.h"
#include "raft/node/events.h"
#include "raft/node/part.h"
#include "raft/node/setup.h"
#include "raft/replication/replication.h"

namespace raft {

/// Limits the entries in flight to each follower, and resends them only if the follower lacks them.
struct FlowControl {
  using builds_on = After<Replication>;
  using hears = Events<Elected, SteppedDown, HeartbeatTimeout, Departing<AppendEntries>,
                       Departing<ReadIndexReply>, Current<AppendEntriesReply>>;
  using objects_to = Questions<Sending<AppendEntries>>;

  explicit FlowControl(const Setup& setup) : limits(setup.limits) {}

  Limits limits;
  std::vector<Window> windows;  ///< of a leader
  bool only_heartbeat = false;  ///< what departs now has no entries, whatever there is to send

  void on(const Elected&, auto&) { windows.clear(); }
  void on(const SteppedDown&, auto&) { windows.clear(); }

  // [window]
  // While entries are under way, their answer brings the moment to say how far they are committed.
  bool allows(const Sending<AppendEntries>& sending, const auto& node) const {
    const Window* window = find(sending.to);
    if (!window || window->size() == 0 || only_heartbeat) return true;
    const Progress& follower = node.followers->of(sending.to);
    if (follower.probing()) return true;
    const bool any_new = follower.next_index() <= node.log.last_index();
    return any_new && window->size() < limits.messages_under_way;
  }

  const Window* find(ServerId server) const {
    for (const Window& window : windows) {
      if (window.to() == server) return &window;
    }
    return nullptr;
  }
  Window& window_of(ServerId server) {
    if (const Window* window = find(server)) return const_cast<Window&>(*window);
    return windows.emplace_back(server);
  }

  void on(const Current<AppendEntriesReply>& reply, auto& node) {
    if (!node.leads() || !node.followers->follows(reply.from)) return;
    Progress& follower = node.followers->of(reply.from);
    Window& window = window_of(reply.from);
    if (lacks_what_it_confirmed(reply.message, follower)) {
      follower =
          Progress(reply.from, std::min(reply.message.conflict.index, follower.match_index()));
    }
    if (follower.probing()) return window.clear();
    window.probing_ended();
    window.confirmed(follower.match_index());
    node.send_new_entries(follower, node);
    if (window.told_commit() < std::min(node.commit_index, follower.match_index())) {
      if (!node.send(reply.from, AppendEntries{})) send_commit_for_reads(window, node);
    }
  }
  // Its disk has lost it, or the confirmation was damaged on its way. Who insisted on it would
  // never find the place where both logs agree. The next heartbeat asks there.
  static bool lacks_what_it_confirmed(const AppendEntriesReply& reply, const Progress& follower) {
    return !reply.success && reply.prev_log_index == follower.match_index();
  }
  // [window]-end

  void on(const Departing<AppendEntries>& departing, auto& node) {
    Progress& follower = node.followers->of(departing.to);
    AppendEntries& message = departing.message;
    Window& window = window_of(departing.to);
    if (only_heartbeat && window.overdue()) {
      without_entries(message, follower);  // asks whether all that was sent has arrived
    } else if (only_heartbeat) {
      overtake(message, follower, node);
    } else if (follower.probing() && window.repeats_probe(follower.next_index())) {
      without_entries(message, follower);  // the first probe may still be in flight
    } else if (message.entries.size() > 1) {
      keep_small(message, node);
    }
    if (follower.probing()) return;
    const LogIndex last = message.prev_log.index.after(message.entries.size());
    window.told(std::min(message.leader_commit, last));
    if (message.entries.empty()) return;
    follower.sent(last);
    window.sent(last);
  }

  static void without_entries(AppendEntries& message, Progress& follower) {
    follower.sent(message.prev_log.index);
    message.entries = {};
  }

  // What is under way may arrive later than this: so it has no entries, and names a place that the
  // follower is known to have.
  static void overtake(AppendEntries& message, Progress& follower, const auto& node) {
    without_entries(message, follower);
    if (follower.match_index() >= node.log.start()) {
      message.prev_log = node.log.position(follower.match_index());
    }
  }

  void keep_small(AppendEntries& message, auto& node) const {
    std::uint64_t bytes = 0;
    std::uint64_t fit = 0;
    for (const Entry& entry : message.entries) {
      bytes += entry.command.bytes().size();
      if (bytes > limits.bytes_per_message && fit > 0) break;
      ++fit;
    }
    if (fit == message.entries.size()) return;
    message.entries = node.effects().entries().take(node.log, message.prev_log.index.next(), fit);
  }

  // [silence]
  void on(const HeartbeatTimeout&, auto& node) {
    if (!node.leads()) return;
    for (Window& window : windows) {
      Progress* follower = node.followers->find(window.to());
      if (!follower || follower->probing()) window.clear();
      if (window.size() == 0) continue;  // it has got Election's heartbeat
      window.lost();
      send_heartbeat(window.to(), node);
    }
  }

  void send_heartbeat(ServerId to, auto& node) {
    only_heartbeat = true;
    node.send(to, AppendEntries{});
    only_heartbeat = false;
  }
  // [silence]-end

  // The commit index normally waits until the entries in flight are acknowledged. That takes a sync
  // on the follower, and its reads should not wait for it.
  void on(const Departing<ReadIndexReply>& departing, auto& node) {
    if (!node.leads() || !node.followers->follows(departing.to)) return;
    Window& window = window_of(departing.to);
    window.reads_at(departing.message.index);
    send_commit_for_reads(window, node);
  }

  void send_commit_for_reads(const Window& window, auto& node) {
    const LogIndex match = node.followers->of(window.to()).match_index();
    const bool needed = window.told_commit() < std::min(window.read_index(), match);
    if (needed && window.size() > 0) send_heartbeat(window.to(), node);
  }

  auto fields() const { return std::tie(windows, only_heartbeat); }
  friend bool operator==(const FlowControl&, const FlowControl&) = default;
};

}  // namespace raft
