// The node types of the chapters, each with every combination of its optional rules disabled.

#include "sim/simulation/chapter_nodes.h"

#include <algorithm>
#include <array>
#include <bit>
#include <cstddef>
#include <string>
#include <type_traits>
#include <utility>

#include "raft/election/election_node.h"
#include "raft/replication/replicating_node.h"
#include "raft/safety/safe_node.h"
#include "sim/simulation/dynamic_host.h"
#include "sim/simulation/library_nodes.h"
#include "sim/simulation/node_variants.h"
#include "sim/simulation/part_adapter.h"

namespace raft {
namespace {

using node_variants::Hosting;
using node_variants::name_of;

struct NamedPart {
  const char* name;
  const PartType* type;
};

// A chapter's node. A variant of it is a bit mask: bit i is set if rules[i] is disabled.
struct Family {
  std::vector<NamedPart> parts;
  std::vector<std::string> rules;

  std::vector<std::string> disabled(std::size_t variant) const {
    std::vector<std::string> names;
    for (std::size_t i = 0; i < rules.size(); ++i) {
      if ((variant >> i & 1) != 0) names.push_back(rules[i]);
    }
    return names;
  }
  std::vector<NamedPart> enabled(std::size_t variant) const {
    const std::vector<std::string> names = disabled(variant);
    std::vector<NamedPart> kept = parts;
    std::erase_if(kept, [&](NamedPart part) { return std::ranges::count(names, part.name) > 0; });
    return kept;
  }
};

[[gnu::noinline]] std::unique_ptr<Host> make_variant(const Family& (*family)(), std::size_t variant,
                                                     const Setup& setup) {
  std::vector<const PartType*> types;
  for (const NamedPart part : family().enabled(variant)) types.push_back(part.type);
  return assemble_host(types, setup);
}

NodeType describe_variant(const char* name, Hosting hosting, const Family& family,
                          std::size_t variant, MakeHost make) {
  NodeType type = {{name, family.disabled(variant)}, {}, make};
  std::uint32_t messages = 0;
  for (const NamedPart part : family.enabled(variant)) {
    type.parts.emplace_back(part.name);
    messages |= part.type->messages;
  }
  const auto has = [&](const char* part) { return std::ranges::count(type.parts, part) > 0; };
  type.replicates = has(name_of<Replication>);
  type.changes_members = has(name_of<Membership>);
  type.makes_snapshots = has(name_of<Compaction>);
  type.answers_reads = has(name_of<Reads>);
  type.keeps_leases = has(name_of<Stickiness>);
  type.hands_over = has(name_of<LeadershipTransfer>);
  type.message_kinds = static_cast<std::size_t>(std::popcount(messages));
  if (hosting == Hosting::whole) {
    type.make_whole =
        whole_server_for(type.makes_snapshots, type.answers_reads, has(name_of<ParallelWrite>));
  }
  return type;
}

// The two nodes that programs use, Raft and AvailableNode, are simulated as the static types that
// those programs link. The browser does without, which keeps its module small.
template <class... Parts>
MakeHost static_host_or(MakeHost dynamic_host) {
#ifndef __wasm__
  using Whole = Node<Parts...>;
  if constexpr (std::is_same_v<Whole, Raft> || std::is_same_v<Whole, AvailableNode>) {
    return make_host<Parts...>;
  }
#endif
  return dynamic_host;
}

template <class Whole, class... Rules>
struct Chapter;
template <class... Parts, class... Rules>
struct Chapter<Node<Parts...>, Rules...> {
  static void add(std::vector<NodeType>& types, const char* name, Hosting hosting) {
    auto makers = makers_of(std::make_index_sequence<std::size_t{1} << sizeof...(Rules)>{});
    makers[0] = static_host_or<Parts...>(makers[0]);
    for (std::size_t variant = 0; variant < makers.size(); ++variant) {
      types.push_back(describe_variant(name, hosting, family(), variant, makers[variant]));
    }
  }

 private:
  static const Family& family() {
    static const Family family{{{name_of<Parts>, &part_type<Parts>()}...}, {name_of<Rules>...}};
    return family;
  }
  // MakeHost is a plain function pointer, so each variant needs a function of its own.
  template <std::size_t variant>
  static std::unique_ptr<Host> make(const Setup& setup) {
    return make_variant(family, variant, setup);
  }
  template <std::size_t... variants>
  static std::array<MakeHost, sizeof...(variants)> makers_of(std::index_sequence<variants...>) {
    return {make<variants>...};
  }
};

template <class Whole>
using WithSafetyRules = Chapter<Whole, ElectionRestriction, CommitCurrentTermOnly, Durability,
                                OneChangeAtATime, JointConsensus, CommitBeforeChange>;

void add_bare_library_nodes(std::vector<NodeType>& types) {
  Chapter<ElectionNode>::add(types, "election", Hosting::bare);
  Chapter<ReplicatingNode>::add(types, "replication", Hosting::bare);
  Chapter<SafeNode, ElectionRestriction, CommitCurrentTermOnly, Durability>::add(types, "safety",
                                                                                 Hosting::bare);
  WithSafetyRules<Raft>::add(types, "membership", Hosting::bare);
  WithSafetyRules<Raft>::add(types, "raft", Hosting::bare);
}

}  // namespace

void add_compacting_nodes(std::vector<NodeType>& types) {
  Chapter<Raft>::add(types, "storage", Hosting::whole);
  WithSafetyRules<CompactingNode>::add(types, "compaction", Hosting::whole);
}

void add_reading_nodes(std::vector<NodeType>& types) {
  Chapter<ReadingNode, CommitBeforeRead, VerifyBeforeRead, LeaderLease>::add(types, "clients",
                                                                             Hosting::whole);
}

void add_available_nodes(std::vector<NodeType>& types) {
  Chapter<AvailableNode, Stickiness, PreVote, ParallelWrite, CheckQuorum, FlowControl,
          UncommittedLimit, KnownVoters>::add(types, "availability", Hosting::whole);
}

void add_library_nodes(std::vector<NodeType>& types) {
  add_bare_library_nodes(types);
  add_compacting_nodes(types);
  add_reading_nodes(types);
  add_available_nodes(types);
}

void require_node_code(std::string_view /*name*/) {}

}  // namespace raft
