#include "raft/net/replica.h"

#include <unistd.h>

#include <atomic>
#include <cstdio>
#include <exception>
#include <future>
#include <mutex>
#include <new>
#include <tuple>
#include <utility>
#include <vector>

#include "raft/core/ensure.h"
#include "raft/directory/record_files.h"
#include "raft/directory/replica_directory.h"
#include "raft/directory/replica_files.h"
#include "raft/directory/verdict_file.h"
#include "raft/net/replica_options.h"
#include "raft/net/replica_threads.h"
#include "raft/replica/errors.h"
#include "raft/replica/machine_runner.h"
#include "raft/replica/replica_core.h"
#include "raft/replica/request.h"

namespace raft::net {
namespace {

std::string log_directory(const ReplicaOptions& options) { return options.directory + "/log"; }

}  // namespace

void log_to_stderr(std::string_view message) {
  const std::string line = "raft: " + std::string(message) + "\n";
  std::fputs(line.c_str(), stderr);
}

// Owns the directory, from before the threads start until after they have stopped.
class Replica::Impl {
 public:
  explicit Impl(ReplicaOptions options) : options_(std::move(options)) {}

  std::expected<void, std::string> start(StateMachine& machine);
  ReplicaThreads& threads() { return *threads_; }
  Result call(Request request);
  void stop();
  // A forked child has a copy of the replica, but none of its threads.
  bool is_inherited() const { return ::getpid() != process_; }

 private:
  std::expected<ReplicaCore, std::string> recover(const ReplicaCore::Settings& settings,
                                                  StateMachine& machine, storage::FileDisk& log);
  void record_clean_stop();

