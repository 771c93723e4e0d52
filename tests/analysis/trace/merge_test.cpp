#include "analysis/trace/merge.h"

#include <gmock/gmock.h>

#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "analysis/rendering/transcript.h"
#include "analysis/rendering/words.h"
#include "analysis/trace/flights.h"

namespace raft {
namespace {

constexpr ServerId s1{1};
constexpr ServerId s2{2};

// As a member records it: times are the machine's, and numbers of messages begin anywhere.
Trace part_of(ServerId server, std::vector<std::pair<int, trace::What>> events) {
  Trace trace{.header = {.servers = ServerSet{server}}};
  for (auto& [at, what] : events) {
    trace.events.push_back({.sequence = trace.events.size() + 1,
                            .at = VirtualTime(1'000'000'000 + at),
                            .server = server,
                            .what = std::move(what)});
  }
  return trace;
}

trace::Sent vote_request(MessageId id) {
  return {.id = id, .message = {.from = s1, .to = s2, .term = {1}, .body = RequestVote{}}};
}

std::vector<std::string> told(const Trace& run) {
  std::vector<std::string> lines;
  const trace::Flights flights(run);
  for (const TraceEvent& event : run.events) {
    lines.push_back(milliseconds(event.at) + " " + sentence(event, flights));
  }
  return lines;
}

TEST(WhatMembersRecorded, IsOneRunInOrder) {
  const Trace run = merged({part_of(s2, {{100, trace::Joined{}}, {2500, trace::Delivered{640}}}),
                            part_of(s1, {{0, trace::Joined{}}, {1500, vote_request(640)}})});
  EXPECT_THAT(told(run), testing::ElementsAre("0.0 S1 starts for the first time",
                                              "0.1 S2 starts for the first time",
                                              testing::StartsWith("1.5 S1 -> S2 RequestVote"),
                                              testing::StartsWith("2.5 S2 <- S1 RequestVote")));
  EXPECT_EQ(std::get<trace::Sent>(run.events[2].what).id, 1u);
  EXPECT_EQ(run.header.servers, ServerSet::first(2));
}

TEST(WhatMembersRecorded, ShowsWhoWasKilledWhenItIsBack) {
  const Trace run = merged(
      {part_of(s1, {{0, trace::Joined{}},
                    {10, trace::RoleChanged{.term = {3}}},
                    {20, trace::Appended{{1}, {Entry{.term = {3}}}}}}),
       // The second entry was saved, and the process killed before it could be recorded.
       part_of(s1, {{5000, trace::Joined{}},
                    {5000, trace::RoleChanged{.term = {3}}},
                    {5000, trace::Appended{{1}, {Entry{.term = {3}}, Entry{.term = {3}}}}}})});
  ASSERT_EQ(run.events.size(), 6u) << transcript(run);
  EXPECT_TRUE(std::holds_alternative<trace::Crashed>(run.events[3].what));
  const auto& restarted = std::get<trace::Restarted>(run.events[4].what);
  EXPECT_EQ(restarted.term_and_vote.current_term, Term{3});
  EXPECT_EQ(restarted.last_index, LogIndex{1});
  const auto& rest = std::get<trace::Appended>(run.events[5].what);
  EXPECT_EQ(rest.first, LogIndex{2});
  EXPECT_EQ(rest.entries.size(), 1u);
}

TEST(WhatMembersRecorded, ShowsWhatNeverArrived) {
  const int later = 3'000'000;
  const Trace run = merged({part_of(s1, {{0, trace::Joined{}},
                                         {10, vote_request(64)},
                                         {later, vote_request(128)}}),
                            part_of(s2, {{0, trace::Joined{}}, {later, trace::TimedOut{}}})});
  ASSERT_EQ(run.events.size(), 6u) << transcript(run);
  EXPECT_EQ(std::get<trace::Lost>(run.events[3].what).id, 1u);
  EXPECT_EQ(run.events[3].server, s2);
}

}  // namespace
}  // namespace raft
