#include "sim/member_sim/campaign.h"

#include <atomic>
#include <future>
#include <map>
#include <mutex>
#include <utility>
#include <vector>

namespace raft::member_sim {

// Seeds are handed out and counted in order, so the lowest one that fails is always reported.
CampaignResult run_campaign(const CampaignOptions& options) {
  std::atomic<std::uint64_t> next = 0;
  std::atomic<bool> failed = false;
  std::mutex mutex;  // for the next two
  std::map<std::uint64_t, Report> uncounted;
  CampaignResult result;

  const auto count = [&](std::uint64_t offset, Report report) {
    const std::scoped_lock lock(mutex);
    uncounted.emplace(offset, std::move(report));
    while (!result.failure && uncounted.contains(result.runs)) {
      const auto finished = uncounted.extract(result.runs);
      result.coverage.add(finished.mapped().coverage);
      result.failure = finished.mapped().failure;
      if (result.failure) result.failed_seed = options.first_seed + result.runs;
      ++result.runs;
    }
  };
  const auto work = [&] {
    while (!failed) {
      const std::uint64_t offset = next++;
      if (offset >= options.seeds) return;
      if (options.on_start) options.on_start(options.first_seed + offset);
      Report report = run_plan(generate_plan(options.first_seed + offset), {options.bug});
      if (report.failure) failed = true;
      count(offset, std::move(report));
    }
  };
  {
    // Each future joins its thread when it is destroyed. Xcode 16 has no std::jthread.
    std::vector<std::future<void>> threads;
    for (unsigned i = 1; i < options.threads; ++i) {
      // NOLINTNEXTLINE(bugprone-exception-escape): terminate, or the future would hide the error
      threads.push_back(std::async(std::launch::async, [&work]() noexcept { work(); }));
    }
    work();
  }
  return result;
}

}  // namespace raft::member_sim
