#include "raftd/tls/tls_options.h"

#include "raftd/base/addresses.h"

namespace raft::service {
namespace {

void sign_itself(TlsFiles& files, const std::string& path) {
  if (files.used()) return;
  files.certificate = path + ".crt";
  files.key = path + ".key";
  files.self_signed = true;
}

}  // namespace

std::expected<void, std::string> settle(TlsOptions& options, const std::string& directory) {
  TlsFiles& clients = options.clients;
  TlsFiles& peers = options.peers;
  clients.allowed_names = split_at_commas(options.client_names);
  clients.allowed_hosts = split_at_commas(options.client_hosts);
  peers.allowed_names = split_at_commas(options.peer_names);
  peers.allowed_hosts = split_at_commas(options.peer_hosts);
  options.certificate_users = clients.both_sides;
  // As in etcd: who says whom he trusts does not let in others.
  clients.both_sides = clients.both_sides || !clients.trusted.empty();
  peers.both_sides = peers.used();
  if (options.self_signed_for_clients) sign_itself(clients, directory + "/certs/clients");
  if (options.self_signed_for_peers) sign_itself(peers, directory + "/certs/peers");
  if (auto limited = limit_tls(options.versions); !limited) return limited;
  if (auto sound = check(clients); !sound) return sound;
  return check(peers);
}

}  // namespace raft::service
