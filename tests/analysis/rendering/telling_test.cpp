#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <map>
#include <sstream>
#include <string>
#include <vector>

#include "analysis/rendering/short_words.h"
#include "analysis/rendering/terminal.h"
#include "analysis/rendering/transcript.h"
#include "analysis/rendering/words.h"
#include "analysis/text/readable.h"
#include "analysis/trace/sample_trace.h"

namespace raft {
namespace {

using testing::HasSubstr;
using testing::Not;

TEST(words, unprintable_bytes_are_shown_as_numbers) {
  EXPECT_EQ(readable("a\xff\n\x7f\xc3\xa9"), "a\\xff\\x0a\\x7fé");
  EXPECT_EQ(shortened("ééééé", 3), "éé…");
  EXPECT_EQ(length_of("é…"), 2u);
}

TEST(words, text_is_wrapped_at_spaces_and_long_words_are_cut) {
  EXPECT_EQ(wrapped("one two three", 7), (std::vector<std::string>{"one two", "three"}));
  EXPECT_EQ(wrapped("abcdefgh", 3), (std::vector<std::string>{"abc", "def", "gh"}));
}

// All of them, to the word, are in tests/sim/golden/every_kind.txt.
TEST(words, every_event_has_a_sentence_of_its_own) {
  const Trace trace = samples::every_kind();
  const trace::Flights flights(trace);
  std::map<std::string, std::uint64_t> told;
  for (const TraceEvent& event : trace.events) {
    const std::string said = sentence(event, flights);
    const auto [first, is_new] = told.emplace(said, event.sequence);
    EXPECT_TRUE(is_new) << event.sequence << " is told like " << first->second << ": " << said;
  }
  EXPECT_EQ(sentence(trace.events[2], flights), "S1 starts an election in term 2");
  EXPECT_EQ(sentence(trace.events[5], flights),
            "S1 -> S2 RequestVote, term 2: last log entry #4 of term 1");
}

TEST(transcript, reads_like_a_story) {
  const std::string story = transcript(samples::first_election());
  EXPECT_THAT(story, HasSubstr(R"(
S1 is the first to lose patience.

    150.0  S1  times out waiting for a leader
           S1  starts an election in term 1
           S1  votes for itself in term 1
           S1  -> S2 S3 RequestVote, term 1: last log index 0, term 0
    160.0  S2  <- S1 RequestVote, term 1: last log index 0, term 0
           S2  is a follower in term 1, leader unknown
           S2  votes for S1 in term 1
           S2  -> S1 RequestVoteReply, term 1: granted
           S3  does not receive S1's RequestVote of term 1: the network lost the message
)"));
  EXPECT_THAT(story, HasSubstr("           ✓ expected committed x=1\n"));
  EXPECT_THAT(story, HasSubstr("S1  sent routine heartbeats: 3 rounds\n"));
  EXPECT_THAT(story, HasSubstr("VIOLATED: Election Safety, at 510.0 ms, by a step of S2\n"
                               "  - S1 leads term 1\n  - S2 leads term 1, too\n"));
}

TEST(transcript, tells_of_disks_and_each_heartbeat_only_when_asked) {
  const Trace trace = samples::first_election();
  EXPECT_THAT(transcript(trace), Not(HasSubstr("saves")));
  const std::string all = transcript(trace, {.heartbeats = true, .saves = true});
  EXPECT_THAT(all, HasSubstr("S1  saves term 1, a vote for S1"));
  EXPECT_THAT(all, HasSubstr("S2  <- S1 AppendEntries, term 1: heartbeat after #1"));
}

TEST(terminal, has_a_column_for_each_server) {
  EXPECT_THAT(terminal(samples::first_election()), HasSubstr(R"(
     ms  S1                     S2                     S3

  S1 is the first to lose patience.

  150.0  ┊ candidate, term 1    │                      │
         ┊ → S2 S3 RequestVote  │                      │
  160.0  ┊                      │ ← S1 RequestVote     │ ✗ S1 RequestVote,
         ┊                      │ follower, term 1     │   lost
         ┊                      │ votes for S1         │
         ┊                      │ → S1 vote granted    │
  170.0  ┃ ← S2 vote granted    │                      │
)"));
}

TEST(terminal, no_line_is_wider_than_it_may_be) {
  for (const std::size_t width : std::vector<std::size_t>{40, 60, 80, 120}) {
    for (const Trace& trace : {samples::first_election(), samples::every_kind()}) {
      std::istringstream lines(terminal(trace, {.width = width}));
      for (std::string line; std::getline(lines, line);) {
        EXPECT_LE(length_of(line), width) << line;
      }
    }
  }
}

TEST(terminal, names_no_columns_where_there_are_none) {
  const std::string narrow = terminal(samples::first_election(), {.width = 40});
  EXPECT_THAT(narrow, HasSubstr("     ms  server\n"));
  EXPECT_THAT(narrow, HasSubstr("  150.0  S1  candidate, term 1\n"));
  EXPECT_THAT(narrow, Not(HasSubstr("│")));
  EXPECT_THAT(terminal(samples::first_election(), {.width = 70}), HasSubstr("     ms  S1     "));
}

TEST(terminal, a_term_without_a_colour_of_its_own_is_written_beside_the_message) {
  const auto said = [](std::uint64_t term) {
    return brief({.from = samples::S1, .term = {term}, .body = RequestVoteReply{true}});
  };
  EXPECT_EQ(said(term_colours), "vote granted");
  EXPECT_EQ(said(term_colours + 1), "vote granted, term 13");
}

TEST(terminal, colours_only_when_asked) {
  const Trace trace = samples::first_election();
  EXPECT_THAT(terminal(trace), Not(HasSubstr("\x1b")));
  EXPECT_THAT(terminal(trace, {.colour = true}), HasSubstr("\x1b[1;38;5;33m"));
}

TEST(terminal, ends_with_every_log) {
  EXPECT_THAT(terminal(samples::first_election()),
              HasSubstr("S1  leader     term 1   [1:x=1]\n"
                        "S2  follower   term 1   (1:x=1)\n"
                        "S3  follower   term 1   log empty\n"));
}

// S1 asks four servers for their votes. S5 denies it, and the others grant it.
Trace five_servers() {
  samples::TraceWriter w({.servers = ServerSet::first(5)});
  w.event(samples::S1, trace::RoleChanged{RoleName::candidate, Term{1}, {}});
  const ServerSet voters = ServerSet::first(5).without(samples::S1);
  std::map<ServerId, MessageId> requests;
  for (const ServerId voter : voters) {
    requests[voter] = w.send(samples::S1, voter, Term{1}, RequestVote{});
  }
  w.at(10);
  for (const ServerId voter : voters) {
    w.deliver(voter, requests[voter]);
    w.send(voter, samples::S1, Term{1}, RequestVoteReply{voter != ServerId{5}});
  }
  return w.take();
}

TEST(terminal, five_servers_at_80_columns_get_whole_words_and_share_equal_rows) {
  EXPECT_THAT(terminal(five_servers(), {.width = 80}), HasSubstr(R"(
     ms  S1 S2 S3 S4 S5
    0.0  ┊◂ │  │  │  │  S1  candidate, term 1
         ┊◂ │  │  │  │  S1  → all RequestVote
   10.0  ┊  │◂ │◂ │◂ │  S2 S3 S4 ← S1 RequestVote
         ┊  │◂ │◂ │◂ │  S2 S3 S4 → S1 vote granted
         ┊  │  │  │  │◂ S5  ← S1 RequestVote
         ┊  │  │  │  │◂ S5  → S1 vote denied
)"));
}

TEST(terminal, wraps_a_long_note_without_losing_words) {
  samples::TraceWriter w({.servers = ServerSet::first(3)});
  w.event(samples::S1, trace::Stopped{"the write-ahead log has a checksum mismatch at byte 4096"});
  const Trace trace = w.take();
  for (std::size_t width = 40; width <= 100; ++width) {
    const std::string table = terminal(trace, {.width = width});
    EXPECT_THAT(table, HasSubstr("4096")) << width;
    EXPECT_THAT(table, Not(HasSubstr("…"))) << width;
  }
}

std::string legend_of(const Trace& trace) {
  const std::string table = terminal(trace);
  return table.substr(table.find("Legend: "));
}

TEST(terminal, the_legend_leaves_out_notation_that_is_not_used) {
  EXPECT_EQ(legend_of(five_servers()),
            "Legend: │ follower   ┊ candidate   ◂ the acting server   → sent to\n"
            "        ← received from\n");
}

TEST(terminal, the_legend_explains_entries_and_indexes_with_examples_from_the_run) {
  samples::TraceWriter w({.servers = ServerSet::first(3)});
  w.event(samples::S1, trace::RoleChanged{RoleName::leader, Term{2}, samples::S1});
  w.event(samples::S1, trace::Appended{LogIndex{1},
                                       {Entry{.term = {2}, .kind = EntryKind::no_op},
                                        samples::entry(2, "x=1")}});
  w.event(samples::S1, trace::Committed{LogIndex{1}});
  const std::string legend = legend_of(w.take());
  for (const char* item : {"┃ leader", "2:- = a no-op of term 2", "2:x=1 = a command of term 2",
                           "#1 = log index 1", "[ ] committed", "( ) not known to be committed"}) {
    EXPECT_THAT(legend, HasSubstr(item));
  }
}

TEST(terminal, a_joint_configuration_is_shown_in_full_and_omitted_entries_are_explained) {
  const Configuration joint{.voters = ServerSet::first(5), .outgoing = ServerSet::first(3)};
  std::vector<Entry> entries(20, samples::entry(1, "x=1"));
  entries.push_back({.term = {1}, .kind = EntryKind::configuration, .command = encode(joint)});
  samples::TraceWriter w({.servers = ServerSet::first(3)});
  w.event(samples::S1, trace::Appended{LogIndex{1}, entries});
  const std::string table = terminal(w.take());
  EXPECT_THAT(table, HasSubstr("(1:x=1)(1:{S1 S2 S3 S4 S5 | S1 S2 S3})\n"));
  EXPECT_THAT(table, HasSubstr("… = earlier entries not shown"));
}

Trace request_of_client_2(const std::string& command) {
  samples::TraceWriter w({.servers = ServerSet::first(3)});
  w.event(std::nullopt, trace::Invoked{.client = 2, .operation = 1, .command = command});
  w.event(samples::S1, trace::Appended{LogIndex{1}, {samples::entry(1, command.c_str())}});
  return w.take();
}

TEST(terminal, the_legend_explains_the_values_of_simulated_clients) {
  for (const char* command : {"x=2.15", "cas x nothing 2.15"}) {
    const Trace trace = request_of_client_2(command);
    EXPECT_THAT(legend_of(trace), HasSubstr("value 2.15 = client 2's write number 15"));
    EXPECT_THAT(transcript(trace), HasSubstr("Clients write unique values"));
  }
  const Trace decimal = request_of_client_2("x=3.14");
  EXPECT_THAT(legend_of(decimal), Not(HasSubstr("write number")));
  EXPECT_THAT(transcript(decimal), Not(HasSubstr("Clients write unique values")));
}

// The plain Raft backs up one entry at a time, and its rejections carry no hint.
TEST(words, a_rejection_mentions_a_hint_only_if_it_has_one) {
  const auto text = [](LogPosition hint) {
    AppendEntriesReply reply;
    reply.prev_log_index = LogIndex{3};
    reply.conflict = hint;
    return contents_of({.term = {2}, .body = reply});
  };
  EXPECT_EQ(text({}), "AppendEntriesReply, term 2: rejected, no matching entry at #3");
  EXPECT_THAT(text({Term{1}, LogIndex{1}}), testing::EndsWith("; retry after #1 of term 1"));
}

}  // namespace
}  // namespace raft
