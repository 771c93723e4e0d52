#include "tools/cli/mine/statement_log.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "analysis/trace/message_kind.h"
#include "sim/plain_host/condition_hook.h"

namespace raft::mine {
namespace {

// Looking for a statement's effects copies the server's state.
constexpr std::size_t max_watched_statements = 20'000;

// A repeat that needs only the outcome or the statements, and not their effects.
struct Trial {
  std::vector<std::size_t> negated;
  std::function<void(const StatementLog&)> after_mark;
};

class StatementLogger {
 public:
  StatementLogger(ServerCopy& server, std::function<bool(const ServerState&)> watched,
                  std::optional<Trial> trial)
      : server_(server),
        state_(server.state()),
        watched_(std::move(watched)),
        holds_(watched_ && watched_(state_)),
        trial_(std::move(trial)) {}

  StatementLog run(const ServerInput& input) && {
    Trace scratch;
    const StepScope scope(scratch, plain_host::to_server(state_.id), {}, /*recording=*/true);
    current = this;
    plain_host::recording_hook = on_mark;
    plain_host::condition_hook = on_condition;
    log_.outcome.output = server_.run(input);
    plain_host::condition_hook = nullptr;
    plain_host::recording_hook = plain_host::record_mark;
    current = nullptr;
    log_.outcome.state = server_.state();
    add_messages();
    add_unchanging_writes();
    std::ranges::stable_sort(log_.effects, {}, &StatementLog::Effect::statement);
    return std::move(log_);
  }

 private:
  static inline thread_local StatementLogger* current = nullptr;

  // Reading the state can run marked code too, such as Log::size().
  static void on_mark(const marks::Function& function, marks::Mark mark) {
    marks::hook = nullptr;
    plain_host::watchdog_ticks = 0;
    current->add(function, mark);
    const std::optional<Trial>& trial = current->trial_;
    if (trial && trial->after_mark) trial->after_mark(current->log_);
    marks::hook = on_mark;
  }

  static bool on_condition(bool value) {
    const std::optional<std::size_t> statement = current->running();
    if (marks::hook == nullptr || !statement) return value;
    current->log_.statements[*statement].can_be_negated = true;
    const std::optional<Trial>& trial = current->trial_;
    return trial && std::ranges::contains(trial->negated, *statement) ? !value : value;
  }

  void add(const marks::Function& function, marks::Mark mark) {
    log_.path.add(function, mark);
    if (!trial_ && (function.reports_exits || watched_)) look_for_effects();
    if (!function.reports_exits) return;
    if (mark == marks::function_entry || mark == marks::lambda_entry) {
      log_.calls.push_back({&function, running(), {}, mark == marks::lambda_entry});
      stack_.push_back(log_.calls.size() - 1);
    } else if (stack_.empty()) {
      return;
    } else if (mark == marks::function_exit || mark == marks::lambda_exit) {
      stack_.pop_back();
    } else {
      add_site(function, mark);
    }
  }

  std::optional<std::size_t> running() const {
    return stack_.empty() ? std::nullopt : log_.calls[stack_.back()].last;
  }

  void look_for_effects() {
    if (log_.statements.size() > max_watched_statements) return;
    const ServerState now = server_.state();
    if (const std::optional<std::size_t> statement = running()) {
      for (const std::string_view name : changed_variables(state_, now)) {
        log_.effects.push_back({std::string(name), *statement});
      }
      for (std::size_t i = state_.messages_sent; i < now.messages_sent; ++i) {
        senders_.emplace_back(i, *statement);
      }
    }
    state_ = now;
    const bool held = std::exchange(holds_, watched_ && watched_(now));
    if (!holds_ || held) return;
    log_.writer = running();
    log_.became_true = true;
  }

  void add_site(const marks::Function& function, marks::Mark mark) {
    for (const marks::Site& site : function.sites) {
      if (site.kind == marks::SiteKind::statement && site.mark == mark) {
        log_.calls[stack_.back()].last = log_.statements.size();
        log_.statements.push_back(
            {stack_.back(), function.line + site.first, function.line + site.last});
        return;
      }
      if (site.mark / 2 != mark / 2 || !running()) continue;
      if (site.kind == marks::SiteKind::branch) log_.statements[*running()].outcome = mark % 2 == 0;
      if (site.kind == marks::SiteKind::loop) log_.statements[*running()].is_loop = true;
    }
  }

  void add_messages() {
    const std::vector<Message>& sent = log_.outcome.output.messages;
    for (const auto& [position, statement] : senders_) {
      if (position >= sent.size()) continue;
      log_.effects.push_back({std::string(name_of(kind_of(sent[position]))), statement});
    }
  }

