// Chapter 12's demo: a forged message, the chapter's defenses, and raftd's checks.

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "cli/console/telling.h"
#include "permissions.h"
#include "plain_host/switchable/security.h"
#include "rendering/words.h"
#include "security/guarded_store.h"
#include "simulation/catalogue.h"
#include "simulation/stage.h"
#include "store/encoding.h"
#include "text/counted.h"

namespace raft {
namespace chapter_12 {

using namespace std::chrono_literals;
using namespace security;
using store::DeleteRange;
using store::Put;
using store::Range;
using store::Txn;

constexpr ServerId S1{1}, S2{2}, S3{3};

// ---- who speaks as a member

Stage robbed_from_the_cafe(Telling& tell) {
  // Of all courses that in which S3 is the first to miss its leader. In others it has executed what
  // nobody else will, and the judge ends the run.
  Stage stage({.node = *find_node_type("availability"),
               .title = "Chapter 12: security",
               .servers = 3,
               .seed = 1});
  tell.about(stage);
  tell.heading("A forged AppendEntries");
  tell.say(
      "Three servers store the theater's alarm code, 4711, and S1 leads term 1. Raft never checks "
      "who sent a message. An attacker on the network sends S3 this AppendEntries, which claims to "
      "come from S2:");
  stage.time_out(S1);
  stage.deliver_all();
  stage.propose(S1, "code=4711");
  stage.run_for(50ms);
  tell.skip(stage);
  const std::vector<Entry> entries = {{.term = Term{2}, .command = Command("code=0000")}};
  const AppendEntries request{.prev_log = {.term = Term{1}, .index = LogIndex{2}},
                              .entries = Entries(entries),
                              .leader_commit = LogIndex{3}};
  const Message forged{.from = S2, .to = S3, .term = Term{2}, .body = request};
  stage.forge(forged);
  tell.facts({{"term", to_string(forged.term)},
              {"previous entry", fmt::format("index {}, term {}", request.prev_log.index.value,
                                             request.prev_log.term.value)},
              {"new entry", entry_text(entries.front())},
              {"commit index", to_string(request.leader_commit)}});
  tell.say(
      "S3 adopts the higher term and applies the entry. Its log is now the most up-to-date, so it "
      "can win the next election and replicate the entry. Each server has a column, and time runs "
      "downward in simulated milliseconds. Lines marked ok are claims that this program has "
      "checked.");
  stage.run_for(1s);
  tell.show(stage, Detail::milestones);
  tell.show_servers(stage);
  bool everywhere = true;
  for (const ServerId server : stage.servers()) {
    everywhere = everywhere && stage.store(server).get("code") == "0000";
  }
  tell.claim(everywhere, "all three servers store 0000, which no client proposed");
  tell.say(
      "The defense is mutual TLS: a member accepts Raft messages only from a peer that has proved "
      "its identity with a certificate.");
  return stage;
}

// ---- Authorization on the plain database

// Chapter 10's Raft and chapter 11's store on three servers, of which S1 leads.
class PermissionCluster {
 public:
  using Index = plain_store::Index;

  explicit PermissionCluster(bool check_on_arrival) : check_on_arrival_(check_on_arrival) {
    for (const unsigned id : {1U, 2U, 3U}) {
      machines_.push_back({plain_store::Server(id, {1, 2, 3}, id)});
    }
    leader().raft.start_election();
    deliver();
  }

  std::string submit(const std::string& command) {
    const bool allowed = permissions::is_allowed(leader().store, permissions::parse(command));
    if (check_on_arrival_ && !allowed) return "permission denied";
    return fmt::format("appended at index {}", leader().raft.propose(command).value());
  }

  // Until the next call, messages that carry this entry are delayed.
  void delay(Index index) { delayed_ = index; }

  void deliver() {
    for (;;) {
      for (Machine& machine : machines_) {
        for (auto& message : std::exchange(machine.raft.outbox, {})) in_flight_.push_back(message);
        apply(machine);
      }
      const auto next =
          std::ranges::find_if(in_flight_, [&](const auto& each) { return !is_delayed(each); });
      if (next == in_flight_.end()) return;
      machines_[next->to - 1].raft.receive(*next);
      in_flight_.erase(next);
    }
  }

  // A ReadIndex read.
  std::string get(const std::string& key) {
    const plain_store::Round round = leader().raft.start_read();
    deliver();
    return leader().raft.can_read(round) ? leader().store.get(key) : "no response";
  }

  std::string result(Index index) { return leader().results[index]; }

 private:
  struct Machine {
    plain_store::Server raft;
    plain_store::Store store = {};
    std::map<Index, std::string> results = {};
  };

  Machine& leader() { return machines_.front(); }

  bool is_delayed(const plain_store::Message& message) const {
    const auto* request = std::get_if<plain_store::AppendEntries>(&message.body);
    return request != nullptr && request->prev_log_index < delayed_ &&
           delayed_ <= request->prev_log_index + request->entries.size();
  }

