#include "net/replica.h"

#include <algorithm>
#include <atomic>
#include <cstdio>
#include <future>
#include <map>
#include <mutex>
#include <optional>
#include <thread>
#include <unordered_map>
#include <utility>

#include "core/checksum.h"
#include "core/ensure.h"
#include "net/address.h"
#include "net/disk_thread.h"
#include "net/event_loop.h"
#include "net/peer_transport.h"
#include "net/pending_requests.h"
#include "net/replica_core.h"
#include "net/replica_directory.h"
#include "net/replica_membership.h"
#include "storage/encoding.h"

namespace raft::net {
namespace {

constexpr std::uint32_t ticks_per_heartbeat = 10;
constexpr const char* replica_stopped = "the replica has stopped";

std::chrono::microseconds tick_interval(const ReplicaOptions& options) {
  return std::chrono::microseconds(options.heartbeat_interval) / ticks_per_heartbeat;
}

std::expected<ReplicaCore::Settings, std::string> to_settings(const ReplicaOptions& options) {
  using namespace std::chrono_literals;
  const auto members = to_configuration(options.members);
  if (!members) return std::unexpected(members.error());
  if (!options.members.contains(options.id)) {
    return std::unexpected("members has no address for this replica's ID, " +
                           std::to_string(options.id));
  }
  if (options.directory.empty()) return std::unexpected("directory must not be empty");
  for (const auto time : {options.heartbeat_interval, options.election_timeout,
                          options.request_timeout, options.membership_timeout}) {
    if (time < 1ms || time > 24h) return std::unexpected("times must be from 1 ms to 24 hours");
  }
  if (options.election_timeout < 3 * options.heartbeat_interval) {
    return std::unexpected("election_timeout must be at least three times heartbeat_interval");
  }
  const auto ticks = [&](std::chrono::milliseconds time) {
    return static_cast<std::uint32_t>(time / tick_interval(options));
  };
  return ReplicaCore::Settings{
      .log = to_log_settings(options),
      .initial = options.join ? Configuration{} : *members,
      .timing = {.election_timeout_min = ticks(options.election_timeout),
                 .election_timeout_max = 2 * ticks(options.election_timeout),
                 .heartbeat_interval = ticks_per_heartbeat},
      .request_timeout = ticks(options.request_timeout),
      .membership_timeout = ticks(options.membership_timeout),
      .entries_per_snapshot = options.entries_per_snapshot,
      .pacing = {.clock = [] { return std::chrono::steady_clock::now().time_since_epoch(); },
                 .time_slice = std::min<std::chrono::nanoseconds>(tick_interval(options), 5ms),
                 .max_queue_time = std::chrono::nanoseconds(options.request_timeout) / 20}};
}

std::expected<void, Error> without_value(const Result& result) {
  if (result) return {};
  return std::unexpected(result.error());
}

}  // namespace

// Rejects its request if it is destroyed unused, as happens when the loop has stopped.
class Completion {
 public:
  explicit Completion(Replica::Callback done) : done_(std::move(done)) {}
  Completion(Completion&& other) noexcept : done_(std::exchange(other.done_, nullptr)) {}
  ~Completion() {
    if (done_) complete(permanent_rejection(replica_stopped));
  }

  void complete(Result result) {
    if (done_) std::exchange(done_, nullptr)(std::move(result));
  }

 private:
  Replica::Callback done_;
};

void log_to_stderr(std::string_view message) {
  const std::string line = "raft: " + std::string(message) + "\n";
  std::fputs(line.c_str(), stderr);
}

// Connects the deterministic core to threads, sockets and files.
class Replica::Impl {
 public:
  Impl(ReplicaOptions options, ReplicaCore core, ReplicaDirectory directory);
  ~Impl() { stop(); }

  std::expected<void, std::string> start(const storage::LogOwner& owner, TlsProvider tls);
  void submit(Request request, Callback done);
  Result call(Request request);
  ReplicaStatus status();
  void stop();

 private:
  PeerTransport::Handlers handlers();
  std::expected<Access, std::string> admit(const Inbound& inbound);
  bool turn();
  void record_clean_stop();
  void log(std::string message) const;
  bool on_own_thread() const { return std::this_thread::get_id() == thread_; }

