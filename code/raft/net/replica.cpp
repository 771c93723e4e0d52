#include "raft/net/replica.h"

#include <algorithm>
#include <atomic>
#include <cstdio>
#include <future>
#include <map>
#include <mutex>
#include <new>
#include <optional>
#include <thread>
#include <utility>
#include <vector>

#include "raft/core/ensure.h"
#include "raft/directory/disk_thread.h"
#include "raft/directory/record_files.h"
#include "raft/directory/replica_directory.h"
#include "raft/directory/replica_files.h"
#include "raft/net/replica_hello.h"
#include "raft/net/replica_options.h"
#include "raft/net/request_queue.h"
#include "raft/replica/id_table.h"
#include "raft/replica/pending_requests.h"
#include "raft/replica/replica_core.h"
#include "raft/transport/event_loop.h"
#include "raft/transport/peer_transport.h"
#include "raft/transport/replica_tls.h"
#include "raft/transport/resolver.h"

namespace raft::net {
namespace {

constexpr const char* replica_stopped = "the replica has stopped";

std::expected<void, Error> without_value(const Result& result) {
  if (result) return {};
  return std::unexpected(result.error());
}

}  // namespace

void log_to_stderr(std::string_view message) {
  const std::string line = "raft: " + std::string(message) + "\n";
  std::fputs(line.c_str(), stderr);
}

// Connects the deterministic core to threads, sockets and files.
class Replica::Impl {
 public:
  Impl(ReplicaOptions options, ReplicaCore core, ReplicaDirectory directory);
  ~Impl() { stop(); }

  std::expected<void, std::string> start(const std::vector<Address>& ips, ReplicaTls tls);
  void submit(Request request, Callback done);
  Result call(Request request);
  ReplicaStatus status();
  void stop();

 private:
  PeerTransport::Handlers handlers();
  std::expected<Access, std::string> admit(const Inbound& inbound);
  void tick();
  bool turn();
  void submit_queued();
  void record_clean_stop();
  void log(std::string message) const;
  bool on_own_thread() const { return std::this_thread::get_id() == thread_; }

