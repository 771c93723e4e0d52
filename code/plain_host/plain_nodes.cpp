/// @file
/// Registers each version of the plain Raft (code/plain/), and its variants with one rule disabled.

#include <array>
#include <cstddef>
#include <memory>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "plain_host/plain_host.h"
#include "plain_host/switchable/election.h"
#include "plain_host/switchable/membership.h"
#include "plain_host/switchable/replication.h"
#include "plain_host/switchable/safety.h"
#include "simulation/catalogue.h"
#include "simulation/chapter_nodes.h"

namespace raft {
namespace {

template <class Server, int rule>
std::unique_ptr<Host> make_plain_host(const Setup& setup) {
  return std::make_unique<plain_host::PlainHost<Server>>(setup, rule);
}

// MakeHost is a function pointer, so each variant needs a function of its own.
template <class Server, int... rules>
auto hosts_without(std::integer_sequence<int, rules...> /*positions*/) {
  return std::array<MakeHost, sizeof...(rules)>{make_plain_host<Server, rules>...};
}

template <class Server, std::size_t count>
void add_version(std::vector<NodeType>& types, const char* version,
                 std::span<const char* const, count> rule_names) {
  NodeType type;
  type.name = std::string("plain-") + version;
  type.replicates = plain_host::HasLog<Server>;
  type.changes_members = plain_host::ChangesVoters<Server>;
  type.make = make_plain_host<Server, -1>;
  types.push_back(type);
  const auto hosts = hosts_without<Server>(std::make_integer_sequence<int, count>{});
  for (std::size_t rule = 0; rule < count; ++rule) {
    type.without = {rule_names[rule]};
    type.make = hosts[rule];
    types.push_back(type);
  }
}

}  // namespace

void add_plain_nodes(std::vector<NodeType>& types) {
  add_version<plain_election::Server>(types, "election", std::span(plain_election::rule_names));
  add_version<plain_replication::Server>(types, "replication",
                                         std::span(plain_replication::rule_names));
  add_version<plain_safety::Server>(types, "safety", std::span(plain_safety::rule_names));
  add_version<plain_membership::Server>(types, "membership",
                                        std::span(plain_membership::rule_names));
}

}  // namespace raft
