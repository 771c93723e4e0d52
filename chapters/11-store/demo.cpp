// Chapter 11 as a program. Three processes lose their leader, and what they have recorded is read.
// Then the store that they keep: two who count, two who hold one lock, one who was away, and a
// snapshot while writes go on.

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <functional>
#include <optional>
#include <string>
#include <thread>
#include <utility>
#include <variant>

#include "cli/console/exit_code.h"
#include "cli/console/interrupt.h"
#include "cli/console/telling.h"
#include "cli/files/installation.h"
#include "cli/files/trace_file.h"
#include "cli/processes/members.h"
#include "core/random.h"
#include "invariants/judge.h"
#include "simulation/catalogue.h"
#include "simulation/stage.h"
#include "store/lease_deadlines.h"
#include "store/store.h"
#include "store/store_image.h"
#include "store/watches.h"
#include "text/counted.h"

namespace raft {
namespace chapter_11 {

using namespace std::chrono_literals;
using namespace store;

constexpr ServerId S1{1};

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

// ---- three processes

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
        "This section is skipped, because it needs the server program, raftd. {}",
        data_directory() ? "Install it beside raft." : "Run './learn serve' to build it."));
    return std::nullopt;
  }
  tell.say(
      "We start a cluster of three raftd processes on this computer, each with its own files and "
      "sockets. A client writes a key, we kill the leader, and the client reads the key back. "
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

// What the key is now; everything is 0 if it is not there.
KeyValue get(const Store& store, const std::string& key) {
  const auto answer = store.read(Range{.key = key});
  const auto& found = std::get<RangeResponse>(answer.value().body).kvs;
  return found.empty() ? KeyValue{} : *found.front();
}

// [if-unchanged]
// Writes only if nobody has written the key since it was read.
bool put_if_unchanged(Store& store, const KeyValue& read, const std::string& value) {
  const auto answer = store.execute(
      Txn{.compare = {{.target = CompareTarget::mod, .key = read.key, .number = read.mod_revision}},
          .success = {{Put{.key = read.key, .value = value}}}});
  return std::get<TxnResponse>(answer.value().body).succeeded;
}
// [if-unchanged]-end

// ---- two who count

struct Count {
  int written = 0;  // attempts
  std::string counted = {};
};

// Each of two counters takes a hundred coats. Chance decides who does the next step.
Count a_day_in_the_cloakroom(bool careful, std::uint64_t seed) {
  struct Counter {
    int coats = 100;
    KeyValue read = {};  // version 0: not yet
  };
  std::array<Counter, 2> counters;
  Random random(seed);
  Count count;
  Store store;
  store.execute(Put{.key = "coats", .value = "0"});
  while (counters[0].coats + counters[1].coats > 0) {
    Counter& one = counters[random.between(0, 1)];
    if (one.coats == 0) continue;
    if (one.read.version == 0) {
      one.read = get(store, "coats");
      continue;
    }
    const KeyValue read = std::exchange(one.read, {});
    const std::string more = std::to_string(std::stoi(read.value) + 1);
    ++count.written;
    if (!careful) store.execute(Put{.key = "coats", .value = more});
    if (!careful || put_if_unchanged(store, read, more)) --one.coats;
  }
  count.counted = get(store, "coats").value;
  return count;
}

void two_counters(Telling& tell) {
  tell.heading("Transactions");
  tell.say(
      "The remaining sections call chapter 11's store directly, without Raft. The store numbers "
      "its changes, and each number is called a revision.");
  tell.say(
      "Two clerks each count 100 coats, with their steps interleaved at random. A transaction "
      "writes the new count only if the key's mod_revision, the revision of its last change, is "
      "still the one that the clerk read. Otherwise the clerk reads again and retries.");
  std::string table = fmt::format("{:<12}{:>16}{:>13}\n", "", "write attempts", "final count");
  std::array<Count, 2> counts;
  for (const bool careful : {false, true}) {
    const Count& count = counts[careful] = a_day_in_the_cloakroom(careful, tell.seed(11));
    table += fmt::format("{:<12}{:>16}{:>13}\n", careful ? "transaction" : "plain put",
                         count.written, count.counted);
  }
  tell.picture(table);
  tell.claim(counts[false].counted != "200", "plain puts lose updates");
  tell.claim(counts[true].counted == "200", "transactions count all 200 coats");
}

// ---- two who hold one lock

// [take-lock]
// The lock is a key that ends with its holder's lease. @return the revision at which it was taken;
// 0: somebody has it
Revision take_lock(Store& store, const std::string& who, LeaseId lease) {
  const auto answer =
      store.execute(Txn{.compare = {{.target = CompareTarget::create, .key = "lock", .number = 0}},
                        .success = {{Put{.key = "lock", .value = who, .lease = lease}}}});
  return std::get<TxnResponse>(answer.value().body).succeeded ? answer->revision : 0;
}
// [take-lock]-end

// [fenced]
// Writes only if the lock is still the one that was taken at this revision.
bool put_fenced(Store& store, Revision lock, const Put& put) {
  const auto answer = store.execute(
      Txn{.compare = {{.target = CompareTarget::create, .key = "lock", .number = lock}},
          .success = {{put}}});
  return std::get<TxnResponse>(answer.value().body).succeeded;
}
// [fenced]-end

LeaseId grant(Store& store, LeaseDeadlines& clock, LeaseDeadlines::Time now) {
  const auto answer = store.execute(LeaseGrant{.ttl = 10});
  const LeaseId lease = std::get<LeaseGrantResponse>(answer.value().body).id;
  clock.renew(*store.leases().find(lease), now);
  return lease;
}

// The leader looks at its clock. What has run out is revoked by a command.
void let_time_pass(Store& store, LeaseDeadlines& clock, LeaseDeadlines::Time now) {
  for (const LeaseId lease : clock.expired(now)) {
    store.execute(LeaseRevoke{.id = lease});
    clock.forget(lease);
  }
}

void two_with_one_lock(Telling& tell) {
  tell.heading("Leases, locks and fencing tokens");
  tell.say(
      "Two jobs, A and B, take a lock before writing a report. The lock is a key attached to a "
      "lease, so the store deletes it after 10 seconds without a keep-alive. The revision that "
      "created the lock is its fencing token. The last line repeats A's write as a transaction "
      "that checks the token.");
  Story story(tell.screen());
  Store store;
  LeaseDeadlines clock;
  const LeaseId lease = grant(store, clock, 0s);
  const Revision lock_of_a = take_lock(store, "A", lease);
  story.add("0 s", fmt::format("A acquires the lock at revision {}", lock_of_a));
  clock.renew(*store.leases().find(lease), 4s);
  story.add("4 s", "A sends a keep-alive, and then its machine pauses");
  const LeaseId other_lease = grant(store, clock, 9s);
  const bool too_early = take_lock(store, "B", other_lease) != 0;
  story.add("9 s",
            too_early ? "B acquires the lock" : "B fails to acquire the lock, because A holds it");
  let_time_pass(store, clock, 14s);
  story.add("14 s", fmt::format("A's lease expires, and the lock is {}",
                                get(store, "lock").version == 0 ? "deleted" : "still held"));
  const Revision lock_of_b = take_lock(store, "B", other_lease);
  story.add("15 s", fmt::format("B acquires the lock at revision {}", lock_of_b));
  put_fenced(store, lock_of_b, {.key = "list", .value = "B's"});
  story.add("16 s", fmt::format("B writes; the stored report is {}", get(store, "list").value));
  story.add("17 s", "A resumes, and still believes that it holds the lock");
  Store fenced = store;  // the same moment once more
  store.execute(Put{.key = "list", .value = "A's"});
  story.add("18 s", fmt::format("A writes without a token; the stored report is {}",
                                get(store, "list").value));
  put_fenced(fenced, lock_of_a, {.key = "list", .value = "A's"});
  story.add("or", fmt::format("A writes with fencing token {}; the stored report is {}", lock_of_a,
                              get(fenced, "list").value));
  tell.picture(story.lines());
  tell.claim(get(store, "list").value == "A's", "with only a lease, A overwrites B's report");
  tell.claim(get(fenced, "list").value == "B's",
             "with a fencing token, the store rejects A's write");
}

// ---- one who was away

// All that the stream is told now, as "7=Ada (4)": locker, name, revision.
std::string told(Watches& watches, StreamId stream, const Store& store, Revision& last) {
  std::string text;
  while (const auto response = watches.next(stream, store)) {
    if (response->canceled) {
      return fmt::format("canceled: the history before revision {} is compacted",
                         response->compact_revision);
    }
    for (const Event& event : response->events) {
      const KeyValue& kv = *event.kv;
      text += fmt::format("{}{}{} ({})", text.empty() ? "" : ", ", kv.key,
                          kv.deleted() ? " deleted" : "=" + kv.value, kv.mod_revision);
      last = kv.mod_revision;
    }
  }
  return text.empty() ? "nothing" : text;
}

void one_who_was_away(Telling& tell) {
  tell.heading("Watches");
  tell.say(
      "A watch streams an event for every change in a range of keys. A display watches the prefix "
      "\"locker\" and disconnects twice. Each time, it resumes after the last revision that it "
      "received. The second time, the store has compacted its history. Revisions are in "
      "parentheses.");
  Story story(tell.screen(), 10);
  Store store;
  Watches watches;
  Revision last = 0;
  const auto change = [&](const raft::store::Request& request) {
    store.execute(request);
    watches.applied(store);
  };
  const auto watch = [&](StreamId stream) {
    watches.create(stream, {.key = "locker", .range_end = "lockes", .start_revision = last + 1},
                   store);
  };
  watch(1);
  change(Put{.key = "locker3", .value = "Ada"});
  change(Put{.key = "locker7", .value = "Ben"});
  story.add("receive", told(watches, 1, store, last));
  watches.close(1);
  story.add("disconnect", fmt::format("after revision {}", last));
  change(DeleteRange{.key = "locker3"});
  change(Put{.key = "umbrellas", .value = "2"});
  change(Put{.key = "locker3", .value = "Cleo"});
  change(DeleteRange{.key = "locker7"});
  watch(2);
  const std::string missed = told(watches, 2, store, last);
  story.add("receive", missed);
  watches.close(2);
  story.add("disconnect", fmt::format("after revision {}", last));
  change(Put{.key = "locker7", .value = "Dora"});
  change(Put{.key = "locker5", .value = "Emil"});
  change(Compact{.revision = store.revision()});
  watch(3);
  const std::string too_late = told(watches, 3, store, last);
  story.add("receive", too_late);
  tell.picture(story.lines());
  tell.claim(missed == "locker3 deleted (4), locker3=Cleo (6), locker7 deleted (7)",
             "the resumed watch delivers each missed event once, in order");
  tell.claim(watches.size() == 0,
             "after compaction the watch is canceled, so the display must reread");
}

// ---- a snapshot of a store that goes on

void a_snapshot_meanwhile(Telling& tell) {
  tell.heading("Snapshots with copy-on-write");
  tell.say(
      "We write 1,000 keys and take a snapshot in chunks of 4,096 bytes, with 100 more writes "
      "after each chunk. The snapshot shares the store's data, and a write copies only the part "
      "that it changes.");
  Store store;
  int written = 0;
  const auto write = [&](int keys) {
    for (int i = 0; i < keys; ++i) {
      store.execute(Put{.key = fmt::format("key{}", written % 1000), .value = "something"});
      ++written;
    }
  };
  write(1000);
  const Store then = store;
  ImageOf<Store> image(store);
  RestoringOf<Store> restoring;
  int pieces = 0;
  for (std::string piece = image.next(4096); !piece.empty(); piece = image.next(4096)) {
    restoring.add(piece);
    write(100);
    ++pieces;
  }
  const auto restored = restoring.finish();
  tell.facts({{"chunks", std::to_string(pieces)},
              {"revision of the store", with_commas(static_cast<std::uint64_t>(store.revision()))},
              {"revision of the snapshot",
               restored ? with_commas(static_cast<std::uint64_t>(restored->revision())) : "none"}});
  tell.claim(restored == then, "the snapshot restores the store exactly as it was at the start");
}

// ---- the same with what we had

// Chapter 1's table on chapter 10's servers: nothing is lost, nothing is old, and a coat is
// missing.
Stage with_the_old_table(Telling& tell) {
  Stage stage({.node = *find_node_type("availability"),
               .title = "Chapter 11: the store",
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

}  // namespace chapter_11

int demo_store(Telling& tell) {
  using namespace chapter_11;
  const std::optional<Trace> run = three_processes(tell);
  if (Interrupt::requested()) return exit_interrupted;
  const Stage stage = with_the_old_table(tell);
  two_counters(tell);
  two_with_one_lock(tell);
  one_who_was_away(tell);
  a_snapshot_meanwhile(tell);
  return run ? tell.end(*run) : tell.end(stage);
}

}  // namespace raft
