#include "sim/simulation/catalogue.h"

#include <algorithm>

#include "analysis/text/nearest_word.h"
#include "sim/simulation/chapter_nodes.h"
#include "sim/simulation/library_nodes.h"
#include "sim/simulation/naive_host.h"
#include "sim/simulation/replace_node_type.h"

namespace raft {
namespace {

std::vector<NodeType> all_types() {
  std::vector<NodeType> types;
  add_naive_nodes(types);
  add_library_nodes(types);
  add_plain_nodes(types);
  return types;
}

std::vector<NodeType>& types() {
  static std::vector<NodeType> types = all_types();
  return types;
}

}  // namespace

void add_naive_nodes(std::vector<NodeType>& types) {
  types.push_back(
      {{"naive-copy"}, {"NaiveReplica"}, make_naive_copy_host, nullptr, nullptr, false});
  types.push_back(
      {{"naive-primary"}, {"NaiveReplica"}, make_naive_primary_host, nullptr, nullptr, false});
}

void add_placeholder_node(std::vector<NodeType>& types, std::string_view name) {
  NodeType& type = types.emplace_back();
  type.name = name;
  type.make = [](const Setup& /*setup*/) -> std::unique_ptr<Host> {
    require_node_code("raft");
    return nullptr;
  };
}

void replace_node_type(const NodeType& replacement) {
  for (NodeType& type : types()) {
    if (static_cast<const NodeName&>(type) == replacement) type = replacement;
  }
}

std::vector<std::string> node_names() {
  std::vector<std::string> names;
  for (const NodeType& type : types()) {
    if (type.without.empty()) names.push_back(type.name);
  }
  return names;
}

std::vector<std::string> rules_of(std::string_view name) {
  require_node_code(name);
  std::vector<std::string> rules;
  for (const NodeType& type : types()) {
    if (type.name == name && type.without.size() == 1) rules.push_back(type.without.front());
  }
  return rules;
}

std::expected<const NodeType*, std::string> find_node_type(std::string_view name,
                                                           std::string_view without) {
  std::vector<std::string> rules;
  if (!without.empty()) rules.emplace_back(without);
  return find_node_variant(name, rules);
}

std::expected<const NodeType*, std::string> find_node_variant(
    std::string_view name, const std::vector<std::string>& without) {
  const auto names = node_names();
  if (std::find(names.begin(), names.end(), name) == names.end()) {
    return std::unexpected("there is no node '" + std::string(name) + "'; " + advice(name, names));
  }
  const auto rules = without.empty() ? without : rules_of(name);
  for (const std::string& rule : without) {
    if (std::ranges::count(rules, rule) > 0) continue;
    return std::unexpected("node '" + std::string(name) + "' has no rule '" + rule +
                           "' to disable; " +
                           (rules.empty() ? "it has none" : advice(rule, rules)));
  }
  // A variant lists its rules in the node's order, each once.
  NodeName wanted{std::string(name), rules};
  std::erase_if(wanted.without,
                [&](const std::string& rule) { return std::ranges::count(without, rule) == 0; });
  const auto found =
      std::ranges::find_if(types(), [&](const NodeName& type) { return type == wanted; });
  if (found != types().end()) return &*found;
  return std::unexpected("node '" + std::string(name) + "' can disable only one rule at a time");
}

}  // namespace raft
