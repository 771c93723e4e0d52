#include "sim/simulation/catalogue.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "sim/simulation/stage.h"

namespace raft::catalogue_test {
namespace {

using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::IsSubsetOf;
using ::testing::Not;

TEST(Catalogue, EveryChapterHasItsNode) {
  EXPECT_THAT(node_names(), ElementsAre("naive-copy", "naive-primary", "raft", "storage",
                                        "compaction", "clients", "availability", "plain-election",
                                        "plain-replication", "plain-before-no-op", "plain-safety",
                                        "plain-membership", "plain-cluster", "plain-storage",
                                        "plain-compaction", "plain-clients", "plain-availability"));
}

// What S2 still has after it has voted, stored an entry and restarted.
std::string kept_by(const std::string& node, const std::vector<std::string>& without) {
  constexpr ServerId voter{2};
  Stage stage({.node = find_node_variant(node, without).value(), .check_invariants = false});
  stage.time_out(ServerId{1});
  stage.deliver_all();
  stage.crash(voter);
  stage.restart(voter);
  const View view = stage.view(voter);
  return std::string(view.term_and_vote.current_term > Term{} ? "term " : "") +
         (view.term_and_vote.voted_for ? "vote " : "") +
         (view.log->last_index() > LogIndex{} ? "log" : "");
}

TEST(Catalogue, BothRaftsSkipExactlyTheDisabledRules) {
  for (const char* node : {"plain-safety", "plain-availability", "raft", "availability"}) {
    EXPECT_EQ(kept_by(node, {}), "term vote log") << node;
    EXPECT_EQ(kept_by(node, {"persist-vote"}), "term log") << node;
    EXPECT_EQ(kept_by(node, {"persist-vote", "persist-log"}), "term ") << node;
    EXPECT_EQ(kept_by(node, {"persist-term", "persist-vote", "persist-log"}), "") << node;
  }
}

TEST(Catalogue, SeveralRulesCanBeDisabledInAnyOrder) {
  const auto type = find_node_variant("raft", {"persist-log", "election-restriction"});
  ASSERT_TRUE(type);
  EXPECT_THAT((*type)->without, ElementsAre("election-restriction", "persist-log"));
  EXPECT_EQ(type,
            find_node_variant("raft", {"election-restriction", "persist-log", "persist-log"}));
  EXPECT_THAT(find_node_variant("raft", {"persist-log", "pre-vote"}).error(),
              HasSubstr("no rule 'pre-vote'"));
}

TEST(Catalogue, ANodeListsOnlyTheRulesThatHaveAnEffectOnIt) {
  EXPECT_THAT(rules_of("naive-copy"), IsEmpty());
  EXPECT_THAT(rules_of("raft"), Not(Contains("keep-matching-log")));
  EXPECT_THAT(rules_of("compaction"), Contains("keep-matching-log"));
  EXPECT_THAT(rules_of("clients"), Not(Contains("pre-vote")));
  EXPECT_THAT(rules_of("availability"), Contains("pre-vote"));
  EXPECT_THAT(rules_of("clients"), IsSubsetOf(rules_of("availability")));
}

TEST(Catalogue, AnUnknownNameIsRefusedWithWhatThereIsToChooseFrom) {
  EXPECT_THAT(find_node_type("paxos").error(), HasSubstr("choose from"));
  EXPECT_THAT(find_node_type("rafft").error(), HasSubstr("did you mean 'raft'?"));
  EXPECT_THAT(find_node_type("raft", "Membership").error(), HasSubstr("election-restriction"));
}

}  // namespace
}  // namespace raft::catalogue_test
