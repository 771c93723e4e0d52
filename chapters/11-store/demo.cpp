// Chapter 11's demo: revisions, watches, leases and a fenced lock on the plain database, then a
// failover of three raftd processes.

#include <fmt/format.h>

#include <array>
#include <chrono>
#include <functional>
#include <optional>
#include <string>
#include <thread>
#include <utility>
#include <variant>
#include <vector>

#include "cli/console/exit_code.h"
#include "cli/console/interrupt.h"
#include "cli/console/telling.h"
#include "cli/files/installation.h"
#include "cli/files/trace_file.h"
#include "cli/processes/members.h"
#include "core/random.h"
#include "invariants/judge.h"
#include "local_cluster.h"
#include "simulation/catalogue.h"
#include "simulation/stage.h"
#include "text/counted.h"

namespace raft {
namespace chapter_11 {

using namespace std::chrono_literals;

constexpr ServerId S1{1};

// Sends requests to a new cluster, and collects them and their responses in a table.
struct Transcript {
  LocalCluster cluster = LocalCluster();
  std::vector<std::vector<std::string>> rows = {{"client", "request", "response"}};

  std::string call(const std::string& client, const std::string& request) {
    return call(client, cluster.leader(), request);
  }

  std::string call(const std::string& client, LocalCluster::Id server, const std::string& request) {
    rows.push_back({client, request, cluster.call(server, request)});
    return rows.back().back();
  }

  // The same at a given time, which the row shows.
  std::string call_at(double second, const std::string& client, const std::string& request) {
    cluster.run_until(static_cast<std::size_t>(second * 1000));
    return call(fmt::format("{} at {} s", client, second), request);
  }

