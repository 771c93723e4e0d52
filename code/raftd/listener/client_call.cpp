#include "raftd/listener/client_call.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <openssl/crypto.h>
#include <openssl/rand.h>

#include <array>
#include <chrono>
#include <utility>

#include "raft/core/ensure.h"
#include "raftd/base/log_line.h"
#include "raftd/store/error.h"
#include "raftd/tls/tls_relay.h"

namespace raft::service {
namespace {

RpcType rpc_type_of(const grpc::experimental::ServerRpcInfo& info) {
  using Type = grpc::experimental::ServerRpcInfo::Type;
  if (info.type() == Type::UNARY) return RpcType::unary;
  if (info.type() == Type::SERVER_STREAMING) return RpcType::server_stream;
  return info.type() == Type::BIDI_STREAMING ? RpcType::bidi_stream : RpcType::client_stream;
}

// gRPC, like the relay, names an IPv4-mapped address as IPv4.
bool is_loopback_peer(std::string_view name) {
  return name.starts_with("ipv4:127.") || name.starts_with("ipv6:%5B::1%5D:");
}

bool is_from_gateway(const grpc::CallbackServerContext& call) {
  const auto sent = call.client_metadata().find(gateway_secret_key);
  const std::string& secret = gateway_secret();
  return sent != call.client_metadata().end() && sent->second.size() == secret.size() &&
         CRYPTO_memcmp(sent->second.data(), secret.data(), secret.size()) == 0;
}

// Only an interceptor's factory learns the method of every call. This one creates no interceptor,
// because gRPC would then pass each operation through its completion queue a second time.
class CallStarter final : public grpc::experimental::ServerInterceptorFactoryInterface {
  grpc::experimental::Interceptor* CreateServerInterceptor(
      grpc::experimental::ServerRpcInfo* info) override {
    // An unknown method, whose name the client chooses, has no ClientCall.
    auto* const call = dynamic_cast<ClientCall*>(info->server_context());
    if (call == nullptr) return nullptr;
    const std::string_view method = info->method();
    // gRPC's health and reflection services do not use ClientCall::finish().
    if (!method.starts_with("/grpc.")) call->start(method, rpc_type_of(*info));
    return nullptr;
  }
};

}  // namespace

const std::string& gateway_secret() {
  static const std::string secret = [] {
    std::array<unsigned char, 16> random = {};
    ensure(RAND_bytes(random.data(), random.size()) == 1, "a random device");
    return fmt::format("{:02x}", fmt::join(random, ""));
  }();
  return secret;
}

std::unique_ptr<grpc::experimental::ServerInterceptorFactoryInterface> make_call_starter() {
  return std::make_unique<CallStarter>();
}

void ClientCalls::set_over_limit(const std::string& connection, bool over_limit) {
  const Clock::time_point now = Clock::now();
  const std::lock_guard lock(mutex_);
  if (now >= next_sweep_) {
    // The acceptor has closed these long ago.
    std::erase_if(over_limit_,
                  [&](const auto& one) { return now - one.second > std::chrono::minutes(1); });
    next_sweep_ = now + std::chrono::seconds(1);
  }
  if (over_limit) {
    over_limit_[connection] = now;
  } else {
    over_limit_.erase(connection);
  }
}

void ClientCalls::add_counts(CallsOfConnections& sample) {
  const std::lock_guard lock(mutex_);
  for (const auto& [connection, open] : open_) sample[connection].in_service = open.calls;
  for (const auto& [connection, calls] : canceled_) sample[connection].canceled_in_service = calls;
  canceled_.clear();
}

grpc::CallbackServerContext* ClientCalls::NewCallbackServerContext() {
  return new ClientCall(*this);
}

void ClientCalls::Release(grpc::CallbackServerContext* context) {
  delete dynamic_cast<ClientCall*>(context);  // that of an unknown method is gRPC's own
}

void ClientCall::start(std::string_view method, RpcType type) {
  method_ = method;
  if (all_.metrics_ == nullptr) return;
  series_ = &all_.metrics_->method(method, type);
  series_->started();
  finished_ = started_ = Clock::now();
}

void ClientCall::count_received(std::size_t bytes) const {
  if (series_ != nullptr) all_.metrics_->received(bytes);
}

void ClientCall::count_sent(std::size_t bytes) const {
  if (series_ != nullptr) all_.metrics_->sent(bytes);
}

grpc::ServerUnaryReactor* ClientCall::unary_reactor() {
  if (unary_reactor_ == nullptr) unary_reactor_ = DefaultReactor();
  delay_shutdown();
  return unary_reactor_;
}

void ClientCall::delay_shutdown() {
  if (!std::exchange(delays_shutdown_, true)) ++all_.unfinished_;
}

void ClientCall::uncount_as_served() {
  if (std::exchange(counts_as_served_, false)) --all_.being_served_;
}

// This often runs on the member's thread, so the destructor updates the shared series.
void ClientCall::record(const grpc::Status& status) {
  code_ = status.error_code();
  uncount_as_served();
  if (delays_shutdown_) --all_.unfinished_;
  if (series_ != nullptr) finished_ = Clock::now();
  if (status.ok()) return;
  // Some clients, such as Patroni, replace the message with their own.
  if (status.error_message() == store::describe(store::Error::anonymous_remote_client).text) {
    all_.anonymous_warning_.log(
        fmt::format("refused a call on connection {}: {}", connection_, status.error_message()));
  }
  if (!log_enabled(Gravity::debug)) return;
  const auto relayed = relayed_client(peer());
  log_line(Gravity::debug, fmt::format("request {} from {} failed with {}: {}", method_,
                                       relayed ? relayed->name : peer(),
                                       grpc_code_names.at(static_cast<std::size_t>(code_)),
                                       status.error_message()));
}

ClientCall::~ClientCall() {
  uncount_as_served();
  if (series_ != nullptr) series_->handled(static_cast<std::size_t>(code_), finished_ - started_);
  if (connection_.empty()) return;
  const bool canceled = over_network_ && IsCancelled();
  const std::lock_guard lock(all_.mutex_);
  all_.admission_.resize(connection_, held_, 0);
  if (canceled) ++all_.canceled_[connection_];
  const auto open = all_.open_.find(connection_);
  if (is_stream_) --open->second.streams;
  if (--open->second.calls == 0) all_.open_.erase(open);
}

void ClientCall::open(bool is_stream) {
  connection_ = peer();
  const auto relayed = relayed_client(connection_);
  if (relayed) connection_ = relayed->name;
  // gRPC can still be reading the requests of a relay that has closed.
  const bool disconnected = is_relay(connection_);
  over_network_ = disconnected || connection_.starts_with("ipv");
  const bool unknown = !over_network_ && !is_from_gateway(*this);
  if (unknown) {
    all_.address_warning_.log(fmt::format(
        "rejected a call from '{}', which is not a TCP address or the HTTP gateway. Check that "
        "raftd supports this version of gRPC",
        connection_));
  } else if (over_network_) {
    client_ = {.remote = !is_loopback_peer(connection_),
               .has_certificate = relayed && relayed->has_certificate};
  } else {
    client_ = {.remote = !client_metadata().contains(gateway_loopback_key),
               .has_certificate = client_metadata().contains(gateway_certificate_key)};
    uncount_as_served();
    const auto named = client_metadata().find(gateway_connection_key);
    if (named != client_metadata().end()) {
      connection_.append(":").append(named->second.data(), named->second.size());
    }
  }
  is_stream_ = is_stream;
  ClientCalls::OpenCalls now;
  {
    const std::lock_guard lock(all_.mutex_);
    ClientCalls::OpenCalls& open = all_.open_[connection_];
    ++open.calls;
    if (is_stream) ++open.streams;
    now = open;
    past_limit_ = disconnected || unknown || all_.over_limit_.contains(connection_);
  }
  if (is_stream && now.streams > ClientCalls::max_streams) {
    past_limit_ = true;
    all_.stream_warning_.log(fmt::format(
        "rejected a stream: connection {} has reached the limit of {} streams. Share a stream "
        "between watches, or use more connections",
        connection_, ClientCalls::max_streams));
  }
  if (over_network_ && now.calls == all_.max_calls_) {
    all_.call_warning_.log(fmt::format(
        "connection {} has reached the limit of {} concurrent calls, so further calls wait in the "
        "client. Raise --max-concurrent-streams",
        connection_, all_.max_calls_));
  }
}

bool ClientCall::hold(std::size_t bytes) {
  if (connection_.empty()) open(false);
  if (past_limit_) {
    refused_ = true;
    return false;
  }
  {
    const std::lock_guard lock(all_.mutex_);
    refused_ = !all_.admission_.resize(connection_, held_, least_ + bytes);
  }
  if (refused_) {
    all_.memory_warning_.log(fmt::format(
        "rejected a call that needs {} bytes: connection {} has reached its share of the memory "
        "for client calls. Check for clients that do not read their responses",
        least_ + bytes, connection_));
  }
  return !refused_;
}

ClientCall& counted(grpc::CallbackServerContext* context,
                    const google::protobuf::Message* request) {
  auto& call = dynamic_cast<ClientCall&>(*context);
  if (call.connection_.empty()) call.open(request == nullptr);
  if (request != nullptr) call.least_ += copies_of_a_message * request->SpaceUsedLong();
  if (request != nullptr && call.series_ != nullptr) call.count_received(request->ByteSizeLong());
  call.hold(0);
  return call;
}

}  // namespace raft::service
