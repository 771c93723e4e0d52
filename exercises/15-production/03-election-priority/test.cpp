#include <initializer_list>
#include <memory>
#include <string>

#include "copy_host.h"
#include "frame.h"
#include "library_raft.h"
#include "priority_trials.h"

namespace {

using Node = raft::mine::Raft;

std::unique_ptr<raft::Host> make_host(const raft::Setup& setup, const Priorities& priorities) {
  return std::make_unique<raft::CopyHost<Node>>(raft::construct_node<Node>(setup, priorities));
}

// The priorities of S1, S2 and so on.
Priorities in_order(std::initializer_list<unsigned> values) {
  Priorities priorities;
  raft::ServerId server{0};
  for (const unsigned value : values) {
    ++server.value;
    priorities[server] = value;
  }
  return priorities;
}

void check(const PriorityTrial& trial) {
  if (!testing::Test::HasFailure()) expect_no(failure_in(trial, make_host));
}

// Unless a scenario sets the timing, T is 300 ms. So 9 s is the deadline of 30 T.

TEST(TheConstructor, takes_the_priorities) {
  ASSERT_TRUE(raft::takes_priorities<Node>)
      << "The tests need the public constructor\n"
         "Raft(const Setup& setup, const std::map<ServerId, unsigned>& priorities).";
}

TEST(ANewCluster, elects_the_highest_priority) {
  check({in_order({1, 2, 2, 3, 2}), 20, "Rule 1: S4 has the highest priority, so it should win.",
         R"(run until leader within 9s
            expect leader S4)"});
  check({in_order({2, 1, 1, 1, 1}), 6,
         "Rule 1: S1 should win with other timeouts too. These are 1,500 to 3,000 ms.",
         R"(timing election 1500..3000ms heartbeat 500ms
            run until leader within 90s
            expect leader S1)"});
}

TEST(AFailover, elects_the_highest_priority_that_is_left) {
  check({in_order({1, 1, 2, 1, 3}), 12,
         "Rule 1: S3 should take over from S5. After that, one of the others should.",
         R"(run until leader S5 within 9s
            run 100ms
            crash S5
            run until leader within 9s
            expect leader S3
            run 100ms
            crash S3
            run until leader within 9s)"});
  check({in_order({3, 2, 2, 1, 2}), 60,
         "Rule 1: S2, S3 or S5 should take over from S1, even after a split vote. To provoke one, "
         "the timeouts are 150 to 180 ms, and pre-vote is off.",
         R"(set pre_vote = off
            timing election 150..180ms
            run until leader S1 within 9s
            run 100ms
            crash S1
            run until leader within 9s
            expect leader among S2 S3 S5)"});
}

TEST(ALowPriorityServer, wins_if_it_alone_has_the_newest_log) {
  const std::string scenario = R"(
      run until leader S1 within 9s
      run 100ms
      note "S2 is isolated, and misses x=1"
      isolate S2
      agree x=1 on 2
      crash S1
      note "S2 reconnects"
      heal
      run until leader within 9s
      expect leader S3
      agree x=2)";
  const std::string expected =
      "Rule 3: S2 is missing a committed entry, so S3 should win within 30 T.";
  check({in_order({3, 2, 1}), 5, expected, scenario});
  check({in_order({3, 2, 1}), 5, expected + " Pre-vote is off.", "set pre_vote = off" + scenario});
}

TEST(ATransfer, reaches_a_low_priority_server_and_lasts) {
  check({in_order({3, 2, 1}), 1,
         "Rule 4: a transfer to S3 should succeed at once, and S3 should stay the leader.",
         R"(run until leader S1 within 9s
            run 100ms
            note "S1 is asked to transfer leadership to S3"
            transfer S1->S3
            run until leader S3 within 100ms
            note "S3 has taken over"
            agree x=1
            run 9s
            expect leader S3
            expect sent RequestVote = 0 since "S3 has taken over")"});
}

TEST(AWorkingLeader, is_not_deposed_by_a_higher_priority) {
  check({in_order({3, 2, 1}), 2,
         "Rule 5: S2 can reach a majority, so it should stay the leader whatever S1 does.",
         R"(run until leader S1 within 9s
            run 100ms
            crash S1
            run until leader S2 within 9s
            run 100ms
            note "S2 has taken over"
            restart S1
            run 2s
            note "The link between S1 and S2 is cut"
            cut S1 S2
            run 2s
            expect leader S2
            expect sent RequestVote = 0 since "S2 has taken over")"});
}

TEST(ALowPriorityLeader, steps_down_in_time) {
  check({in_order({3, 2, 1}), 5, "Rule 5: S3 has lost its quorum, so it should step down in 2 T.",
         R"(run until leader S1 within 9s
            run 100ms
            transfer S1->S3
            run until leader S3 within 100ms
            run 50ms
            note "S3 is isolated"
            isolate S3
            run until role S3 = follower within 610ms)"});
}

TEST(TheHighestPriority, keeps_the_usual_timeout) {
  const std::string leader_crashes = R"(
      run 100ms
      heartbeat leader
      run 11ms
      note "The followers have just received a heartbeat"
      crash leader
      run 140ms
      expect sent RequestPreVote = 0 since "The followers have just received a heartbeat"
      )";
  check({in_order({3, 2, 1}), 12,
         "Rule 2: S1 should time out 150 to 300 ms after S3's last heartbeat, and win at once.",
         R"(run until leader S1 within 9s
            run 100ms
            transfer S1->S3
            run until leader S3 within 100ms)" +
             leader_crashes + "run until leader S1 within 260ms"});
  check({in_order({1, 1, 1}), 5,
         "Rule 2: no server outranks another, so one should time out after 150 to 300 ms.",
         "run until leader within 9s" + leader_crashes +
             R"(run until sent RequestPreVote since "The followers have just received a heartbeat")"
             " within 180ms"});
}

TEST(RandomFaults, violate_no_invariant) {
  check({in_order({1, 3, 2, 1, 2}), 12,
         "Rules 3 and 6: the cluster should stay safe, and recover when the faults end.",
         R"(network delay 1..30ms loss 5% duplicate 5%
            clients 3 reads 50% by lease
            repeat 20
              sometimes 20% try crash any
              sometimes 50% try restart any
              sometimes 20% try isolate leader
              sometimes 40% heal
              sometimes 20% try transfer leader->follower
              sometimes 40% try timeout any
              sometimes 40% try timeout any
              run 150ms
            end
            note "The faults end"
            heal
            network delay 10ms loss 0% duplicate 0%
            repeat 5
              try restart any
            end
            stop clients
            agree last=1 within 9s
            expect linearizable)"});
}

}  // namespace