  void note(const std::string& text) { rows.push_back({"", "(" + text + ")"}); }
};

// ---- Revisions

Stage lost_update(Telling& tell) {
  Stage stage({.node = *find_node_type("availability"),
               .title = "Chapter 11: coordination",
               .servers = 3,
               .seed = tell.seed(11)});
  tell.heading("A lost update");
  tell.say(
      "Two cloakroom clerks keep the number of coats in a simulated cluster. Each reads 7, adds 1 "
      "and writes 8. Every operation is linearizable, but a read followed by a write is not "
      "atomic. Each server has a column, and time runs downward in milliseconds. Lines marked ok "
      "are claims that this program has checked.");
  stage.time_out(S1);
  stage.deliver_all();
  stage.propose(S1, "coats=7");
  stage.deliver_all();
  tell.skip(stage);
  for (int counter = 0; counter < 2; ++counter) stage.read(S1, "coats", ReadPolicy::verified);
  stage.deliver_all();
  for (const HandRead& read : stage.reads()) {
    const int coats = std::stoi(std::get<Executed>(read.reply.value().outcome).result);
    stage.propose(S1, fmt::format("coats={}", coats + 1));
    stage.deliver_all();
  }
  tell.show(stage, Detail::milestones);
  tell.show_servers(stage);
  tell.claim(stage.store(S1).get("coats") == "8",
             "one update is lost: there are nine coats, but the stored count is 8");
  return stage;
}

// Two clerks each count 100 coats, with their requests interleaved at random.
std::vector<std::string> count_coats(bool conditional, std::uint64_t seed) {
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

void revisions(Telling& tell) {
  tell.heading("Revisions");
  tell.say(
      "The next sections run three replicas of chapter 11's program, with simulated time. Its "
      "store numbers each change with a revision. The command \"if\" writes only if a key still "
      "has the revision that the client read.");
  Transcript run;
  run.cluster.call("coats=7");
  run.call("A", "get coats");
  run.call("B", "get coats");
  run.call("A", "if coats 1 coats=8");
  const std::string late = run.call("B", "if coats 1 coats=8");
  run.call("B", "get coats");
  run.call("B", "if coats 2 coats=9");
  tell.table(run.rows);
  tell.claim(late == "failed", "the second write of 8 fails, so clerk B reads again");

  tell.say("Each clerk now counts 100 coats, with their requests interleaved at random.");
  const auto without = count_coats(false, tell.seed(11)), with = count_coats(true, tell.seed(11));
  tell.table({{"", "writes sent", "final count"}, without, with});
  tell.claim(without.back() != "200", "plain puts lose updates");
  tell.claim(with.back() == "200", "conditional puts count all 200 coats");
}

// ---- Watches

void watches(Telling& tell) {
  tell.heading("Watches");
  tell.say("A billing program polls a locker, to charge each visitor who uses it.");
  Transcript run;
  run.call("clerk", "locker3=Ada");
  run.call("billing", "get locker3");
  for (const char* change : {"locker3=Ben", "coats=7", "locker3=Cleo"}) run.call("clerk", change);
  const std::string polled = run.call("billing", "get locker3");
  tell.table(run.rows);
  tell.claim(polled.starts_with("Cleo"), "polling never sees Ben");

  tell.say("A watch returns the first change after a given revision, and works at any server.");
  run.rows.resize(1);
  const std::string missed = run.call("billing at S1", 1, "watch locker 1");
  run.cluster.isolate({1});
  run.note("S1 fails");
  run.cluster.run_until(run.cluster.now() + 1000);
  run.call("billing at S2", 2, "watch locker 2");
  run.call("clerk", "coats=8");
  run.call("billing at S2", 2, "watch locker 4");
  tell.table(run.rows);
  tell.claim(missed.starts_with("locker3=Ben"),
             "the watch delivers the change that polling missed");

  tell.say("The store keeps only the last 1,000 changes.");
  run.rows.resize(1);
  run.call("clerk", "locker7=Dora");
  for (int i = 0; i < 1000; ++i) run.cluster.call("add coats 1");
  run.note("1,000 more writes");
  const std::string late = run.call("billing", "watch locker 5");
  run.call("billing", "list locker");
  tell.table(run.rows);
  tell.claim(late.starts_with("compacted:"), "a watch that is too far behind is told of the gap");
}

// ---- Leases

void leases(Telling& tell) {
  tell.heading("Leases and locks");
  tell.say("Two jobs, A and B, take a lock before they write a report. A crashes with the lock.");
  Transcript stuck;
  stuck.call_at(0, "A", "if lock 0 lock=A");
  stuck.note("A crashes");
  const std::string blocked = stuck.call_at(60, "B", "if lock 0 lock=B");
  tell.table(stuck.rows);
  tell.claim(blocked == "failed", "without a lease, the lock is never released");

  tell.say(
      "A key that is attached to a lease is deleted when its client stops renewing the lease.");
  Transcript run;
  run.call_at(0, "A", "grant 10");
  run.call_at(0, "A", "if lock 0 lease 1 lock=A");
  run.call_at(4, "A", "renew 1");
  run.note("A crashes");
  run.call_at(5, "clerk", "coats=7");
  run.call_at(13, "B", "grant 10");
  run.call_at(13, "B", "list lock");
  const std::string early = run.call_at(13, "B", "if lock 0 lease 2 lock=B");
  run.call_at(13, "clerk", "locker3=Ada");
  const std::string other_key = run.call_at(13, "B", "watch lock 2");
  const std::string released = run.call_at(14, "B", "watch lock 3");
  run.call_at(15, "B", "list lock");
  const std::string later = run.call_at(15, "B", "if lock 0 lease 2 lock=B");
  tell.table(run.rows);
  tell.claim(other_key.starts_with("locker3=") && released.starts_with("lock deleted"),
             "B watches from the revision that list returned, and skips other keys");
  tell.claim(early == "failed" && later.starts_with("ok"),
             "B gets the lock after A's lease expires");
}

// A's renewal is in the log, but not yet applied, when the leader's timer runs out.
std::vector<std::string> renew_at_the_deadline(const char* label, std::string_view disabled) {
  const DisabledRule rule(disabled);
  LocalCluster cluster;
  cluster.call("grant 10");
  cluster.call("if lock 0 lease 1 lock=A");
  while (cluster[cluster.leader()].timers.running[1].ticks < 10'000) cluster.step();
  const std::string renewed = cluster.call("renew 1");
  return {label, renewed, cluster.call("get lock")};
}

// The servers can't reach each other from 5 s to 15 s, and A renews as soon as there is a leader.
std::vector<std::string> renew_after_an_outage(const char* label, std::string_view disabled) {
  const DisabledRule rule(disabled);
  LocalCluster cluster;
  cluster.call("grant 10");
  cluster.call("if lock 0 lease 1 lock=A");
  cluster.run_until(4000);
  cluster.call("renew 1");
  cluster.run_until(5000);
  cluster.isolate({1, 2, 3});
  cluster.run_until(15'000);
  cluster.isolate({});
  const std::string renewed = cluster.call("renew 1");
  return {label, renewed, cluster.call("get lock")};
}

void lease_expiry(Telling& tell) {
  tell.heading("Lease expiry");
  tell.say(
      "The leader times each lease, and proposes its expiry. A renewal that arrives just before "
      "the deadline is ahead of the expiry in the log, and has to cancel it.");
  auto without = renew_at_the_deadline("rule off", "compare-renewals");
  auto with = renew_at_the_deadline("rule on", "");
  tell.table({{"compare-renewals", "renew 1", "get lock"}, without, with});
  tell.claim(without[1] == "ok" && without[2].starts_with("nothing"),
             "without the rule, A loses the lock despite a successful renewal");
  tell.claim(with[2].starts_with("A "), "with the rule, A keeps the lock");

  tell.say(
      "The cluster has no leader for ten seconds, so A can't renew. A new leader restarts every "
      "timer.");
  without = renew_after_an_outage("rule off", "restart-timers");
  with = renew_after_an_outage("rule on", "");
  tell.table({{"restart-timers", "renew 1", "get lock"}, without, with});
  tell.claim(without[2].starts_with("nothing"), "without the rule, the outage costs A the lock");
  tell.claim(with[2].starts_with("A "), "with the rule, A keeps the lock");
}

// ---- Fencing tokens

// Returns the report that is stored in the end.
std::string paused_holder(Telling& tell, bool fenced) {
  Transcript run;
  run.cluster.call("grant 10");
  run.call_at(0, "A", "if lock 0 lease 1 lock=A");
  run.note("A is paused");
  run.cluster.run_until(11'000);
  run.cluster.call("grant 10");
  run.call_at(11, "B", "if lock 0 lease 2 lock=B");
  run.call_at(12, "B", fenced ? "if lock 3 report=B" : "report=B");
  run.note("A resumes");
  run.call_at(13, "A", fenced ? "if lock 1 report=A" : "report=A");
  std::string report = run.call_at(14, "B", "get report");
  tell.table(run.rows);
  return report;
}

void fencing_tokens(Telling& tell) {
  tell.heading("Fencing tokens");
  tell.say("A is paused for longer than its lease, and then continues as if it held the lock.");
  tell.claim(paused_holder(tell, false).starts_with("A "), "A overwrites B's report");
  tell.say("The lock's revision is a fencing token. Each job now makes its write depend on it.");
  tell.claim(paused_holder(tell, true).starts_with("B "), "the store rejects A's late write");
}

// ---- raftd

// What happened when, in lines that fit.
class Story {
 public:
  explicit Story(const Screen& screen, std::size_t label_width = 5)
      : width_(screen.width - 2), label_width_(label_width) {}
  void add(std::string_view when, std::string_view what) {
    lines_ += hanging(fmt::format("{:>{}}  ", when, label_width_), label_width_ + 2, what, width_);
  }
  const std::string& lines() const { return lines_; }

 private:
  std::size_t width_;
  std::size_t label_width_;
  std::string lines_;
};

// Asks until there is an answer. None, if the user has had enough, or nothing comes.
template <class Value>
std::optional<Value> patiently(const std::function<std::optional<Value>()>& ask) {
  const auto end = std::chrono::steady_clock::now() + 30s;
  while (!Interrupt::requested() && std::chrono::steady_clock::now() < end) {
    if (auto answer = ask()) return answer;
    std::this_thread::sleep_for(20ms);
  }
  return std::nullopt;
}

// In JSON keys and values are in base64: "greeting", and "hello".
constexpr const char* put_greeting = R"({"key": "Z3JlZXRpbmc=", "value": "aGVsbG8="})";
constexpr const char* get_greeting = R"({"key": "Z3JlZXRpbmc="})";
constexpr const char* hello = R"("value":"aGVsbG8=")";

// What three members have recorded while one of them was killed; none if they were interrupted.
std::optional<Trace> a_leader_is_killed(Telling& tell, Members& members) {
  const auto begin = std::chrono::steady_clock::now();
  Story story(tell.screen());
  const auto note = [&](std::string_view what) {
    const std::chrono::duration<double> time = std::chrono::steady_clock::now() - begin;
    story.add(fmt::format("{:.1f} s", time.count()), what);
  };
  const auto leader = [&] { return members.leader(); };
  // Of all that are asked, one after the other.
  const auto answer = [&](const char* path, const char* asked, std::string_view wanted) {
    return patiently<std::size_t>([&, member = std::size_t{0}]() mutable {
      member = (member + 1) % Members::count;
      const auto said = members.ask(member, path, asked);
      return said && said->find(wanted) != said->npos ? std::optional(member) : std::nullopt;
    });
  };
  note(fmt::format("a, b and c start as processes {}, {} and {}", members.process(0),
                   members.process(1), members.process(2)));
  const auto first = patiently<std::size_t>(leader);
  if (!first) return std::nullopt;
  note(fmt::format("{} is the leader", Members::name(*first)));
  if (!answer("/v3/kv/put", put_greeting, "revision")) return std::nullopt;
  note("put greeting=hello succeeds");
  members.kill(*first);
  note(fmt::format("kill -9 {}", Members::name(*first)));
  const auto heard = answer("/v3/kv/range", get_greeting, hello);
  const auto next = patiently<std::size_t>(leader);
  if (!heard || !next) return std::nullopt;
  note(fmt::format("get greeting at {} returns hello; {} is the new leader", Members::name(*heard),
                   Members::name(*next)));
  members.stop();
  tell.picture(story.lines());
  tell.claim(*next != *first, "the acknowledged write survives the leader's crash");
  return read_merged(members.traces()).value();
}

// None, if there are no such processes here, or they were interrupted.
std::optional<Trace> three_processes(Telling& tell) {
  tell.heading("Failover with real processes");
  const auto program = Members::program();
  if (!program) {
    tell.say(fmt::format(
        "This section is skipped, because it needs the server program, raftd, which runs only on "
        "Linux. {}",
        data_directory() ? "Install the book's Debian package, or build raftd from the repository "
                           "and put it beside raft."
                         : "Run './learn serve' to build it."));
    return std::nullopt;
  }
  tell.say(
      "raftd offers the same operations through etcd's API. We start three raftd processes on "
      "this computer, each with its own files and sockets. "
      "A client writes a key, we kill the leader, and the client reads the key back. "
      "These times are real, so they vary between runs.");
  const Interrupt interrupt;  // who presses Ctrl-C leaves no process behind
  Members members(*program);
  auto run = a_leader_is_killed(tell, members);
  if (!run) {
    if (!Interrupt::requested()) tell.claim(false, "the cluster responds within 30 seconds");
    return std::nullopt;
  }
  tell.say(
      "Each member recorded a trace. We merge the traces and check them like a simulated run. Here "
      "a is S1, b is S2 and c is S3. The killed leader could not record its own crash, so it still "
      "appears as a leader.");
  tell.show(*run, Detail::milestones);
  const auto verdict = judge(*run);
  tell.claim(verdict && !*verdict, fmt::format("no invariant is violated in {} from {}",
                                               counted(run->events.size(), "event"),
                                               counted(run->header.servers.size(), "member")));
  return run;
}

}  // namespace chapter_11

int demo_store(Telling& tell) {
  using namespace chapter_11;
  const Stage stage = lost_update(tell);
  revisions(tell);
  watches(tell);
  leases(tell);
  lease_expiry(tell);
  fencing_tokens(tell);
  const std::optional<Trace> run = three_processes(tell);
  if (Interrupt::requested()) return exit_interrupted;
  return run ? tell.end(*run) : tell.end(stage);
}

}  // namespace raft
