// A report names the cause of a failure, also when the scenario that fails is about something else.

#include <gmock/gmock.h>

#include <fstream>
#include <functional>
#include <sstream>

#include "battery.h"
#include "checked_run.h"
#include "own_host.h"
#include "switchable_raft.h"

namespace raft::step_reports_test {

using testing::AllOf;
using testing::ContainsRegex;
using testing::HasSubstr;
using testing::Not;

// A bug, made by changing what goes into and comes out of a correct server.
struct Bug {
  RaftSwitches switches = {};
  std::function<void(Setup&)> setup = {};
  std::function<bool(const Figure2Input&, const Figure2&, bool deposed)> ignores = {};
  std::function<void(const Figure2Input&, const Figure2&, Output&)> edit = {};
  bool hides_state = false;
};
Bug planted;

class Buggy {
 public:
  Buggy(Setup setup, const Saved& saved) {
    if (planted.setup) planted.setup(setup);
    server_ = switchable_raft(setup, saved);
  }
  Buggy(const Buggy& other) : server_(other.server_->clone()), deposed_(other.deposed_) {}
  Buggy& operator=(Buggy other) {
    std::swap(server_, other.server_);
    deposed_ = other.deposed_;
    return *this;
  }
  ~Buggy() = default;

  Output step(const Figure2Input& input) {
    const Figure2& real = server_->state();
    if (planted.ignores && planted.ignores(input, real, deposed_)) return {};
    const bool led = real.role == RoleName::leader;
    Output output = server_->step(input);
    deposed_ = (deposed_ || led) && !real.leader;
    if (planted.edit) planted.edit(input, real, output);
    return output;
  }
  Output snapshot_taken(const Snapshot& snapshot) { return server_->snapshot_taken(snapshot); }
  const Figure2& state() const { return planted.hides_state ? initial_ : server_->state(); }

