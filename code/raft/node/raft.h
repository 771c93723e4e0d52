#pragma once
/// @file
/// The library's Raft. It has the names and rules of the one that the book teaches (code/plain/),
/// and adds what production needs: flow control, snapshots in chunks, leases, learners, and checks
/// on its input.
///
/// A Raft has no clock, socket, file or thread. Its driver passes each input to `step`, and then
/// carries out the effects in this order: save, send, apply. Equal inputs give equal effects.
///
/// This file has the state. Read it first, and then the steps, in the order listed at the end.
///
/// The simulator can skip each line marked "rule", to show what goes wrong without it. So a rule is
/// always one whole statement on one line, and the code around it runs without it.
/// The marks "panel" only choose what a replay shows (analysis/rendering/library_listing.h).

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "raft/core/random.h"
#include "raft/membership/configuration.h"
#include "raft/node/any_message.h"
#include "raft/node/catch_up.h"
#include "raft/node/incoming_snapshot.h"
#include "raft/node/input.h"
#include "raft/node/log_bytes.h"
#include "raft/node/progress.h"
#include "raft/node/setup.h"

namespace raft {

enum class Role { follower, candidate, leader };

/// A configuration, and the index of its entry in the log. The initial one has index 0.
struct ConfigurationEntry {
  LogIndex index;
  Configuration members;
};

/// A membership change that waits until its new voters have caught up.
struct PendingChange {
  Configuration next;
  std::vector<CatchUp> new_voters = {};
  std::uint32_t ticks = 0;  ///< since the change began
  ServerSet held = {};      ///< the new voters that the driver does not consider ready
};

/// A read that waits to learn its read index: the entry to apply before serving it.
struct PendingRead {
  std::uint64_t number;  ///< counts the reads on this server
  ServerId origin;       ///< this server, or the follower that forwarded the read
  Ticket ticket;         ///< identifies the read to its origin
  ReadPolicy policy;
  std::uint64_t round;                 ///< the round of VerifyLeader that must be confirmed first
  std::optional<LogIndex> index = {};  ///< the commit index on arrival, if it was up-to-date
};

/// One server's part in the Raft protocol. A copy is a second server in the same state.
struct Raft {
  ServerId id;
  Setup settings;
  Random random;

  // Persistent state
  Term current_term;
  std::optional<ServerId> voted_for;  ///< in the current term
  Log log;
  Snapshot snapshot;  ///< describes the latest snapshot; the driver has its bytes

  // What the disk has
  TermAndVote saved_term_and_vote;  ///< as we last asked the driver to save them
  LogIndex written_index;           ///< the last entry that the driver has reported as written

  // Volatile state
  Role role = Role::follower;
  std::optional<ServerId> leader;      ///< of the current term, if known
  ServerSet votes;                     ///< received as a candidate
  std::optional<ServerSet> pre_votes;  ///< received so far, while we run a pre-vote
  std::uint64_t poll;                  ///< the number of our latest pre-vote
  std::uint32_t ticks = 0;             ///< since the election or heartbeat timer was last reset
  std::uint32_t election_timeout = 0;
  std::uint64_t ticks_since_leader;  ///< since the last message from a leader
  LogIndex commit_index;             ///< the highest entry known to be committed
  LogIndex last_applied;             ///< the highest entry handed to the driver to apply

  // Volatile state on the leader
  std::vector<Progress> followers;  ///< one for each peer, in order of ID
  LogBytes uncommitted;             ///< the size of the entries after the commit index

  // On the leader: check-quorum
  ServerSet responded;  ///< the followers that have replied since the last check
  std::uint32_t ticks_since_check = 0;
  LogIndex awaited_write;  ///< the first entry that was not on our disk at the last check

  // On the leader: a leadership transfer, which is in progress while it has ticks left
  ServerId transfer_target;
  std::uint32_t transfer_ticks_left = 0;
  bool timeout_now_sent = false;

  // Snapshots
  bool snapshot_corrupt = false;             ///< its file failed the checksum, so we don't send it
  std::optional<IncomingSnapshot> incoming;  ///< on a follower: the one that it is receiving
  mutable LogBytes since_snapshot;           ///< caches the size of the committed entries after it

  // Reads
  std::vector<PendingRead> pending_reads;  ///< in order of arrival
  std::uint64_t last_read;                 ///< the number of the latest read

