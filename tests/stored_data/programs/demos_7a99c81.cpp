// Runs the demos of release 7a99c81. Each returns 0 if all of its claims hold.

#include "check.h"
#include "cli/demo.h"

int main() {
  for (const auto demo : {raft::demo_background, raft::demo_election, raft::demo_replication,
                          raft::demo_safety, raft::demo_membership}) {
    raft::Telling output({});
    check(demo(output) == 0, "the claims of the demo above hold");
  }
}