 private:
  std::unique_ptr<Stranger> server_;
  bool deposed_ = false;  // it was the leader, and has known none since
  Figure2 initial_;
};

// The report, on one line. The scenario must pass without the bug.
std::string report_on(const Bug& bug, unsigned level, const std::string& text) {
  set_raft_switches({});
  static const NodeType node = own_node_type(make_own_host<make_stranger<Buggy>>);
  const auto run = [&] {
    return CheckedRun(parse_scenario(text, "test.raft").value(), {.node = &node, .go_on = true},
                      level);
  };
  planted = {};
  const CheckedRun correct = run();
  EXPECT_FALSE(correct.failed()) << correct.report();
  planted = bug;
  set_raft_switches(bug.switches);
  const CheckedRun buggy = run();
  if (!buggy.failed()) return "passes";
  std::string line;
  for (const char c : buggy.report()) {
    const bool blank = c == ' ' || c == '\n';
    if (!blank || !line.ends_with(' ')) line += blank ? ' ' : c;
  }
  EXPECT_THAT(line, Not(ContainsRegex("tick|[a-z]_(log|index|commit)")));
  return line;
}

// The report on the first seed that fails a scenario of the levels, such as "05-failures/07-gap".
std::string report_in(const Bug& bug, const std::string& name) {
  std::ostringstream text;
  text << std::ifstream(RAFT_SOURCE_DIR "/exercises/own-raft/levels/" + name + ".raft").rdbuf();
  EXPECT_FALSE(text.str().empty()) << name;
  const auto level = static_cast<unsigned>(std::stoul(name));
  std::string report = "passes";
  for (unsigned seed = 1; seed <= 15 && report == "passes"; ++seed) {
    report = report_on(bug, level, "seed " + std::to_string(seed) + "\n" + text.str());
  }
  return report;
}

bool is_timer(const Figure2Input& input) {
  return std::holds_alternative<Tick>(input) || std::holds_alternative<ElectionTimeout>(input);
}

TEST(AReport, names_a_state_that_is_not_reported) {
  EXPECT_THAT(report_on({.hides_state = true}, 1, "timeout S1\ndeliver all\nexpect leader S1\n"),
              AllOf(HasSubstr(R"(A step of S1 broke the rule "Report your state")"),
                    Not(HasSubstr("Stale terms"))));
}

TEST(AReport, names_equal_timeouts) {
  const Bug same_seed{.setup = [](raft::Setup& setup) { setup.seed = 1; }};
  EXPECT_THAT(
      report_on(same_seed, 1, "servers 4\nnetwork delay 10ms\nrun until leader within 3s\n"),
      AllOf(HasSubstr("Possible cause: S2 broke the rule \"Randomized timeouts\""),
            HasSubstr("found: S1 is a candidate")));
}

TEST(AReport, leads_with_replication_that_waits_for_a_heartbeat) {
  const Bug waits{.edit = [](const Figure2Input& input, const Figure2&, Output& output) {
    if (std::holds_alternative<Propose>(input)) output.messages.clear();
  }};
  EXPECT_THAT(
      report_on(waits, 8, R"(title "Title"
timeout S1
deliver all
isolate S3
propose S1 x=1
deliver all
heal
note "S3 is missing x=1."
timeout S3
deliver S3->S2
deliver S2->S3
expect not leader S3
)"),
      AllOf(HasSubstr(R"(Title Possible cause: S1 broke the rule "Send a proposal at once")"),
            Not(HasSubstr("S3 is missing"))));
}

TEST(AReport, names_a_next_index_that_is_set_after_the_no_op) {
  const Bug late{.edit = [](const Figure2Input&, const Figure2& state, Output& output) {
    for (Figure2Message& message : output.messages) {
      auto* request = std::get_if<AppendEntries>(&message.body);
      if (request && output.save.log_from) *request = {.prev_log = state.log.last()};
    }
  }};
  EXPECT_THAT(report_on(late, 8, R"(timeout S1
deliver RequestVote
deliver RequestVoteReply
deliver AppendEntries
expect S2 log = [1:-]
)"),
              AllOf(HasSubstr("\"Send the no-op at once\""),
                    HasSubstr("Set nextIndex before you append the no-op")));
}

TEST(AReport, names_a_voter_that_is_never_asked) {
  const Bug forgets{.edit = [](const Figure2Input&, const Figure2&, Output& output) {
    std::erase_if(output.messages, [](const auto& message) { return message.to.value == 3; });
  }};
  EXPECT_THAT(report_on(forgets, 1, "crash S2\ntimeout S1\ndeliver all\nexpect leader S1\n"),
              HasSubstr("It sent no RequestVote to S3. The voters are S1 S2 S3."));
}

TEST(AReport, names_a_deposed_leader_without_an_election_timer) {
  const Bug no_timer{.ignores = [](const Figure2Input& input, const Figure2&, bool deposed) {
    return deposed && is_timer(input);
  }};
  EXPECT_THAT(report_on(no_timer, 15, R"(timeout S1
deliver all
remove S3
deliver all
propose S1 x=1
drop
timeout S2
deliver all
run until leader within 3s
)"),
              AllOf(HasSubstr("S1 broke the rule \"Election timer\""),
                    HasSubstr("It stepped down as the leader 901 ms ago")));
}

TEST(AReport, names_a_removed_server_that_stops_too_early) {
  const Bug quits{.ignores = [](const Figure2Input& input, const Figure2& state, bool) {
    if (state.log.empty() || !is_timer(input)) return false;
    const auto members = decode_configuration(state.log[state.log.last_index()].command);
    return members && !members->voters.contains(ServerId{1});
  }};
  EXPECT_THAT(report_on(quits, 15, R"(servers 2
timeout S1
deliver all
remove S1
drop
crash S1
restart S1
run until leader within 5s
)"),
              AllOf(HasSubstr("S1 broke the rule \"Serve until the removal is committed\""),
                    HasSubstr("the configuration that removes it, at index 2, is not committed")));
}

TEST(AReport, names_a_removed_leader_that_keeps_leading) {
  const auto names_the_rule =
      AllOf(HasSubstr("broke the rule \"Step down after the removal\""),
            HasSubstr("still the leader 301 ms after its removal was committed"));
  Bug stays{.switches = {Mistake::removed_leader_stays}};
  EXPECT_THAT(report_in(stays, "15-membership/09-one-of-two-goes"), names_the_rule);
  // The next scenario fails only if the removed leader also drops proposals.
  stays.ignores = [](const Figure2Input& input, const Figure2&, bool) {
    return std::holds_alternative<Propose>(input);
  };
  EXPECT_THAT(report_in(stays, "15-membership/21-removed-server-is-needed"), names_the_rule);
}

// The missing no-op comes first in each run, but it is not why the run fails.
TEST(AReport, names_an_ignored_forced_election_before_a_missing_no_op) {
  const auto names_the_rule =
      AllOf(HasSubstr("\"Forced elections\""), Not(HasSubstr("\"No-op entry\"")));
  Bug bug{.switches = {Mistake::no_no_op}};
  bug.ignores = [](const Figure2Input& input, const Figure2& state, bool) {
    const auto* message = std::get_if<Figure2Message>(&input);
    return message && std::holds_alternative<RequestVote>(message->body) && state.leader;
  };
  EXPECT_THAT(report_in(bug, "09-fast-back-up/01-one-long-tail"), names_the_rule);
  EXPECT_THAT(report_in(bug, "12-figure-8/03-one-entry-a-message"), names_the_rule);
  bug.ignores = [](const Figure2Input& input, const Figure2& state, bool) {
    return std::holds_alternative<ElectionTimeout>(input) && state.leader;
  };
  EXPECT_THAT(report_in(bug, "09-fast-back-up/01-one-long-tail"), names_the_rule);
}

TEST(AReport, names_the_follower_that_rejects_a_compacted_index) {
  const Bug rejects{
      .switches = {.pipelines = false},
      .edit = [](const Figure2Input& input, const Figure2& state, Output& output) {
        const auto* message = std::get_if<Figure2Message>(&input);
        const auto* request = message ? std::get_if<AppendEntries>(&message->body) : nullptr;
        if (!request || request->prev_log.index >= state.log.start()) return;
        output.messages.back().body = AppendEntriesReply{.prev_log_index = request->prev_log.index};
      }};
  EXPECT_THAT(report_in(rejects, "17-giving-up-the-log/07-follower-compacts-first"),
              AllOf(HasSubstr("S2 broke the rule \"Accept a request that starts in the snapshot\""),
                    Not(HasSubstr("S1 broke the rule"))));
}

TEST(AReport, names_a_sole_voter_that_leads_without_an_election) {
  EXPECT_THAT(
      report_in({.switches = {Mistake::sole_voter_skips_election}}, "01-one-election/03-alone"),
      AllOf(HasSubstr(R"(A step of S1 broke the rule "Starting an election")"),
            HasSubstr("It became leader of term 0")));
}

}  // namespace raft::step_reports_test