  // On the leader: rounds of VerifyLeader requests, and the lease that a confirmed round grants
  std::uint64_t round = 0;            ///< the latest that we have started
  std::uint64_t confirmed_round = 0;  ///< the latest that a quorum has replied to
  ServerSet confirmations;            ///< the replies to `round`
  std::uint64_t round_ticks = 0;      ///< since `round` started
  std::uint64_t lease_ticks_left = 0;
  bool lease_revoked = false;  ///< for the rest of this term

  // On a follower: the ReadIndex request in flight, which covers the reads up to this number
  std::optional<std::uint64_t> forwarded_batch;
  std::uint32_t ticks_since_forward = 0;

  // Membership
  std::vector<ConfigurationEntry> configurations;  ///< never empty; the last one is in effect
  ServerSet peers;                                 ///< the servers that we send to
  std::optional<PendingChange> pending_change;     ///< on the leader

  /// A server that is about to be added starts with no `voters`. Use a new `seed` for each start.
  explicit Raft(const Setup& setup);

  /// Handles a `Message` or an input from input.h, and overwrites `result` with the effects.
  template <class Input>
  void step(const Input& input, Effects& result) {
    begin_step(result);
    handle(input);
    end_step();
  }

  /// Call this after a restart, before any step. Returns false if the saved state is corrupt, and
  /// then the server must not run.
  [[nodiscard]] bool restore(const Saved& saved, Effects& result);

  /// Describes a snapshot of the state after entry `applied`, if the driver may take one now.
  std::optional<Snapshot> snapshot_after(LogIndex applied) const;

  bool leads() const { return role == Role::leader; }
  std::optional<ServerId> known_leader() const { return leader; }
  bool is_transferring() const { return transfer_ticks_left > 0; }
  bool is_verifying() const { return confirmed_round < round; }
  LogIndex last_index() const { return log.last_index(); }
  /// The last entry that is on our own disk.
  LogIndex durable_index() const { return settings.parallel_write ? written_index : last_index(); }
  /// The follower's match index, or 0 unless we lead it.
  LogIndex match_index(ServerId follower) const;

  /// A server uses the latest configuration in its log, whether or not it is committed.
  const Configuration& configuration() const { return configurations.back().members; }
  /// The one before it, or the same if there is none.
  const Configuration& previous_configuration() const;
  bool configuration_committed() const { return configurations.back().index <= commit_index; }
  /// The member that has each server ID, including those that are about to be added.
  const Roster& roster() const;

 private:
  Effects* effects = nullptr;  // of the step in progress

  // ---- raft.cpp: steps, persistence, time, sending and receiving
  void begin_step(Effects& result);
  void end_step();
  void handle(const Message& message);
  void handle(Tick);
  void handle(ElectionTimeout);
  void handle(HeartbeatTimeout);
  void handle(TicksMissed missed);
  void handle(const Propose& request);
  void handle(AppendNoOp);
  void handle(const Read& request);
  void handle(const Reconfigure& request);
  void handle(HoldPromotion request);
  void handle(AbandonChange);
  void handle(const TransferLeadership& request);
  void handle(const Written& report);
  void handle(const SnapshotTaken& report);
  void handle(SnapshotCorrupt);
  void answer(Ticket ticket, const Answer& result);
  Refused refusal(Refusal reason) const { return {reason, leader}; }
  void save_term_and_vote();
  void save_log_from(LogIndex first);
  void load(const Saved& saved);
  void tick();
  void reset_election_timer();
  void send(ServerId to, Message::Body body);
  void receive(const Message& message);
  void dispatch(ServerId from, const Message::Body& body);
  bool is_disruptive(const Message& message) const;
  void reject_stale(const Message& message);
  void note_contact(const Message& message);

  // ---- election.cpp: leader election, pre-vote, check-quorum and leadership transfer
  void become_follower(std::optional<ServerId> new_leader = std::nullopt);
  void follow(ServerId sender);
  void handle_election_timeout();
  void start_election(bool for_transfer = false);
  void handle_request_vote(ServerId candidate, const RequestVote& request);
  bool is_up_to_date(LogPosition last_log) const;
  void handle_request_vote_reply(ServerId voter, const RequestVoteReply& reply);
  void become_leader();
  void start_pre_vote();
  void handle_request_pre_vote(ServerId sender, const RequestPreVote& request);
  void handle_request_pre_vote_reply(ServerId voter, const RequestPreVoteReply& reply);
  void check_quorum();
  void restart_quorum_check();
  Answer transfer_leadership(ServerId target);
  void continue_transfer();