  const ReplicaOptions options_;
  const Configuration initial_;
  EventLoop loop_;
  RequestQueue queue_;
  std::atomic<std::thread::id> thread_;  // the one that may use the members below
  ReplicaCore core_;
  std::unique_ptr<RecordFiles> records_;  // holds the directory's lock
  std::atomic<bool> disk_failed_ = false;
  std::optional<DiskThread> disk_;
  ReplicaTls tls_;
  std::optional<PeerTransport> transport_;
  std::vector<RequestQueue::Item> taken_;  // a member, so that its capacity is reused
  IdTable<Callback> callbacks_{0};
  std::map<ReplicaId, std::string> logged_failures_;
  std::atomic<bool> running_ = false;  // from start() until the core has stopped
  ReplicaStatus final_status_;         // any thread may read it once `running_` is false
  std::once_flag stop_once_;
};

Replica::Impl::Impl(ReplicaOptions options, ReplicaCore core, ReplicaDirectory directory)
    : options_(std::move(options)),
      initial_(std::move(directory.initial)),
      core_(std::move(core)),
      records_(std::move(directory.records)) {
  disk_.emplace(std::move(directory.log), [this](std::vector<storage::DiskCompletion> done) {
    if (!done.empty() && done.back().error) disk_failed_ = true;
    loop_.post([this, completions = std::move(done)] {
      for (const storage::DiskCompletion& completion : completions) core_.completed(completion);
    });
  });
}

std::expected<void, std::string> Replica::Impl::start(const std::vector<Address>& ips,
                                                      ReplicaTls tls) {
  tls_ = std::move(tls);
  transport_.emplace(loop_,
                     TransportOptions{.cluster = owner_of(options_).cluster,
                                      .self = options_.id,
                                      .versions = {.min = coordination::numbers_version,
                                                   .max = coordination::starts_version},
                                      .tls = tls_.provider()},
                     handlers());
  transport_->set_hello_payload(hello_payload(initial_, options_.members.at(options_.id)));
  if (const auto port = transport_->listen(ips); !port) {
    return std::unexpected("cannot listen on " + listen_address_of(options_) + ": " + port.error());
  }
  running_ = true;
  loop_.post([this] { thread_ = std::this_thread::get_id(); });
  loop_.start({.tick_interval = tick_interval(options_),
               .on_tick = [this] { tick(); },
               .on_turn = [this] { return turn(); },
               .on_missed_ticks = [this](std::uint64_t count) { core_.missed_ticks(count); }});
  return {};
}

PeerTransport::Handlers Replica::Impl::handlers() {
  PeerTransport::Handlers handlers;
  handlers.on_hello = [this](const Inbound& inbound) { return admit(inbound); };
  handlers.on_frame = [this](const Inbound& inbound, std::string_view frame) {
    if (core_.receive(inbound.hello.sender, frame)) return;
    log("closing the connection from " + inbound.remote_address + ": malformed frame");
    transport_->close(inbound.id);
  };
  handlers.make_announcement = [this](ReplicaId peer, std::uint32_t version) {
    return encode(core_.announcement_for(peer), version);
  };
  handlers.on_connected = [this](ReplicaId peer, std::uint32_t version) {
    core_.connected(peer, version);
    if (logged_failures_.erase(peer) > 0) log("connected to replica " + std::to_string(peer));
  };
  handlers.on_outbound_failure = [this](ReplicaId peer, const Failure& failure) {
    core_.disconnected(peer, failure.reason);
    if (core_.stopped()) return;
    if (std::exchange(logged_failures_[peer], failure.reason) == failure.reason) return;
    log("cannot reach replica " + std::to_string(peer) + ": " + failure.reason);
  };
  return handlers;
}

std::expected<Access, std::string> Replica::Impl::admit(const Inbound& inbound) {
  const auto peer = read_hello(inbound, owner_of(options_), initial_);
  if (!peer) return std::unexpected(peer.error());
  const auto admitted = core_.admit(*peer);
  if (!admitted) return std::unexpected(admitted.error());
  return Access::member;
}

void Replica::Impl::submit_queued() {
  queue_.take(taken_);
  for (auto& [request, done] : taken_) {
    if (request) {
      callbacks_.insert(core_.submit(*std::move(request)), std::move(done));
    } else {
      done(std::unexpected(std::move(request.error())));
    }
  }
  taken_.clear();
}

void Replica::Impl::tick() {
  core_.tick();
  for (std::string& message : tls_.poll()) log(std::move(message));
}

bool Replica::Impl::turn() {
  submit_queued();
  ReplicaCore::Outputs out = core_.proceed();
  if (out.peers) {
    transport_->set_peers(*out.peers);
    for (const auto& [id, addresses] : *out.peers) {
      if (!transport_->connected(id)) core_.disconnected(id);
    }
  }
  if (out.announce) transport_->update_announcements();
  // The frames go first, because a follower's write starts later than ours and is waited for too.
  for (auto& [peer, frame] : out.frames) transport_->send(peer, std::exchange(frame, {}));
  transport_->flush();
  disk_->ask(std::move(out.disk));
  for (std::string& message : out.log) log(std::move(message));
  queue_.set_pending(core_.pending());
  for (auto& [id, result] : out.results) {
    (*callbacks_.find(id))(std::move(result));
    callbacks_.erase(id);
  }
  if (core_.stopped() && running_) {
    final_status_ = core_.status();
    running_ = false;
    running_.notify_all();
  }
  return core_.busy() || !queue_.empty();
}

// Messages can contain text from the network.
void Replica::Impl::log(std::string message) const {
  std::ranges::replace_if(message, [](unsigned char c) { return c < ' ' || c > '~'; }, '?');
  if (options_.log) options_.log("replica " + std::to_string(options_.id) + ": " + message);
}

void Replica::Impl::submit(Request request, Callback done) {
  const bool first = queue_.push(std::move(request), std::move(done));
  if (first && !on_own_thread()) loop_.post([] {});  // wakes the loop
}

Result Replica::Impl::call(Request request) {
  if (on_own_thread()) {
    return permanent_rejection(
        "a blocking call on the replica's own thread would deadlock; pass a callback instead");
  }
  std::promise<Result> promise;
  std::future<Result> future = promise.get_future();
  submit(std::move(request),
         [own = std::move(promise)](Result result) mutable { own.set_value(std::move(result)); });
  return future.get();
}

ReplicaStatus Replica::Impl::status() {
  if (on_own_thread()) return core_.status();
  std::packaged_task<ReplicaStatus()> task([this] { return core_.status(); });
  std::future<ReplicaStatus> future = task.get_future();
  loop_.post(std::move(task));
  try {
    return future.get();
  } catch (const std::future_error&) {
    return final_status_;  // the loop dropped the task
  }
}

void Replica::Impl::stop() {
  ensure(!on_own_thread(), "stop() from another thread than the replica's");
  std::call_once(stop_once_, [this] {
    loop_.post([this] { core_.shut_down(replica_stopped); });
    running_.wait(true);
    loop_.stop();
    queue_.close({.message = replica_stopped, .permanent = true});
    thread_ = std::thread::id();  // a later thread may get the same ID
    transport_.reset();
    disk_.reset();
    if (!disk_failed_) record_clean_stop();
    records_.reset();
  });
}

void Replica::Impl::record_clean_stop() {
  auto disk = storage::FileDisk::open(options_.directory + "/log");
  if (!disk) return log(disk.error().text);
  const auto recorded =
      record_log_end(options_.directory, owner_of(options_), records_->root(), *disk);
  if (!recorded) log(recorded.error());
}

std::expected<std::unique_ptr<Replica>, std::string> Replica::start(const ReplicaOptions& options,
                                                                    StateMachine& machine) try {
  auto settings = to_settings(options);
  if (!settings) return std::unexpected("invalid options: " + settings.error());
  const auto ips = resolve_listen_address(options);
  if (!ips) return std::unexpected(ips.error());
  auto tls = ReplicaTls::load(options.tls);
  if (!tls) return std::unexpected(tls.error());
  const storage::LogOwner owner = settings->log.owner;
  auto directory = ReplicaDirectory::open(options, settings->initial);
  if (!directory) return std::unexpected(directory.error());
  RecordFiles& records = *directory->records;
  settings->initial = directory->initial;
  settings->admission = records.admission_settings();
  auto core = ReplicaCore::start(*settings, machine, directory->log);
  if (!core) return std::unexpected(options.directory + ": " + core.error());
  if (const auto refused = core->status().stopped) return std::unexpected(*refused);
  const auto recorded = record_log_end(options.directory, owner, records.root(), directory->log);
  if (!recorded) return std::unexpected(recorded.error());
  if (const auto stored = records.store_own_number(); !stored) {
    return std::unexpected(options.directory + ": " + stored.error());
  }
  auto impl = std::make_unique<Impl>(options, *std::move(core), *std::move(directory));
  const auto started = impl->start(*ips, *std::move(tls));
  if (!started) return std::unexpected(started.error());
  return std::unique_ptr<Replica>(new Replica(std::move(impl)));
} catch (const std::bad_alloc&) {
  return std::unexpected("not enough memory to load " + options.directory);
}

Replica::Replica(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}

// Callbacks may still use impl_, and libc++ clears a unique_ptr before it destroys the object.
Replica::~Replica() { impl_->stop(); }

Result Replica::propose(std::string command) {
  return impl_->call({.kind = Request::Kind::propose, .bytes = std::move(command)});
}

void Replica::propose(std::string command, Callback done) {
  impl_->submit({.kind = Request::Kind::propose, .bytes = std::move(command)}, std::move(done));
}

Result Replica::read(std::string query) {
  return impl_->call({.kind = Request::Kind::read, .bytes = std::move(query)});
}

void Replica::read(std::string query, Callback done) {
  impl_->submit({.kind = Request::Kind::read, .bytes = std::move(query)}, std::move(done));
}

std::expected<void, Error> Replica::add_member(ReplicaId id, std::string address) {
  return without_value(impl_->call({Request::Kind::add_member, id, std::move(address)}));
}

std::expected<void, Error> Replica::remove_member(ReplicaId id) {
  return without_value(impl_->call({Request::Kind::remove_member, id}));
}

ReplicaStatus Replica::status() { return impl_->status(); }

void Replica::stop() { impl_->stop(); }

}  // namespace raft::net
