/// @file
/// Whom a ReplicaCore waits for, admits and dials: founders, moved replicas and certificates.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <optional>
#include <string>

#include "raft/net/replica_cluster.h"

namespace raft::net::replica_peers_test {
namespace {

using namespace replica_cluster;
using replica_cluster::remove;
using testing::AllOf;
using testing::Contains;
using testing::Each;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;
using testing::Pair;
using testing::StartsWith;

const Request query{Request::Kind::read};
constexpr const char* elsewhere = "elsewhere:1";

// ---- Founders

TEST(WaitingFounder, names_the_missing_ones_in_its_status_and_its_errors) {
  Cluster cluster(4, 2);
  for (const Request& request : {command("x"), query, add(5)}) {
    const Result result = cluster.call(1, request);
    ASSERT_THAT(rejection(result), HasSubstr("waiting for replicas 3, 4. A new cluster forms"));
    EXPECT_FALSE(result.error().permanent);
  }
  EXPECT_THAT(cluster.status(1).waiting_for, ElementsAre(3, 4));
}

TEST(WaitingFounder, logs_the_missing_one_once_and_starts_no_election) {
  Cluster cluster(3, 2);
  cluster.run(100);
  EXPECT_THAT(cluster.processes.at(1).logged, ElementsAre(StartsWith("waiting for replica 3.")));
  EXPECT_EQ(cluster.status(1).term, 0U);
}

TEST(WaitingFounder, logs_nothing_if_all_start_together) {
  Cluster cluster;
  ASSERT_TRUE(cluster.call(1, command("x")));
  EXPECT_THAT(cluster.processes.at(1).logged, Each(Not(HasSubstr("waiting"))));
}

TEST(WaitingFounder, serves_a_pending_request_once_the_last_one_starts) {
  Cluster cluster(3, 2);
  const auto pending = cluster.submit(1, command("x"));
  cluster.run(30);
  cluster.start(3);
  EXPECT_EQ(cluster.wait(pending), "1");
  EXPECT_THAT(cluster.status(1).waiting_for, IsEmpty());
}

// ---- A replica at another address than the stored one

struct Shape {
  ReplicaId size = 0;
  bool last_is_down = false;
};

// Replica 1 has restarted elsewhere.
class MovedReplica : public testing::TestWithParam<Shape> {
 protected:
  void SetUp() override {
    ASSERT_EQ(cluster.call(1, command("before")), "1");
    cluster.run(10);
    if (GetParam().last_is_down) cluster.crash(GetParam().size);
    cluster.processes.at(1).logged.clear();
    cluster.restart_at(1, elsewhere);
  }

  // The last one that runs, which in a cluster of one is the moved replica.
  static ReplicaId other() { return GetParam().size - (GetParam().last_is_down ? 1 : 0); }
  void expect_a_move_through(ReplicaId at) {
    cluster.run(50);
    ASSERT_EQ(rejection(cluster.call(at, add(1, elsewhere))), "applied");
    EXPECT_EQ(cluster.call(1, command("after")), "2");
    EXPECT_EQ(cluster.status(1).members.at(1), elsewhere);
    cluster.restart_at(1, elsewhere);
    EXPECT_EQ(cluster.call(1, query), "2");
  }

