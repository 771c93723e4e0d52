// `raft judge`: checks what real members have recorded against the invariants.

#include "analysis/invariants/judge.h"

#include <fmt/format.h>

#include <string>
#include <vector>

#include "analysis/invariants/report.h"
#include "analysis/text/counted.h"
#include "analysis/trace/merge.h"
#include "tools/cli/commands/command.h"
#include "tools/cli/files/installation.h"
#include "tools/cli/files/trace_file.h"

namespace raft {
namespace {

struct JudgeOptions {
  std::vector<std::string> files = {};
  Screen screen = {};
};

int judge_command(const JudgeOptions& options) {
  const auto run = read_merged(options.files);
  if (!run) return refuse_with_place(run.error());
  const auto verdict = judge(*run);
  if (!verdict) return refuse(verdict.error());
  if (run->events.empty()) warn("the traces have no events, so nothing was checked");
  const std::string subject = fmt::format("{} from {}", counted(run->events.size(), "event"),
                                          counted(run->header.servers.size(), "member"));
  if (!*verdict) {
    fmt::print("{}: {}\n", green(options.screen, "all invariants hold"), subject);
    return exit_good;
  }
  fmt::print("{}: event {} of {}\n\n{}", red(options.screen, "VIOLATED"), (*verdict)->event,
             subject, violation_report((*verdict)->violation, {.run = run->header.title}));
  return exit_failed;
}

constexpr const char* judge_examples =
    R"(Each member of a real cluster records its own trace when you start it with
raftd --trace. This command merges those traces into one run, checks Raft's
invariants after every event, and reports the first violation. Record the
members from their first start, so that the traces cover their whole logs.

Examples:
  {0}
      {1}
  raft judge {2}/*
      Check the traces.
  raft trace {2}/* --merge --to html -o run.html
      Replay them in a browser.

Exit codes: 0 all invariants hold; 1 an invariant is violated; 2 bad input.)";

std::string judge_footer() {
  if (data_directory()) {
    return fmt::format(judge_examples, "raftd --trace trace",
                       "Start a member and record its trace.", "trace");
  }
  return fmt::format(judge_examples, "./learn serve --trace",
                     "Start three members and record their traces.", "build/cluster/trace");
}

}  // namespace

void add_judge(CLI::App& app, Chosen& chosen) {
  const auto options = std::make_shared<JudgeOptions>();
  CLI::App& command =
      *app.add_subcommand("judge", "Check the invariants in a real cluster's traces");
  command.footer(judge_footer());
  command.add_option("FILE", options->files, "Traces written by raftd --trace")->required();
  choose(command, chosen, options, judge_command);
}

}  // namespace raft