  void apply(Machine& machine) const {
    while (const auto entry = machine.raft.next_to_apply()) {
      if (entry->command.empty()) continue;
      const permissions::Write write = permissions::parse(entry->command);
      machine.results[machine.raft.last_applied] =
          check_on_arrival_ ? machine.store.put(write.key, write.value)
                            : permissions::apply_if_allowed(machine.store, write);
    }
  }

  bool check_on_arrival_;
  std::vector<Machine> machines_;
  std::vector<plain_store::Message> in_flight_;
  Index delayed_ = 0;
};

// Returns the alarm code at the end.
std::string revoke_during_a_put(Telling& tell, bool check_on_arrival) {
  PermissionCluster cluster(check_on_arrival);
  cluster.submit("root may/alice=safe/");
  cluster.submit("root safe/code=4711");
  cluster.deliver();
  std::vector<std::vector<std::string>> rows = {
      {check_on_arrival ? "check on arrival" : "check at apply time", "result"}};
  for (const char* command : {"root may/alice=coats/", "alice safe/code=0000"}) {
    rows.push_back({command, cluster.submit(command)});
  }
  cluster.delay(5);
  cluster.deliver();
  rows.push_back({"(entry 4 is applied)", cluster.result(4)});
  rows.push_back({"root get safe/code", cluster.get("safe/code")});
  cluster.delay(0);
  cluster.deliver();
  rows.push_back({"(entry 5 is applied)", cluster.result(5)});
  rows.push_back({"root get safe/code", cluster.get("safe/code")});
  tell.table(rows);
  return rows.back().back();
}

void authorization_at_apply_time(Telling& tell) {
  tell.heading("Authorization at apply time");
  tell.say(
      "On the plain database, Alice may write the keys under safe/. Her put arrives just after "
      "root's command that takes this permission away, and is slow to replicate. First, the leader "
      "checks each command when it arrives.");
  tell.claim(revoke_during_a_put(tell, true).starts_with("0000"),
             "Alice changes the code after she has lost her permission");
  tell.say("Now every server checks each command when it applies it.");
  tell.claim(revoke_during_a_put(tell, false).starts_with("4711"),
             "the put follows the revocation in the log, so it is denied");
}

// ---- The chapter's program

// Two of the three replicas, without sockets. We supply the names that TLS would have verified.
class SecureCluster {
 public:
  SecureCluster() {
    for (const unsigned id : {1U, 2U}) {
      replicas_.push_back({.raft = plain_security::Server(id, {1, 2, 3}, id)});
    }
    elect(1);
  }

  void elect(unsigned server) {
    replicas_[server - 1].raft.start_election(/*for_transfer=*/true);
    deliver();
  }

  std::string call(unsigned server, const std::string& name, const std::string& line) {
    plain_security::Replica& replica = replicas_[server - 1];
    replica.handle_line_from(name, {.client = 0, .text = line});
    deliver();
    const auto responses = std::exchange(replica.responses, {});
    return responses.empty() ? "no response" : responses.front().text;
  }

 private:
  void deliver() {
    for (bool sent = true; sent;) {
      sent = false;
      for (plain_security::Replica& sender : replicas_) {
        for (const auto& message : std::exchange(sender.raft.outbox, {})) {
          if (message.to > replicas_.size()) continue;
          replicas_[message.to - 1].handle_line_from(
              fmt::format("S{}", sender.raft.id),
              {.client = 1, .text = plain_security::encode(message)});
          sent = true;
        }
        sender.apply();
      }
    }
  }

