#pragma once
/// @file
/// What can be asked of a member over HTTP: etcd's interface in JSON, and a few pages about the
/// member itself. For what has no gRPC at hand: curl, scripts, load balancers, Prometheus.

#include <expected>
#include <memory>
#include <string>
#include <vector>

#include "raftd/http/json_gateway.h"
#include "raftd/http/metrics.h"
#include "raftd/runtime/runtime.h"

namespace raft::service {

class HttpInterface {
 public:
  /// @param channel  to where the calls of clients are answered
  /// @param runtime  outlives this
  /// @param insecure  see member::ClientConnection
  /// @return or why it cannot listen, and what to do about it
  static std::expected<std::unique_ptr<HttpInterface>, std::string> open(
      const std::vector<std::string>& addresses, const TlsFiles& tls,
      std::shared_ptr<grpc::Channel> channel, Runtime& runtime, const HttpLimits& limits,
      bool insecure);

  /// Also serves everything on these addresses, which have other TLS files.
  /// @return or why it cannot listen, and the remedy
  std::expected<void, std::string> listen(const std::vector<std::string>& addresses,
                                          const TlsFiles& tls, const HttpLimits& limits);
  /// Also serves the metrics and the health checks, and nothing else, on these addresses.
  /// @return or why it cannot listen, and the remedy
  std::expected<void, std::string> listen_for_monitoring(const std::vector<std::string>& addresses,
                                                         const TlsFiles& tls);

  /// See `HttpListener::handoff`.
  HttpHandoff handoff(const TlsFiles& tls) { return listener_->handoff(tls); }
  /// These three do what `HttpListener`'s do, for all addresses.
  void stop_accepting();
  bool has_requests();
  bool owes_responses();

 private:
  HttpInterface(std::shared_ptr<grpc::Channel> channel, Runtime& runtime, bool insecure)
      : gateway_(std::move(channel)), runtime_(runtime), metrics_(runtime), insecure_(insecure) {}
  void answer(const HttpRequest& request, const std::shared_ptr<HttpAnswer>& answer);
  member::RequestContext context_of(const HttpRequest& request);
  /// Returns false, without responding, unless the request is for the metrics or a health check.
  bool serve_monitoring(const HttpRequest& request, const std::shared_ptr<HttpAnswer>& answer);

  JsonGateway gateway_;
  Runtime& runtime_;
  MetricsPage metrics_;
  bool insecure_;
  // The listeners go first.
  std::vector<std::unique_ptr<HttpListener>> more_listeners_;
  std::unique_ptr<HttpListener> listener_;
};

}  // namespace raft::service
