#include <random>

#include "frame.h"
#include "merge.h"

namespace raft {
namespace {

std::vector<Entry> entries_of(std::initializer_list<std::uint64_t> terms) {
  std::vector<Entry> entries;
  for (const std::uint64_t term : terms) entries.push_back({.term = {term}});
  return entries;
}

Log log_of(std::initializer_list<std::uint64_t> terms) {
  Log log;
  for (const Entry& entry : entries_of(terms)) log.append(entry);
  return log;
}

using Terms = std::initializer_list<std::uint64_t>;

std::string terms_of(std::span<const Entry> entries) {
  std::string text;
  for (const Entry& entry : entries) text += (text.empty() ? "" : ", ") + to_string(entry.term);
  return "[" + text + "]";
}

void expect_merge(Terms before, std::uint64_t prev, Terms request, Terms after, const char* why) {
  Log log = log_of(before);
  merge(log, {prev}, entries_of(request));
  EXPECT_TRUE(log == log_of(after))
      << "The log has the terms " << terms_of(entries_of(before)) << ", and a request brings "
      << terms_of(entries_of(request)) << " after index " << prev << ".\nYour result is "
      << terms_of(log.entries()) << ", but it should be " << terms_of(entries_of(after)) << ".\n"
      << why;
}

TEST(AFollower, appends_new_entries) {
  expect_merge({1}, 1, {1, 1}, {1, 1, 1}, "Append the entries that the log is missing.");
}

TEST(AFollower, keeps_its_entries_when_a_request_arrives_late) {
  expect_merge({1, 1, 1, 1, 1}, 0, {1, 1, 1}, {1, 1, 1, 1, 1},
               "Nothing conflicts, and a late message must not shorten the log.");
  expect_merge({1, 1, 1}, 1, {}, {1, 1, 1}, "A heartbeat has no entries, so it removes none.");
}

TEST(AFollower, truncates_its_log_at_a_conflict) {
  expect_merge({1, 1, 1, 1}, 1, {2}, {1, 2},
               "Entry 2 conflicts, so delete it and all later entries.");
  expect_merge({1, 2, 2, 2}, 1, {2, 3}, {1, 2, 3},
               "Entry 3 conflicts, so delete it and all later entries.");
}

TEST(AFollower, is_unchanged_by_a_duplicated_request) {
  expect_merge({1, 1}, 1, {2, 2}, {1, 2, 2}, "Entry 2 conflicts, so replace it.");
  expect_merge({1, 2, 2}, 1, {2, 2}, {1, 2, 2}, "A duplicated request should change nothing.");
}

TEST(AFollower, matches_the_leader_after_requests_in_any_order) {
  const auto leader = entries_of({1, 1, 2, 2, 3, 3, 3, 4});
  for (std::uint64_t seed = 0; seed < 200; ++seed) {
    Random random(seed);
    Log log = log_of({1, 1});
    for (int message = 0; message < 12; ++message) {
      const auto prev = random.between(0, log.last_index().value);
      const auto most = random.between(0, leader.size() - std::min(prev, leader.size()));
      merge(log, {prev}, std::span(leader).subspan(prev, most));
    }
    const auto held = log.from(LogIndex{1});
    EXPECT_TRUE(held.size() <= leader.size() &&
                std::equal(held.begin(), held.end(), leader.begin()))
        << "After 12 random requests (seed " << seed << "), the log has the terms "
        << terms_of(held) << ". It should be a prefix of the leader's " << terms_of(leader) << ".";
    EXPECT_TRUE(held.size() >= 2) << "The log lost entries that matched the leader's (seed " << seed
                                  << ").";
  }
}

TEST(AClusterWithYourCode, passes_randomized_simulations) {
  expect_no(trouble_in_the_whole_node({.merge = merge}));
}

}  // namespace
}  // namespace raft
