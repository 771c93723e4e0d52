#pragma once
/// @file
/// Instantiates the library's host with a reader's copy of its Raft.
/// code/tools/learn/mine_library.sh generates the source file that includes both.
///
/// The copy is in raft::mine, where the names of version.h would hide the library's. So this header
/// leaves that one out, and library_version.cpp connects the two.

#include <memory>
#include <string_view>
#include <vector>

#include "sim/library_host/election_priorities.h"
#include "sim/library_host/raft_host.h"
#include "tools/cli/mine/disabled_rules.h"

namespace raft {

/// A reader's copy. A rule's number is its position in `rules`.
struct ReadersNode {
  std::vector<std::string_view> rules;
  bool takes_priorities = false;
  std::unique_ptr<Host> (*make_host)(const Setup&, const Priorities&, RuleSet disabled) = nullptr;
};

/// Defined by the generated source file.
ReadersNode readers_node();

template <class Node>
ReadersNode describe_node(const std::vector<std::string_view>& rules) {
  const auto make_host = [](const Setup& setup, const Priorities& priorities,
                            RuleSet disabled) -> std::unique_ptr<Host> {
    const plain_host::ServerCall call(disabled);
    return std::make_unique<RaftHost<Node>>(construct_node<Node>(setup, priorities), disabled);
  };
  return {.rules = rules, .takes_priorities = takes_priorities<Node>, .make_host = make_host};
}

}  // namespace raft
