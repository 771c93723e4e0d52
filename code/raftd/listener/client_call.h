#pragma once
/// @file
/// Every call of a client is counted (raftd/listener/admission.h) for as long as gRPC keeps it.

#include <google/protobuf/message.h>
#include <grpcpp/server_context.h>
#include <grpcpp/support/server_callback.h>
#include <grpcpp/support/server_interceptor.h>

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>
#include <unordered_map>

#include "raftd/base/throttled_warning.h"
#include "raftd/listener/admission.h"
#include "raftd/listener/cancellations.h"
#include "raftd/member/client_connection.h"
#include "raftd/metrics/grpc_metrics.h"

namespace raft::service {

/// The metadata by which the JSON gateway names the HTTP connection of a call. It is ignored in
/// calls that arrive over the network.
inline constexpr const char* gateway_connection_key = "raftd-connection";
/// Likewise, the gateway sets these if its client is on loopback, or has a verified certificate.
inline constexpr const char* gateway_loopback_key = "raftd-loopback";
inline constexpr const char* gateway_certificate_key = "raftd-certificate";
/// The gateway identifies itself by setting this to gateway_secret(). gRPC has no documented
/// address for a call from within the process.
inline constexpr const char* gateway_secret_key = "raftd-gateway";
/// A random text that never leaves this process.
const std::string& gateway_secret();

/// Makes the context of each call, and learns of its end. For use from any thread.
class ClientCalls final : public grpc::ContextAllocator {
 public:
  /// Watch and keepalive streams per connection. These leave memory for the connection's other
  /// calls.
  static constexpr std::int64_t max_streams = 10'000;

  /// @param max_calls  HTTP/2's limit per connection. gRPC enforces it, and this class logs it
  /// @param metrics    may be null, and must otherwise outlive all calls
  explicit ClientCalls(std::int64_t max_calls, GrpcMetrics* metrics = nullptr)
      : max_calls_(max_calls), metrics_(metrics) {}

  /// To be called for each new connection. Every call on one that is over the connection limit is
  /// refused.
  void set_over_limit(const std::string& connection, bool over_limit);
  /// Fills in the counts that gRPC does not have. O(connections with calls).
  void add_counts(CallsOfConnections& sample);
  /// The number of calls that a shutdown waits for. See ClientCall::delay_shutdown().
  std::int64_t unfinished() const { return unfinished_; }
  /// The number of calls over the network that have reached a service, which has not finished them.
  std::int64_t being_served() const { return being_served_; }

 private:
  friend class ClientCall;
  using grpc::ContextAllocator::Release;

  grpc::CallbackServerContext* NewCallbackServerContext() override;
  void Release(grpc::CallbackServerContext* context) override;

  struct OpenCalls {
    std::int64_t calls = 0;  // including the streams
    std::int64_t streams = 0;
  };

  const std::int64_t max_calls_;
  GrpcMetrics* const metrics_;
  ThrottledWarning call_warning_;
  ThrottledWarning stream_warning_;
  ThrottledWarning memory_warning_;
  ThrottledWarning anonymous_warning_;
  ThrottledWarning address_warning_;
  std::atomic<std::int64_t> unfinished_ = 0;
  std::atomic<std::int64_t> being_served_ = 0;

  std::mutex mutex_;  // guards the rest; the maps are keyed by connection
  Admission admission_;
  std::unordered_map<std::string, OpenCalls> open_;
  std::unordered_map<std::string, std::int64_t> canceled_;  // since the last `add_counts`
  std::unordered_map<std::string, Clock::time_point> over_limit_;
  Clock::time_point next_sweep_ = {};
};

/// Not for use from two threads at once, nor after the call was finished.
class ClientCall final : public grpc::CallbackServerContext {
 public:
  explicit ClientCall(ClientCalls& all) : all_(all) { ++all_.being_served_; }
  ~ClientCall() override;

  /// From now on the call holds so many bytes beside its request, instead of what it said before.
  /// @return false, if there is no room for them: the call must end
  bool hold(std::size_t bytes);
  /// Whether there was no room for the last that it wanted to hold.
  bool refused() const { return refused_; }
  /// Names the client's connection. Unlike `peer()`, it tells HTTP connections apart.
  const std::string& connection() const { return connection_; }
  /// The client's own connection, also behind a relay or the gateway. `insecure` is not set.
  const member::ClientConnection& client() const { return client_; }

  /// Starts the call's metrics. `method` must outlive the call.
  void start(std::string_view method, RpcType type);
  /// Add the size of a message to the metrics. Thread-safe.
  void count_received(std::size_t bytes) const;
  void count_sent(std::size_t bytes) const;
  /// Use this instead of the reactor's Finish(), because gRPC does not reveal the status later.
  void finish(auto& reactor, const grpc::Status& status) {
    record(status);
    reactor.Finish(status);
  }
  /// The reactor of a unary call that needs none of its own. Get it before another thread can
  /// finish the call.
  grpc::ServerUnaryReactor* unary_reactor();
  /// Makes a graceful shutdown wait for finish(). unary_reactor() does this too.
  void delay_shutdown();
  /// Finishes unary_reactor().
  void finish(const grpc::Status& status) { finish(*unary_reactor(), status); }

 private:
  friend ClientCall& counted(grpc::CallbackServerContext*, const google::protobuf::Message*);

  void open(bool is_stream);
  void record(const grpc::Status& status);
  void uncount_as_served();

  ClientCalls& all_;
  std::size_t least_ = 16 << 10;  // for what gRPC keeps of any call, and for the request
  std::string connection_;
  member::ClientConnection client_ = {.remote = true};
  Admission::Holding held_;
  bool over_network_ = false;
  bool is_stream_ = false;
  bool past_limit_ = false;  // or from an unknown address, so every `hold` fails
  bool refused_ = false;
  bool delays_shutdown_ = false;
  bool counts_as_served_ = true;
  grpc::ServerUnaryReactor* unary_reactor_ = nullptr;

  std::string_view method_;
  const GrpcMetrics::Method* series_ = nullptr;
  Clock::time_point started_;
  Clock::time_point finished_;
  grpc::StatusCode code_ = grpc::StatusCode::INTERNAL;  // stays if gRPC cannot parse the request
};

/// Returns a factory that calls ClientCall::start() for each call to etcd's API.
std::unique_ptr<grpc::experimental::ServerInterceptorFactoryInterface> make_call_starter();

/// Ends a stream. After this code etcd's clients come again, and go on from where they were.
inline grpc::Status no_room_for_stream() {
  return {grpc::StatusCode::UNAVAILABLE, "etcdserver: too many requests"};
}

/// The call, which holds its request from now on. All that leads to the member takes a ClientCall,
/// so no service can forget this.
/// The request is null where the client sends a stream of them.
ClientCall& counted(grpc::CallbackServerContext* context, const google::protobuf::Message* request);

}  // namespace raft::service
