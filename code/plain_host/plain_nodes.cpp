#include "plain_host/plain_nodes.h"

#include <array>
#include <cstddef>
#include <memory>
#include <utility>
#include <vector>

#include "plain_host/plain_host.h"
#include "plain_host/switchable/election.h"
#include "plain_host/switchable/membership.h"
#include "plain_host/switchable/replication.h"
#include "plain_host/switchable/safety.h"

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

std::span<const NodeType> plain_node_types() {
  static const std::vector<NodeType> all = [] {
    std::vector<NodeType> types;
    add_version<plain_election::Server>(types, "election", std::span(plain_election::rule_names));
    add_version<plain_replication::Server>(types, "replication",
                                           std::span(plain_replication::rule_names));
    add_version<plain_safety::Server>(types, "safety", std::span(plain_safety::rule_names));
    add_version<plain_membership::Server>(types, "membership",
                                          std::span(plain_membership::rule_names));
    return types;
  }();
  return all;
}

const NodeType* find_plain_node_type(std::string_view version, std::string_view without) {
  for (const NodeType& type : plain_node_types()) {
    const std::string_view disabled = type.without.empty() ? std::string_view() : type.without[0];
    if (type.name == "plain-" + std::string(version) && disabled == without) return &type;
  }
  return nullptr;
}

}  // namespace raft
