// Follows the book's calls from its action outward, until one of them has a counterpart that ran.

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <optional>
#include <ranges>
#include <utility>
#include <vector>

#include "analysis/trace/message_kind.h"
#include "tools/cli/mine/explanation.h"

namespace raft::mine {
namespace {

std::string quote_of(const BookLine& line) {
  return fmt::format("In this step, the book's {} ran this line: {}", line.function_name(),
                     line.code());
}

// The evidence that a function is the counterpart of the line's.
std::string likeness(const StatementLog& log, const Counterpart& found, const BookLine& line) {
  const marks::Function& function = *log.calls[found.call].function;
  const marks::Function& actor = log.function_of(found.shared.statement);
  return fmt::format("Like the book's {}, your {} {}{}", line.function_name(), function.name,
                     action_text(found.shared.name, Tense::past),
                     &actor == &function ? "" : fmt::format(" (in {})", actor.name));
}

std::optional<std::size_t> first_run_of(const StatementLog& log, const NamedLine& line) {
  for (std::size_t i = 0; i < log.statements.size(); ++i) {
    if (log.statements[i].line == line.number && log.function_of(i).path == line.path) return i;
  }
  return std::nullopt;
}

class MissingAction {
 public:
  explicit MissingAction(const Evidence& evidence)
      : evidence_(evidence), log_(evidence.yours), result_{LineList(evidence.yours)} {}

  Explanation explain() && {
    const std::vector<CallChain> actions = books_actions(evidence_.books, evidence_.name);
    if (actions.empty()) {
      explain_without_counterpart();
    } else {
      follow(likeliest_omission(actions));
    }
    return std::move(result_);
  }

 private:
  using Effect = StatementLog::Effect;

  const Effect* last_effect() const {
    const auto last = std::ranges::find_last(log_.effects, evidence_.name, &Effect::name);
    return last.empty() ? nullptr : &last.front();
  }

  // If the reader's program acted too, it has the first of the book's actions. Otherwise the later
  // ones may depend on the first function's result, as a vote does on clearing the old one.
  const CallChain& likeliest_omission(const std::vector<CallChain>& actions) const {
    if (last_effect() != nullptr) return actions.back();
    const auto is_another = [&](const CallChain& chain) {
      return chain.size() != actions.front().size() ||
             chain.back().function != actions.front().back().function;
    };
    return *std::prev(std::ranges::find_if(actions, is_another));
  }

  std::optional<std::size_t> last_call_of(const marks::Function* function) const {
    for (std::size_t i = log_.calls.size(); i-- > 0;) {
      if (log_.calls[i].function == function && !log_.calls[i].is_lambda) return i;
    }
    return std::nullopt;
  }

  bool has_effect(std::size_t call, const auto& test) const {
    return std::ranges::any_of(log_.effects, [&](const Effect& effect) {
      return log_.ancestor_in(call, effect.statement) && test(effect);
    });
  }

  // Whether the call did something that the book's whole step did not.
  bool does_more(std::size_t call) const {
    return has_effect(call, [&](const Effect& effect) { return evidence_.is_extra(effect); });
  }

  bool is_disputed(const Counterpart& found) const { return found.shared.name == evidence_.name; }

  void quote(const BookLine& line) { result_.books_line = quote_of(line); }

  void follow(const CallChain& chain) {
    for (const BookLine& line : std::views::reverse(chain)) {
      auto here = find_counterpart(log_, evidence_.books, line, evidence_.name);
      if (&line == &chain.front()) {
        // A step's own function does several jobs, so only a neighboring line is evidence.
        if (here && here->is_neighbor) return explain_in_step(*here, line);
        if (chain.size() == 1 && line.function == &evidence_.books.front()) {
          return explain_outermost(line);
        }
        break;
      }
      const auto usual = find_usual_counterpart(evidence_.agreeing, line);
      const auto usual_call = usual ? last_call_of(usual->function) : std::nullopt;
      // One shared action can be a coincidence: heartbeats clear a set that stepping down does too.
      if (here && here->shared_count == 1 && does_more(here->call) && !is_disputed(*here))
        here.reset();
      if (here && usual && !usual_call && explain_other_call(*here, *usual, line)) return;
      if (here) return explain_in_step(*here, line);
      if (usual_call) return explain_usual(*usual_call, *usual, line);
      uncalled_ = usual ? usual->function : nullptr;
    }
    quote(chain.back());
    explain_without_counterpart();
  }

