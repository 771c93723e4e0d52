#include "analysis/linearizability/client_history.h"

#include <map>
#include <optional>
#include <set>
#include <utility>

namespace raft {

std::vector<KeyOperation> client_history(const Trace& trace) {
  std::map<std::uint64_t, KeyOperation> called;  // operations are numbered in order of their calls
  // A rejection is about one attempt, so an operation that was retried may still take effect.
  std::set<std::uint64_t> rejected;
  std::set<std::uint64_t> may_take_effect;
  for (const TraceEvent& event : trace.events) {
    const auto* invoked = std::get_if<trace::Invoked>(&event.what);
    if (invoked && invoked->again) may_take_effect.insert(invoked->operation);
    if (invoked && !invoked->again) {
      KeyOperation operation = parse_command(invoked->command);
      operation.client = invoked->client;
      operation.called = event.at.count();
      called[invoked->operation] = std::move(operation);
    }
    const auto* returned = std::get_if<trace::Returned>(&event.what);
    if (!returned) continue;
    const bool is_rejection = returned->outcome == trace::Outcome::refused;
    (is_rejection ? rejected : may_take_effect).insert(returned->operation);
    const auto found = called.find(returned->operation);
    if (returned->outcome != trace::Outcome::ok || found == called.end()) continue;
    found->second.returned = event.at.count();
    set_result(found->second, returned->result);
  }
  std::vector<KeyOperation> operations;
  for (auto& [number, operation] : called) {
    if (rejected.contains(number) && !may_take_effect.contains(number)) continue;
    operations.push_back(std::move(operation));
  }
  return operations;
}

}  // namespace raft
