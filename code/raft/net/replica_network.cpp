#include "raft/net/replica_network.h"

#include <cstdint>
#include <string_view>
#include <utility>

#include "raft/directory/replica_files.h"
#include "raft/net/replica_hello.h"
#include "raft/net/replica_options.h"

namespace raft::net {

ReplicaNetwork::ReplicaNetwork(const ReplicaOptions& options, Configuration initial, ReplicaTls tls,
                               EventLoop& loop, ReplicaCore& core, Log log)
    : options_(options),
      initial_(std::move(initial)),
      tls_(std::move(tls)),
      core_(core),
      log_(std::move(log)),
      transport_(loop,
                 {.cluster = owner_of(options).cluster,
                  .self = options.id,
                  .versions = {coordination::numbers_version, coordination::starts_version},
                  .tls = tls_.provider()},
                 handlers()) {
  transport_.set_hello_payload(hello_payload(initial_, options.members.at(options.id)));
}

std::expected<void, std::string> ReplicaNetwork::listen(const std::vector<Address>& ips) {
  const auto port = transport_.listen(ips);
  if (port) return {};
  return std::unexpected("cannot listen on " + listen_address_of(options_) + ": " + port.error());
}

PeerTransport::Handlers ReplicaNetwork::handlers() {
  PeerTransport::Handlers handlers;
  handlers.on_hello = [this](const Inbound& inbound) { return admit(inbound); };
  handlers.on_frame = [this](const Inbound& inbound, std::string_view frame) {
    if (core_.receive(inbound.hello.sender, frame)) return;
    log_("closing the connection from " + inbound.remote_address + ": malformed frame");
    transport_.close(inbound.id);
  };
  handlers.on_partial_frame = [this](const Inbound& inbound) {
    core_.receiving(inbound.hello.sender);
  };
  handlers.make_announcement = [this](ReplicaId peer, std::uint32_t version) {
    return encode(core_.announcement_for(peer), version);
  };
  handlers.on_connected = [this](ReplicaId peer, std::uint32_t version) {
    core_.connected(peer, version);
    if (logged_failures_.erase(peer) > 0) log_("connected to replica " + std::to_string(peer));
  };
  handlers.on_outbound_failure = [this](ReplicaId peer, const Failure& failure) {
    core_.disconnected(peer, failure.reason);
    if (core_.stopped()) return;
    if (std::exchange(logged_failures_[peer], failure.reason) == failure.reason) return;
    log_("cannot reach replica " + std::to_string(peer) + ": " + failure.reason);
  };
  return handlers;
}

std::expected<Access, std::string> ReplicaNetwork::admit(const Inbound& inbound) {
  const auto peer = read_hello(inbound, owner_of(options_), initial_);
  if (!peer) return std::unexpected(peer.error());
  const auto admitted = core_.admit(*peer);
  if (!admitted) return std::unexpected(admitted.error());
  return Access::member;
}

void ReplicaNetwork::tick() {
  for (const ReplicaId peer : transport_.congested_peers()) core_.sending(peer);
  for (std::string& message : tls_.poll()) log_(std::move(message));
}

void ReplicaNetwork::send(ReplicaCore::Outputs& out) {
  if (const auto peers = std::exchange(out.peers, std::nullopt)) {
    transport_.set_peers(*peers);
    for (const auto& [id, addresses] : *peers) {
      if (!transport_.connected(id)) core_.disconnected(id);
    }
  }
  if (std::exchange(out.announce, false)) transport_.update_announcements();
  for (auto& [peer, frame] : out.frames) transport_.send(peer, std::exchange(frame, {}));
  for (auto& [peer, frame] : out.responses)
    transport_.send_reliably(peer, std::exchange(frame, {}));
  out.frames.clear();
  out.responses.clear();
  transport_.flush();
}

}  // namespace raft::net
