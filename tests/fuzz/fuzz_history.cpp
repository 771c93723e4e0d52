// Any bytes as a history for `raft check`, in EDN or JSON lines and under every model. Each input
// must give either an error message or a history that can be checked and explained.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

#include "analysis/linearizability/history_file.h"
#include "analysis/linearizability/window_timeline.h"
#include "raft/core/ensure.h"

namespace {

void parse_and_check(std::string_view file, std::optional<raft::HistoryModel> model) {
  const auto history = raft::parse_history(file, model);
  if (!history) return raft::ensure(!history.error().message.empty(), "a message for an error");
  const raft::Linearizability found = raft::check_history(*history, 2'000);
  if (found.verdict != raft::Verdict::not_linearizable) return;
  raft::ensure(!raft::window_text(found.window.value(), 80).empty(), "operations to show");
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  using enum raft::HistoryModel;
  const std::string_view file(reinterpret_cast<const char*>(data), size);
  parse_and_check(file, std::nullopt);
  for (const auto model : {register_, kv, counter, txn}) parse_and_check(file, model);
  return 0;
}
