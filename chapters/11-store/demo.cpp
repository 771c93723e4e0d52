// Chapter 11's demo: revisions, watches, leases and fencing tokens, on the chapter's program.

#include <fmt/format.h>

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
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

// ---- Watches

// The billing program sends `request` after Ben has come and gone. Returns the response.
std::string rent_out_a_locker(Run& run, const std::string& request) {
  run.call("clerk", "locker3=Ada");
  run.call("billing", "get locker3");
  run.call("clerk", "locker3=Ben");
  run.table.mark_row("Ben's visit");
  run.call("clerk", "coats=7");
  run.call("clerk", "locker3=Cleo");
  return run.call("billing", request);
}

void watches(Scene& scene) {
  scene.say(
      "A billing program must charge each visitor who uses a locker. Ben comes and goes between "
      "two of its requests.");
  scene.ask("Does Ben get a bill?");
  Run polling;
  const std::string polled = rent_out_a_locker(polling, "get locker3");
  scene.show(polling.table, "With polling");
  scene.verdict(Finding::broken, polling.trace(), polled.starts_with("Cleo"),
                "the billing program never sees Ben");

  Run watching;
  const std::string first = rent_out_a_locker(watching, "watch locker 1");
  const std::string second = watching.call("billing", "watch locker 2");
  scene.show(watching.table, "With a watch, which returns the first change after a revision");
  scene.verdict(Finding::safe, watching.trace(), first.contains("Ben") && second.contains("Cleo"),
                "it sees every visitor, in order");
}

// ---- Leases

void leases(Scene& scene) {
  scene.say(
      "Two jobs, A and B, take a lock before they write a report. A missing key has revision 0, so "
      "\"if lock 0 lock=A\" sets the key lock to A only if it doesn't exist.");
  scene.ask("A crashes while it has the lock. Does B ever get it?");
  Run stuck;
  stuck.call_at(0, "A", "if lock 0 lock=A");
  stuck.note("A crashes");
  const std::string blocked = stuck.call_at(60, "B", "if lock 0 lock=B");
  scene.show(stuck.table, "With an ordinary key");
  scene.verdict(Finding::broken, stuck.trace(), blocked == "failed", "the lock is never released");

  Run leased;
  leased.call_at(0, "A", "grant 10");
  leased.call_at(0, "A", "if lock 0 lease 1 lock=A");
  leased.note("A crashes");
  leased.call_at(11, "B", "grant 10");
  const std::string taken = leased.call_at(11, "B", "if lock 0 lease 2 lock=B");
  leased.table.mark_row("A's key is gone");
  scene.show(leased.table,
             "\"grant 10\" creates a lease that expires after 10 seconds. A put with \"lease 1\" "
             "attaches its key to lease 1, and the key is deleted when that lease expires");
  scene.verdict(Finding::works, leased.trace(), taken.starts_with("ok"),
                "B gets the lock after A's lease expires");
}

// ---- Renewals

// A's renewal will be in the log, but not yet applied, when the leader's timer runs out.
void wait_for_the_deadline(Run& run) {
  LocalCluster& cluster = run.cluster;
  while (cluster[cluster.leader()].timers.running[1].ticks < 10'000) cluster.step();
  run.note("A renews just before the leader's timer runs out");
}

void wait_out_an_outage(Run& run) {
  run.call_at(4, "A", "renew 1");
  run.cluster.run_until(5000);
  run.note("The servers can't reach each other for ten seconds");
  run.cluster.isolate({1, 2, 3});
  run.cluster.run_until(15'000);
  run.cluster.isolate({});
  run.note("The outage is over");
}

// A takes the lock, waits and renews its lease. Returns whether it still has the lock.
bool renew_late(Run& run, std::string_view disabled_rule, void (*wait)(Run&), Table& table) {
  const DisabledRule disabled(disabled_rule);
  run.call("A", "grant 10");
  run.call("A", "if lock 0 lease 1 lock=A");
  wait(run);
  const std::string response = run.call("A", "renew 1");
  const bool kept = run.call("A", "get lock").starts_with("A ");
  table.add({disabled_rule.empty() ? "rule on" : "rule off", response, kept ? "kept" : "lost"});
  if (!kept) table.mark_row("expired too early");
  return kept;
}

void compare_rule(Scene& scene, const std::string& rule, void (*wait)(Run&),
                  std::string_view title) {
  Table table{rule, "response to the renewal", "A's lock"};
  Run without, with;
  const bool lost = !renew_late(without, rule, wait, table);
  const bool kept = renew_late(with, "", wait, table);
  scene.show(table, title);
  scene.verdict(Finding::broken, without.trace(), lost, "without " + rule + ", A loses its lock");
  scene.verdict(Finding::safe, with.trace(), kept, "with " + rule + ", A keeps it");
}

void renewals(Scene& scene) {
  scene.say(
      "This time A stays alive, and renews its lease to get another 10 seconds. The leader keeps a "
      "timer for each lease, and appends an expiry to the log when that timer runs out.");
  scene.ask("Can A lose the lock through no fault of its own?");
  compare_rule(scene, "compare-renewals", wait_for_the_deadline,
               "A renews at the last moment. The timer runs out before the renewal is applied, so "
               "an expiry follows it in the log. The rule compare-renewals ignores that expiry");
  compare_rule(scene, "restart-timers", wait_out_an_outage,
               "A can't renew during a 10-second outage, and does so as soon as there is a leader. "
               "With the rule restart-timers, a new leader gives every lease its full time again");
}

// ---- Fencing tokens

// Returns the report that is stored in the end.
std::string paused_holder(Run& run, bool fenced) {
  run.call_without_row("A", "grant 10");
  run.call_at(0, "A", "if lock 0 lease 1 lock=A");
  run.note("A is paused");
  run.cluster.run_until(11'000);
  run.recorder.caption("A's lease has expired, which deleted the lock.");
  run.call_without_row("B", "grant 10");
  run.call_at(11, "B", "if lock 0 lease 2 lock=B");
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
      "A is paused for longer than its lease, and then continues as if it still had the lock.");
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
  return play(tell, "1a",
              {{"A lost update", lost_update},
               {"Watches", watches},
               {"Leases", leases},
               {"Renewing a lease", renewals},
               {"Fencing tokens", fencing_tokens}});
}

}  // namespace raft