  const ReplicaOptions options_;
  const pid_t process_ = ::getpid();
  std::unique_ptr<RecordFiles> records_;  // holds the directory's lock
  std::atomic<bool> stopping_ = false;
  std::unique_ptr<storage::FileDisk> snapshots_;  // for the state machine's thread to read
  std::unique_ptr<MachineRunner> runner_;
  std::unique_ptr<ReplicaThreads> threads_;
  std::once_flag stop_once_;
};

std::expected<void, std::string> Replica::Impl::start(StateMachine& machine) {
  auto settings = to_settings(options_);
  if (!settings) return std::unexpected("invalid options: " + settings.error());
  const auto ips = resolve_listen_address(options_);
  if (!ips) return std::unexpected(ips.error());
  auto tls = ReplicaTls::load(options_.tls);
  if (!tls) return std::unexpected(tls.error());
  auto directory = ReplicaDirectory::open(options_, settings->initial);
  if (!directory) return std::unexpected(directory.error());
  records_ = std::move(directory->records);
  settings->initial = directory->initial;
  settings->admission = records_->admission_settings();
  settings->store_verdict = [this](const std::string& verdict) {
    return write_verdict(verdict, records_->root());
  };

  auto core = recover(*settings, machine, directory->log);
  if (!core) return std::unexpected(core.error());
  snapshots_->wait_for_descriptors([this] { return !stopping_; });
  threads_ = std::make_unique<ReplicaThreads>(options_, *std::move(core), *runner_);
  return threads_->start(directory->initial, *std::move(tls), *ips, std::move(directory->log));
}

std::expected<ReplicaCore, std::string> Replica::Impl::recover(
    const ReplicaCore::Settings& settings, StateMachine& machine, storage::FileDisk& log) {
  const auto failed = [this](const std::string& error) {
    return std::unexpected(options_.directory + ": " + error);
  };
  auto core = ReplicaCore::start(settings, log);
  if (!core) return failed(core.error());
  if (const auto refused = core->status().stopped) return std::unexpected(*refused);

  auto snapshots = storage::FileDisk::open_to_read(log_directory(options_));
  if (!snapshots) return std::unexpected(snapshots.error().text);
  snapshots_ = std::make_unique<storage::FileDisk>(*std::move(snapshots));
  runner_ = std::make_unique<MachineRunner>(machine, *snapshots_, settings.pacing);
  if (const auto snapshot = core->initial_snapshot()) {
    if (const auto failure = runner_->restore(*snapshot)) return failed(*failure);
  }
  core->machine_started(runner_->info());

  const auto recorded =
      record_log_end(options_.directory, settings.log.owner, records_->root(), log);
  if (!recorded) return std::unexpected(recorded.error());
  if (const auto stored = records_->store_own_number(); !stored) return failed(stored.error());
  return core;
}

Result Replica::Impl::call(Request request) {
  if (threads_->is_own_thread()) {
    return rejection(
        Error::Cause::invalid,
        "a blocking call on the replica's own thread would deadlock; pass a callback instead");
  }
  std::promise<Result> promise;
  std::future<Result> future = promise.get_future();
  threads_->submit(
      std::move(request),
      [own = std::move(promise)](Result result) mutable { own.set_value(std::move(result)); },
      /*blocking=*/true);
  return future.get();
}

void Replica::Impl::stop() {
  if (is_inherited()) return;
  ensure(!threads_->is_own_thread(), "stop() from another thread than the replica's");
  std::call_once(stop_once_, [this] {
    stopping_ = true;
    threads_->stop();
    if (!threads_->disk_failed()) record_clean_stop();
    records_.reset();
  });
}

// The record only helps to notice an older copy of the log, so a replica can stop without it.
void Replica::Impl::record_clean_stop() try {
  auto disk = storage::FileDisk::open(log_directory(options_));
  if (!disk) return threads_->log(disk.error().text);
  const auto recorded =
      record_log_end(options_.directory, owner_of(options_), records_->root(), *disk);
  if (!recorded) threads_->log(recorded.error());
} catch (const std::bad_alloc&) {
  return;
}

std::expected<std::unique_ptr<Replica>, std::string> Replica::start(const ReplicaOptions& options,
                                                                    StateMachine& machine) try {
  // Once the threads run, nothing may fail.
  auto replica = std::unique_ptr<Replica>(new Replica(nullptr));
  auto impl = std::make_unique<Impl>(options);
  if (auto started = impl->start(machine); !started) return std::unexpected(started.error());
  replica->impl_ = std::move(impl);
  return replica;
} catch (const std::bad_alloc&) {
  return std::unexpected("not enough memory to load " + options.directory);
} catch (const std::exception& exception) {
  return std::unexpected("cannot start the replica's threads: " + std::string(exception.what()) +
                         "; check the limits on threads, memory and open files (ulimit -a)");
}

Replica::Replica(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}

// Callbacks may still use impl_, and libc++ clears a unique_ptr before it destroys the object.
Replica::~Replica() {
  if (!impl_) return;
  impl_->stop();
  // The copy's locks may be held by threads that it does not have, so it cannot be destroyed.
  if (impl_->is_inherited()) std::ignore = impl_.release();
}

Result Replica::propose(std::string command) {
  return impl_->call({.kind = Request::Kind::propose, .bytes = std::move(command)});
}

void Replica::propose(std::string command, Callback done) {
  impl_->threads().submit({.kind = Request::Kind::propose, .bytes = std::move(command)},
                          std::move(done), /*blocking=*/false);
}

Result Replica::propose(CallOptions options, std::string command) {
  return impl_->call(make_proposal(std::move(options), std::move(command)));
}

void Replica::propose(CallOptions options, std::string command, Callback done) {
  impl_->threads().submit(make_proposal(std::move(options), std::move(command)), std::move(done),
                          /*blocking=*/false);
}

Result Replica::read(std::string query) {
  return impl_->call({.kind = Request::Kind::read, .bytes = std::move(query)});
}

void Replica::read(std::string query, Callback done) {
  impl_->threads().submit({.kind = Request::Kind::read, .bytes = std::move(query)}, std::move(done),
                          /*blocking=*/false);
}

Result Replica::read(const CallOptions& options, std::string query) {
  return impl_->call(make_read(options, std::move(query)));
}

void Replica::read(const CallOptions& options, std::string query, Callback done) {
  impl_->threads().submit(make_read(options, std::move(query)), std::move(done),
                          /*blocking=*/false);
}

std::expected<void, Error> Replica::add_member(ReplicaId id, std::string address) {
  return without_value(impl_->call({Request::Kind::add_member, id, std::move(address)}));
}

std::expected<void, Error> Replica::remove_member(ReplicaId id) {
  return without_value(impl_->call({Request::Kind::remove_member, id}));
}

std::expected<void, Error> Replica::transfer_leadership(std::optional<ReplicaId> target) {
  return without_value(impl_->call(make_transfer(target)));
}

ReplicaStatus Replica::status() { return impl_->threads().status(); }

void Replica::stop() { impl_->stop(); }

}  // namespace raft::net
