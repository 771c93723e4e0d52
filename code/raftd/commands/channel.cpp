#include "raftd/commands/channel.h"

#include <grpcpp/create_channel.h>

#include "raftd/store/error.h"
#include "raftd/tls/credentials.h"

namespace raft::service {

std::shared_ptr<grpc::Channel> channel_to(const std::string& address, const TlsFiles& tls) {
  grpc::ChannelArguments arguments;
  arguments.SetInt(GRPC_ARG_INITIAL_RECONNECT_BACKOFF_MS, 100);
  arguments.SetInt(GRPC_ARG_MIN_RECONNECT_BACKOFF_MS, 1000);
  arguments.SetInt(GRPC_ARG_MAX_RECONNECT_BACKOFF_MS, 1000);
  // A machine that vanishes says no goodbye.
  arguments.SetInt(GRPC_ARG_KEEPALIVE_TIME_MS, 10'000);
  arguments.SetInt(GRPC_ARG_KEEPALIVE_TIMEOUT_MS, 5000);
  arguments.SetInt(GRPC_ARG_ENABLE_HTTP_PROXY, 0);
  // gRPC guesses how much may be under way from what was, and most of our messages are short. So it
  // comes to allow so little that each message must be answered with leave to send the next one.
  arguments.SetInt(GRPC_ARG_HTTP2_BDP_PROBE, 0);
  return grpc::CreateCustomChannel(address, channel_credentials(tls), arguments);
}

// What the system says of a connection stands behind what each layer of gRPC says of it.
std::string reason_of(const grpc::Status& status) {
  std::string reason = status.error_message();
  if (reason.empty()) return "connection closed";
  if (reason.starts_with(store::describe(store::Error::unfounded).text)) return reason;
  const std::size_t colon = reason.rfind(": ");
  if (status.error_code() != grpc::StatusCode::UNAVAILABLE || colon == reason.npos) return reason;
  return reason.substr(colon + 2);
}

}  // namespace raft::service
