#include "raftd/datadir/recover_member.h"

#include <fmt/format.h>

#include <chrono>
#include <cstdint>
#include <random>

#include "raft/directory/marker_file.h"
#include "raft/storage/simulated_disk.h"
#include "raftd/datadir/data_directory.h"

namespace raft::service {
namespace {

member::Settings member_settings(const MemberSettings& options, const Identity& identity) {
  std::random_device entropy;
  member::Settings settings{
      .book = identity.book,
      .me = identity.me,
      .founder = identity.founder,
      .client_urls = options.client_urls,
      .http_url = options.http_url,
      .seed = std::uint64_t{entropy()} << 32 | entropy(),
      .raft = {.timing = options.timing, .entries_per_snapshot = options.entries_per_snapshot},
      .request_timeout = options.patience,
      .hash_interval = options.ticks_between_hashes,
      .token_ttl = options.logins.token_ttl,
      .quota_bytes = options.quota,
      .max_request_bytes = options.most_bytes_per_request,
      .auto_compaction = options.auto_compaction,
      .max_txn_ops = options.max_txn_ops};
  if (options.tick != Clock::duration{}) {
    settings.tick = std::chrono::ceil<std::chrono::microseconds>(options.tick);
    const auto ticks = std::chrono::minutes(10) / settings.tick;  // etcd's default
    settings.progress_interval = static_cast<std::uint64_t>(ticks);
  }
  if (options.progress_interval != 0) settings.progress_interval = options.progress_interval;
  return settings;
}

}  // namespace

std::expected<std::unique_ptr<member::Member>, std::string> recover_member(
    const MemberSettings& settings, const Identity& identity,
    const coordination::Admission::Settings& admission) {
  const std::string log = settings.directory + "/" + identity.log_folder();
  const auto recover = [&](const storage::DiskReader& disk) {
    member::Settings all = member_settings(settings, identity);
    all.admission = admission;
    auto recovered = member::Member::start(all, disk);
    if (!recovered) recovered = std::unexpected(log + ": " + recovered.error());
    return recovered;
  };
  // Before the first start, the log's directory does not exist.
  const auto exists = net::file_exists(log);
  if (!exists) return std::unexpected(exists.error());
  if (!*exists) return recover(storage::SimulatedDisk());
  const auto files = storage::FileDisk::open_to_read(log);
  if (!files) return std::unexpected(files.error().text);
  return recover(*files);
}

std::expected<std::string, std::string> dry_run_start(const std::string& directory,
                                                      const storage::FileDisk& disk) {
  const auto identity = check_data_directory(directory, disk);
  if (!identity) return std::unexpected(identity.error());
  if (!*identity) return "no member has started here";
  const auto records = net::read_records(
      {.cluster = (*identity)->book.cluster(), .self = (*identity)->incarnation_key()}, disk);
  if (!records) return std::unexpected(directory + ": " + records.error());
  const auto recovered = recover_member({.directory = directory}, **identity, {.stored = *records});
  if (!recovered) return std::unexpected(recovered.error());
  if (const auto failure = (*recovered)->failure(); failure && failure->wrong_directory) {
    return std::unexpected(directory + ": " + failure->reason);
  }
  const member::Status status = (*recovered)->status();
  std::string summary =
      fmt::format("member {}: term {}; the log ends at index {}", (*identity)->mine().name,
                  status.term.value, status.last_index.value);
  if (status.applied_index == LogIndex{}) return summary;
  return fmt::format("{}; a snapshot of the state after index {}", summary,
                     status.applied_index.value);
}

}  // namespace raft::service
