// S2 votes for S1 and restarts. Then S3 asks for its vote in the same term.

#include <iostream>

#include "../03-replication/scripted_cluster.h"

using namespace plain;

int main() {
  const Group all = {1, 2, 3};
  ScriptedCluster cluster(all);
  cluster.hold_election(1, {1, 2});

  Server& voter = cluster.server(2);
  const PersistentState disk = voter.persistent_state();
  voter = Server(2, all, /*seed=*/2);
  voter.restore(disk);
  std::cout << "S2 restarts\n";

  cluster.hold_election(3, {2, 3});
}
