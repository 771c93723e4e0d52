#include <type_traits>

#include "frame.h"
#include "raft_cluster.h"

namespace plain {
namespace {

// A log, as pairs of a term and its number of entries.
using Runs = std::vector<std::pair<Term, Index>>;

std::string describe(const Runs& runs) {
  std::string text;
  for (const auto& [term, count] : runs) {
    if (count == 0) continue;
    text += (text.empty() ? "" : ", ") + std::to_string(count) + " of term " + std::to_string(term);
  }
  return text.empty() ? "none" : text;
}

Server server_with(ServerId id, const Runs& runs) {
  Server raft(id, {1, 2, 3}, id, {.max_entries_per_message = 64});
  for (const auto& [term, count] : runs) raft.log.insert(raft.log.end(), count, Entry{term, "x=1"});
  raft.current_term = 20;
  return raft;
}

// S1 has just been elected, and repairs S2's log.
struct Repair {
  Server leader;
  Server follower;
  std::vector<Message> rejections;
  std::optional<Index> accepted_after;  // the previous index of the first successful request

  Repair(const Runs& leaders, const Runs& followers)
      : leader(server_with(1, leaders)), follower(server_with(2, followers)) {
    elect();
  }

  void elect() {
    leader.start_election();
    leader.outbox.clear();
    leader.receive({3, 1, leader.current_term, RequestVoteReply{.vote_granted = true}});
  }

  void round_trip() {
    for (const Message& request : std::exchange(leader.outbox, {})) {
      if (request.to != 2) continue;
      follower.receive(request);
      for (const Message& reply : std::exchange(follower.outbox, {})) {
        if (!std::get<AppendEntriesReply>(reply.body).success) {
          rejections.push_back(reply);
        } else if (!accepted_after) {
          accepted_after = std::get<AppendEntries>(request.body).prev_log_index;
        }
        leader.receive(reply);
      }
    }
  }

  void finish() {
    for (int i = 0; i < 2000 && !leader.outbox.empty(); ++i) round_trip();
  }

  Index shared_entries() const {
    const Index end = std::min(leader.last_index(), follower.last_index());
    Index count = 0;
    while (count < end && leader.log[count + 1].term == follower.log[count + 1].term) ++count;
    return count;
  }
};

void check_repair(const Runs& leaders, const Runs& followers) {
  if (testing::Test::HasFailure()) return;
  Repair repair(leaders, followers);
  const Index shared = repair.shared_entries();
  std::set<Term> conflicting;
  for (Index i = shared + 1; i <= repair.follower.last_index(); ++i) {
    conflicting.insert(repair.follower.log[i].term);
  }
  repair.finish();
  const std::string logs = "The leader's entries: " + describe(leaders) +
                           ".\nThe follower's entries: " + describe(followers) + ".\n";
  ASSERT_TRUE(repair.shared_entries() == repair.leader.last_index())
      << logs << "The follower never gets the leader's log.";
  ASSERT_TRUE(repair.rejections.size() <= conflicting.size() + 1)
      << logs << "The repair takes " << repair.rejections.size() << " rejections, and the limit is "
      << conflicting.size() + 1 << ".";
  ASSERT_TRUE(repair.accepted_after == shared) << logs << "The logs agree up to index " << shared
                                               << ", but the leader resends everything after index "
                                               << repair.accepted_after.value_or(0) << ".";
}

TEST(AShortLog, needs_one_rejection) {
  check_repair({{1, 1200}}, {{1, 200}});
  check_repair({{1, 50}, {2, 50}, {3, 50}}, {});
}

TEST(AConflictingTerm, needs_one_more_rejection) {
  check_repair({{1, 100}, {4, 300}}, {{1, 100}, {2, 100}, {3, 100}});
  check_repair({{1, 100}, {2, 300}}, {{1, 100}, {3, 400}});
  ASSERT_TRUE(std::is_trivially_destructible_v<AppendEntriesReply>)
      << "AppendEntriesReply has a container or a string, but may gain only a few numbers.";
}

TEST(ASharedPartOfATerm, is_not_sent_again) { check_repair({{1, 1000}, {2, 50}}, {{1, 1020}}); }

TEST(AnyTwoLogs, are_repaired_within_the_limits) {
  // After a shared start, each bit gives the entries of one term to one of the logs.
  for (unsigned bits = 0; bits < 256; ++bits) {
    Runs leaders = {{1, bits % 5}};
    Runs followers = {{1, bits % 7}};
    for (Term term = 2; term < 10; ++term) {
      Runs& owner = (bits >> (term - 2)) % 2 == 0 ? leaders : followers;
      owner.emplace_back(term, 1 + (bits + term) % 9);
    }
    check_repair(leaders, followers);
  }
}

TEST(ALateRejection, undoes_no_progress) {
  Repair repair({{1, 50}, {3, 50}, {5, 50}, {7, 50}}, {{1, 20}, {2, 50}, {4, 50}, {6, 50}});
  repair.round_trip();
  repair.round_trip();
  const Index before = repair.leader.next_index[2];
  const bool is_searching = !repair.accepted_after;
  repair.leader.receive(repair.rejections.at(0));
  ASSERT_FALSE(is_searching && repair.leader.next_index[2] > before)
      << "The leader had backed up to index " << before
      << ". A copy of the first rejection moved it forward to " << repair.leader.next_index[2]
      << ".";
  repair.finish();
  for (const Message& rejection : repair.rejections) repair.leader.receive(rejection);
  ASSERT_TRUE(repair.leader.next_index[2] == 201)
      << "The follower has acknowledged all 200 entries, but copies of its rejections moved "
         "next_index to "
      << repair.leader.next_index[2] << ".";
}

TEST(ARequestFromAnEarlierTerm, does_not_restart_the_repair) {
  Repair repair({{1, 1000}}, {{1, 1000}});
  const std::vector<Message> late = repair.leader.outbox;
  repair.elect();
  repair.follower.current_term = repair.leader.current_term;
  repair.leader.outbox = late;
  repair.round_trip();
  ASSERT_TRUE(repair.leader.next_index[2] >= 1000)
      << "S1 is elected again, and S2 rejects a heartbeat from S1's earlier term. Both have the "
         "same 1000 entries, but next_index falls to "
      << repair.leader.next_index[2] << ".";
}

}  // namespace
}  // namespace plain
