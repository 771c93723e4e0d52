#include "web/replay/recorded_trace.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "raft/replica/replica_membership.h"
#include "raft/testing/checker.h"
#include "raft/testing/recording.h"
#include "raft/testing/simulated_process.h"
#include "raft/wire/datagram.h"
#include "raft/wire/extension.h"

namespace raft::testing {
namespace {

// Shows the user's command, without its request ID and the number of its call.
Entry as_shown(const Entry& entry) {
  if (entry.kind == EntryKind::no_op || entry.kind == EntryKind::configuration) return entry;
  std::string_view command = entry.command.bytes();
  if (entry.kind == EntryKind::extension) {
    const wire::Extension extension = wire::decode_extension(command).value();
    if (const auto* const change = std::get_if<wire::VersionChange>(&extension)) {
      const std::string text = "(version " + std::to_string(change->version) + ")";
      return {.term = entry.term, .command = Command(text)};
    }
    command = std::get<wire::IdentifiedCommand>(extension).command;
  }
  return {.term = entry.term, .command = Command(without_call_number(command))};
}

std::vector<Entry> as_shown(const auto& entries) {
  std::vector<Entry> shown;
  for (const Entry& entry : entries) shown.push_back(as_shown(entry));
  return shown;
}

RoleName name_of(Role role) {
  if (role == Role::leader) return RoleName::leader;
  return role == Role::candidate ? RoleName::candidate : RoleName::follower;
}

class TraceBuilder {
 public:
  explicit TraceBuilder(Trace& trace) : trace_(trace) {}

  void add(const Recording::Event& event) {
    event_ = &event;
    std::visit([this](const auto& what) { this->convert(what); }, event.what);
  }

 private:
  void emit(trace::What what, bool has_server = true) {
    TraceEvent& added = trace_.events.emplace_back();
    added.sequence = trace_.events.size();
    added.at = event_->time;
    added.what = std::move(what);
    if (!has_server || event_->replica == 0) return;
    added.server = net::slot_of(event_->replica);
    clocks_[event_->replica].step(*added.server);
    added.clock = clocks_[event_->replica];
  }

  void convert(const Recording::Node& node) {
    const auto [found, is_new] = nodes_.try_emplace(event_->replica);
    Recording::Node& before = found->second;
    if (is_new) emit(trace::Joined{});
    if (crashed_.erase(event_->replica) > 0) restart(before, node);
    const auto [term, vote] = node.term_and_vote;
    if (node.role != before.role || term != before.term_and_vote.current_term ||
        node.leader != before.leader) {
      const bool follows = node.role == Role::follower;
      emit(trace::RoleChanged{name_of(node.role), term, follows ? node.leader : std::nullopt});
    }
    if (vote && node.term_and_vote != before.term_and_vote) emit(trace::Voted{term, *vote});
    convert_log(before, node);
    if (node.configuration != before.configuration) {
      emit(trace::MembersChanged{node.configuration_index, node.configuration});
    }
    if (node.commit_index > before.commit_index) emit(trace::Committed{node.commit_index});
    before = node;
  }

  // Afterwards, `before` is what the player shows.
  void restart(Recording::Node& before, const Recording::Node& node) {
    trace::Restarted restarted{node.term_and_vote, node.log.last_index()};
    if (node.snapshot != Snapshot{}) {
      restarted.snapshot = node.snapshot.last.index;
      restarted.log_start = node.log.start();
    }
    emit(restarted);
    Log log = std::move(before.log);
    log.truncate_from(std::max(node.log.last_index().next(), log.first_index()));
    if (log.last_index() < node.log.start()) log.reset(node.log.position(node.log.start()));
    before = {.term_and_vote = node.term_and_vote,
              .commit_index = node.snapshot.last.index,
              .log = std::move(log),
              .snapshot = node.snapshot,
              .configuration = before.configuration};
  }

  void convert_log(Recording::Node& before, const Recording::Node& node) {
    const bool has_new_snapshot = node.snapshot != before.snapshot;
    const bool is_installed = has_new_snapshot && !before.log.holds(node.snapshot.last);
    if (is_installed) {
      emit(trace::SnapshotInstalled{node.snapshot});
      before.log.reset(node.snapshot.last);
      before.commit_index = node.snapshot.last.index;
    }
    const LogIndex first = before.log.first_missing(node.log.start(), node.log.entries());
    if (before.log.contains(first)) emit(trace::Truncated{first});
    if (node.log.contains(first)) emit(trace::Appended{first, as_shown(node.log.from(first))});
    if (has_new_snapshot && !is_installed)
      emit(trace::SnapshotTaken{node.snapshot, node.log.start()});
  }

  void convert(const Recording::Crashed& /*crashed*/) {
    crashed_.insert(event_->replica);
    emit(trace::Crashed{});
  }

  void convert(const Recording::Sent& sent) {
    const auto frame = std::get<net::RaftFrame>(net::decode_replica_frame(sent.frame).value());
    Message message = wire::decode(frame.datagram, {simulated_cluster_id, sent.to}).value().message;
    if (auto* const request = std::get_if<AppendEntries>(&message.body)) {
      request->entries = Entries(as_shown(request->entries));
    }
    emit(trace::Sent{sent.number, std::move(message)});
    sent_at_[sent.number] = trace_.events.back().clock;
  }

  void convert(const Recording::Delivered& delivered) {
    clocks_[event_->replica].learn(sent_at_.at(delivered.number));
    emit(trace::Delivered{delivered.number});
  }

  void convert(const Recording::Lost& lost) {
    const bool is_down = crashed_.contains(event_->replica);
    emit(trace::Lost{lost.number,
                     is_down ? trace::LossReason::receiver_down : trace::LossReason::lost});
  }

  void convert(const Recording::Partitioned& partition) {
    if (partition.group.empty()) return emit(trace::Healed{});
    ServerSet others;
    for (const auto& [id, node] : nodes_) others.add(net::slot_of(id));
    emit(trace::Partitioned{{partition.group, others - partition.group}});
  }

  void convert(const Recording::Applied& applied) {
    emit(trace::Applied{applied.index, applied.command, applied.result});
  }
  void convert(const Recording::Note& note) { emit(trace::Caption{note.text}, false); }
  void convert(const Recording::Failed& failed) {
    emit(trace::Violated{"The state machine's contract", failed.facts});
  }

  Trace& trace_;
  const Recording::Event* event_ = nullptr;
  std::map<net::ReplicaId, Recording::Node> nodes_;
  std::set<net::ReplicaId> crashed_;
  std::map<net::ReplicaId, VectorClock> clocks_;
  std::map<std::uint64_t, VectorClock> sent_at_;
};

}  // namespace

Trace to_trace(const Failure& failure) {
  Trace trace{.header = {.title = failure.report.substr(0, failure.report.find(", with seed")),
                         .node = {"raft"},
                         .seed = failure.seed}};
  TraceBuilder builder(trace);
  for (const Recording::Event& event : failure.recording->events) {
    if (event.time.count() == 0 && event.replica != 0)
      trace.header.servers.add(net::slot_of(event.replica));
    builder.add(event);
  }
  return trace;
}

}  // namespace raft::testing
