#include "analysis/log_analysis/scenario.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <string_view>

#include "analysis/log_analysis/commands.h"
#include "analysis/log_analysis/rows.h"
#include "analysis/log_analysis/wording.h"
#include "analysis/text/quoted_text.h"

namespace raft::log_analysis {
namespace {

using Commands = std::map<std::pair<Term, std::size_t>, std::string>;  // by term and index

Commands drawn_commands(const Drawing& drawing) {
  Commands commands;
  for (Server server = 0; server < drawing.commands.size(); ++server) {
    if (!drawing.logs[server]) continue;
    for (std::size_t i = 0; i < drawing.commands[server].size(); ++i) {
      const std::string& command = drawing.commands[server][i];
      if (!command.empty()) commands[{(*drawing.logs[server])[i], i + 1}] = command;
    }
  }
  return commands;
}

// Chapter 4's finished program appends a no-op as soon as it is elected.
bool can_start_with_no_op(const Leadership& step, const Commands& drawn) {
  const auto first = drawn.find({step.term, step.before[step.leader].size() + 1});
  return step.appended() > 0 && (first == drawn.end() || first->second == no_op);
}

std::string command_literal(const std::string& command) {
  if (command == no_op) return "\"\"";  // the program takes an empty command for a no-op
  const auto is_plain = [](char c) { return c == '=' || is_digit(c) || (c >= 'a' && c <= 'z'); };
  return std::ranges::all_of(command, is_plain) ? command : quoted_text(command);
}

class ScenarioWriter {
 public:
  ScenarioWriter(Drawing drawing, const Run& run)
      : drawing_(std::move(drawing)),
        commands_(drawn_commands(drawing_)),
        has_no_ops_(std::ranges::all_of(
            run, [&](const Leadership& step) { return can_start_with_no_op(step, commands_); })),
        terms_(drawing_.size()),
        is_leader_(drawing_.size()) {
    write_setup();
    for (const Leadership& step : run) {
      write_note(narrate(drawing_, step), /*with_key=*/&step == &run.front());
      write_election(step);
      write_appends(step);
      write_replication(step);
    }
    write_expectations();
  }

  const std::string& text() const { return text_; }

 private:
  void write_setup() {
    text_ = fmt::format("# A run that ends in the logs {}\n", one_line(drawing_));
    for (Server server = 0; server < drawing_.size(); ++server) {
      std::string& name = drawing_.names[server];
      if (name != default_name(server)) renamed_.push_back(default_name(server) + " = " + name);
      name = default_name(server);
    }
    text_ += fmt::format("title \"Can these logs happen?\"\nservers {}\nnode {}\nbatch 1\n",
                         drawing_.size(), has_no_ops_ ? "plain-safety" : "plain-before-no-op");
  }

  // A scenario's servers are S1, S2 and so on, whatever the drawing calls them.
  void write_note(std::string note, bool with_key) {
    if (with_key && !renamed_.empty()) note += " Names in the drawing: " + listed(renamed_) + ".";
    text_ += fmt::format("\nnote {}\n", quoted_text(note));
  }

  void write_repeated(std::size_t count, const std::vector<std::string>& lines) {
    if (count == 0) return;
    if (count > 1) text_ += fmt::format("repeat {}\n", count);
    for (const std::string& line : lines) text_ += (count > 1 ? "  " : "") + line + "\n";
    if (count > 1) text_ += "end\n";
  }

  void write_round_trips(std::size_t count, const Leadership& step, Server other) {
    const std::string& leader = drawing_.names[step.leader];
    write_repeated(count, {fmt::format("deliver {}->{}", leader, drawing_.names[other]),
                           fmt::format("deliver {}->{}", drawing_.names[other], leader)});
    terms_[other] = step.term;
    is_leader_[other] = false;
  }

  void write_election(const Leadership& step) {
    const std::string& leader = drawing_.names[step.leader];
    // A leader has no election timer.
    if (is_leader_[step.leader]) text_ += fmt::format("crash {0}\nrestart {0}\n", leader);
    write_repeated(step.term - terms_[step.leader] - 1, {"timeout " + leader, "drop"});
    text_ += fmt::format("timeout {}\n", leader);
    for (const Server voter : step.voters) write_round_trips(1, step, voter);
    text_ += fmt::format("expect leader {}\n", leader);
    terms_[step.leader] = step.term;
    is_leader_[step.leader] = true;
  }

  void write_appends(const Leadership& step) {
    const std::size_t first = step.before[step.leader].size() + 1;
    for (std::size_t index = first; index <= step.after[step.leader].size(); ++index) {
      std::string& command = commands_[{step.term, index}];
      if (has_no_ops_ && index == first) {
        command = no_op;
        continue;
      }
      if (command.empty()) command = unused_command();
      text_ +=
          fmt::format("propose {} {}\n", drawing_.names[step.leader], command_literal(command));
    }
    text_ += "drop\n";
  }

  // For an entry whose command the drawing doesn't give.
  std::string unused_command() {
    while (true) {
      std::string command = fmt::format("x={}", ++proposals_);
      if (std::ranges::count(commands_, command, &Commands::value_type::second) == 0) {
        return command;
      }
    }
  }

  // Each round trip either backs up by one entry or delivers one, and each reply makes the leader
  // send the next request.
  void write_replication(const Leadership& step) {
    bool has_started = false;
    for (Server server = 0; server < drawing_.size(); ++server) {
      if (server == step.leader || step.after[server] == step.before[server]) continue;
      if (!has_started) text_ += fmt::format("heartbeat {}\n", drawing_.names[step.leader]);
      has_started = true;
      const Log& start = step.before[step.leader];
      const std::size_t common = common_length(step.before[server], start);
      write_round_trips(start.size() + step.after[server].size() - 2 * common, step, server);
    }
    if (has_started) text_ += "try drop\n";
  }

  void write_expectations() {
    std::string note = "The logs are now as drawn.";
    for (const std::string& assumption : drawing_.assumptions) note += " " + assumption;
    write_note(note, /*with_key=*/true);
    for (Server server = 0; server < drawing_.size(); ++server) {
      if (!drawing_.logs[server]) continue;
      std::string entries;
      std::size_t index = 0;
      for (const Term term : *drawing_.logs[server]) {
        if (++index > 1) entries += ", ";
        const std::string& command = commands_[{term, index}];
        entries += fmt::format("{}:{}", term, command == no_op ? "-" : command_literal(command));
      }
      text_ += fmt::format("expect log {} = [{}]\n", drawing_.names[server], entries);
    }
  }

  Drawing drawing_;
  Commands commands_;
  std::vector<std::string> renamed_;
  bool has_no_ops_;
  std::vector<Term> terms_;
  std::vector<bool> is_leader_;
  std::size_t proposals_ = 0;
  std::string text_;
};

}  // namespace

std::string scenario_text(const Drawing& drawing, const Run& run) {
  return ScenarioWriter(drawing, run).text();
}

}  // namespace raft::log_analysis
