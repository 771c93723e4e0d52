#include "raftd/commands/endpoint.h"

#include <CLI/CLI.hpp>

#include "raftd/base/addresses.h"
#include "raftd/commands/channel.h"
#include "raftd/tls/tls_context.h"

namespace raft::service {

void add_endpoint(CLI::App& command, Endpoint& endpoint) {
  command.add_option("--endpoint,--endpoints", endpoint.url, "Client URL of a member")
      ->type_name("ADDRESS")
      ->capture_default_str();
  const auto file = [&](const char* name, std::string& value, const char* help) {
    return command.add_option(name, value, help)->type_name("FILE");
  };
  file("--cacert", endpoint.tls.trusted, "CA certificate that verifies the member");
  CLI::Option* const shown = file("--cert", endpoint.tls.certificate, "Client certificate");
  CLI::Option* const key = file("--key", endpoint.tls.key, "Private key of the client certificate");
  shown->needs(key);
  key->needs(shown);
}

std::expected<std::shared_ptr<grpc::Channel>, std::string> channel_to(const Endpoint& endpoint) {
  const std::string& url = endpoint.url;
  if (url.contains(',')) {
    return std::unexpected("--endpoint has several URLs; name exactly one member");
  }
  const auto address = host_and_port(url.find("://") == url.npos ? "http://" + url : url);
  if (!address) return std::unexpected(address.error());
  if (url.starts_with("https://") && endpoint.tls.trusted.empty()) {
    return std::unexpected("TLS requires --cacert, the CA certificate that verifies the member");
  }
  // gRPC aborts on some invalid files, and ignores others.
  if (auto valid = check_loadable(endpoint.tls); !valid) return std::unexpected(valid.error());
  return channel_to(*address, endpoint.tls);
}

}  // namespace raft::service
