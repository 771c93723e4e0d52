#include "frame.h"
#include "plain_cluster.h"

namespace plain {
namespace {

TEST(TheIncident, ends_with_equal_totals) {
  TestCluster cluster;
  for (const ServerId id : cluster.ids) cluster.replica(id).sessions.limit = 8;
  for (int i = 0; i < 8; ++i) cluster.call(1, "open session");
  cluster.run(60);
  cluster.replica(3).take_snapshot();
  cluster.restart(3);
  cluster.replica(3).sessions.limit = 8;
  for (const char* request : {"5#1 add sold 1", "open session", "5#2 add sold 1"}) {
    cluster.call(1, request);
  }
  cluster.run(60);
  for (const ServerId id : cluster.ids) {
    const std::string sold = cluster.replica(id).store.get("sold");
    ASSERT_TRUE(sold == "2") << "Two tickets were sold, but S" << id << "'s total is " << sold
                             << ".";
  }
}

// The results of a fixed log, on a server that restarts from a snapshot after the given index.
std::vector<std::string> results_with_restart(Index restart) {
  const std::vector<std::string> log = {
      "open session", "open session", "1#1 add n 1", "1#2 add n 1", "2#1 add n 1",
      "1#3 add n 1",  "open session", "2#2 add n 1", "1#4 add n 1", "3#1 add n 1",
      "open session", "1#5 add n 1",  "3#2 add n 1"};
  Store store;
  Sessions sessions;
  std::vector<std::string> results;
  for (Index index = 1; index <= log.size(); ++index) {
    sessions.limit = 2;
    results.push_back(sessions.apply(store, log[index - 1], index));
    if (index != restart) continue;
    const std::string snapshot = sessions.snapshot();
    Reader in{snapshot};
    sessions = Sessions{};
    sessions.restore(in);
  }
  return results;
}

TEST(ARestart, changes_no_later_result) {
  const std::vector<std::string> expected = results_with_restart(0);
  for (Index restart = 1; restart < expected.size(); ++restart) {
    const std::vector<std::string> results = results_with_restart(restart);
    for (std::size_t i = 0; i < results.size(); ++i) {
      ASSERT_TRUE(results[i] == expected[i]) << "Entry " << i + 1 << " returns \"" << expected[i]
                                             << "\". On a server that restarted after entry "
                                             << restart << ", it returns \"" << results[i] << "\".";
    }
  }
}

}  // namespace
}  // namespace plain