  Cluster cluster{GetParam().size};
};

TEST_P(MovedReplica, rejects_requests_with_both_addresses_and_the_remedy) {
  const auto explains = AllOf(HasSubstr("a replica at replica-1:1, and this one is at elsewhere:1"),
                              HasSubstr("call add_member(1, \"elsewhere:1\")"));
  for (const Request& request : {command("x"), query, remove(2), add(1, "third:1")}) {
    EXPECT_THAT(rejection(cluster.call(1, request)), explains);
  }
  EXPECT_THAT(cluster.processes.at(1).logged, ElementsAre(explains));
}

TEST_P(MovedReplica, dials_no_peer_and_leaves_its_directory_unused) {
  const coordination::DirectoryRecords before = cluster.processes.at(1).records;
  cluster.run(100);
  EXPECT_THAT(cluster.processes.at(1).peers, IsEmpty());
  EXPECT_EQ(cluster.status(1).leader, std::nullopt);
  EXPECT_EQ(cluster.processes.at(1).records, before);
}

TEST_P(MovedReplica, serves_after_add_member_on_itself) { expect_a_move_through(1); }

TEST_P(MovedReplica, serves_after_add_member_on_any_member) { expect_a_move_through(other()); }

INSTANTIATE_TEST_SUITE_P(In, MovedReplica,
                         testing::Values(Shape{1}, Shape{2}, Shape{3}, Shape{3, true}),
                         [](const testing::TestParamInfo<Shape>& shape) {
                           return "cluster_of_" + std::to_string(shape.param.size) +
                                  (shape.param.last_is_down ? "_with_one_down" : "");
                         });

TEST(OwnAddress, can_be_changed_in_the_log_before_the_move) {
  Cluster cluster;
  const ReplicaId follower = cluster.leader() % 3 + 1;
  ASSERT_TRUE(cluster.call(follower, add(follower, elsewhere)));
  EXPECT_EQ(cluster.call(follower, command("before")), "1");
  cluster.restart_at(follower, elsewhere);
  EXPECT_EQ(cluster.call(follower, command("after")), "2");
}

TEST(OwnAddress, keeps_a_copy_from_disturbing_its_running_original) {
  for (const ReplicaId original : {1U, 2U, 3U}) {
    Cluster cluster;
    ASSERT_EQ(cluster.call(original, command("x")), "1");
    const auto term = cluster.status(original).term;
    cluster.start_copy(original, 9);
    EXPECT_THAT(rejection(cluster.call(9, command("y"))), HasSubstr("this one is at replica-9:1"));
    EXPECT_EQ(cluster.call(original, command("z")), "2");
    EXPECT_EQ(cluster.status(original).term, term);
    cluster.restart_at(original, address_of(original));
    EXPECT_EQ(cluster.call(original, query), "2");
  }
}

TEST(OwnAddress, is_the_only_one_that_must_be_right_in_the_options) {
  Cluster cluster;
  cluster.authenticates = true;
  ASSERT_TRUE(cluster.call(1, command("x")));
  cluster.restart_at(2, elsewhere);
  ASSERT_TRUE(cluster.call(1, add(2, elsewhere)));
  cluster.run(10);
  cluster.crash(3);
  cluster.processes.at(1).listed = {{1, address_of(1)}, {2, address_of(2)}, {7, address_of(7)}};
  cluster.restart_at(1, address_of(1));
  EXPECT_EQ(cluster.call(1, command("y")), "2");
}

// ---- Certificates

class MemberCertificates : public testing::Test {
 protected:
  void SetUp() override {
    cluster.authenticates = true;
    ASSERT_EQ(cluster.call(1, command("x")), "1");
  }

  // Whether that replica would admit the member 2 with a certificate for the host.
  bool admits(ReplicaId at, const std::string& host) {
    const ReplicaCore::Peer peer{.id = 2,
                                 .address = host + ":1",
                                 .announcement = cluster.processes.at(2).core->announcement_for(at),
                                 .certificate_names = {{host}}};
    const auto admitted = cluster.processes.at(at).core->admit(peer);
    if (!admitted) {
      EXPECT_THAT(admitted.error(), HasSubstr("the certificate names no member's host"));
    }
    return admitted.has_value();
  }
  void join(ReplicaId id, ReplicaId through) {
    cluster.start(id);
    ASSERT_EQ(rejection(cluster.call(through, add(id))), "applied");
  }
  void elect(ReplicaId id) {
    for (int round = 0; round < 30 && cluster.leader(id) != id; ++round) {
      const ReplicaId leader = cluster.leader(id);
      cluster.restart_at(leader, cluster.processes.at(leader).address);
    }
    ASSERT_EQ(cluster.leader(id), id);
  }
  void expect_3_to_catch_up_from(ReplicaId leader) {
    ASSERT_NO_FATAL_FAILURE(elect(leader));
    const auto term = cluster.status(leader).term;
    cluster.start(3);
    EXPECT_EQ(cluster.call(3, command("y")), "2");
    EXPECT_EQ(cluster.status(3).term, term);
  }

