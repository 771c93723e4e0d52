/// @file
/// The trace of a failure in the test cluster.

#include "web/replay/replay.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <map>
#include <string>
#include <variant>

#include "analysis/trace/replay.h"
#include "raft/testing/box_office.h"
#include "raft/testing/recording.h"
#include "web/replay/recorded_trace.h"

namespace cluster_tests::replay {
namespace {

using raft::testing::Failure;
using raft::testing::Recording;
using testing::HasSubstr;

TEST(TheReplay, ends_at_the_entry_where_the_replicas_part) {
  const Failure failure = fuzz(box_office_test(Mistake::merging_restore)).value();
  const raft::Trace trace = to_trace(failure);
  const auto& violation = std::get<raft::trace::Violated>(trace.events.back().what);
  EXPECT_THAT(violation.facts,
              testing::Each(HasSubstr("(index " + std::to_string(failure.index) + ")")));

  // Its events add up to each replica's last state.
  raft::Replay replay;
  for (const raft::TraceEvent& event : trace.events) replay.step(event);
  std::map<raft::net::ReplicaId, Recording::Node> nodes;
  for (const Recording::Event& event : failure.recording->events) {
    if (const auto* node = std::get_if<Recording::Node>(&event.what)) nodes[event.replica] = *node;
  }
  ASSERT_GE(nodes.size(), 3U);
  for (const auto& [id, node] : nodes) {
    const raft::Look& shown = replay.of(raft::ServerId{static_cast<std::uint8_t>(id)});
    EXPECT_EQ(shown.term, node.term_and_vote.current_term);
    EXPECT_EQ(shown.commit_index, node.commit_index);
    EXPECT_EQ(shown.log.last(), node.log.last());
  }
}

TEST(TheReplay, names_what_keeps_it_from_being_written) {
  EXPECT_THAT(write_replay(Failure{}, "replay.html").error(), HasSubstr("has no run"));
  const Failure failure = fuzz(box_office_test(Mistake::random_number)).value();
  EXPECT_THAT(write_replay(failure, "no/such/folder.html").error(),
              testing::AnyOf(HasSubstr("no/such/folder.html: No such file"), HasSubstr("esbuild")));
}

}  // namespace
}  // namespace cluster_tests::replay
