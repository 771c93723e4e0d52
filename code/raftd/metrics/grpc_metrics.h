#pragma once
/// @file
/// The number, outcome, latency and size of client calls. JSON requests count too, because the
/// gateway turns them into calls.

#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <string>
#include <string_view>

#include "raftd/metrics/families.h"

namespace raft::service {

/// The values of the label `grpc_code`, indexed by gRPC's status codes.
inline constexpr std::array<const char*, 17> grpc_code_names = {
    "OK",       "Canceled",       "Unknown",          "InvalidArgument",   "DeadlineExceeded",
    "NotFound", "AlreadyExists",  "PermissionDenied", "ResourceExhausted", "FailedPrecondition",
    "Aborted",  "OutOfRange",     "Unimplemented",    "Internal",          "Unavailable",
    "DataLoss", "Unauthenticated"};

enum class RpcType : std::uint8_t { unary, client_stream, server_stream, bidi_stream };

/// Thread-safe.
class GrpcMetrics {
 public:
  /// The series of one method.
  class Method {
   public:
    void started() const { started_->Increment(); }
    /// @param code  a gRPC status code
    void handled(std::size_t code, std::chrono::nanoseconds duration) const;

   private:
    friend class GrpcMetrics;

    prometheus::Counter* started_ = nullptr;
    std::array<prometheus::Counter*, grpc_code_names.size()> handled_ = {};
    prometheus::Histogram* latency_ = nullptr;  // only for unary methods
  };

  explicit GrpcMetrics(prometheus::Registry& registry);

  /// Creates the method's series at the first call, and never removes them.
  /// @param path  "/SERVICE/METHOD" of a registered method, never a name that a client chose
  const Method& method(std::string_view path, RpcType type);
  void received(std::size_t bytes) { received_bytes_.Increment(static_cast<double>(bytes)); }
  void sent(std::size_t bytes) { sent_bytes_.Increment(static_cast<double>(bytes)); }

 private:
  Method add_method(std::string_view path, RpcType type);

  CounterFamily& started_;
  CounterFamily& handled_;
  HistogramFamily& latency_;
  prometheus::Counter& received_bytes_;
  prometheus::Counter& sent_bytes_;
  std::mutex mutex_;  // guards methods_
  std::map<std::string, Method, std::less<>> methods_;
};

}  // namespace raft::service
