#include "raftd/http/metrics.h"

#include <prometheus/text_serializer.h>

#include <string>
#include <utility>

#include "raftd/metrics/metrics.h"
#include "raftd/metrics/sampled_metrics.h"

namespace raft::service {

MetricsPage::MetricsPage(Runtime& runtime) : runtime_(runtime) { thread_.start({}); }

void MetricsPage::serve(std::shared_ptr<HttpAnswer> answer) {
  const std::lock_guard lock(mutex_);
  waiting_.push_back(std::move(answer));
  if (waiting_.size() == 1) thread_.post([this] { respond(); });
}

void MetricsPage::respond() {
  std::unique_lock lock(mutex_);
  const auto answers = std::exchange(waiting_, {});
  lock.unlock();

  prometheus::Registry sampled;
  runtime_.query([&sampled](const member::Member& member) { sample_member(member, sampled); });
  sample_process(sampled);
  sample_tls(sampled);
  const prometheus::TextSerializer serializer;
  std::string page = serializer.Serialize(sampled.Collect());
  if (const Metrics* const metrics = runtime_.metrics()) {
    page += serializer.Serialize(metrics->registry.Collect());
  }
  for (const auto& answer : answers) answer->give(200, "text/plain; version=0.0.4", page);
}

}  // namespace raft::service
