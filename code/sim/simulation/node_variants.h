#pragma once
/// @file
/// How node types are made of lists of parts: a chapter's node, and the same without one of its
/// rules.

#include <string>
#include <type_traits>
#include <utility>
#include <vector>

#include "raft/availability/available_node.h"
#include "raft/node/node.h"
#include "sim/simulation/catalogue.h"
#include "sim/simulation/chapter_nodes.h"
#include "sim/simulation/host.h"
#include "sim/simulation/whole_servers.h"

namespace raft {

namespace node_variants {

template <class... Parts>
struct List {};

// A list of parts without one of them.
template <class Part, class Kept, class Rest>
struct Less;
template <class Part, class... Kept>
struct Less<Part, List<Kept...>, List<>> {
  using type = List<Kept...>;
};
template <class Part, class... Kept, class First, class... Rest>
struct Less<Part, List<Kept...>, List<First, Rest...>> {
  using type = typename Less<
      Part, std::conditional_t<std::is_same_v<Part, First>, List<Kept...>, List<Kept..., First>>,
      List<Rest...>>::type;
};

template <class Part>
constexpr const char* name_of = nullptr;
template <>
inline constexpr const char* name_of<Election> = "Election";
template <>
inline constexpr const char* name_of<Replication> = "Replication";
template <>
inline constexpr const char* name_of<ElectionRestriction> = "ElectionRestriction";
template <>
inline constexpr const char* name_of<CommitCurrentTermOnly> = "CommitCurrentTermOnly";
template <>
inline constexpr const char* name_of<Durability> = "Durability";
template <>
inline constexpr const char* name_of<Membership> = "Membership";
template <>
inline constexpr const char* name_of<OneChangeAtATime> = "OneChangeAtATime";
template <>
inline constexpr const char* name_of<JointConsensus> = "JointConsensus";
template <>
inline constexpr const char* name_of<CommitBeforeChange> = "CommitBeforeChange";
template <>
inline constexpr const char* name_of<Compaction> = "Compaction";
template <>
inline constexpr const char* name_of<Reads> = "Reads";
template <>
inline constexpr const char* name_of<CommitBeforeRead> = "CommitBeforeRead";
template <>
inline constexpr const char* name_of<VerifyBeforeRead> = "VerifyBeforeRead";
template <>
inline constexpr const char* name_of<LeaderLease> = "LeaderLease";
template <>
inline constexpr const char* name_of<LeadershipTransfer> = "LeadershipTransfer";
template <>
inline constexpr const char* name_of<Stickiness> = "Stickiness";
template <>
inline constexpr const char* name_of<PreVote> = "PreVote";
template <>
inline constexpr const char* name_of<ParallelWrite> = "ParallelWrite";
template <>
inline constexpr const char* name_of<CheckQuorum> = "CheckQuorum";
template <>
inline constexpr const char* name_of<FlowControl> = "FlowControl";
template <>
inline constexpr const char* name_of<UncommittedLimit> = "UncommittedLimit";
template <>
inline constexpr const char* name_of<KnownVoters> = "KnownVoters";

// How the stage hosts a node.
enum class Hosting { bare, whole };

template <class... Ms>
constexpr std::size_t count_of(Messages<Ms...>) {
  return sizeof...(Ms);
}

template <Hosting hosting, class... Parts>
NodeType type_of(std::string name, std::vector<std::string> without, List<Parts...>) {
  NodeType type = {{std::move(name), std::move(without)}, {name_of<Parts>...}, make_host<Parts...>};
  if constexpr (hosting == Hosting::whole) {
    using Whole = Node<Parts...>;
    type.make_whole = whole_server_for(Whole::template hears<SnapshotTaken>,
                                       Whole::template hears<Read>, Whole::template hears<Written>);
  }
  type.replicates = (std::is_same_v<Parts, Replication> || ...);
  type.changes_members = (std::is_same_v<Parts, Membership> || ...);
  type.makes_snapshots = (std::is_same_v<Parts, Compaction> || ...);
  type.answers_reads = (std::is_same_v<Parts, Reads> || ...);
  type.keeps_leases = (std::is_same_v<Parts, Stickiness> || ...);
  type.hands_over = (std::is_same_v<Parts, LeadershipTransfer> || ...);
  type.message_kinds = count_of(typename Node<Parts...>::Spoken{});
  return type;
}

template <class Whole, Hosting hosting = Hosting::bare>
struct Variants;
template <class... Parts, Hosting hosting>
struct Variants<Node<Parts...>, hosting> {
  /// The complete node, then the node without each of these rules.
  template <class... Rules>
  static void add(std::vector<NodeType>& types, const std::string& name) {
    types.push_back(type_of<hosting>(name, {}, List<Parts...>{}));
    (types.push_back(type_of<hosting>(name, {name_of<Rules>},
                                      typename Less<Rules, List<>, List<Parts...>>::type{})),
     ...);
  }
};

}  // namespace node_variants
}  // namespace raft
