#include "analysis/linearizability/model_partitions.h"

#include <algorithm>
#include <numeric>
#include <utility>

#include "analysis/linearizability/model_search.h"

namespace raft {
namespace {

UndecidedKey undecided_partition(const ModelPartition& partition) {
  UndecidedKey undecided{.key = partition.key, .operations = partition.model->size()};
  std::vector<std::pair<std::int64_t, bool>> events;  // the time, and whether it is a return
  for (std::uint32_t index = 0; index < partition.model->size(); ++index) {
    const auto operation = partition.model->summary(index);
    events.emplace_back(operation.called, false);
    if (operation.returned) events.emplace_back(*operation.returned, true);
    if (!operation.returned) ++undecided.unknown_outcomes;
  }
  std::ranges::sort(events);
  std::uint64_t in_flight = 0;
  for (const auto& [time, is_return] : events) {
    in_flight = is_return ? in_flight - 1 : in_flight + 1;
    undecided.most_at_once = std::max(undecided.most_at_once, in_flight);
  }
  return undecided;
}

}  // namespace

std::optional<std::size_t> search_partitions(std::vector<ModelPartition> partitions,
                                             std::uint64_t limit, Linearizability& found) {
  std::vector<std::unique_ptr<ModelSearch>> searches(partitions.size());
  std::vector<std::size_t> undecided(partitions.size());
  std::iota(undecided.begin(), undecided.end(), std::size_t{0});
  std::size_t bytes = 0;
  std::uint64_t steps_per_operation = 4;
  do {
    for (const std::size_t index : undecided) {
      auto& model = partitions[index].model;
      auto& search = searches[index];
      const std::size_t bytes_before = search ? search->configurations().bytes() : 0;
      if (!search) search = std::make_unique<ModelSearch>(*model);
      const std::uint64_t steps = search->steps();
      const std::uint64_t configurations = search->configurations().size();
      const Verdict verdict =
          search->run(std::min(steps + (limit - found.steps), steps_per_operation * model->size()));
      found.steps += search->steps() - steps;
      found.configurations += search->configurations().size() - configurations;
      bytes += search->configurations().bytes() - bytes_before;
      found.most_bytes = std::max(found.most_bytes, bytes);
      if (verdict == Verdict::unknown) continue;
      if (verdict == Verdict::not_linearizable) {
        found.verdict = verdict;
        return index;
      }
      bytes -= search->configurations().bytes();
      search.reset();
      model.reset();
    }
    std::erase_if(undecided, [&](std::size_t index) { return !searches[index]; });
    steps_per_operation *= 2;
  } while (!undecided.empty() && found.steps < limit);
  for (const std::size_t index : undecided) {
    found.verdict = Verdict::unknown;
    found.undecided.push_back(undecided_partition(partitions[index]));
  }
  return std::nullopt;
}

}  // namespace raft
