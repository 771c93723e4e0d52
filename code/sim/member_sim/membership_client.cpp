#include "sim/member_sim/membership_client.h"

#include <utility>
#include <variant>

namespace raft::member_sim {
namespace {

// The longest delay of a message, plus the request timeout at the leader.
constexpr Millis max_change_lifetime{9000};

}  // namespace

std::string MembershipClient::new_url() {
  return fmt::format("http://member-{}:2380", ++last_url_);
}

void MembershipClient::send(Host& host, const member::MemberChange& change, Done done,
                            CallOptions options) {
  ++in_flight_;
  committed_.ledger().requested(change);
  const Host* const leader = world_.cluster.leader();
  const bool of_leader = leader != nullptr && leader->id == change.member.id;
  const auto check = [=, this, done = std::move(done)](const Call& call,
                                                       const member::Response& response) {
    --in_flight_;
    // The change may have committed in this very turn.
    if (call.host->member) committed_.observe(*call.host);
    std::optional<std::uint64_t> id;
    if (response.result) {
      id = std::get<MemberId>(*response.result).value;
      committed_.ledger().acknowledged(change, world_.now());
      count_success(change.kind, of_leader);
    } else if (const store::Error error = response.result.error(); is_ambiguous(error)) {
      quiet_from_ = world_.now() + max_change_lifetime;
    } else {
      if (error == store::Error::unhealthy) world_.count("changes rejected as unhealthy");
      if (error == store::Error::learner_not_ready) world_.count("promotions rejected");
      if (error == store::Error::member_exists) world_.count("additions without a free slot");
      committed_.ledger().rejected(change, error, world_.now());
    }
    if (done) done(id);
  };
  world_.clients.send(host, member::MemberChangeRequest{change}, check, std::move(options));
}

void MembershipClient::count_success(member::MemberChange::Kind kind, bool of_leader) {
  using enum member::MemberChange::Kind;
  if (kind == add) world_.count("members added");
  if (kind == promote) world_.count("members promoted");
  if (kind == remove) world_.count("members removed");
  if (kind == remove && of_leader) world_.count("leaders removed");
}

}  // namespace raft::member_sim
