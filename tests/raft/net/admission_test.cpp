/// @file
/// The verdicts of coordination/admission.h. tests/raft/replica_sim/ runs them in clusters.

#include "raft/coordination/admission.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <utility>

#include "raft/net/admission_fixture.h"
#include "raft/replica/replica_admission.h"

namespace raft::net::admission_test {
namespace {

using namespace admission_fixture;

class Verdicts : public Admissions {
 protected:
  void SetUp() override { found_cluster(); }

  // Returns a copy of the directory that lacks the new start, which the witness knows.
  Directory restart_after_backup(ReplicaId id, ReplicaId witness) {
    Directory backup = directory(id);
    restart(id);
    take_part({id, witness});
    return backup;
  }
  void acknowledge(ReplicaId follower, ReplicaId leader, std::uint64_t term, std::uint64_t index) {
    directory(follower).grow_to(term, index);
    const AppendEntriesReply reply{.success = true, .match_index = {index}};
    ASSERT_TRUE(admission(leader).may_receive(message_from(follower, term, reply)));
  }
  void expect_refusal(ReplicaId id, Admission::Refusal expected) {
    ASSERT_TRUE(admission(id).refusal());
    EXPECT_EQ(admission(id).refusal()->outdated, expected.outdated);
    EXPECT_EQ(admission(id).refusal()->peer, expected.peer);
  }
  void expect_two_histories(ReplicaId first, ReplicaId second, ReplicaId disputed) {
    for (const auto& [from, to] : {std::pair(first, second), std::pair(second, first)}) {
      const DirectoryRecords before = directory(to).records;
      const auto admitted = admission(to).admit(member_of(from), announcement(from, to));
      ASSERT_FALSE(admitted);
      EXPECT_EQ(admitted.error().kind, Kind::two_histories);
      EXPECT_EQ(admitted.error().member.id, disputed);
      EXPECT_FALSE(admission(to).refusal());
      EXPECT_EQ(directory(to).records, before);
    }
  }
  // 1 has met the original of 3, and 2 a copy.
  void split_over_replica_3() {
    start(3, restart_after_backup(3, 1));
    take_part({2, 3});
  }
};

// ---- Empty directories

TEST_F(Verdicts, stop_an_empty_directory_but_not_its_peer) {
  start_empty({2});
  EXPECT_EQ(announce(2, 1), Kind::peer_replaced);
  EXPECT_FALSE(admission(1).refusal());
  EXPECT_EQ(announce(1, 2), Kind::self_refused);
  expect_refusal(2, {.outdated = false, .peer = 1});
}

TEST_F(Verdicts, stop_an_empty_directory_that_has_founded_a_cluster_alone) {
  Directory alone = empty_directory(2);
  alone.initial = alone.latest = configuration_of({2});
  alone.records.numbers.set(coordination::Incarnations::origin, 6);
  start(2, alone);
  ASSERT_TRUE(may_vote(2));
  EXPECT_EQ(announce(2, 1), Kind::peer_replaced);
  EXPECT_EQ(announce(1, 2), Kind::self_refused);
}

// 3 misses the addition of 4, so it cannot tell which of two directories is the right one.
TEST_F(Verdicts, are_not_swayed_by_the_number_of_a_directory_that_never_took_part) {
  start_empty({4});
  take_part({1, 4});
  const Directory right = directory(4);
  start_empty({4});
  connect({3, 4});
  EXPECT_EQ(directory(3).records.numbers.find(member_of(4)), std::nullopt);
  EXPECT_EQ(announce(1, 4), Kind::self_refused);
  start(4, right);
  take_part({1, 2, 3, 4});
}

TEST_F(Verdicts, let_a_new_member_start_over_until_it_takes_part) {
  start_empty({4});
  connect({1, 4});
  start_empty({4});
  take_part({1, 4});
  start_empty({4});
  EXPECT_EQ(announce(4, 1), Kind::peer_replaced);
}

// ---- Copies from before a restart

TEST_F(Verdicts, stop_a_copy_that_lacks_a_start_but_not_its_peer) {
  start(2, restart_after_backup(2, 1));
  EXPECT_EQ(announce(2, 1), Kind::peer_outdated);
  EXPECT_FALSE(admission(1).refusal());
  EXPECT_EQ(announce(1, 2), Kind::self_refused);
  expect_refusal(2, {.outdated = true, .peer = 1});
}

// The operator may choose either history, so neither directory is refused for good.
TEST_F(Verdicts, stop_a_copy_that_has_taken_part_too_but_are_not_stored) {
  start(2, restart_after_backup(2, 1));
  for (int i = 0; i < 3; ++i) {
    ASSERT_TRUE(may_vote(2));
    restart(2);
  }
  EXPECT_EQ(announce(2, 1), Kind::two_histories);
  EXPECT_EQ(announce(1, 2), Kind::self_refused);
  expect_refusal(2, {.outdated = false, .peer = 1});
  restart(2);
  EXPECT_FALSE(admission(2).refusal());
}

TEST_F(Verdicts, stop_a_copy_through_a_peer_that_knows_the_start_only_from_another) {
  const Directory backup = restart_after_backup(2, 1);
  connect({1, 3});
  restart(3);
  start(2, backup);
  EXPECT_EQ(announce(2, 3), Kind::peer_outdated);
}

TEST_F(Verdicts, keep_a_copy_stopped_after_a_restart_without_the_peer_that_knew) {
  start(2, restart_after_backup(2, 1));
  ASSERT_EQ(announce(1, 2), Kind::self_refused);
  restart(2);
  expect_refusal(2, {.outdated = true, .peer = 1});
  EXPECT_EQ(announce(3, 2), Kind::self_refused);
  EXPECT_FALSE(may_vote(2));
}

TEST_F(Verdicts, stop_a_copy_even_if_they_cannot_be_stored) {
  start(2, restart_after_backup(2, 1));
  servers.at(2).disk_fails = true;
  EXPECT_EQ(announce(1, 2), Kind::self_refused);
  EXPECT_EQ(admission(2).take_error(), "no space left");
  EXPECT_FALSE(may_vote(2));
}

TEST_F(Verdicts, accept_the_original_after_its_copy_has_connected_and_was_refused) {
  const Directory backup = restart_after_backup(2, 1);
  const Directory original = directory(2);
  start(2, backup);
  connect({2, 3});
  ASSERT_EQ(announce(1, 2), Kind::self_refused);
  start(2, original);
  take_part({1, 2, 3});
}

TEST_F(Verdicts, accept_a_server_whose_starts_a_peer_has_missed) {
  for (std::size_t i = 0; i < 2 * coordination::StartHistory::max_ids; ++i) {
    restart_after_backup(2, 1);
  }
  take_part({1, 2, 3});
  EXPECT_EQ(directory(3).records.peer_starts.of(member_of(2)), directory(2).records.own_starts);
}

// ---- Late announcements

TEST_F(Verdicts, accept_an_announcement_that_arrives_after_later_starts_and_entries) {
  acknowledge(2, 1, 1, 5);
  const Announcement late = announcement(1, 2);
  restart_after_backup(3, 2);
  restart_after_backup(2, 1);
  acknowledge(2, 1, 1, 9);
  const DirectoryRecords before = directory(2).records;
  EXPECT_EQ(deliver(1, 2, late), std::nullopt);
  EXPECT_EQ(directory(2).records, before);
}

TEST_F(Verdicts, stop_no_server_for_an_announcement_from_an_earlier_run) {
  const Announcement late = announcement(1, 2);
  restart_after_backup(1, 2);
  deliver(1, 2, late);
  EXPECT_FALSE(admission(2).refusal());
  take_part({1, 2, 3});
}

// ---- Copies from the same run

TEST_F(Verdicts, stop_a_copy_that_lacks_an_acknowledged_entry) {
  acknowledge(2, 1, 1, 5);
  const Directory backup = directory(2);
  acknowledge(2, 1, 1, 6);
  restart(2);
  EXPECT_EQ(announce(1, 2), std::nullopt);
  start(2, backup);
  EXPECT_EQ(announce(1, 2), Kind::self_refused);
  expect_refusal(2, {.outdated = true, .peer = 1});
}

TEST_F(Verdicts, stop_a_copy_that_has_forgotten_the_term_of_its_vote) {
  directory(2).grow_to(1, 5);
  ASSERT_TRUE(admission(1).may_receive(message_from(2, 2, RequestVoteReply{})));
  restart(2);
  EXPECT_EQ(announce(1, 2), Kind::self_refused);
}

TEST_F(Verdicts, stop_a_recent_copy_of_a_follower_through_another_follower) {
  const Directory backup = directory(2);
  directory(2).grow_to(1, 5);
  const AppendEntriesReply reply{.success = true, .match_index = {5}};
  ASSERT_TRUE(admission(2).may_send(message_from(2, 1, reply)));
  connect({2, 3});
  start(2, backup);
  EXPECT_EQ(announce(3, 2), Kind::self_refused);
}

TEST_F(Verdicts, stop_a_recent_copy_of_the_leader) {
  const Directory backup = directory(1);
  directory(1).grow_to(1, 5);
  servers.at(1).is_leader = true;
  ASSERT_TRUE(admission(1).may_send(message_from(1, 1, AppendEntries{})));
  connect({1, 2});
  start(1, backup);
  EXPECT_EQ(announce(2, 1), Kind::self_refused);
}

TEST_F(Admissions, announce_new_progress_once_per_election_timeout) {
  found_cluster();
  const std::uint64_t timeout = servers.at(2).timing().election_timeout_min;
  const AppendEntriesReply reply{.success = true, .match_index = {5}};
  ASSERT_TRUE(admission(2).may_send(message_from(2, 1, reply)));
  servers.at(2).now = timeout - 1;
  EXPECT_FALSE(admission(2).take_changed());
  servers.at(2).now = timeout;
  EXPECT_TRUE(admission(2).take_changed());
  servers.at(2).now = 3 * timeout;
  EXPECT_FALSE(admission(2).take_changed());
}

TEST_F(Verdicts, keep_the_highest_acknowledgment_if_replies_are_reordered) {
  acknowledge(2, 1, 1, 9);
  acknowledge(2, 1, 1, 5);
  EXPECT_EQ(announcement(1, 2).acknowledged.index, LogIndex{9});
}

TEST_F(Verdicts, accept_a_log_that_a_later_leader_has_truncated) {
  acknowledge(2, 1, 1, 9);
  directory(2).log.truncate_from({4});
  directory(2).grow_to(2, 4);
  restart(2);
  EXPECT_EQ(announce(1, 2), std::nullopt);
}

TEST_F(Verdicts, do_not_take_a_pre_vote_or_a_rejection_for_an_acknowledgment) {
  acknowledge(2, 1, 1, 5);
  const AppendEntriesReply rejection{.success = false, .match_index = {9}};
  ASSERT_TRUE(admission(1).may_receive(message_from(2, 1, rejection)));
  ASSERT_TRUE(admission(1).may_receive(message_from(2, 2, RequestPreVote{})));
  EXPECT_EQ(announce(1, 2), std::nullopt);
}

// 2 and 66 share a slot.
TEST_F(Verdicts, do_not_hold_a_new_member_to_what_its_predecessor_acknowledged) {
  acknowledge(2, 1, 1, 5);
  start_empty({66});
  EXPECT_EQ(announce(1, 66), std::nullopt);
}

// A later leader's snapshot was stored, and its term was not.
TEST_F(Verdicts, accept_a_log_that_recovery_emptied_only_for_that_term) {
  acknowledge(2, 1, 2, 9);
  directory(2).log.reset({Term{1}, LogIndex{5}});
  const Directory emptied = directory(2);
  restart(2);
  EXPECT_EQ(announce(1, 2), std::nullopt);
  acknowledge(2, 1, 3, 6);
  start(2, emptied);
  EXPECT_EQ(announce(1, 2), Kind::self_refused);
}

TEST_F(Verdicts, stop_a_copy_whose_log_was_compacted_in_the_acknowledged_term) {
  acknowledge(2, 1, 2, 9);
  directory(2).log.reset({Term{2}, LogIndex{5}});
  restart(2);
  EXPECT_EQ(announce(1, 2), Kind::self_refused);
}

// ---- Two histories

TEST_F(Verdicts, stop_neither_side_of_a_dispute_about_a_third_member) {
  split_over_replica_3();
  expect_two_histories(1, 2, 3);
}

TEST_F(Verdicts, stop_neither_of_two_servers_that_each_take_the_other_for_a_copy) {
  const Directory first = directory(1);
  const Directory second = directory(2);
  restart(2);
  take_part({1, 2});
  const Directory knows_later_second = directory(1);
  start(1, first);
  start(2, second);
  ASSERT_TRUE(may_vote(1));
  connect({1, 2});
  start(1, knows_later_second);
  expect_two_histories(1, 2, 1);
}

TEST_F(Verdicts, ignore_a_dispute_only_once_both_sides_have_removed_the_member) {
  split_over_replica_3();
  directory(1).remove_member(3);
  expect_two_histories(1, 2, 3);
  directory(2).remove_member(3);
  take_part({1, 2});
}

// 3 and 67 share a slot.
TEST_F(Verdicts, ignore_a_dispute_about_a_member_whose_slot_has_a_new_one) {
  split_over_replica_3();
  for (const ReplicaId id : {1U, 2U}) directory(id).latest = configuration_of({1, 2, 67});
  take_part({1, 2});
}

TEST_F(Verdicts, let_a_new_member_ignore_such_a_dispute_before_it_has_the_log) {
  split_over_replica_3();
  for (const ReplicaId id : {1U, 2U}) directory(id).remove_member(3);
  start_empty({4});
  connect({1, 4});
  take_part({2, 4});
}

TEST_F(Verdicts, keep_two_clusters_apart_that_know_only_removed_members_in_common) {
  const auto replace_founders_by = [&](ReplicaId id) {
    start_empty({id});
    take_part({1, id});
    directory(id).latest = configuration_of({1, 2, 3, id});
    for (const ReplicaId founder : {1U, 2U, 3U}) directory(id).remove_member(founder);
  };
  replace_founders_by(4);
  found_cluster();
  replace_founders_by(5);
  expect_two_histories(4, 5, 1);
}

TEST_F(Verdicts, stop_no_server_when_a_machine_of_an_earlier_cluster_returns) {
  const Directory forgotten = directory(3);
  found_cluster();
  start(3, forgotten);
  expect_two_histories(1, 3, 1);
  expect_two_histories(2, 3, 1);
}

// ---- A peer's rejection

Kind received(Kind sent) { return parse_rejection(describe({.kind = sent})).value(); }

TEST_F(Verdicts, of_a_peer_stop_a_copy_for_good) {
  admission(2).rejected_by(1, received(Kind::peer_outdated));
  restart(2);
  expect_refusal(2, {.outdated = true, .peer = 1});
}

TEST_F(Verdicts, of_a_peer_stop_an_empty_directory) {
  start_empty({2});
  admission(2).rejected_by(1, received(Kind::peer_replaced));
  expect_refusal(2, {.outdated = false, .peer = 1});
}

// A forgotten machine that runs release 0.9 sends this text to every server of today's cluster.
TEST_F(Verdicts, of_release_0_9_do_not_stop_a_server_that_has_a_history) {
  const auto kind = parse_rejection("it has met this replica with another directory");
  ASSERT_EQ(kind, Kind::peer_replaced);
  admission(2).rejected_by(1, *kind);
  EXPECT_FALSE(admission(2).refusal());
  EXPECT_TRUE(may_vote(2));
}

TEST(Rejections, of_any_other_kind_do_not_stop_the_dialer) {
  for (const Kind kind : {Kind::self_refused, Kind::two_histories, Kind::disk_error}) {
    EXPECT_EQ(parse_rejection(describe({.kind = kind, .error = "no space left"})), std::nullopt);
  }
}

}  // namespace
}  // namespace raft::net::admission_test
