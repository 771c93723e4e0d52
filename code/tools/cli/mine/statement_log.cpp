#include "tools/cli/mine/statement_log.h"

#include <utility>

namespace raft::mine {
namespace {

// Each test of the watched condition copies the server's state.
constexpr std::size_t max_watched_statements = 20'000;

class StatementLogger {
 public:
  StatementLogger(const ServerCopy& server, const std::function<bool(const ServerState&)>& watched)
      : server_(server), watched_(watched), holds_(watched && watched(server.state())) {}

  StatementLog log;

  void add(const marks::Function& function, marks::Mark mark) {
    log.path.add(function, mark);
    if (!function.reports_exits) return;
    look_for_write();
    if (mark == marks::function_entry || mark == marks::lambda_entry) {
      log.calls.push_back({&function, running()});
      stack_.push_back(log.calls.size() - 1);
    } else if (stack_.empty()) {
      return;
    } else if (mark == marks::function_exit || mark == marks::lambda_exit) {
      stack_.pop_back();
    } else {
      add_site(function, mark);
    }
  }

 private:
  std::optional<std::size_t> running() const {
    return stack_.empty() ? std::nullopt : log.calls[stack_.back()].last;
  }

  void look_for_write() {
    if (!watched_ || log.statements.size() > max_watched_statements) return;
    const bool held = std::exchange(holds_, watched_(server_.state()));
    if (holds_ && !held) log.writer = running();
  }

  void add_site(const marks::Function& function, marks::Mark mark) {
    for (const marks::Site& site : function.sites) {
      if (site.kind == marks::SiteKind::statement && site.mark == mark) {
        log.calls[stack_.back()].last = log.statements.size();
        log.statements.push_back(
            {stack_.back(), function.line + site.first, function.line + site.last});
        return;
      }
      if (site.kind == marks::SiteKind::branch && site.mark / 2 == mark / 2 && running()) {
        log.statements[*running()].outcome = mark % 2 == 0;
        return;
      }
    }
  }

  const ServerCopy& server_;
  const std::function<bool(const ServerState&)>& watched_;
  bool holds_;
  std::vector<std::size_t> stack_;  // of calls
};

thread_local StatementLogger* current_logger = nullptr;

// Reading the state can run marked code too, such as Log::size().
void log_mark(const marks::Function& function, marks::Mark mark) {
  marks::hook = nullptr;
  plain_host::watchdog_ticks = 0;
  current_logger->add(function, mark);
  marks::hook = log_mark;
}

}  // namespace

StatementLog log_statements(ServerCopy server, const ServerInput& input,
                            const std::function<bool(const ServerState&)>& watched) {
  StatementLogger logger(server, watched);
  Trace scratch;
  const StepScope scope(scratch, plain_host::to_server(server.state().id), {}, /*recording=*/true);
  current_logger = &logger;
  plain_host::recording_hook = log_mark;
  server.run(input);
  plain_host::recording_hook = plain_host::record_mark;
  current_logger = nullptr;
  return std::move(logger.log);
}

}  // namespace raft::mine