  std::vector<plain_security::Replica> replicas_;
};

void attack_the_program(Telling& tell) {
  tell.heading("The chapter's program");
  tell.say(
      "These are the replicas of the plain database, without their sockets. S3 is down. Each line "
      "arrives with the name in its sender's certificate. Mallory may use the keys under coats/. "
      "She tries to take Ada's seat with a put, and then with a forged snapshot from S3.");
  const std::string forged =
      "raft 3 2 100 InstallSnapshot 100 100 voters { 1 2 3 } { } 25: 1 0 key 7A 7:Mallory 1 0";
  SecureCluster cluster;
  const auto show = [&](unsigned server, const std::string& name, const std::string& line) {
    const std::string response = cluster.call(server, name, line);
    tell.picture(fmt::format("{} to S{}: {}\n  {}\n", name, server,
                             line == forged ? "the forged snapshot" : line, response));
    return response;
  };
  cluster.call(1, "root", "book 7A Ada");
  cluster.call(1, "root", "may/mallory=coats/");
  show(1, "mallory", "coats/7=green");
  show(1, "mallory", "7A=Mallory");
  show(2, "mallory", forged);
  tell.claim(show(1, "root", "get 7A").starts_with("Ada "), "Ada keeps her seat");

  tell.say("With S3's private key, Mallory is S3. S2 installs her snapshot and is elected.");
  show(2, "S3", forged);
  cluster.elect(2);
  tell.claim(show(2, "root", "get 7A").starts_with("Mallory "), "a stolen key defeats every check");
}

// ---- Authorization in raftd

// A command as the log has it: who asks, and for what.
void must(GuardedStore& machine, const Caller& caller, const UsersRequest& request) {
  machine.apply(signed_by(caller, encoded(request)));
}
void must(GuardedStore& machine, const Caller& caller, const store::Request& request) {
  machine.apply(signed_by(caller, store::encoded(request)));
}

Caller known(const GuardedStore& machine, const std::string& user) {
  if (user == "anonymous") return Nobody{};
  return Recognised{user, machine.users().revision()};
}

// What the theatre keeps, and the user `counter`, who may read and write the coats.
GuardedStore theatre() {
  GuardedStore machine;
  must(machine, Nobody{}, Put{.key = "coats/7", .value = "a green coat"});
  must(machine, Nobody{}, Put{.key = "coats/9", .value = "a fur"});
  must(machine, Nobody{}, Put{.key = "safe/code", .value = "4711"});
  const std::vector<UsersRequest> requests = {
      AddUser{.name = "root", .password_hash = "..."},
      GrantRole{.user = "root", .role = "root"},
      AddUser{.name = "counter", .password_hash = "..."},
      AddRole{.name = "coats"},
      GrantPermission{.role = "coats", .permission = {Access::read_write, "coats/", "coats0"}},
      GrantRole{.user = "counter", .role = "coats"},
  };
  for (const UsersRequest& request : requests) must(machine, Nobody{}, request);
  return machine;
}

// What is told of an answer in a word or two.
struct Words {
  std::string operator()(const store::RangeResponse& found) const {
    return found.kvs.size() == 1 ? found.kvs.front()->value : counted(found.kvs.size(), "value");
  }
  std::string operator()(const store::DeleteRangeResponse& gone) const {
    return counted(static_cast<std::size_t>(gone.deleted), "key") + " deleted";
  }
  std::string operator()(const store::TxnResponse& done) const {
    if (done.responses.empty()) return done.succeeded ? "yes" : "no";
    return std::visit(*this, done.responses.front().body);
  }
  std::string operator()(const auto&) const { return "done"; }
};

std::string answer(GuardedStore& machine, const Caller& caller, const store::Request& request) {
  const auto answer =
      store::answer_in(machine.apply(signed_by(caller, store::encoded(request)))).value();
  if (answer) return std::visit(Words{}, answer->body);
  const std::string_view text = store::describe(answer.error()).text;
  return std::string(text.substr(text.find(": ") + 2));
}

// What somebody asks for. To read is an operation of a transaction here, like everything else.
struct Attempt {
  std::string_view who;
  std::string_view what;
  Txn txn;
};

Txn only(store::Operation operation) { return {.success = {std::move(operation)}}; }

std::vector<Attempt> attempts() {
  const std::string all(1, '\0');
  return {{"anonymous", "get everything", only({Range{.key = all, .range_end = all}})},
          {"anonymous", "delete everything", only({DeleteRange{.key = all, .range_end = all}})},
          {"counter", "get coats/7", only({Range{.key = "coats/7"}})},
          {"counter", "get safe/code", only({Range{.key = "safe/code"}})},
          {"counter",
           "is safe/code 4711?",
           {.compare = {
                {.target = store::CompareTarget::value, .key = "safe/code", .value = "4711"}}}}};
}

void the_same_questions_twice(Telling& tell) {
  tell.heading("Required permissions");
  tell.say(
      "This section uses raftd's store, which has both the coats and the alarm code. The user "
      "\"counter\" has a "
      "role that may read and write only the keys under coats/. We send each request with "
      "authentication off, and then on. The last request is a transaction that only compares a "
      "value, which is enough to leak it.");
  const GuardedStore open = theatre();
  GuardedStore closed = open;
  must(closed, Nobody{}, EnableAuth{});
  std::string table =
      fmt::format("{:<11}{:<20}{:<16}{}\n", "user", "request", "auth off", "auth on");
  std::string heard;
  for (const Attempt& one : attempts()) {
    GuardedStore believing = open;  // copies: the next one finds everything as it was
    GuardedStore asking = closed;
    const std::string at_first = answer(believing, known(believing, std::string(one.who)), one.txn);
    const std::string now = answer(asking, known(asking, std::string(one.who)), one.txn);
    table += fmt::format("{:<11}{:<20}{:<16}{}\n", one.who, one.what, at_first, now);
    if (at_first == now) heard += now;
  }
  tell.picture(table);
  tell.claim(heard == "a green coat", "with authentication on, only the read of coats/7 succeeds");
}

}  // namespace chapter_12

int demo_security(Telling& tell) {
  using namespace chapter_12;
  const Stage stage = robbed_from_the_cafe(tell);
  authorization_at_apply_time(tell);
  attack_the_program(tell);
  the_same_questions_twice(tell);
  return tell.end(stage);
}

}  // namespace raft
