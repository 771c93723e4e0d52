#pragma once
/// @file
/// One server of the switchable Raft. Each group of member functions has a file in this directory.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "../switchable_raft.h"
#include "raft/core/random.h"
#include "raft/membership/configuration.h"

namespace raft {

class SwitchableServer {
 public:
  SwitchableServer(const Setup& setup, const Saved& saved);

  Output step(const Figure2Input& input);
  Output snapshot_taken(const Snapshot& snapshot);
  Output snapshot_arrived(ServerId from, Term leader_term, const Snapshot& snapshot);
  std::string execute(const SessionCommand& request, KeyValueStore& store);
  Output read(Ticket ticket);
  Output hear(const ReadMessage& message);
  Output hear(const PreVoteMessage& message);
  const Figure2& state() const { return state_; }

  // For a driver that is given the time and not every tick, and has no store.
  void set_clock(std::uint64_t now) { now_ = now; }
  Output wake();
  std::optional<std::string> cached_result(const SessionCommand& request) const;
  void cache_result(const SessionCommand& request, std::string result);
  const Snapshot& snapshot() const { return snapshot_; }

 private:
  using enum Mistake;

  // What a leader knows about one follower.
  struct Progress {
    LogIndex next = {};
    LogIndex match = {};
    bool probing = true;                   // the logs may not match at `next`
    std::vector<LogIndex> in_flight = {};  // where the unacknowledged requests end
    bool heartbeat_in_flight = false;
    std::uint64_t sent_at = 0;
    std::uint64_t replied_at = 0;
    std::optional<std::uint64_t> snapshot_sent_at = {};
    std::uint64_t read_round = 0;
  };

  struct Change {
    ServerSet voters;
    LogIndex target;  // the new servers need the log up to here
    std::uint64_t round_started_at;
    unsigned rounds = 1;
  };

  struct PendingRead {
    Ticket ticket;
    std::uint64_t round;
    std::optional<LogIndex> index;
  };

  bool bug(Mistake mistake) const { return switches_.mistake == mistake; }
  Term& term() { return state_.term_and_vote.current_term; }
  std::optional<ServerId>& vote() { return state_.term_and_vote.voted_for; }
  LogIndex last() const { return state_.log.last_index(); }
  bool leads() const { return state_.role == RoleName::leader; }
  const Timing& timing() const { return setup_.timing; }

  // server.cpp
  Output finish_step();
  void save_term_and_vote();
  void save_from(LogIndex index);
  void apply();
  void send(ServerId to, Figure2Message::Body body);
  void on(const Figure2Message& message);
  void observe_term(Term seen);
  void become_follower();
  void follow(ServerId leader);

  // timers.cpp
  void reset_timer();
  void on(const Tick&);
  void check_timers();
  void check_leader_timers();
  bool lost_quorum();
  bool has_live_leader() const;

  // elections.cpp
  void on(const ElectionTimeout&);
  void time_out();
  void start_election(bool forced);
  void request_votes(ServerSet voters);
  bool up_to_date(LogPosition theirs) const;
  bool disregards(const Figure2Message& message);
  void on(ServerId from, const RequestVote& request, bool stale);
  void on(ServerId from, const RequestVoteReply& reply, bool stale);
  bool wins() const;

  // pre_vote.cpp
  void start_pre_vote();
  Term pre_vote_term();
  void on(const PreVoteMessage& message, const RequestPreVote& request);
  void on(const PreVoteMessage& message, const RequestPreVoteReply& reply);

  // leader.cpp
  void become_leader();
  void track(ServerId peer);
  void append(Entry entry);
  void on(const Propose& propose);
  void replicate();
  bool replicated(LogIndex index);
  bool stored_everywhere(LogIndex index);
  void advance_commit();
  bool committed_in_term();

  // replication.cpp
  void on(const HeartbeatTimeout&);
  void send_heartbeat(ServerId peer);
  void send_empty(ServerId peer, LogIndex prev);
  bool paused(const Progress& progress) const;
  bool pipelines_to(const Progress& progress) const;
  void send_entries(ServerId peer);
  void on(ServerId from, const AppendEntriesReply& reply, bool stale);
  void acknowledge(ServerId peer, const AppendEntriesReply& reply);
  void back_up(ServerId peer, const AppendEntriesReply& reply);

  // conflict_hints.cpp
  LogPosition hint_for(LogPosition prev) const;
  LogIndex next_probe(LogIndex match, LogIndex rejected, LogPosition hint) const;

  // follower.cpp
  void on(ServerId from, const AppendEntries& request, bool stale);
  bool consistent(const AppendEntries& request) const;
  void reject(ServerId leader, LogPosition prev);
  void truncate(LogIndex first);
  void store(const AppendEntries& request);
  void raise_commit(LogIndex index);
  void follow_commit(const AppendEntries& request, LogIndex end);

  // membership.cpp
  void find_members();
  ServerSet peers() const;
  bool removed() const;
  bool is_quorum(ServerSet servers) const;
  std::optional<Refusal> refusal_of(const Reconfigure& request);
  void on(const Reconfigure& request);
  bool new_server_is_silent();
  bool caught_up();
  Configuration next_configuration() const;
  void continue_change();
  void end_change();
  void append_configuration(const Configuration& members);

  // snapshots.cpp
  void send_snapshot(ServerId peer);
  void install(const Snapshot& snapshot);

  // reads.cpp
  bool confirmed(std::uint64_t round);
  bool may_start_round();
  void verify_leadership(bool new_round);
  void serve_reads();

  RaftSwitches switches_;
  Setup setup_;
  Random random_;
  Figure2 state_;
  TermAndVote saved_;
  Snapshot snapshot_;
  Output output_;

  std::uint64_t now_ = 0;
  std::uint64_t timer_started_at_ = 0;
  std::uint64_t timeout_ = 0;
  Term timeout_term_;  // in which timeout_ was drawn
  std::uint64_t heartbeat_at_ = 0;
  std::uint64_t quorum_checked_at_ = 0;
  std::uint64_t leader_seen_at_ = 0;

  unsigned vote_count_ = 0;
  ServerSet denials_;
  bool forced_election_ = false;
  std::optional<ServerSet> pre_votes_;  // set during a pre-vote

  std::map<ServerId, Progress> progress_;
  Configuration members_;
  Configuration old_members_;
  LogIndex members_since_;
  std::optional<Change> change_;

  std::uint64_t read_round_ = 0;
  std::vector<PendingRead> reads_;
  std::map<std::uint64_t, std::map<std::uint64_t, std::string>> results_;  // by session and number
};

}  // namespace raft
