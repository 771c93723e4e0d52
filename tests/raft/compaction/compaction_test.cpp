/// @file
/// Snapshots in the node: when the log is cut, and how one comes to a follower that lags far.

#include "raft/compaction/compaction.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <string>
#include <utility>
#include <vector>

#include "raft/compaction/compacting_cluster.h"

namespace raft {
namespace {

const Setup small{.bytes_per_piece = 4, .entries_kept = 0};

// S1 leads three servers; S3 has heard nothing of these commands, and S1's log begins after them.
struct S3Lags : CompactingCluster {
  explicit S3Lags(const Setup& like = small) : CompactingCluster(3, like) {
    elect(S1);
    propose(S1, {"a", "b", "c", "d"});
    deliver_all({S3});
    heartbeat(S1, {S3});
    compact(S1);
  }
  LogIndex end() { return node(S1).snapshot.last.index; }
  // Heartbeats, until nothing more comes of them.
  void recover() {
    for (int i = 0; i < 20; ++i) heartbeat(S1);
  }
};

TEST(ASnapshot, takes_the_place_of_the_logs_beginning) {
  CompactingCluster c(3, {.entries_kept = 2});
  c.elect(S1);
  c.propose(S1, {"a", "b", "c"});
  c.deliver_all();
  c.compact(S1);
  const CompactingNode& node = c.node(S1);
  EXPECT_EQ(node.snapshot.last, at(1, 4)) << "the no-op and three commands";
  EXPECT_EQ(node.log.start(), LogIndex{2}) << "two entries are kept for those that lag a little";
  EXPECT_EQ(node.log.last_index(), LogIndex{4});
}

TEST(ASnapshot, says_who_the_members_were_at_its_end_and_not_who_they_are) {
  CompactingCluster c(3, small);
  c.elect(S1);
  c.propose(S1, {"a"});
  c.deliver_all();
  c.heartbeat(S1);
  c.handle(S1, Reconfigure{{S1, S2}});
  ASSERT_EQ(c.node(S1).members().voters, (ServerSet{S1, S2}));
  ASSERT_LT(c.node(S1).last_applied, c.node(S1).log.last_index()) << "it is not committed";
  c.compact(S1);
  EXPECT_EQ(decode_configuration(c.node(S1).snapshot.members)->voters, (ServerSet{S1, S2, S3}));
}

TEST(AFollowerThatLagsFar, gets_the_snapshot_piece_by_piece_and_the_rest_of_the_log) {
  S3Lags c;
  c.propose(S1, {"e"});
  c.recover();
  EXPECT_EQ(c.installed(S3), c.end());
  EXPECT_EQ(c.state(S3), "a b c d e ");
  EXPECT_TRUE(c.node(S1).transfers.empty());
  c.propose(S1, {"f"});
  EXPECT_TRUE(c.deliver(is<AppendEntries>(S1, S3))) << "it is streamed to again";
}

TEST(AFollowerThatLagsFar, hears_heartbeats_that_carry_no_entries_meanwhile) {
  S3Lags c;
  c.propose(S1, {"e"});
  c.messages().clear();
  c.handle(S1, HeartbeatTimeout{});
  while (!c.deliver(is<AppendEntriesReply>(S3, S1))) c.deliver(is<AppendEntries>(S1, S3));
  c.messages().clear();
  c.handle(S1, HeartbeatTimeout{});
  const auto heartbeat = std::ranges::find_if(c.messages(), is<AppendEntries>(S1, S3));
  ASSERT_NE(heartbeat, c.messages().end());
  const auto& body = std::get<AppendEntries>(heartbeat->body);
  EXPECT_EQ(body.prev_log.index, c.end()) << "it asks whether the snapshot is there";
  EXPECT_TRUE(body.entries.empty());
}

TEST(AFollowerThatLagsFar, is_asked_again_for_what_was_lost) {
  S3Lags c;
  for (int round = 0; round < 60 && c.installed(S3) == LogIndex{}; ++round) {
    c.handle(S1, HeartbeatTimeout{});
    // Every second message is lost, whatever it is.
    for (int i = round; !c.messages().empty(); ++i) {
      if (i % 2 == 0) c.messages().erase(c.messages().begin());
      c.deliver([](const auto&) { return true; });
    }
  }
  EXPECT_EQ(c.installed(S3), c.end());
}

TEST(AFollowerThatLagsFar, and_answers_no_more_is_not_sent_pieces_for_ever) {
  S3Lags c;
  c.handle(S1, HeartbeatTimeout{});
  c.deliver(is<AppendEntries>(S1, S3));
  c.deliver(is<AppendEntriesReply>(S3, S1));
  ASSERT_EQ(c.node(S1).transfers.size(), 1u);
  for (std::uint32_t i = 0; i <= Transfer::most_silent + 1; ++i) c.heartbeat(S1, {S3});
  EXPECT_TRUE(c.node(S1).transfers.empty());
  c.recover();
  EXPECT_EQ(c.installed(S3), c.end()) << "it is back, and the heartbeats have found out";
}

TEST(AFollowerThatLagsFar, begins_anew_when_a_later_snapshot_comes) {
  S3Lags c;
  c.handle(S1, HeartbeatTimeout{});
  while (!c.node(S3).arriving) c.deliver([](const auto& m) { return m.from == S3 || m.to == S3; });
  const Snapshot first = c.node(S3).arriving->snapshot;
  c.propose(S1, {"e", "f"});
  c.deliver_all({S3});
  c.heartbeat(S1, {S3});
  ASSERT_EQ(c.node(S1).transfers.size(), 1u);
  c.compact(S1);
  EXPECT_TRUE(c.node(S1).transfers.empty()) << "it was of the earlier one";
  c.recover();
  EXPECT_GT(c.installed(S3), first.last.index);
  EXPECT_EQ(c.state(S3), "a b c d e f ");
}

TEST(AFollowerThatLagsFar, begins_anew_with_a_new_leader) {
  S3Lags c;
  c.handle(S1, HeartbeatTimeout{});
  while (!c.node(S3).arriving) c.deliver([](const auto& m) { return m.from == S3 || m.to == S3; });
  c.messages().clear();
  c.compact(S2);
  c.elect(S2);
  EXPECT_TRUE(c.node(S1).transfers.empty());
  for (int i = 0; i < 20; ++i) c.heartbeat(S2);
  EXPECT_EQ(c.state(S3), "a b c d ");
}

TEST(AFollower, that_holds_the_snapshots_end_needs_nothing_of_it_and_keeps_what_follows) {
  S3Lags c;
  c.propose(S1, {"e"});
  c.deliver_all({S3});
  const CompactingNode& s2 = c.node(S2);
  const LogIndex last = s2.log.last_index();
  c.handle(S2, CompactingNode::Message{.from = S1,
                                       .to = S2,
                                       .term = {1},
                                       .body = InstallSnapshot{.snapshot = c.node(S1).snapshot}});
  EXPECT_EQ(s2.log.last_index(), last);
  EXPECT_EQ(c.installed(S2), LogIndex{});
  EXPECT_TRUE(c.deliver(is<AppendEntriesReply>(S2, S1))) << "it is told so";
}

TEST(AFollower, that_holds_the_snapshots_end_learns_that_it_is_committed) {
  CompactingCluster c(3, small);
  c.elect(S1);
  c.propose(S1, {"a", "b"});
  c.deliver(is<AppendEntries>(S1, S2));
  c.deliver(is<AppendEntriesReply>(S2, S1));
  c.messages().clear();
  c.compact(S1);
  const LogIndex last = c.node(S1).snapshot.last.index;
  ASSERT_LT(c.node(S2).commit_index, last);
  c.handle(S2, CompactingNode::Message{.from = S1,
                                       .to = S2,
                                       .term = {1},
                                       .body = InstallSnapshot{.snapshot = c.node(S1).snapshot}});
  EXPECT_EQ(c.node(S2).commit_index, last);
  EXPECT_EQ(c.state(S2), "a b ") << "it has executed its own entries";
}

TEST(AFollower, whose_log_conflicts_with_the_snapshots_end_keeps_none_of_it) {
  CompactingCluster c(5, small);
  c.elect(S1);
  c.propose(S1, {"x", "y", "z"});  // S1 alone has these
  c.messages().clear();
  c.elect(S2, {S1});
  c.propose(S2, {"a", "b"});
  c.deliver_all({S1});
  c.heartbeat(S2, {S1});
  c.compact(S2);
  ASSERT_TRUE(c.node(S1).log.contains(c.node(S2).snapshot.last.index));
  for (int i = 0; i < 20; ++i) c.heartbeat(S2);
  EXPECT_EQ(c.state(S1), "a b ");
  EXPECT_EQ(c.node(S1).log.last(), c.node(S2).log.last());
}

TEST(AFollower, that_takes_a_snapshot_forgets_a_configuration_that_was_never_committed) {
  CompactingCluster c(3, small);
  c.elect(S1);
  c.heartbeat(S1);
  c.handle(S1, Reconfigure{{S1, S2}});  // S1 alone has it
  ASSERT_EQ(c.node(S1).members().voters, (ServerSet{S1, S2}));
  c.messages().clear();
  c.elect(S2, {S1});
  c.propose(S2, {"a", "b"});
  c.deliver_all({S1});
  c.heartbeat(S2, {S1});
  c.compact(S2);
  for (int i = 0; i < 20; ++i) c.heartbeat(S2);
  EXPECT_EQ(c.installed(S1), c.node(S2).snapshot.last.index);
  EXPECT_EQ(c.node(S1).members().voters, (ServerSet{S1, S2, S3}));
  EXPECT_EQ(c.node(S1).voters, (ServerSet{S1, S2, S3}));
}

TEST(AFollower, does_not_install_what_was_damaged_on_the_way) {
  S3Lags c;
  c.handle(S1, HeartbeatTimeout{});
  bool damaged = false;
  for (int i = 0; i < 200 && !c.messages().empty(); ++i) {
    auto* install = std::get_if<InstallSnapshot>(&c.messages().front().body);
    if (install && !install->piece->empty() && !std::exchange(damaged, true)) {
      std::string piece = *install->piece;
      piece[0] ^= 1;
      install->piece = piece;
    }
    c.deliver([](const auto&) { return true; });
  }
  ASSERT_TRUE(damaged);
  EXPECT_NE(c.state(S3).substr(0, 1), "`") << "an a with a bit that flipped";
  c.recover();
  EXPECT_EQ(c.state(S3), "a b c d ") << "all of it was sent again";
}

// S1 streams four entries to S2, and hears none of its answers; S2 has cut its log after them when
// one of the messages arrives a second time. Were it refused, S1 would ask about ever earlier
// places of which S2 knows nothing, for ever.
TEST(AFollower, that_has_cut_its_log_accepts_a_late_message_about_what_it_gave_up) {
  CompactingCluster c(3, {.entries_kept = 0});
  c.elect(S1);
  for (const char* command : {"a", "b", "c", "d"}) c.propose(S1, {command});
  std::vector<CompactingNode::Message> streamed;
  std::ranges::copy_if(c.messages(), std::back_inserter(streamed), is<AppendEntries>(S1, S2));
  ASSERT_EQ(streamed.size(), 4u);
  const auto s2_hears = [&] {
    while (c.deliver(is<AppendEntries>(S1, S2))) {
    }
    std::erase_if(c.messages(), is<AppendEntriesReply>(S2, S1));
  };
  s2_hears();
  c.deliver_all({S2});
  c.handle(S1, HeartbeatTimeout{});
  s2_hears();
  ASSERT_EQ(c.state(S2), "a b c d ");
  c.compact(S2);
  c.handle(S2, streamed[2]);
  c.deliver_all();
  for (int i = 0; i < 5; ++i) c.heartbeat(S1);
  EXPECT_EQ(c.node(S1).followers->of(S2).match_index(), c.node(S1).log.last_index());
}

TEST(AFollower, hears_its_leader_in_each_piece) {
  S3Lags c;
  const CompactingNode::Message piece = {
      .from = S1,
      .to = S3,
      .term = {5},
      .body = InstallSnapshot{.snapshot = c.node(S1).snapshot, .piece = "a "}};
  for (std::uint32_t i = 0; i < 140; ++i) c.handle(S3, Tick{});
  c.handle(S3, piece);
  EXPECT_EQ(c.node(S3).known_leader(), S1);
  EXPECT_EQ(c.node(S3).election_timer.elapsed(), 0u);
}

TEST(ALeader, does_not_believe_what_is_said_of_another_snapshot) {
  S3Lags c;
  c.handle(S1, HeartbeatTimeout{});
  c.deliver(is<AppendEntries>(S1, S3));
  c.deliver(is<AppendEntriesReply>(S3, S1));
  const std::vector<Transfer> before = c.node(S1).transfers;
  ASSERT_EQ(before.size(), 1u);
  c.handle(S1, CompactingNode::Message{.from = S3,
                                       .to = S1,
                                       .term = {1},
                                       .body = InstallSnapshotReply{.last = at(1, 2), .kept = 8}});
  EXPECT_EQ(c.node(S1).transfers, before);
}

TEST(AServer, remembers_no_more_configurations_than_it_needs) {
  CompactingCluster c(3, small);
  c.elect(S1);
  c.heartbeat(S1);
  for (int i = 0; i < 6; ++i) {
    c.handle(S1, Reconfigure{i % 2 == 0 ? ServerSet{S1, S2} : ServerSet{S1, S2, S3}});
    c.deliver_all();
    for (int beat = 0; beat < 3; ++beat) c.heartbeat(S1);
  }
  ASSERT_GT(c.node(S1).configurations.size(), 4u);
  c.compact(S1);
  EXPECT_EQ(c.node(S1).configurations.size(), 2u) << "the latest, and the one before";
}

TEST(ARemovedServer, is_sent_no_more_pieces) {
  S3Lags c;
  c.handle(S1, HeartbeatTimeout{});
  c.deliver(is<AppendEntries>(S1, S3));
  c.deliver(is<AppendEntriesReply>(S3, S1));
  ASSERT_EQ(c.node(S1).transfers.size(), 1u);
  c.messages().clear();
  c.handle(S1, Reconfigure{{S1, S2}});
  c.deliver_all({S3});
  c.heartbeat(S1, {S3});
  c.handle(S1, Reconfigure{{S1}});  // now S3 is not even told that it is out
  c.deliver_all({S3});
  c.heartbeat(S1, {S3});
  EXPECT_TRUE(c.node(S1).transfers.empty());
}

TEST(ANewServer, is_added_by_a_leader_whose_log_has_no_beginning) {
  S3Lags c;
  c.recover();
  c.compact(S1);
  c.add(S4);
  c.handle(S1, Reconfigure{{S1, S2, S3, S4}});
  c.recover();
  EXPECT_TRUE(c.node(S1).members().voters.contains(S4));
  EXPECT_EQ(c.state(S4), c.state(S1));
  EXPECT_EQ(c.node(S4).members(), c.node(S1).members());
}

// One piece comes through in two election timeouts. That takes longer than a newcomer is given
// which does not answer, or whose rounds are slow.
TEST(ANewServer, is_not_given_up_while_a_large_snapshot_is_on_its_way) {
  S3Lags c({.bytes_per_piece = 1, .entries_kept = 0});
  c.recover();
  c.add(S4);
  c.handle(S1, Reconfigure{{S1, S2, S3, S4}});
  for (int piece = 0; c.node(S4).snapshot == Snapshot{}; ++piece) {
    ASSERT_LT(piece, 20);
    ASSERT_TRUE(c.node(S1).change.has_value()) << "given up after " << piece << " pieces";
    for (int tick = 0; tick < 300; ++tick) {
      c.handle(S1, Tick{});
      c.deliver_all({S4});
    }
    for (unsigned beat = 0; !c.deliver(is<InstallSnapshot>(S1, S4)); ++beat) {
      ASSERT_LE(beat, RetransmitTimer::max_timeout);
      c.handle(S1, HeartbeatTimeout{});
      while (c.deliver(is<AppendEntries>(S1, S4)) || c.deliver(is<AppendEntriesReply>(S4, S1))) {
      }
    }
    c.deliver(is<InstallSnapshotReply>(S4, S1));
  }
  c.recover();
  EXPECT_TRUE(c.node(S1).members().voters.contains(S4));
}

TEST(TheGate, refuses_pieces_that_no_leader_sends) {
  S3Lags c;
  const Snapshot good = c.node(S1).snapshot;
  const auto arrives = [&](const InstallSnapshot& body) {
    c.handle(S2, CompactingNode::Message{.from = S1, .to = S2, .term = {1}, .body = body});
    return !c.refused();
  };
  Snapshot snapshot = good;
  EXPECT_TRUE(arrives({.snapshot = snapshot}));
  EXPECT_FALSE(arrives({.snapshot = snapshot, .offset = snapshot.size + 1})) << "past the end";
  EXPECT_FALSE(arrives({.snapshot = snapshot, .piece = std::string(snapshot.size + 1, 'x')}));
  snapshot.last = {{2}, good.last.index};
  EXPECT_FALSE(arrives({.snapshot = snapshot})) << "of a term to come";
  snapshot.last = {};
  EXPECT_FALSE(arrives({.snapshot = snapshot})) << "the end of the empty log";
  snapshot = good;
  snapshot.members = Command("nobody");
  EXPECT_FALSE(arrives({.snapshot = snapshot}));
}

TEST(ANode, starts_with_a_snapshot_and_a_log_only_if_nothing_is_missing_between_them) {
  S3Lags c;
  const Snapshot snapshot = c.node(S1).snapshot;
  const auto starts = [&](const Snapshot& kept, const Log& log) {
    CompactingNode node({.me = S1, .voters = {S1, S2, S3}});
    CompactingNode::Effects effects;
    return node.restore({.term_and_vote = {{1}, S1}, .log = log, .snapshot = kept}, effects);
  };
  Log log;
  EXPECT_TRUE(starts(snapshot, log)) << "the log was not cut yet, or is shorter";
  log.reset(snapshot.last);
  EXPECT_TRUE(starts(snapshot, log));
  EXPECT_FALSE(starts({}, log)) << "the log begins in the middle, and there is no snapshot";
  log.reset({snapshot.last.term, snapshot.last.index.next()});
  EXPECT_FALSE(starts(snapshot, log)) << "an entry is in neither";
}

TEST(ANode, that_starts_again_has_the_members_of_its_snapshot) {
  S3Lags c;
  c.heartbeat(S1, {S3});
  c.handle(S1, Reconfigure{{S1, S2}});
  c.deliver_all({S3});
  c.heartbeat(S1, {S3});
  c.compact(S1);
  CompactingNode node({.me = S1, .voters = {S1, S2, S3}});
  CompactingNode::Effects effects;
  ASSERT_TRUE(node.restore(
      {.term_and_vote = {{1}, S1}, .log = c.node(S1).log, .snapshot = c.node(S1).snapshot},
      effects));
  EXPECT_EQ(node.members().voters, (ServerSet{S1, S2}));
  EXPECT_EQ(node.commit_index, c.end());
}

}  // namespace
}  // namespace raft
