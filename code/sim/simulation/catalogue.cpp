#include "sim/simulation/catalogue.h"

#include <algorithm>
#include <list>
#ifndef __wasm__  // which has no threads
#include <mutex>
#endif

#include "analysis/text/nearest_word.h"
#include "sim/simulation/chapter_nodes.h"
#include "sim/simulation/library_nodes.h"
#include "sim/simulation/naive_host.h"
#include "sim/simulation/replace_node_type.h"

namespace raft {
namespace {

std::vector<NodeType> make_complete_types() {
  std::vector<NodeType> types;
  add_naive_nodes(types);
  add_library_nodes(types);
  add_plain_nodes(types);
  return types;
}

std::vector<NodeType>& complete_types() {
  static std::vector<NodeType> types = make_complete_types();
  return types;
}

NodeType* find_complete_type(std::string_view name) {
  const auto found = std::ranges::find(complete_types(), name, &NodeType::name);
  return found != complete_types().end() ? &*found : nullptr;
}

// There are too many sets of rules to list, so each variant is made when it is first asked for.
NodeType& variant_of(NodeType& complete, const std::vector<std::string>& without) {
  if (without.empty()) return complete;
  // A variant lists its rules in the node's order, each once.
  NodeName wanted{complete.name, complete.rules};
  std::erase_if(wanted.without,
                [&](const std::string& rule) { return std::ranges::count(without, rule) == 0; });
#ifndef __wasm__
  static std::mutex mutex;
  const std::lock_guard lock(mutex);
#endif
  static std::list<NodeType> variants;
  for (NodeType& variant : variants) {
    if (static_cast<const NodeName&>(variant) == wanted) return variant;
  }
  NodeType& variant = variants.emplace_back(complete);
  variant.without = wanted.without;
  variant.set_factories(variant);
  return variant;
}

std::string unknown_node_error(std::string_view name) {
  return "there is no node '" + std::string(name) + "'; " + advice(name, node_names());
}

std::string unknown_rule_error(const NodeType& node, const std::string& rule) {
  const std::string remedy = node.rules.empty() ? "it has none" : advice(rule, node.rules);
  return "node '" + node.name + "' has no rule '" + rule + "' to disable; " + remedy;
}

}  // namespace

void add_naive_nodes(std::vector<NodeType>& types) {
  types.push_back({{"naive-copy"}, make_naive_copy_host, nullptr, nullptr, false});
  types.push_back({{"naive-primary"}, make_naive_primary_host, nullptr, nullptr, false});
}

void add_placeholder_node(std::vector<NodeType>& types, std::string_view name) {
  NodeType& type = types.emplace_back();
  type.name = name;
  type.is_library = true;
  type.make = [](const Setup& /*setup*/) -> std::unique_ptr<Host> {
    require_node_code("raft");
    return nullptr;
  };
}

void replace_node_type(const NodeType& replacement) {
  if (NodeType* complete = find_complete_type(replacement.name)) {
    variant_of(*complete, replacement.without) = replacement;
  }
}

std::vector<std::string> node_names() {
  std::vector<std::string> names;
  for (const NodeType& type : complete_types()) names.push_back(type.name);
  return names;
}

std::vector<std::string> rules_of(std::string_view name) {
  const NodeType* complete = find_complete_type(name);
  if (complete == nullptr) return {};
  require_node_code(name);
  return complete->rules;
}

std::expected<const NodeType*, std::string> find_node_type(std::string_view name,
                                                           std::string_view without) {
  std::vector<std::string> rules;
  if (!without.empty()) rules.emplace_back(without);
  return find_node_variant(name, rules);
}

std::expected<const NodeType*, std::string> find_node_variant(
    std::string_view name, const std::vector<std::string>& without) {
  NodeType* complete = find_complete_type(name);
  if (complete == nullptr) return std::unexpected(unknown_node_error(name));
  for (const std::string& rule : without) {
    if (std::ranges::count(rules_of(name), rule) == 0) {
      return std::unexpected(unknown_rule_error(*complete, rule));
    }
  }
  return &variant_of(*complete, without);
}

}  // namespace raft
