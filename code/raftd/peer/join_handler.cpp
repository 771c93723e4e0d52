#include "raftd/peer/join_handler.h"

#include <algorithm>
#include <utility>

#include "raftd/peer/peer_access.h"

namespace raft::service {
namespace {

JoinResponse join_failure(store::Error error) {
  if (error != store::Error::member_exists) return {.error = std::string(describe(error).text)};
  return {.error =
              "this member has started before, and the others rely on the data that it stored. "
              "Remove it from the cluster and add a new member",
          .permanent = true};
}

}  // namespace

std::expected<void, std::string> JoinHandler::start(const net::Inbound& connection,
                                                    const JoinRequest& request) {
  if (!certificate_covers(connection, request.member.peer_urls)) {
    return std::unexpected(wrong_peer_certificate);
  }
  if (find_added(request.member) == nullptr) return std::unexpected(not_added);
  joins_->emplace(connection.id, Join{request.member});
  // Catch up first. Otherwise the URLs could still belong to a member that has been replaced.
  submit(connection.id,
         member::InspectRequest{.privilege = member::Privilege::anyone, .linearizable = true},
         &JoinHandler::record_start);
  return {};
}

void JoinHandler::cancel(net::ConnectionId connection) {
  if (const auto join = joins_->extract(connection)) self_.cancel(join.mapped().request);
}

const member::AddressBook::Entry* JoinHandler::find_added(
    const member::AddressBook::Entry& joiner) const {
  const auto& members = self_.book().members();
  const auto found = std::ranges::find_if(members, [&](const member::AddressBook::Entry& entry) {
    return entry.peer_urls == joiner.peer_urls && !self_.was_removed(entry);
  });
  return found == members.end() ? nullptr : &*found;
}

void JoinHandler::submit(net::ConnectionId connection, member::Request request, Step next) {
  const auto done = [this, connection, next,
                     weak = std::weak_ptr(joins_)](const member::Response& response) {
    const auto joins = weak.lock();
    if (!joins || !joins->contains(connection)) return;
    if (!response.result) return respond(connection, join_failure(response.result.error()));
    (this->*next)(connection);
  };
  joins_->at(connection).request =
      self_.submit(std::move(request), {.credentials = member::Internal{}}, done);
}

void JoinHandler::record_start(net::ConnectionId connection) {
  member::AddressBook::Entry& joiner = joins_->at(connection).member;
  const member::AddressBook::Entry* const added = find_added(joiner);
  if (added == nullptr) return respond(connection, {.error = not_added});
  joiner.id = added->id;
  member::MemberChange change{.kind = member::MemberChange::Kind::start, .member = *added};
  change.member.name = joiner.name;
  change.member.client_urls = joiner.client_urls;
  change.member.first_start = joiner.first_start;
  submit(connection, member::MemberChangeRequest{std::move(change)}, &JoinHandler::send_identity);
}

void JoinHandler::send_identity(net::ConnectionId connection) {
  respond(connection, {.cluster = self_.book().cluster(),
                       .member = joins_->at(connection).member.id,
                       .roster = encode(self_.book().roster())});
}

void JoinHandler::respond(net::ConnectionId connection, const JoinResponse& response) {
  joins_->erase(connection);
  transport_.reply(connection, encode_join_response(response));
  transport_.flush();
}

}  // namespace raft::service
