// When a reader lets a server stand is tried in whole servers: what is wrong is found there.

#include "pre_vote_trials.h"

#include <gmock/gmock.h>

#include "raft/core/majority.h"

namespace raft::pre_vote_trials_test {
namespace {

using Willing = std::optional<ServerSet>;

const std::string run = "exercises/10-availability/02-ask-first/run.raft";

bool asks(Willing& willing, ServerId me, ServerSet) {
  willing = ServerSet{me};
  return false;
}

bool stands_with_a_majority(Willing& willing, ServerId from, bool yes, ServerSet voters) {
  if (!willing || !yes) return false;
  willing->add(from);
  return has_majority(*willing, voters);
}

TEST(WholeServers, keep_their_leader_if_a_server_asks_before_it_stands) {
  EXPECT_EQ(trouble_with_pre_votes({asks, stands_with_a_majority}, run), "");
}

TEST(WholeServers, that_stand_without_asking_lose_their_leader) {
  const auto stands = [](Willing&, ServerId, ServerSet) { return true; };
  EXPECT_NE(trouble_with_pre_votes({stands, stands_with_a_majority}, run), "");
}

TEST(WholeServers, that_ask_and_never_stand_have_no_leader) {
  const auto never_stands = [](Willing&, ServerId, bool, ServerSet) { return false; };
  EXPECT_NE(trouble_with_pre_votes({asks, never_stands}, run), "");
}

}  // namespace
}  // namespace raft::pre_vote_trials_test
