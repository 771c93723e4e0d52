// The public interface of raft::net in release 4a6eadc0, and the ways to use its errors as values.

#include <chrono>
#include <cstdint>
#include <expected>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "check.h"
#include "declarations.h"
#include "raft/net/replica.h"

using namespace raft::net;
using std::chrono::milliseconds;

ALIAS(Result, std::expected<std::string, Error>);
AGGREGATE(ReplicaOptions, FIELD(id, ReplicaId), FIELD(members, Members),
          FIELD(directory, std::string), FIELD(join, bool), FIELD(cluster_name, std::string),
          FIELD(listen_address, std::string), FIELD(tls, std::optional<TlsCertificates>),
          FIELD(heartbeat_interval, milliseconds), FIELD(election_timeout, milliseconds),
          FIELD(request_timeout, milliseconds), FIELD(membership_timeout, milliseconds),
          FIELD(entries_per_snapshot, std::uint64_t),
          FIELD(log, std::function<void(std::string_view)>));
AGGREGATE(ReplicaStatus, FIELD(leader, std::optional<ReplicaId>), FIELD(term, std::uint64_t),
          FIELD(applied_index, std::uint64_t), FIELD(members, Members),
          FIELD(stopped, std::optional<std::string>));

FUNCTION(Replica::start, std::expected<std::unique_ptr<Replica>, std::string>(const ReplicaOptions&,
                                                                              StateMachine&));
MEMBER(Replica, propose, Result(std::string));
MEMBER(Replica, propose, void(std::string, Replica::Callback));
MEMBER(Replica, read, Result(std::string));
MEMBER(Replica, read, void(std::string, Replica::Callback));
MEMBER(Replica, add_member, std::expected<void, Error>(ReplicaId, std::string));
MEMBER(Replica, remove_member, std::expected<void, Error>(ReplicaId));
MEMBER(Replica, status, ReplicaStatus());
MEMBER(Replica, stop, void());

int main() {
  const Error error{Error::Kind::unknown, "timed out"};
  const auto& [kind, message] = error;
  check(kind == Error::Kind::unknown && message == "timed out", "an error has these two fields");
  check(error == Error{.kind = kind, .message = message}, "errors with equal fields are equal");
  check(error != Error{.message = message}, "an error is a rejection by default");
}
