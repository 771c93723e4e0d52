#include "raftd/runtime/runtime.h"

#include <fmt/format.h>

#include <chrono>
#include <cstddef>
#include <limits>

#include "raftd/base/log_line.h"
#include "raftd/datadir/data_directory.h"
#include "raftd/datadir/recover_member.h"
#include "raftd/datadir/same_cluster.h"
#include "raftd/metrics/metrics.h"
#include "raftd/peer/join.h"
#include "raftd/tracing/trace_file.h"

namespace raft::service {
namespace {

member::Time read_clocks() {
  const auto monotonic = Clock::now().time_since_epoch();
  return {std::chrono::ceil<std::chrono::milliseconds>(monotonic), seconds_now()};
}

void write_log(const member::LogEvent& event) {
  switch (event.level) {
    case member::LogLevel::info:
      return log_line(Gravity::info, event.text);
    case member::LogLevel::warning:
      return log_line(Gravity::warning, event.text);
    case member::LogLevel::error:
      return log_line(Gravity::error, event.text);
  }
}

}  // namespace

std::expected<std::unique_ptr<Runtime>, std::string> Runtime::start(
    const MemberSettings& settings, const std::vector<std::string>& peer_addresses,
    FailureHandler on_failure, bool instrumented) {
  auto directory = open_data_directory(settings.directory);
  if (!directory) return std::unexpected(directory.error());
  const auto checked = check_data_directory(settings.directory, *directory);
  if (!checked) return std::unexpected(checked.error());
  const auto identity =
      load_or_join({.book = settings.book, .me = settings.me, .founder = !settings.joins},
                   settings.client_urls, settings.peer_tls, *directory);
  if (!identity) return std::unexpected(settings.directory + ": " + identity.error());
  auto records = open_records(*identity, *std::move(directory));
  if (!records) return std::unexpected(settings.directory + ": " + records.error());
  const auto admission = (*records)->admission_settings();
  auto member = recover_member(settings, *identity, admission);
  if (!member) return std::unexpected(member.error());
  const auto ours = check_same_cluster(settings, *identity, (*member)->book());
  if (!ours) return std::unexpected(ours.error());
  const auto numbered = (*records)->store_own_number();
  if (!numbered) return std::unexpected(settings.directory + ": " + numbered.error());
  const auto recorded = update_inventory(settings.directory, (*records)->root());
  if (!recorded) return std::unexpected(recorded.error());
  // That has just created the manifest of a new log, so the first recovery's plan is out of date.
  if ((*member)->log_is_new()) member = recover_member(settings, *identity, admission);
  if (!member) return std::unexpected(member.error());
  auto log = storage::FileDisk::open(settings.directory + "/" + identity->log_folder());
  if (!log) return std::unexpected(log.error().text);

  std::unique_ptr<Runtime> self(
      new Runtime(settings, *std::move(member), *std::move(records), std::move(on_failure)));
  Runtime& runtime = *self;
  if (instrumented) runtime.metrics_ = std::make_unique<Metrics>();
  if (!settings.trace.empty()) {
    auto file = trace_file(settings.trace, identity->mine().name, identity->me);
    if (!file) return std::unexpected(file.error());
    runtime.trace(*std::move(file), std::numeric_limits<std::size_t>::max());
  }
  auto peers =
      PeerNetwork::start({peer_addresses, settings.peer_tls, settings.most_bytes_per_request,
                          instrumented ? &runtime.metrics_->peers : nullptr},
                         runtime.loop_, *runtime.member_, runtime.recorder_);
  if (!peers) return std::unexpected(peers.error());
  runtime.peers_ = *std::move(peers);
  const auto disk_completed = [&runtime](std::vector<storage::DiskCompletion> done) {
    runtime.post([done = std::move(done)](member::Member& target) {
      for (const storage::DiskCompletion& one : done) target.disk_completed(one);
    });
  };
  runtime.disk_.emplace(*std::move(log), disk_completed,
                        std::bind_front(&Runtime::record_sync, &runtime),
                        [](const std::string& line) { log_line(Gravity::warning, line); });
  runtime.jobs_.start({});
  runtime.loop_.start({.tick_interval = settings.tick,
                       .on_tick = [&runtime] { runtime.tick(); },
                       .on_turn = [&runtime] { return runtime.turn(); }});
  return self;
}

Runtime::Runtime(const MemberSettings& settings, std::unique_ptr<member::Member> member,
                 std::unique_ptr<net::RecordFiles> records, FailureHandler on_failure)
    : directory_(settings.directory),
      tokens_(settings.logins.web_tokens),
      records_(std::move(records)),
      recorder_(member->status().slot),
      member_(std::move(member)),
      on_failure_(std::move(on_failure)) {
  member_->set_tracer(&recorder_);
}

Runtime::~Runtime() {
  jobs_.stop();
  loop_.stop();
  peers_.reset();
  if (!disk_) return;  // start() failed before any write, and still holds the log's lock
  disk_.reset();
  // Recording where the log ends lets the next start notice an older copy of its whole directory.
  const auto failed = member_->failure();
  if (failed && !failed->permanent) return;
  const auto recorded = update_inventory(directory_, records_->root());
  if (!recorded) log_line(Gravity::warning, recorded.error());
}

void Runtime::submit(member::Request request, member::RequestContext context,
                     member::Callback callback) {
  post([request = std::move(request), context = std::move(context),
        callback = std::move(callback)](member::Member& target) mutable {
    target.submit(std::move(request), std::move(context), std::move(callback));
  });
}

void Runtime::tick() {
  member_->tick();
  peers_->tick();
}

bool Runtime::turn() {
  member::Outputs& out = member_->proceed(read_clocks());
  disk_->ask(std::exchange(out.disk, {}));
  peers_->send(out);
  for (member::Job& job : std::exchange(out.jobs, {})) run_job(std::move(job));
  for (const member::LogEvent& event : std::exchange(out.log, {})) write_log(event);
  member_->deliver();
  recorder_.tell(member_->durable_save());
  const auto failed = member_->failure();
  if (failed && on_failure_) std::exchange(on_failure_, {})(*failed);
  return member_->has_work();
}

void Runtime::run_job(member::Job job) {
  jobs_.post([this, job = std::move(job)]() mutable {
    job.run();
    loop_.post([job = std::move(job)]() mutable { job.finish(); });
  });
}

void Runtime::record_sync(const std::string& file, std::chrono::nanoseconds duration) {
  if (metrics_) metrics_->disk.synced(file, duration);
  if (duration < std::chrono::seconds(1)) return;
  slow_sync_warning_.log(
      fmt::format("slow disk: syncing {} took {:.1f} s. Writes wait for syncs, so use a faster or "
                  "less busy disk",
                  file, in_seconds(duration)));
}

void Runtime::trace(Recorder::Listener listener, std::size_t tail) {
  recorder_.add(std::move(listener), standing(member_->view(), tail));
}

}  // namespace raft::service