  Cluster cluster;
};

TEST_F(MemberCertificates, exclude_another_host_even_if_the_dialer_claims_its_address) {
  EXPECT_TRUE(admits(1, host_of(2)));
  EXPECT_FALSE(admits(1, "client"));
}

TEST_F(MemberCertificates, exclude_another_host_at_a_replica_without_a_leader) {
  cluster.isolated = {1};
  cluster.run(50);
  ASSERT_EQ(cluster.status(1).leader, std::nullopt);
  EXPECT_FALSE(admits(1, "client"));
}

TEST_F(MemberCertificates, exclude_a_removed_member_even_if_the_options_list_it) {
  ASSERT_TRUE(admits(1, host_of(3)));
  ASSERT_TRUE(cluster.call(1, remove(3)));
  ASSERT_TRUE(cluster.call(1, command("y")));
  EXPECT_FALSE(admits(1, host_of(3)));

  // After a restart, the snapshot shows that the removal has committed.
  for (int i = 0; i < 10; ++i) ASSERT_TRUE(cluster.call(1, command("z")));
  cluster.run(10);
  cluster.processes.at(1).listed = {{1, address_of(1)}, {3, address_of(3)}};
  cluster.restart_at(1, address_of(1));
  EXPECT_FALSE(admits(1, host_of(3)));
}

TEST_F(MemberCertificates, exclude_the_old_host_of_a_replica_that_has_moved) {
  cluster.restart_at(3, elsewhere);
  ASSERT_TRUE(cluster.call(1, add(3, elsewhere)));
  EXPECT_EQ(cluster.call(3, command("y")), "2");
  EXPECT_FALSE(admits(1, host_of(3)));
}

TEST_F(MemberCertificates, include_a_new_host_only_while_its_add_member_is_pending) {
  const auto addition = cluster.submit(1, add(4));
  cluster.run(1);
  EXPECT_TRUE(admits(1, host_of(4)));
  ASSERT_FALSE(cluster.wait(addition));
  cluster.run(1);
  EXPECT_FALSE(admits(1, host_of(4)));
}

TEST_F(MemberCertificates, include_any_announced_host_only_until_a_new_replica_has_joined) {
  cluster.start(4);
  EXPECT_TRUE(admits(4, "client"));
  ASSERT_TRUE(cluster.call(1, add(4)));
  EXPECT_EQ(cluster.call(4, command("y")), "2");
  EXPECT_FALSE(admits(4, "client"));
}

TEST_F(MemberCertificates, do_not_let_a_new_replica_in_with_another_hosts) {
  cluster.processes[4].certificate = "client";
  cluster.start(4);
  EXPECT_THAT(rejection(cluster.call(1, add(4))), HasSubstr("replica 4 has not responded"));
  EXPECT_THAT(cluster.processes.at(4).rejected_by,
              Contains(Pair(cluster.leader(), HasSubstr("names no member's host"))));
}

TEST_F(MemberCertificates, include_a_moved_replica_that_is_needed_for_a_majority) {
  cluster.run(10);
  cluster.crash(3);
  cluster.restart_at(2, elsewhere);
  cluster.run(50);
  ASSERT_EQ(rejection(cluster.call(1, add(2, elsewhere))), "applied");
  EXPECT_EQ(cluster.call(2, command("y")), "2");
}

TEST_F(MemberCertificates, include_a_replica_that_has_lagged_behind_a_snapshot) {
  cluster.crash(3);
  cluster.run(50);
  for (int i = 0; i < 30; ++i) ASSERT_TRUE(cluster.call(1, command("y")));
  cluster.start(3);
  EXPECT_EQ(cluster.call(3, query), "31");
}

TEST_F(MemberCertificates, include_a_leader_that_joined_while_the_replica_was_down) {
  cluster.crash(3);
  ASSERT_NO_FATAL_FAILURE(join(4, 1));
  expect_3_to_catch_up_from(4);
}

TEST_F(MemberCertificates, include_a_leader_that_moved_while_the_replica_was_down) {
  cluster.run(10);
  cluster.crash(3);
  cluster.restart_at(2, elsewhere);
  ASSERT_EQ(rejection(cluster.call(1, add(2, elsewhere))), "applied");
  expect_3_to_catch_up_from(2);
}

TEST_F(MemberCertificates, include_the_listed_hosts_if_all_known_peers_have_been_replaced) {
  cluster.crash(3);
  for (const ReplicaId id : {4U, 5U}) ASSERT_NO_FATAL_FAILURE(join(id, 1));
  for (const ReplicaId id : {1U, 2U}) {
    ASSERT_EQ(rejection(cluster.call(4, remove(id))), "applied");
    cluster.crash(id);
  }
  cluster.start(3);
  EXPECT_THAT(rejection(cluster.call(3, query)), HasSubstr("no leader"));
  cluster.crash(3);
  cluster.processes.at(3).listed = cluster.status(4).members;
  expect_3_to_catch_up_from(4);
}

}  // namespace
}  // namespace raft::net::replica_peers_test
