#include "raftd/peer/peer_tls.h"

#include <utility>

#include "raftd/tls/tls_policy.h"

namespace raft::service {

std::expected<net::TlsProvider, std::string> make_peer_tls(const TlsFiles& files) {
  if (!files.used()) return net::TlsProvider{};
  TlsFiles mutual = files;
  mutual.both_sides = !files.self_signed && !files.trusted.empty();
  auto policy = TlsPolicy::shared(mutual, TlsSide::peer);
  if (!policy) return std::unexpected(policy.error());
  return net::TlsProvider([shared = *std::move(policy)] { return shared->context(); });
}

}  // namespace raft::service