  // The function did some of the book's work, and also things that the book's program did not.
  bool explain_other_call(const Counterpart& here, const UsualCounterpart& usual,
                          const BookLine& line) {
    const StatementLog::Call& call = log_.calls[here.call];
    if (!call.caller || !does_more(here.call)) return false;
    const std::size_t outer = log_.owner_of(*call.caller);
    if (try_conditions([&](std::size_t i) { return log_.owner_of(i) == outer; })) return true;
    result_.lines.add(
        *call.caller,
        fmt::format("The book's program called {}. Your {} called {} here:", line.function_name(),
                    log_.function_of(*call.caller).name, call.function->name));
    result_.lines.add(
        *usual.function, usual.function->line,
        fmt::format("Your {} did not run. In another step, it {} as the book's {} did:",
                    usual.function->name, action_text(usual.shared, Tense::past),
                    line.function_name()));
    result_.statement = *call.caller;
    return true;
  }

  void explain_in_step(const Counterpart& found, const BookLine& line) {
    quote(line);
    // A message's handler does not make up for what comes before it.
    const bool is_before_handler = line.function == &evidence_.books.front() &&
                                   input_as<Message>(evidence_.step.input) != nullptr;
    const auto is_candidate = [&](std::size_t i) {
      if (!is_before_handler) return log_.ancestor_in(found.outer_call, i).has_value();
      return log_.owner_of(i) == 0 || log_.owner_of(i) == found.call;
    };
    if (try_conditions(is_candidate) || explain_other_recipients()) return;
    explain_lack(found.call, likeness(log_, found, line) + ". But");
    result_.statement = *log_.ancestor_in(found.call, found.shared.statement);
  }

  void explain_outermost(const BookLine& line) {
    quote(line);
    if (try_conditions_in(0) || explain_other_recipients()) return;
    explain_lack(0, fmt::format("The book's {} {}, and your {} got the same call. But",
                                line.function_name(), action_text(evidence_.name, Tense::past),
                                log_.calls.front().function->name));
  }

  void explain_usual(std::size_t call, const UsualCounterpart& usual, const BookLine& line) {
    quote(line);
    if (try_conditions_in(call) || explain_other_recipients()) return;
    explain_lack(call, fmt::format("In another step, your {} {} as the book's {} did. In this one,",
                                   usual.function->name, action_text(usual.shared, Tense::past),
                                   line.function_name()));
    result_.statement = log_.calls[call].last.value_or(result_.statement);
  }

  std::string lack_in(std::size_t call) const {
    if (uncalled_ != nullptr) return fmt::format("it did not call {}", uncalled_->name);
    const auto is_wanted = [&](const Effect& effect) { return effect.name == evidence_.name; };
    if (!has_effect(call, is_wanted)) {
      return "it did not " + action_text(evidence_.name, Tense::infinitive);
    }
    const bool is_variable = std::ranges::contains(server_variable_names(), evidence_.name);
    return is_variable ? fmt::format("{} ended up with another value", evidence_.name)
                       : "the result differs";
  }

  void explain_lack(std::size_t call, const std::string& evidence) {
    LineList& lines = result_.lines;
    const marks::Function& function = *log_.calls[call].function;
    lines.add(function, function.line, fmt::format("{} {}:", evidence, lack_in(call)));
    if (const auto last = log_.calls[call].last; last && returns_early(*last)) {
      lines.add(*last, "It returned here:");
      lines.add_condition(*last);
    }
    add_idle_helpers(call);
    const Effect* other = last_effect();
    if (other == nullptr || !other->is_change) return;
    lines.add(log_.past_wrappers(other->statement),
              fmt::format("This line {} last:", action_text(evidence_.name, Tense::past)));
  }

  bool returns_early(std::size_t statement) const {
    const marks::Function& function = log_.function_of(statement);
    const auto is_later = [&](const marks::Site& site) {
      return function.line + site.first > log_.statements[statement].last_line;
    };
    return !log_.statements[statement].outcome && mentions(log_.tokens_at(statement), "return") &&
           std::ranges::any_of(function.sites, is_later);
  }

  // A helper with no effect gives no evidence of its job, so the action may belong there.
  void add_idle_helpers(std::size_t call) {
    for (std::size_t i = call + 1; i < log_.calls.size(); ++i) {
      const auto& [function, caller, last, is_lambda] = log_.calls[i];
      if (is_lambda || !caller || log_.owner_of(*caller) != call || log_.is_query(i)) continue;
      if (has_effect(i, [](const Effect&) { return true; })) continue;
      result_.lines.add(*function, function->line,
                        fmt::format("Your {} called {}, which had no effect on the comparison:",
                                    log_.calls[call].function->name, function->name));
    }
  }

  bool try_conditions(const std::function<bool(std::size_t)>& is_candidate) {
    return result_.add_decisive_condition(evidence_, is_candidate);
  }

