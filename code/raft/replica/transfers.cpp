#include "raft/replica/transfers.h"

#include <string>
#include <utility>

namespace raft::net {

void Transfers::serve(RequestId id) {
  const Request& request = pending_.find(id)->request;
  const bool has_target = request.kind == Request::Kind::transfer_to;
  if (is_done(request, replica_.id())) return pending_.finish(id, "");
  constexpr const char* in_progress = "the leadership is still being transferred";
  if (replica_.transferring()) return pending_.retry(id, in_progress, Cause::timed_out);

  // Each transfer that fails pauses the commands, so a request gets only one.
  const std::uint64_t timeout = replica_.timing().election_timeout_min;
  const std::uint64_t elapsed = replica_.now - started_.tick;
  const bool is_repeat = started_.term == replica_.term() && started_.member == request.member &&
                         elapsed < 2 * timeout;
  if (is_repeat && elapsed >= timeout) {
    return pending_.finish(
        id, unknown_outcome(Cause::not_ready, "no replica took over within an election timeout"));
  }
  if (!is_repeat) {
    if (auto error = check(request)) return pending_.finish(id, std::unexpected(*std::move(error)));
    started_ = {replica_.term(), request.member, replica_.now};
    // Idle followers reply to this at once, and the search for a successor waits for a reply.
    if (!has_target) replica_.append_no_op();
  }
  if (has_target) {
    replica_.transfer_leadership(slot_of(request.member));
  } else {
    successor_.start();
  }
  pending_.retry(id, in_progress, Cause::timed_out);
}

std::optional<Error> Transfers::check(const Request& request) const {
  const Configuration& members = replica_.configuration();
  if (request.kind == Request::Kind::transfer_from) {
    if (members.voters.size() > 1) return std::nullopt;
    return rejection(Cause::invalid, "the leader is the only member").error();
  }
  const std::string name = "replica " + std::to_string(request.member);
  if (!to_members(members.roster, members.voters).contains(request.member)) {
    return rejection(Cause::invalid, name + " is not a member").error();
  }
  if (replica_.is_connected(request.member) && !progress_.is_silent(request.member)) {
    return std::nullopt;
  }
  return rejection(Cause::not_ready, name + " does not respond to the leader").error();
}

}  // namespace raft::net
