// Prints the smallest quorum of three, four and five servers.

#include <iostream>
#include <set>

#include "raft.h"

using namespace plain;

namespace {

void print_smallest_quorum(const std::set<ServerId>& cluster) {
  const Server server(1, cluster, /*seed=*/1);
  std::set<ServerId> group;
  for (const ServerId id : cluster) {
    if (!server.is_quorum(group)) group.insert(id);
  }
  std::cout << "a quorum needs " << group.size() << " of " << cluster.size() << " servers\n";
}

}  // namespace

int main() {
  print_smallest_quorum({1, 2, 3});
  print_smallest_quorum({1, 2, 3, 4});
  print_smallest_quorum({1, 2, 3, 4, 5});
}
