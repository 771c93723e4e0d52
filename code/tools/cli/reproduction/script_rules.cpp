#include "tools/cli/reproduction/script_rules.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <variant>

#include "analysis/linearizability/key_operation.h"
#include "sim/scenario/blocks.h"
#include "sim/tutor/readers_file.h"
#include "sim/tutor/statement_rules.h"

namespace raft::tutor {
namespace {

constexpr std::ptrdiff_t max_steps = 40;

template <class... Actions>
bool is_one_of(const Statement& statement) {
  return (std::holds_alternative<Actions>(statement.action) || ...);
}

bool is_random(std::optional<std::uint32_t> chance) {
  return chance && *chance != 0 && *chance != Statement::always;
}

std::string_view random_fault_error(const Statement& statement) {
  if (is_random(statement.chance)) return "'sometimes' leaves this step to chance. Remove it.";
  if (const auto* network = std::get_if<action::ChangeNetwork>(&statement.action)) {
    const TreatmentChange& change = network->change;
    if (is_random(change.loss) || is_random(change.duplication) ||
        change.delay_min != change.delay_max) {
      return "this network loses, duplicates or delays messages at random. Choose the messages "
             "yourself, with 'drop', 'duplicate' or 'hold'.";
    }
  }
  if (const auto* disk = std::get_if<action::ChangeDisk>(&statement.action)) {
    if (disk->tears || disk->rots || disk->sync_min != disk->sync_max) {
      return "this disk fault is random. Remove it, or use a fixed delay.";
    }
  }
  return "";
}

// A write that the history lacks or misreads would make a correct response look wrong.
std::string_view client_error(const Statement& statement) {
  if (is_one_of<action::Clients>(statement)) {
    return "'clients' sends random requests. Send each one yourself, as in 'request Ada S1 x=1'.";
  }
  if (is_one_of<action::ProposeCommand, action::Agree>(statement)) {
    return "this command has no client, but the complaint is about what clients see. Send it with "
           "'request', as in 'request Ada S1 x=1'.";
  }
  if (const auto* request = std::get_if<action::ClientRequest>(&statement.action)) {
    const KeyOperation operation = parse_command(request->command);
    if (operation.verb == Verb::nonsense || (operation.key + operation.value).contains(' ')) {
      return R"(the check doesn't know this command. Use one like x=1, "get x" or "book 7A Ada".)";
    }
    if (operation.value == "nothing") return "'nothing' means no value. Write another value.";
  }
  return "";
}

// A parsed Scenario no longer has its setup lines or words like 'any', so this parses lines again.
std::string line_error(std::string_view text, const Scenario& scenario) {
  LineContext context;
  std::string_view random_server;
  context.casting = [&](const CastingCall& call) -> std::expected<ServerId, Miscast> {
    if (call.word == "any" || call.word == "follower") {
      random_server = "'any' and 'follower' choose a server at random. Name one, such as S2.";
    }
    return ServerId{static_cast<std::uint8_t>(ServerId::highest - call.named.size())};
  };
  for (const WrittenOutLine& line : written_out(text, scenario.file).lines) {
    const Statement statement =
        parse_statement(line.text, context).value_or(std::nullopt).value_or(Statement{});
    if (const auto* call = std::get_if<action::Call>(&statement.action)) {
      context.called.push_back(call->name);
    }
    for (const std::string_view error :
         {random_fault_error(statement), client_error(statement), random_server}) {
      if (!error.empty()) return fmt::format("Line {}: {}", line.line, error);
    }
  }
  return "";
}

std::string length_error(const Scenario& scenario) {
  const auto steps = std::ranges::count_if(scenario.statements, [](const Statement& statement) {
    return !is_one_of<action::Note, action::Expect, action::Call>(statement);
  });
  if (steps <= max_steps) return "";
  return fmt::format(
      "Your scenario runs {} steps, and the limit is {}. Remove those that the failure doesn't "
      "need. The setup, notes and expectations don't count.",
      steps, max_steps);
}

}  // namespace

std::string script_error(std::string_view text, const Scenario& scenario) {
  for (const std::string& error : {statement_refusal({}, text), line_error(text, scenario),
                                   length_error(scenario), too_long(scenario)}) {
    if (!error.empty()) return error;
  }
  return "";
}

std::string node_error(std::string_view text, const std::string& node) {
  bool found = false;
  for (const Said& statement : statements_of(text)) {
    if (statement.words[0] != "node") continue;
    found = statement.words.size() == 2 && statement.words[1] == node;
    if (found) continue;
    return fmt::format(
        "Line {}: the test must run on the chapter's program, with no rule disabled. Write "
        "'node {}'.",
        statement.line, node);
  }
  if (found) return "";
  return fmt::format("This exercise needs the line 'node {}' at the top of the scenario.", node);
}

}  // namespace raft::tutor
