#include "frame.h"
#include "to_save.h"

namespace raft {
namespace {

TermAndVote state(std::uint64_t term, std::optional<ServerId> vote) { return {{term}, vote}; }

TEST(AVote, is_saved_in_the_step_that_grants_it) {
  const auto save = to_save(state(4, {}), state(4, ServerId{2}), {});
  EXPECT_TRUE(save.term_and_vote == state(4, ServerId{2}))
      << "The server voted for S2 without changing its term. Set term_and_vote to the new values, "
         "so that the vote survives a crash.";
}

TEST(ANewTerm, is_saved_in_the_step_that_adopts_it) {
  EXPECT_TRUE(to_save(state(4, ServerId{2}), state(5, {}), {}).term_and_vote == state(5, {}))
      << "The disk has term 4, and the server is now in term 5. Set term_and_vote to the new "
         "values.";
}

TEST(UnchangedState, is_not_saved) {
  EXPECT_FALSE(to_save(state(4, {}), state(4, {}), LogIndex{7}).term_and_vote.has_value())
      << "Only the log changed, so term_and_vote should be empty.";
  EXPECT_FALSE(to_save(state(4, {}), state(5, {}), {}).log_from.has_value())
      << "Only the term changed, so log_from should be empty.";
}

TEST(TheLog, is_saved_from_the_first_changed_index) {
  EXPECT_TRUE(to_save(state(4, {}), state(4, {}), LogIndex{7}).log_from == LogIndex{7})
      << "The log changed from index 7 onward, so log_from should be 7.";
  const Save both = to_save(state(4, {}), state(5, {}), LogIndex{7});
  EXPECT_TRUE(both.term_and_vote == state(5, {}) && both.log_from == LogIndex{7})
      << "The term and the log changed in the same step, so both must be saved.";
}

TEST(AStepWithoutChanges, saves_nothing) {
  EXPECT_FALSE(to_save(state(4, ServerId{2}), state(4, ServerId{2}), {}).needed())
      << "Nothing changed, so the Save should be empty. Every write delays the step's messages.";
}

TEST(AClusterWithYourCode, remembers_votes_after_a_restart) {
  expect_no(trouble_in("exercises/04-safety/10-save-first/run.raft", {.to_save = to_save}));
}

TEST(AClusterWithYourCode, passes_randomized_simulations) {
  expect_no(trouble_in_the_whole_node({.to_save = to_save}));
}

}  // namespace
}  // namespace raft
