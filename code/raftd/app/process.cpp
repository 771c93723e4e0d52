#include "raftd/app/process.h"

#include <grpcpp/health_check_service_interface.h>

#include <chrono>
#include <functional>
#include <thread>
#include <utility>
#include <vector>

#include "raftd/http/http_interface.h"
#include "raftd/listener/grpc_listener.h"
#include "raftd/listener/wildcard.h"
#include "raftd/metrics/metrics.h"
#include "raftd/rpc/absent_services.h"
#include "raftd/rpc/backend.h"
#include "raftd/rpc/reflection_service.h"
#include "raftd/rpc/services.h"
#include "raftd/runtime/runtime.h"
#include "raftd/shutdown/drain.h"

namespace raft::service {

class Process::Ports {
 public:
  Ports(Runtime& runtime, const Options& options)
      : backend_(runtime, options.certificate_users, options.insecure) {
    services_.push_back(make_kv_service(backend_, options.member.max_txn_ops));
    for (const auto make : {make_watch_service, make_lease_service, make_cluster_service,
                            make_maintenance_service, make_lock_service, make_election_service}) {
      services_.push_back(make(backend_));
    }
    services_.push_back(make_auth_service(backend_, options.member.logins.bcrypt_cost));
    services_.push_back(std::make_unique<ReflectionService>());
  }

  std::expected<void, std::string> open(const Options& options) {
    std::vector<grpc::Service*> services;
    for (const auto& service : services_) services.push_back(service.get());
    grpc::EnableDefaultHealthCheckService(true);
    Metrics* const metrics = backend_.runtime().metrics();
    auto for_clients = GrpcListener::start(
        {with_ipv6_wildcards(options.client_addresses), options.client_tls, options.limits,
         options.member.most_bytes_per_request, metrics != nullptr ? &metrics->grpc : nullptr,
         with_ipv6_wildcards(options.plaintext_client_addresses), options.http_has_own_tls_port},
        services, absent_);
    if (!for_clients) return std::unexpected(for_clients.error());
    client_server_ = *std::move(for_clients);
    const HttpLimits limits = http_limits_for_requests_of(options.member.most_bytes_per_request);
    auto over_http = HttpInterface::open(with_ipv6_wildcards(options.http_addresses),
                                         options.http_tls, client_server_->channel(),
                                         backend_.runtime(), limits, options.insecure);
    if (!over_http) return std::unexpected(over_http.error());
    over_http_ = *std::move(over_http);
    auto done =
        over_http_->listen(with_ipv6_wildcards(options.plaintext_http_addresses), {}, limits);
    if (!done) return done;
    done = over_http_->listen_for_monitoring(with_ipv6_wildcards(options.metrics_addresses), {});
    if (!done) return done;
    done = over_http_->listen_for_monitoring(with_ipv6_wildcards(options.metrics_tls_addresses),
                                             options.client_tls);
    if (!done) return done;
    client_server_->accept(over_http_->handoff(options.client_tls), over_http_->handoff({}));
    accepting_ = true;
    return {};
  }

  void drain() {
    if (accepting_) drain_clients(backend_, *client_server_, *over_http_);
  }

  // Ends whatever is under way. The member's thread is still needed for that.
  ~Ports() {
    over_http_.reset();
    client_server_.reset();
    backend_.runtime().query([](member::Member&) {});  // finished calls clean up on that thread
  }

 private:
  Backend backend_;
  std::vector<std::unique_ptr<grpc::Service>> services_;
  AbsentServices absent_;
  std::unique_ptr<GrpcListener> client_server_;
  std::unique_ptr<HttpInterface> over_http_;
  bool accepting_ = false;
};

Process::Process() = default;

std::expected<std::unique_ptr<Process>, std::string> Process::start(
    const Options& options, std::function<void(const Stopped&)> failed) {
  const MemberSettings& settings = options.member;
  std::unique_ptr<Process> process(new Process);
  auto runtime = Runtime::start(
      settings, with_ipv6_wildcards(options.peer_addresses),
      [report = std::move(failed)](const member::Failure& failure) {
        report({failure.reason, failure.permanent});
      },
      options.instrumented);
  if (!runtime) return std::unexpected(runtime.error());
  process->runtime_ = *std::move(runtime);
  process->ports_ = std::make_unique<Ports>(*process->runtime_, options);
  if (auto opened = process->ports_->open(options); !opened) {
    return std::unexpected(opened.error());
  }
  process->hand_over_within_ = settings.tick * settings.timing.election_timeout_min;
  return process;
}

Process::~Process() {
  if (!ports_) return;
  runtime_->post([](member::Member& member) { member.begin_shutdown(); });
  hand_over();
  // A member that has failed cannot finish its requests.
  runtime_->post([](member::Member& member) {
    if (member.failure()) member.stop_serving();
  });
  ports_->drain();
  ports_.reset();
  runtime_.reset();
}

// The others are ready to vote at once, so that this takes some milliseconds; if it fails, they
// find a new leader by themselves.
void Process::hand_over() {
  const auto resign = [](member::Member& member) {
    member.resign();
    const member::Status status = member.status();
    return status.leader == status.member && member.configuration().voters.size() > 1 &&
           !member.failure();
  };
  const Clock::time_point until = Clock::now() + hand_over_within_;
  while (runtime_->query(resign) && Clock::now() < until) {
    std::this_thread::sleep_for(std::chrono::milliseconds(5));
  }
}

}  // namespace raft::service
