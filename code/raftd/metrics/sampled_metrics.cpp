#include "raftd/metrics/sampled_metrics.h"

#include <fmt/format.h>
#include <sys/resource.h>
#include <unistd.h>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <string>
#include <system_error>

#include "raftd/metrics/families.h"
#include "raftd/tls/tls_policy.h"

namespace raft::service {
namespace {

const auto process_start = std::chrono::system_clock::now();

// Adds metrics that have a single series.
class Sampler {
 public:
  explicit Sampler(prometheus::Registry& registry) : registry_(registry) {}

  void gauge(const char* name, auto value, const char* help,
             const prometheus::Labels& labels = {}) const {
    add_gauges(registry_, name, help).Add(labels).Set(static_cast<double>(value));
  }
  void counter(const char* name, auto value, const char* help) const {
    add_counters(registry_, name, help).Add({}).Increment(static_cast<double>(value));
  }

 private:
  prometheus::Registry& registry_;
};

void sample_raft(const member::Member& member, const Sampler& out) {
  const member::Status status = member.status();
  const member::Statistics statistics = member.statistics();
  out.gauge("etcd_server_id", 1, "Always 1. The label is this member's ID.",
            {{"server_id", fmt::format("{:x}", status.member)}});
  out.gauge("etcd_server_has_leader", status.leader != 0, "1 if this member knows a leader.");
  out.gauge("etcd_server_is_leader", status.leader == status.member,
            "1 if this member is the leader.");
  out.gauge("etcd_server_is_learner", member.configuration().learners.contains(status.slot),
            "1 if this member is a learner.");
  out.counter("etcd_server_leader_changes_seen_total", status.leader_changes,
              "Leaders seen since this process started.");
  out.gauge("etcd_server_proposals_committed_total", status.commit_index.value,
            "The commit index.");
  out.gauge("etcd_server_proposals_applied_total", status.applied_index.value,
            "The index of the last applied entry.");
  out.gauge("etcd_server_proposals_pending", statistics.proposals_pending,
            "This member's writes that are waiting to be applied.");
  out.counter("etcd_server_proposals_failed_total", statistics.proposals_failed,
              "This member's writes that timed out, or that an overloaded leader rejected.");
}

void sample_store(const member::Member& member, const Sampler& out) {
  const store::Store& store = member.state().store();
  const member::Statistics statistics = member.statistics();
  const std::string zero(1, '\0');
  out.gauge("etcd_server_quota_backend_bytes", statistics.quota_bytes, "The store's quota.");
  out.gauge("etcd_mvcc_db_total_size_in_bytes", store.bytes(),
            "The size of the store, which counts against the quota.");
  out.gauge("etcd_mvcc_db_total_size_in_use_in_bytes", store.bytes(),
            "The size of the store, which has no unused space.");
  out.gauge("etcd_debugging_mvcc_current_revision", store.revision(), "The latest revision.");
  out.gauge("etcd_debugging_mvcc_compact_revision", store.keys().compacted(),
            "The revision of the last compaction.");
  out.gauge("etcd_debugging_mvcc_keys_total",
            store.keys().count({zero, zero}, store::Keyspace::latest),
            "Keys at the latest revision.");
  out.gauge("etcd_debugging_mvcc_watch_stream_total", statistics.watch_streams,
            "Open watch streams on this member.");
  out.gauge("etcd_debugging_mvcc_watcher_total", statistics.watches, "Watches on this member.");
  out.gauge("raftd_leases", store.leases().all().size(), "Leases in the store.");
}

double seconds_in(const timeval& time) {
  return in_seconds(std::chrono::seconds(time.tv_sec) + std::chrono::microseconds(time.tv_usec));
}

}  // namespace

void sample_member(const member::Member& member, prometheus::Registry& registry) {
  sample_raft(member, Sampler(registry));
  sample_store(member, Sampler(registry));
  const store::Store& store = member.state().store();
  GaugeFamily& alarms = add_gauges(registry, "raftd_alarm_active", "1 if the alarm is active.");
  alarms.Add({{"alarm", "NOSPACE"}}).Set(store.alarmed(store::AlarmType::no_space) ? 1 : 0);
  alarms.Add({{"alarm", "CORRUPT"}}).Set(store.alarmed(store::AlarmType::corrupt) ? 1 : 0);
}

void sample_tls(prometheus::Registry& registry) {
  GaugeFamily& failed =
      add_gauges(registry, "raftd_tls_reload_failed",
                 "1 if a TLS file cannot be reloaded, or a needed certificate has expired.");
  failed.Add({{"port", "client"}}).Set(TlsPolicy::reload_failed(TlsSide::client) ? 1 : 0);
  failed.Add({{"port", "peer"}}).Set(TlsPolicy::reload_failed(TlsSide::peer) ? 1 : 0);
}

// A value that /proc cannot supply is left out instead of being reported as 0.
void sample_process(prometheus::Registry& registry) {
  const Sampler out(registry);
  out.gauge("process_start_time_seconds", in_seconds(process_start.time_since_epoch()),
            "The Unix time at which the process started.");
  if (rusage usage = {}; ::getrusage(RUSAGE_SELF, &usage) == 0) {
    out.counter("process_cpu_seconds_total",
                seconds_in(usage.ru_utime) + seconds_in(usage.ru_stime),
                "User and system CPU time.");
  }
  if (rlimit files = {}; ::getrlimit(RLIMIT_NOFILE, &files) == 0) {
    out.gauge("process_max_fds", files.rlim_cur, "The limit on open file descriptors.");
  }
  std::uint64_t virtual_pages = 0;
  std::uint64_t resident_pages = 0;
  if (std::ifstream("/proc/self/statm") >> virtual_pages >> resident_pages) {
    const auto page = static_cast<std::uint64_t>(::sysconf(_SC_PAGESIZE));
    out.gauge("process_virtual_memory_bytes", virtual_pages * page, "Virtual memory size.");
    out.gauge("process_resident_memory_bytes", resident_pages * page, "Resident memory size.");
  }
  std::error_code error;
  std::size_t open_files = 0;
  for (std::filesystem::directory_iterator file("/proc/self/fd", error), end; !error && file != end;
       file.increment(error)) {
    ++open_files;
  }
  if (!error) out.gauge("process_open_fds", open_files, "Open file descriptors.");
}

}  // namespace raft::service
