#include "raft/replica/replica_membership.h"

#include "raft/replica/address.h"

namespace raft::net {
namespace {

constexpr std::size_t max_address_bytes = 300;

std::string replica_name(ReplicaId id) { return "replica " + std::to_string(id); }

bool is_member(const Configuration& configuration, ReplicaId id) {
  return configuration.voters.contains(slot_of(id)) &&
         configuration.roster.holder(slot_of(id)).value == id;
}

std::expected<Roster::Place, std::string> place_for(const Configuration& current, ReplicaId id,
                                                    const std::string& address) {
  if (id == 0) return std::unexpected("replica IDs start at 1");
  if (address.size() > max_address_bytes) {
    return std::unexpected("the address of " + replica_name(id) + " is longer than any host name");
  }
  const auto parsed = parse_address(address);
  if (!parsed) return std::unexpected(replica_name(id) + ": " + parsed.error());
  if (parsed->port == 0) return std::unexpected(replica_name(id) + " needs a port other than 0");
  for (const auto& [other, used] : to_members(current.roster, current.voters)) {
    if (other == id) continue;
    if (used == address) return std::unexpected(replica_name(other) + " already uses " + address);
    if (slot_of(other) != slot_of(id)) continue;
    return std::unexpected("IDs " + std::to_string(other) + " and " + std::to_string(id) +
                           " are equal modulo 64; choose another ID");
  }
  if (!is_member(current, id) && current.roster.holder(slot_of(id)).value >= id) {
    return std::unexpected("ID " + std::to_string(id) +
                           " may have been used before; choose one above all earlier IDs");
  }
  return Roster::Place{slot_of(id), {id}, address};
}

}  // namespace

std::expected<Configuration, std::string> to_configuration(const Members& members) {
  Configuration configuration;
  for (const auto& [id, address] : members) {
    const auto place = place_for(configuration, id, address);
    if (!place) return std::unexpected(place.error());
    configuration.voters.add(place->seat);
    configuration.roster.give(*place);
  }
  return configuration;
}

Members to_members(const Roster& roster, ServerSet slots) {
  Members members;
  for (const Roster::Place& place : roster.places()) {
    if (slots.contains(place.seat)) members.emplace(place.member.value, place.about);
  }
  return members;
}

std::expected<Reconfigure, std::string> plan_change(const Configuration& current,
                                                    const Request& request) {
  const ReplicaId id = request.member;
  if (request.kind == Request::Kind::add_member) {
    const auto place = place_for(current, id, request.bytes);
    if (!place) return std::unexpected(place.error());
    Reconfigure change{.voters = current.voters.with(place->seat)};
    change.newcomers.give(*place);
    return change;
  }
  if (!is_member(current, id)) return std::unexpected(replica_name(id) + " is not a member");
  const ServerSet voters = current.voters.without(slot_of(id));
  if (voters.empty()) return std::unexpected("cannot remove the last member");
  return Reconfigure{.voters = voters};
}

std::string describe_lost_quorum(const Request& request) {
  return (request.kind == Request::Kind::add_member ? "adding " : "removing ") +
         replica_name(request.member) +
         " would leave no reachable majority; first remove or restart the members that are down";
}

bool reflects_change(const Configuration& configuration, const Request& request) {
  const Members members = to_members(configuration.roster, configuration.voters);
  const auto found = members.find(request.member);
  if (request.kind == Request::Kind::remove_member) return found == members.end();
  return found != members.end() && found->second == request.bytes;
}

}  // namespace raft::net
