// S1 proposes Ada's booking and later sends a heartbeat. Every message arrives.

#include "scripted_cluster.h"

using namespace plain;

int main() {
  const Group all = {1, 2, 3};
  ScriptedCluster cluster(all);
  cluster.hold_election(1, all);
  cluster.server(1).propose("book 7A Ada");
  cluster.settle(all);
  cluster.server(1).send_heartbeats();
  cluster.settle(all);
  cluster.print_logs(all);
}