  // ---- replication.cpp: log replication, flow control and committing
  Progress& progress(ServerId follower);
  Answer propose(std::span<const Command> commands, EntryKind kind);
  bool is_backlogged() const;
  void append(EntryKind kind, const Command& command = {});
  void replicate(LogIndex first);
  void send_heartbeats();
  void send_new_entries(Progress& follower);
  bool can_send(const Progress& follower) const;
  std::uint64_t max_in_flight(LogIndex next) const;
  void send_append_entries(Progress& follower);
  std::uint64_t entries_that_fit(LogIndex first) const;
  void send_empty_request(Progress& follower);
  void handle_append_entries_reply(ServerId sender, const AppendEntriesReply& reply);
  void handle_success(ServerId sender, const AppendEntriesReply& reply);
  void handle_rejection(Progress& follower, const AppendEntriesReply& reply);
  void probe_earlier(Progress& follower, const AppendEntriesReply& reply);
  void send_commit_index(Progress& follower);
  void advance_commit_index();
  LogIndex highest_committable_index() const;
  bool can_commit(LogIndex n) const;
  void handle_append_entries(ServerId sender, const AppendEntries& request);
  void reject_entries(const AppendEntries& request);
  void truncate(LogIndex first);

  // ---- snapshots.cpp: taking, sending and receiving snapshots
  bool snapshot_in_use() const;
  std::uint64_t max_pinned_bytes() const;
  void compact(const Snapshot& taken);
  LogIndex compaction_index();
  void mark_snapshot_corrupt();
  bool needs_snapshot(const Progress& follower) const;
  void send_snapshots();
  void update_snapshot_transfer(Progress& follower);
  void continue_snapshot_transfer(Progress& follower);
  void send_chunks(Progress& follower);
  void handle_install_snapshot_reply(ServerId sender, const InstallSnapshotReply& reply);
  void handle_install_snapshot(ServerId sender, const InstallSnapshot& chunk);
  void receive_chunk(const InstallSnapshot& chunk);
  void install_snapshot(const Snapshot& complete);
  void start_after_snapshot();

  // ---- reads.cpp: ReadIndex, leases, and reads on a follower
  void start_read(const Read& request);
  void add_read(ServerId origin, Ticket ticket, ReadPolicy policy);
  bool can_read(const PendingRead& read) const;
  void serve_reads();
  void reject_reads();
  void start_round();
  void send_verify_leader();
  void handle_verify_leader(ServerId sender, const VerifyLeader& request);
  void handle_verify_leader_reply(ServerId follower, const VerifyLeaderReply& reply);
  void finish_round();
  bool has_lease() const;
  void renew_lease();
  void age_lease(std::uint64_t elapsed);
  void forward_reads();
  void send_read_index();
  void tick_reads();
  void handle_read_index(ServerId follower, const ReadIndex& request);
  void send_read_index_reply(ServerId to, const ReadIndexReply& reply);
  void send_commit_for_reads(Progress& follower);
  void handle_read_index_reply(const ReadIndexReply& reply);

  // ---- membership.cpp: membership changes, configurations and quorums
  Answer change_voters(const Reconfigure& request);
  bool is_changing() const;
  bool has_committed_in_term() const;
  bool ids_are_free(const Roster& new_members) const;
  void forget_replaced_members(const Roster& others);
  CatchUp* find_catch_up(ServerId server);
  void continue_catch_up(ServerId server);
  void continue_change();
  void tick_membership();
  void abandon_change();
  void finish_change();
  void read_configurations(LogIndex first);
  const ConfigurationEntry& configuration_at(LogIndex index) const;
  bool is_removed() const;
  void update_peers();
  bool is_quorum(ServerSet servers) const;

  // ---- validation.cpp: rejecting messages that contradict our state
  bool is_valid(const Message& message) const;
  bool overwrites_committed(const AppendEntries& request) const;
  bool has_valid_configurations(const AppendEntries& request) const;
};

}  // namespace raft
