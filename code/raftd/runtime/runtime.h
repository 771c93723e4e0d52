#pragma once
/// @file
/// Runs a member (member/member.h) on real threads, files, sockets and clocks. It moves inputs in
/// and outputs out, and decides nothing.

#include <chrono>
#include <cstddef>
#include <expected>
#include <functional>
#include <future>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "raft/directory/disk_thread.h"
#include "raft/directory/record_files.h"
#include "raft/transport/event_loop.h"
#include "raftd/auth/tokens.h"
#include "raftd/base/throttled_warning.h"
#include "raftd/datadir/member_settings.h"
#include "raftd/member/member.h"
#include "raftd/peer/peer_network.h"
#include "raftd/tracing/recorder.h"

namespace raft::service {

struct Metrics;

/// Only the event loop's thread touches the member. Functions are thread-safe unless noted.
class Runtime {
 public:
  /// Called once, on the loop's thread, if the member cannot continue.
  using FailureHandler = std::function<void(const member::Failure&)>;

  /// Opens the data directory, joins the cluster if necessary, and starts the threads.
  /// @param instrumented  whether to keep Metrics
  /// @return the running member, or what is wrong and the remedy
  static std::expected<std::unique_ptr<Runtime>, std::string> start(
      const MemberSettings& settings, const std::vector<std::string>& peer_addresses,
      FailureHandler on_failure, bool instrumented = true);
  /// Stops the threads, and waits for the disk.
  ~Runtime();

  /// Calls `task(member)` on the loop's thread. It must not block.
  template <class Task>
  void post(Task task) {
    loop_.post([this, task = std::move(task)]() mutable { task(*member_); });
  }
  /// Starts a request. The callback runs on the loop's thread.
  void submit(member::Request request, member::RequestContext context, member::Callback callback);
  /// Waits for `query(member)`. Not for the loop's thread.
  template <class Query>
  auto query(Query query) {
    std::packaged_task<decltype(query(*member_))(member::Member&)> task(std::move(query));
    auto result = task.get_future();
    post(std::move(task));
    return result.get();
  }

  /// Only for the loop's thread.
  const member::Member& member() const { return *member_; }
  /// Sends the member's events to `listener`, starting with its state and the last `tail` entries
  /// of its log. Only for the loop's thread.
  void trace(Recorder::Listener listener, std::size_t tail);
  Tokens& tokens() { return tokens_; }
  /// Null if the member is not instrumented.
  Metrics* metrics() { return metrics_.get(); }

 private:
  Runtime(const MemberSettings& settings, std::unique_ptr<member::Member> member,
          std::unique_ptr<net::RecordFiles> records, FailureHandler on_failure);

  void tick();
  bool turn();
  void run_job(member::Job job);
  void record_sync(const std::string& file, std::chrono::nanoseconds duration);

  std::unique_ptr<Metrics> metrics_;
  ThrottledWarning slow_sync_warning_;
  net::EventLoop loop_;
  net::EventLoop jobs_;  // a thread for large reads and hashes
  std::string directory_;
  Tokens tokens_;
  std::unique_ptr<net::RecordFiles> records_;
  Recorder recorder_;
  std::unique_ptr<member::Member> member_;
  std::unique_ptr<PeerNetwork> peers_;
  std::optional<net::DiskThread> disk_;
  FailureHandler on_failure_;
};

}  // namespace raft::service
