#include "sim/simulation/whole_servers.h"

#include "sim/simulation/whole_server.h"

namespace raft {

MakeWholeServer whole_server_for(bool snapshots, bool reads, bool written) {
  if (written) return make_whole_server<StageMachine, SnapshotTaken, Read, Written>;
  if (reads) return make_whole_server<StageMachine, SnapshotTaken, Read>;
  if (snapshots) return make_whole_server<StageMachine, SnapshotTaken>;
  return make_whole_server<StageMachine>;
}

}  // namespace raft