  const ReplicaOptions options_;
  std::uint64_t cluster_ = 0;
  std::uint32_t initial_checksum_;  // of the initial members; 0 if this replica joined
  EventLoop loop_;
  std::atomic<std::thread::id> thread_;  // the one that may use the members below
  ReplicaCore core_;
  std::optional<storage::FileDisk> lock_;
  std::atomic<bool> disk_failed_ = false;
  std::optional<DiskThread> disk_;
  std::optional<PeerTransport> transport_;
  std::unordered_map<RequestId, Completion> completions_;
  std::map<ReplicaId, std::string> logged_failures_;
  std::atomic<bool> running_ = false;  // from start() until the core has stopped
  std::once_flag stop_once_;
};

Replica::Impl::Impl(ReplicaOptions options, ReplicaCore core, ReplicaDirectory directory)
    : options_(std::move(options)),
      initial_checksum_(crc32c(raft::encode(directory.initial.roster))),
      core_(std::move(core)),
      lock_(std::move(directory.root)) {
  disk_.emplace(std::move(directory.log), [this](std::vector<storage::DiskCompletion> done) {
    if (!done.empty() && done.back().error) disk_failed_ = true;
    loop_.post([this, completions = std::move(done)] {
      for (const storage::DiskCompletion& completion : completions) core_.completed(completion);
    });
  });
}

std::expected<void, std::string> Replica::Impl::start(const storage::LogOwner& owner,
                                                      TlsProvider tls) {
  cluster_ = owner.cluster;
  transport_.emplace(
      loop_, TransportOptions{.cluster = cluster_, .self = options_.id, .tls = std::move(tls)},
      handlers());
  const std::string& address = options_.members.at(options_.id);
  std::string payload;
  storage::Encoder(payload).u32(initial_checksum_);
  transport_->set_hello_payload(payload + address);
  const std::string& local = options_.listen_address.empty() ? address : options_.listen_address;
  const auto port = transport_->listen(local);
  if (!port) return std::unexpected("cannot listen on " + local + ": " + port.error());
  loop_.post([this] { thread_ = std::this_thread::get_id(); });
  loop_.start({.tick_interval = tick_interval(options_),
               .on_tick = [this] { core_.tick(); },
               .on_turn = [this] { return turn(); },
               .on_missed_ticks = [this](std::uint64_t count) { core_.missed_ticks(count); }});
  running_ = true;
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
  handlers.on_connected = [this](ReplicaId peer, std::uint32_t) {
    core_.set_reachable(peer, true);
    if (logged_failures_.erase(peer) > 0) log("connected to replica " + std::to_string(peer));
  };
  handlers.on_outbound_failure = [this](ReplicaId peer, const Failure& failure) {
    core_.set_reachable(peer, false);
    if (std::exchange(logged_failures_[peer], failure.reason) == failure.reason) return;
    log("cannot reach replica " + std::to_string(peer) + ": " + failure.reason);
  };
  return handlers;
}

std::expected<Access, std::string> Replica::Impl::admit(const Inbound& inbound) {
  const Hello& hello = inbound.hello;
  if (hello.cluster != cluster_) return std::unexpected("it belongs to another cluster");
  if (hello.receiver != options_.id) {
    return std::unexpected("its address belongs to replica " + std::to_string(options_.id));
  }
  storage::Decoder payload(hello.payload);
  const std::uint32_t checksum = payload.u32();
  if (hello.sender == 0 || !parse_address(payload.rest())) {
    return std::unexpected("malformed handshake");
  }
  if (checksum != 0 && initial_checksum_ != 0 && checksum != initial_checksum_) {
    return std::unexpected(
        "it started with different initial members; a replica that is added later needs the join "
        "option and an empty directory");
  }
  core_.introduce(hello.sender, std::string(payload.rest()));
  return Access::member;
}

bool Replica::Impl::turn() {
  ReplicaCore::Outputs out = core_.proceed();
  if (out.peers) {
    PeerTransport::Peers peers;
    for (const auto& [id, address] : *out.peers) peers[id] = {address};
    transport_->set_peers(peers);
    for (const auto& [id, address] : peers) core_.set_reachable(id, transport_->connected(id));
  }
  disk_->ask(std::move(out.disk));
  for (const auto& [peer, frame] : out.frames) transport_->send(peer, frame);
  transport_->flush();
  for (std::string& message : out.log) log(std::move(message));
  for (auto& [id, result] : out.results) {
    completions_.extract(id).mapped().complete(std::move(result));
  }
  if (core_.stopped() && running_.exchange(false)) running_.notify_all();
  return core_.busy();
}

// Messages can contain text from the network.
void Replica::Impl::log(std::string message) const {
  std::ranges::replace_if(message, [](unsigned char c) { return c < ' ' || c > '~'; }, '?');
  if (options_.log) options_.log("replica " + std::to_string(options_.id) + ": " + message);
}

void Replica::Impl::submit(Request request, Callback done) {
  loop_.post([this, own = std::move(request), completion = Completion(std::move(done))]() mutable {
    completions_.emplace(core_.submit(std::move(own)), std::move(completion));
  });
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
    return {.stopped = replica_stopped};  // the loop dropped the task
  }
}

// The loop's last turn fails the requests that arrive until then.
void Replica::Impl::stop() {
  ensure(!on_own_thread(), "stop() from another thread than the replica's");
  std::call_once(stop_once_, [this] {
    loop_.post([this] { core_.shut_down(replica_stopped); });
    running_.wait(true);
    loop_.stop();
    thread_ = std::thread::id();  // a later thread may get the same ID
    transport_.reset();
    disk_.reset();
    if (!disk_failed_) record_clean_stop();
    lock_.reset();
  });
}

void Replica::Impl::record_clean_stop() {
  auto disk = storage::FileDisk::open(options_.directory + "/log");
  if (!disk) return log(disk.error().text);
  const auto recorded = record_log_end(options_.directory, {cluster_, options_.id}, *lock_, *disk);
  if (!recorded) log(recorded.error());
}

std::expected<std::unique_ptr<Replica>, std::string> Replica::start(const ReplicaOptions& options,
                                                                    StateMachine& machine) {
  auto settings = to_settings(options);
  if (!settings) return std::unexpected("invalid options: " + settings.error());
  TlsProvider tls;
  if (options.tls) {
    const auto context = load_tls_context(*options.tls);
    if (!context) return std::unexpected(context.error());
    tls = [shared = *context] { return shared; };
  }
  const storage::LogOwner owner = settings->log.owner;
  auto directory = ReplicaDirectory::open(options.directory, owner, settings->initial);
  if (!directory) return std::unexpected(directory.error());
  settings->initial = directory->initial;
  auto core = ReplicaCore::start(*settings, machine, directory->log);
  if (!core) return std::unexpected(options.directory + ": " + core.error());
  const auto recorded = record_log_end(options.directory, owner, directory->root, directory->log);
  if (!recorded) return std::unexpected(recorded.error());
  auto impl = std::make_unique<Impl>(options, *std::move(core), *std::move(directory));
  const auto started = impl->start(owner, std::move(tls));
  if (!started) return std::unexpected(started.error());
  return std::unique_ptr<Replica>(new Replica(std::move(impl)));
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