  // Clearing an empty set changes nothing, but it shows which function has that job.
  void add_unchanging_writes() {
    for (std::size_t i = 0; i < std::min(log_.statements.size(), max_watched_statements); ++i) {
      const StatementLog::Statement& statement = log_.statements[i];
      if (statement.outcome || log_.is_query(statement.call)) continue;
      // A branch or a loop can share its line with an assignment, which need not have run.
      const SourceTokens tokens = log_.tokens_at(i);
      if (mentions(tokens, "for") || mentions(tokens, "while") || mentions(tokens, "else"))
        continue;
      for (const std::string_view name : server_variable_names()) {
        const auto is_known = [&](const StatementLog::Effect& effect) {
          return effect.name == name && log_.ancestor_in(statement.call, effect.statement) == i;
        };
        if (!writes_member(tokens, name) || std::ranges::any_of(log_.effects, is_known)) continue;
        log_.effects.push_back({std::string(name), i, /*is_change=*/false});
      }
    }
  }

  ServerCopy& server_;
  StatementLog log_;
  ServerState state_;  // at the latest mark
  std::function<bool(const ServerState&)> watched_;
  bool holds_;
  std::optional<Trial> trial_;
  std::vector<std::size_t> stack_;                            // of calls
  std::vector<std::pair<std::size_t, std::size_t>> senders_;  // a message and its statement
};

bool is_const_or_static(const marks::Function& function) {
  const std::string_view text = function.text;
  const std::string_view head = text.substr(0, text.find('{'));
  return function.is_lookup || head.contains(") const") || head.contains("static ");
}

bool has_single_action(const marks::Function& function) {
  const auto count = [&](marks::SiteKind kind) {
    return std::ranges::count(function.sites, kind, &marks::Site::kind);
  };
  return count(marks::SiteKind::statement) == 1 ||
         (count(marks::SiteKind::statement) == 2 && count(marks::SiteKind::branch) == 1);
}

}  // namespace

SourceTokens StatementLog::tokens_at(std::size_t statement) const {
  SourceTokens tokens = tokens_of(function_of(statement));
  std::erase_if(tokens, [&](const SourceToken& token) {
    return token.line < statements[statement].line || token.line > statements[statement].last_line;
  });
  return tokens;
}

std::size_t StatementLog::owner_of(std::size_t statement) const {
  const Call& call = calls[statements[statement].call];
  return call.is_lambda && call.caller ? owner_of(*call.caller) : statements[statement].call;
}

std::optional<std::size_t> StatementLog::ancestor_in(std::size_t call,
                                                     std::size_t statement) const {
  if (statements[statement].call == call) return statement;
  const std::optional<std::size_t> caller = calls[statements[statement].call].caller;
  return caller ? ancestor_in(call, *caller) : std::nullopt;
}

std::size_t StatementLog::common_call(std::size_t call, std::size_t statement) const {
  while (!ancestor_in(call, statement) && calls[call].caller) call = owner_of(*calls[call].caller);
  return call;
}

bool StatementLog::is_query(std::size_t call) const {
  const std::optional<std::size_t> caller = calls[call].caller;
  if (!caller) return call > 0 && is_const_or_static(*calls[call].function);
  if (is_query(statements[*caller].call)) return true;
  return !calls[call].is_lambda && is_const_or_static(*calls[call].function);
}

bool StatementLog::dispatches(std::size_t statement) const {
  return calls[statements[statement].call].is_lambda && !calls[owner_of(statement)].caller;
}

std::size_t StatementLog::past_wrappers(std::size_t statement) const {
  const Call& call = calls[owner_of(statement)];
  if (!call.caller || !has_single_action(*call.function) || dispatches(*call.caller)) {
    return statement;
  }
  // A function that decides whether to call another has a job of its own, and so has a handler.
  const Call& outer = calls[owner_of(*call.caller)];
  const bool is_forwarded =
      outer.caller && has_single_action(*outer.function) && dispatches(*outer.caller);
  const bool has_condition = call.function->sites.size() > 1;
  const bool makes_call = std::ranges::contains(calls, std::optional(statement), &Call::caller);
  if (has_condition && is_forwarded) return statement;
  if (makes_call && (has_condition || is_forwarded || !outer.caller)) return statement;
  return past_wrappers(*call.caller);
}

StatementLog log_statements(ServerCopy server, const ServerInput& input,
                            const std::function<bool(const ServerState&)>& watched) {
  return StatementLogger(server, watched, std::nullopt).run(input);
}

Outcome run_with_negations(ServerCopy server, const ServerInput& input,
                           const std::vector<std::size_t>& negated,
                           const std::function<void(const StatementLog&)>& after_mark) {
  return StatementLogger(server, {}, Trial{negated, after_mark}).run(input).outcome;
}

}  // namespace raft::mine
