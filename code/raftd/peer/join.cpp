#include "raftd/peer/join.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <chrono>
#include <cstdint>
#include <future>
#include <random>
#include <thread>
#include <utility>

#include "analysis/text/readable.h"
#include "raft/core/roster.h"
#include "raft/transport/event_loop.h"
#include "raft/transport/peer_transport.h"
#include "raftd/peer/peer_access.h"
#include "raftd/peer/peer_protocol.h"
#include "raftd/peer/peer_tls.h"

namespace raft::service {
namespace {

// The cluster may have to elect a leader first.
constexpr std::chrono::seconds join_retry_period{5};
constexpr std::chrono::seconds join_attempt_timeout{7};
constexpr std::chrono::milliseconds join_retry_pause{200};

using JoinAttempt = std::expected<JoinResponse, net::Failure>;

JoinAttempt request_join(const std::vector<std::string>& addresses, const JoinRequest& request,
                         const net::TlsProvider& tls) {
  std::promise<JoinAttempt> promise;
  std::future<JoinAttempt> outcome = promise.get_future();
  bool finished = false;
  const auto finish = [&](JoinAttempt attempt) {
    if (!std::exchange(finished, true)) promise.set_value(std::move(attempt));
  };
  net::PeerTransport::Handlers handlers;
  handlers.on_reply = [&](std::uint64_t, std::string_view frame) {
    finish(decode_join_response(frame).value_or(JoinResponse{.error = "malformed response"}));
  };
  handlers.on_outbound_failure = [&](std::uint64_t, const net::Failure& failure) {
    finish(std::unexpected(failure));
  };
  net::EventLoop loop;
  net::PeerTransport transport(loop, {.tls = tls}, std::move(handlers));
  transport.set_hello_payload(encode_greeting(request));
  transport.set_peers({{0, addresses}});  // the IDs are not known yet
  loop.start({});
  const bool in_time = outcome.wait_for(join_attempt_timeout) == std::future_status::ready;
  loop.stop();
  return in_time ? outcome.get() : std::unexpected(net::Failure{.reason = "no response"});
}

std::expected<Identity, std::string> joined_identity(const JoinResponse& response) {
  if (const auto roster = decode_roster(response.roster)) {
    const AddressBook book(response.cluster, *roster);
    if (const AddressBook::Entry* const self = book.find(response.member)) {
      return Identity{.book = book, .me = self->seat, .founder = false};
    }
  }
  return std::unexpected("the response to the join request is invalid; try again");
}

std::string join_advice(const std::string& error, bool is_from_member,
                        const AddressBook::Entry& self) {
  if (!is_from_member) {
    return "Check that --initial-cluster has a running member's peer URL, and check the peer TLS "
           "options if you use them.";
  }
  if (error.ends_with(not_added)) {
    return fmt::format("Add it first: etcdctl member add {} --peer-urls={}", self.name,
                       fmt::join(self.peer_urls, ","));
  }
  if (error.ends_with(wrong_peer_certificate)) return "Check --peer-cert-file.";
  return "Check the cluster with etcdctl endpoint health, then start this member again.";
}

std::expected<Identity, std::string> join_cluster(const AddressBook& configured,
                                                  const AddressBook::Entry& self,
                                                  const TlsFiles& files,
                                                  const net::TlsProvider& tls) {
  std::string error = "--initial-cluster names no other member";
  bool error_is_from_member = false;
  const auto deadline = std::chrono::steady_clock::now() + join_retry_period;
  while (std::chrono::steady_clock::now() < deadline && configured.members().size() > 1) {
    for (const AddressBook::Entry& peer : configured.members()) {
      if (peer.seat == self.seat) continue;
      const JoinAttempt attempt =
          request_join(dial_addresses(peer.peer_urls, files), JoinRequest{self}, tls);
      if (attempt && attempt->error.empty()) return joined_identity(*attempt);
      const std::string& url = peer.peer_urls.front();
      if (!attempt && attempt.error().kind == net::Failure::Kind::http2) {
        return std::unexpected(fmt::format(
            "{} uses HTTP/2, so it is probably a client port. Put the member's peer URL in "
            "--initial-cluster.",
            url));
      }
      // A member's own answer tells more than the failure to reach another one.
      const bool responded = attempt || attempt.error().kind == net::Failure::Kind::rejected;
      if (error_is_from_member && !responded) continue;
      error_is_from_member = responded;
      error = url + ": " + readable(attempt ? attempt->error : attempt.error().reason);
      if (attempt && attempt->permanent) return std::unexpected(error);
    }
    std::this_thread::sleep_for(join_retry_pause);
  }
  return std::unexpected(fmt::format("{} cannot join the cluster: {}\n{}", self.name, error,
                                     join_advice(error, error_is_from_member, self)));
}

}  // namespace

std::expected<Identity, std::string> load_or_join(const Identity& configured,
                                                  const std::vector<std::string>& client_urls,
                                                  const TlsFiles& tls, storage::FileDisk& disk) {
  auto stored = read_identity(disk);
  if (!stored) return std::unexpected(stored.error());
  if (*stored) {
    const std::string& owner = (*stored)->mine().name;
    if (owner == configured.mine().name) return **std::move(stored);
    return std::unexpected(
        fmt::format("this data directory belongs to member '{0}', not '{1}'.\nCorrect --name, or "
                    "give '{1}' its own directory with --data-dir.",
                    owner, configured.mine().name));
  }
  std::expected<Identity, std::string> identity = configured;
  if (!configured.founder) {
    const auto provider = make_peer_tls(tls);
    if (!provider) return std::unexpected(provider.error());
    AddressBook::Entry self = configured.mine();
    self.client_urls = client_urls;
    std::random_device device;
    self.first_start = std::uint64_t{device()} << 32 | device();
    identity = join_cluster(configured.book, self, tls, *provider);
  }
  if (!identity) return identity;
  const auto written = write_identity(*identity, disk);
  if (!written) return std::unexpected(written.error());
  return identity;
}

}  // namespace raft::service
