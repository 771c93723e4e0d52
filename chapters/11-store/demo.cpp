// Chapter 11's demo: a write that checks a revision can't act on what is no longer true. That
// prevents a lost update, and a late write by a client that has lost its lock.

#include <fmt/format.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>

#include "raft/core/random.h"
#include "tools/cli/console/scene.h"
#include "transcript.h"

namespace raft {
namespace chapter_11 {

using namespace demo;
using Run = Transcript<plain_store::Replica>;

// ---- Revisions

// Two clerks each count 100 coats, with their requests interleaved at random.
Table::Row count_coats(bool conditional, std::uint64_t seed) {
  struct Clerk {
    int coats = 100;
    std::string read = {};  // such as "7 at revision 8"; empty before the read
  };
  std::array<Clerk, 2> clerks;
  Random random(seed);
  LocalCluster cluster;
  cluster.call("coats=0");
  int writes = 0;
  while (clerks[0].coats + clerks[1].coats > 0) {
    Clerk& clerk = clerks[random.between(0, 1)];
    if (clerk.coats == 0) continue;
    if (clerk.read.empty()) {
      clerk.read = cluster.call("get coats");
      continue;
    }
    const std::string read = std::exchange(clerk.read, {});
    const std::string condition = "if coats" + read.substr(read.rfind(' ')) + " ";
    const std::string put = fmt::format("coats={}", std::stoi(read) + 1);
    ++writes;
    if (cluster.call(conditional ? condition + put : put) != "failed") --clerk.coats;
  }
  return {conditional ? "with if" : "plain put", std::to_string(writes),
          std::to_string(std::stoi(cluster.call("get coats")))};
}

void both_read_seven(Run& run) {
  run.cluster.call("coats=7");
  run.call("A", "get coats");
  run.call("B", "get coats");
}

void lost_update(Scene& scene) {
  scene.say(
      "The cloakroom has seven coats. Two clerks, A and B, each hang up one, read the count, add "
      "1 and write it back. The store numbers its changes, and each key has the revision of its "
      "last change.");
  scene.ask("Every request is linearizable. Is the count right?");
  Run plain;
  both_read_seven(plain);
  plain.call("A", "coats=8");
  plain.call("B", "coats=8");
  plain.table.mark_row("overwrites A's update");
  scene.show(plain.table, "With plain puts");
  scene.verdict(Finding::broken, plain.trace(), plain.cluster.call("get coats").starts_with("8 "),
                "there are nine coats, but the count is 8");

  Run checked;
  both_read_seven(checked);
  checked.call("A", "if coats 1 coats=8");
  checked.call("B", "if coats 1 coats=8");
  checked.table.mark_row("so B starts over");
  checked.call("B", "get coats");
  checked.call("B", "if coats 2 coats=9");
  scene.show(checked.table,
             "With \"if coats 1\", a put succeeds only if coats is still at revision 1");
  scene.verdict(Finding::safe, checked.trace(), checked.cluster.call("get coats").starts_with("9 "),
                "the count is 9");

  Table totals{"", "writes sent", "final count"};
  for (const bool conditional : {false, true})
    totals.add_row(count_coats(conditional, scene.seed(11)));
  scene.show(totals, "With 100 coats for each clerk, interleaved at random");
}

// ---- Fencing tokens

// The row leaves out the requests for a lease, because only the revision matters here.
void take_lock(Run& run, std::size_t second, const std::string& job) {
  run.cluster.run_until(second * 1000);
  const std::string lease = run.call_without_row(job, "grant 10");
  const std::string request = fmt::format("if lock 0 {} lock={}", lease, job);
  run.add(fmt::format("{} at {} s", job, second), "(takes the lock)",
          run.call_without_row(job, request));
}

// Returns the report that is stored in the end.
std::string paused_holder(Run& run, bool fenced) {
  take_lock(run, 0, "A");
  run.note("A is paused");
  run.cluster.run_until(11'000);
  run.recorder.caption("A's lease has expired, which deleted the lock.");
  take_lock(run, 11, "B");
  run.call_at(12, "B", fenced ? "if lock 3 report=B" : "report=B");
  run.note("A resumes");
  if (run.call_at(13, "A", fenced ? "if lock 1 report=A" : "report=A") == "failed") {
    run.recorder.caption(
        "A's write is committed like any other entry. But the lock is no longer at revision 1, so "
        "applying it changes nothing.");
  }
  run.table.mark_row("A's late write");
  return run.call_at(14, "B", "get report");
}

void fencing_tokens(Scene& scene) {
  scene.say(
      "Two jobs, A and B, take a lock before they write a report. The lock is a key that the store "
      "deletes after 10 seconds, in case its holder has crashed. A is paused for longer than that, "
      "and then continues as if it still had the lock.");
  scene.ask("Whose report is stored in the end?");
  Run plain, fenced;
  const bool overwritten = paused_holder(plain, false).starts_with("A ");
  scene.show(plain.table, "With plain puts");
  scene.verdict(Finding::broken, plain.trace(), overwritten, "A overwrites B's report");

  const bool intact = paused_holder(fenced, true).starts_with("B ");
  scene.show(fenced.table,
             "Now each write requires that the lock still has the revision at which the job took "
             "it. That revision is a fencing token");
  scene.verdict(Finding::safe, fenced.trace(), intact,
                "A's late write is committed, but fails its check and changes nothing");
}

}  // namespace chapter_11

int demo_store(Telling& tell) {
  using namespace chapter_11;
  return play(tell, "1a", {{"A lost update", lost_update}, {"A late write", fencing_tokens}});
}

}  // namespace raft
