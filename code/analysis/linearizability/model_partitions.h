#pragma once
/// @file
/// Checks the independent partitions of a history, such as its keys, with one ModelSearch each.

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "analysis/linearizability/linearizability.h"
#include "analysis/linearizability/sequential_model.h"

namespace raft {

/// A part of a history that is linearizable or not, whatever the other parts do.
struct ModelPartition {
  std::string key = {};  ///< names the partition in messages
  std::unique_ptr<SequentialModel> model = {};
};

/// Searches the partitions in turns of doubling length, so that a hard one cannot hide a violation
/// in another. Takes at most `limit` steps in total. Sets the verdict, the search statistics and
/// the undecided keys in `found`, and returns the index of a partition that is not linearizable.
std::optional<std::size_t> search_partitions(std::vector<ModelPartition> partitions,
                                             std::uint64_t limit, Linearizability& found);

/// A result with the numbers of operations, unknown outcomes and clients filled in.
template <class Operation>
Linearizability count_operations(const std::vector<Operation>& operations) {
  Linearizability found{.operations = operations.size()};
  std::set<std::uint32_t> clients;
  for (const Operation& operation : operations) {
    clients.insert(operation.client);
    if (!operation.returned) ++found.unknown_outcomes;
  }
  found.clients = clients.size();
  return found;
}

}  // namespace raft
