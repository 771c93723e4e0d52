/// @file
/// Why a new leader commits before it answers: dissertation section 6.4, first step.

#include "raft/clients/commit_before_read.h"

#include <gtest/gtest.h>

#include "raft/clients/reading_cluster.h"

namespace raft {
namespace {

// S1 has committed x=1 and told its client, and nobody else. It crashes; S2 has the entry, and
// leads. All know that it does; but its no-op has reached nobody.
template <class NodeType>
struct S2HasWon : ReadingCluster<NodeType> {
  S2HasWon() : ReadingCluster<NodeType>(3) {
    this->elect(S1);
    this->propose(S1, "x=1");
    this->deliver(S1, S2);
    this->deliver(S2, S1);
    EXPECT_EQ(this->commit_of(S1), 2u);
    this->drop();
    this->crash(S1);
    this->timeout(S2);
    this->deliver(S2, S3);
    this->deliver(S3, S2);
    EXPECT_TRUE(this->leads(S2));
    this->drop();
  }
};

TEST(ANewLeader, answers_when_it_has_committed_an_entry_of_its_own_term) {
  S2HasWon<ReadingNode> c;
  const Ticket read = c.read(S2);
  c.deliver_all();
  EXPECT_TRUE(c.waits(read)) << "S3 has confirmed that S2 leads, and that is not enough";
  c.heartbeat(S2);
  c.deliver_all();
  EXPECT_EQ(c.index_of(read), 3u);
}

TEST(ANewLeader, without_the_rule_answers_from_before_what_clients_have_seen) {
  S2HasWon<With<CompactingNode, Reads, VerifyBeforeRead, LeaderLease>::type> c;
  const Ticket read = c.read(S2);
  c.deliver_all();
  EXPECT_EQ(c.index_of(read), 1u) << "x=1 is the second entry";
}

}  // namespace
}  // namespace raft
