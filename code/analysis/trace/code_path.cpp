#include "analysis/trace/code_path.h"

namespace raft {

void CodePath::add(const marks::Function& function, marks::Mark mark) {
  std::size_t position = 0;
  while (position < calls.size() && calls[position].function != &function) ++position;
  if (position == calls.size()) {
    calls.push_back({.function = &function, .first_counter = counters.size()});
    counters.resize(counters.size() + function.pairs);
  }
  Call& call = calls[position];
  // After a lambda or a recursive call, the function continues in the statement that it had
  // reached.
  const bool enters = mark == marks::function_entry || mark == marks::lambda_entry;
  const bool exits = mark == marks::function_exit || mark == marks::lambda_exit;
  if (enters && function.reports_exits) suspended.push_back(call.last_mark);
  if (exits && !suspended.empty()) {
    call.last_mark = suspended.back();
    suspended.pop_back();
  }
  if (mark >= marks::lambda_entry) return;
  if (!exits) call.last_mark = mark;

  Counter& pair = counters[call.first_counter + mark / 2U];
  const std::uint32_t visit = pair.counts[0] + pair.counts[1];
  if (visit < Counter::max_history) pair.history |= (mark % 2U) << visit;
  ++pair.counts[mark % 2U];
}

}  // namespace raft