  // A condition elsewhere may produce the same value by accident.
  bool try_conditions_in(std::size_t call) {
    return try_conditions([&](std::size_t i) { return log_.ancestor_in(call, i).has_value(); });
  }

  // The program has the code that sends this type of message, so its loop may miss a server.
  bool explain_other_recipients() {
    const Effect* sent = last_effect();
    if (sent == nullptr || !is_message_name(evidence_.name)) return false;
    const std::size_t sender = log_.past_wrappers(sent->statement);
    result_.statement = sender;
    const std::optional<ServerId> missed = missed_recipient();
    for (std::size_t i = sender; missed && i-- > 0;) {
      const StatementLog::Statement& loop = log_.statements[i];
      const std::optional<std::size_t> inner = log_.ancestor_in(loop.call, sender);
      if (!loop.is_loop || !inner || !runs_again_after(i, *inner)) continue;
      result_.lines.add(
          i, fmt::format("This loop in your {} sent {}, but not to {}:", log_.function_of(i).name,
                         evidence_.name, to_string(*missed)));
      result_.lines.add_helpers(i);
    }
    result_.lines.add(sender, fmt::format("Your {} sent {} here, but not the missing one:",
                                          log_.function_of(sender).name, evidence_.name));
    result_.lines.add_inputs(sender);
    return true;
  }

  std::optional<ServerId> missed_recipient() const {
    for (const Message& books : evidence_.books_outcome.output.messages) {
      const auto is_like = [&](const Message& sent) {
        return sent.to == books.to && kind_of(sent) == kind_of(books);
      };
      if (name_of(kind_of(books)) != evidence_.name) continue;
      if (std::ranges::none_of(log_.outcome.output.messages, is_like)) return books.to;
    }
    return std::nullopt;
  }

  // A loop's head runs once more after each pass.
  bool runs_again_after(std::size_t head, std::size_t statement) const {
    return std::ranges::any_of(log_.statements | std::views::drop(statement + 1), [&](auto& later) {
      return later.call == log_.statements[head].call && later.line == log_.statements[head].line;
    });
  }

  void explain_without_counterpart() {
    constexpr std::size_t max_functions = 4;
    if (try_conditions([](std::size_t) { return true; }) || explain_other_recipients()) return;
    // A function that has acted has another job, so those that have not come first.
    std::vector<std::size_t> calls;
    for (std::size_t i = log_.calls.size(); i-- > 0;) {
      if (!log_.calls[i].is_lambda && !log_.is_query(i)) calls.push_back(i);
    }
    std::ranges::stable_partition(calls, [&](std::size_t call) {
      return std::ranges::none_of(log_.effects, [&](const Effect& effect) {
        return log_.owner_of(effect.statement) == call;
      });
    });
    for (const std::size_t call : calls | std::views::take(max_functions)) {
      result_.lines.add(*log_.calls[call].function, log_.calls[call].function->line,
                        "The comparison cannot tell which of your functions should have done "
                        "this. Check these, which ran in the step:");
    }
  }

  const Evidence& evidence_;
  const StatementLog& log_;
  Explanation result_;
  const marks::Function* uncalled_ = nullptr;  // the usual counterpart of the book's callee
};

}  // namespace

Explanation explain_missing_action(const Evidence& evidence) {
  return MissingAction(evidence).explain();
}

void add_missing_input(Explanation& found, const Evidence& evidence) {
  const StatementLog& log = evidence.yours;
  for (const std::string_view name : server_variable_names()) {
    const auto user = std::ranges::find_if(found.lines.all(), [&](const NamedLine& line) {
      return mentions(tokenize_source(line.text, 1), name);
    });
    if (user == found.lines.all().end()) continue;
    const std::optional<std::size_t> use = first_run_of(log, *user);
    const auto is_earlier_write = [&](const StatementLog::Effect& effect) {
      return effect.name == name && effect.statement <= use;
    };
    if (!use || std::ranges::any_of(log.effects, is_earlier_write)) continue;
    const std::vector<CallChain> actions = books_actions(evidence.books, name);
    if (actions.empty()) continue;
    const BookLine& line = actions.front().back();
    const auto counterpart = find_counterpart(log, evidence.books, line, name);
    if (!counterpart || !counterpart->is_neighbor) continue;
    // Only an earlier part of the step can have been meant to prepare the variable.
    if (counterpart->shared.statement >= *use || counterpart->call == log.owner_of(*use)) continue;
    found.books_line = quote_of(line);
    found.statement = counterpart->shared.statement;
    return found.lines.add_first(
        *log.calls[counterpart->call].function,
        fmt::format("{}. But it did not write {} before line {} used it:",
                    likeness(log, *counterpart, line), name, user->number));
  }
}

}  // namespace raft::mine
