// Chapter 12's demo: three attacks succeed on chapter 11's program and fail on chapter 12's. A
// fourth succeeds on both. There is no TLS here: each line arrives with its sender's name.

#include <fmt/format.h>

#include <array>
#include <cstddef>
#include <string>
#include <variant>
#include <vector>

#include "../11-store/transcript.h"
#include "analysis/text/readable.h"
#include "sim/plain_host/switchable/security.h"
#include "tools/cli/console/scene.h"

namespace raft {
namespace chapter_12 {

using namespace demo;
using OpenRun = chapter_11::Transcript<plain_store::Replica>;
using SecureRun = chapter_11::Transcript<plain_security::Replica>;

// ---- Forged messages

struct MessagePart {
  const char* text;
  const char* meaning;
};

constexpr std::array<MessagePart, 5> forged_parts = {{
    {"raft 3 2 100", "from S3 to S2, in term 100"},
    {"InstallSnapshot 100 100", "the log up to index 100, which has term 100"},
    {"voters { 1 2 3 } { }", "the usual configuration"},
    {"25: 1 0", "25 bytes of state: revision 1, no leases,"},
    {"key 7A 7:Mallory 1 0", "and one key, which gives seat 7A to Mallory"},
}};

std::string forged_snapshot() {
  std::string line;
  for (const MessagePart& part : forged_parts) line += fmt::format(" {}", part.text);
  return line.substr(1);
}

void show_forgery(Scene& scene) {
  Table table{"the forgery (one line)", "meaning"};
  for (const MessagePart& part : forged_parts) table.add({part.text, part.meaning});
  scene.show(table);
}

// Mallory connects to S2 under this name. Returns who has seat 7A afterward.
std::string forge_a_snapshot(auto& run, const std::string& name) {
  run.cluster.isolate({3});
  run.call("root", "book 7A Ada");
  run.recorder.caption("Mallory sends S2 a snapshot that claims to come from S3.");
  const auto connection = run.cluster.send(2, forged_snapshot(), name);
  const bool installed = run.cluster[2].raft.log.start == 100;
  run.cluster.step();
  const std::string response = run.cluster.response(connection).value_or("(none)");
  const std::vector<std::string> lines = wrapped(response, 50);
  run.recorder.caption("S2's response: " + response);
  run.table.add({name, "(the forgery)", lines.front()});
  for (std::size_t i = 1; i < lines.size(); ++i) run.table.add({"", "", lines[i]});
  run.table.mark_row(installed ? "S2 installs the snapshot" : "Raft never sees it");
  run.cluster.run_until(run.cluster.now() + 1000);
  return run.call("root", "get 7A");
}

void forged_message(Scene& scene) {
  scene.say(
      "Ada's booking is committed, and S3 is unreachable. Mallory plugs in a laptop and sends S2 a "
      "snapshot in which seat 7A is hers. It claims to come from S3, as the leader of term 100.");
  show_forgery(scene);
  scene.ask("Who has the seat a second later?");
  OpenRun open;
  const bool stolen = forge_a_snapshot(open, "mallory").starts_with("Mallory");
  scene.show(open.table, "Chapter 11's program believes every message");
  scene.verdict(Finding::broken, open.trace(), stolen, "Mallory has Ada's seat");

  SecureRun secure;
  const bool kept = forge_a_snapshot(secure, "mallory").starts_with("Ada");
  scene.show(secure.table, "Chapter 12's program checks the name in the sender's certificate");
  scene.verdict(Finding::safe, secure.trace(), kept, "Ada keeps 7A");
}

// ---- Permissions

std::string overwrite_the_seat(auto& run) {
  run.call("root", "book 7A Ada");
  run.call("root", "may/mallory=coats/");
  run.call("mallory", "coats/7=green");
  run.call("mallory", "7A=Mallory");
  run.table.mark_row("not under coats/");
  return run.call("root", "get 7A");
}

void permissions(Scene& scene) {
  scene.say(
      "Mallory takes a job in the cloakroom, where she is meant to use only the keys under coats/. "
      "This time she forges nothing.");
  scene.ask("Can she simply ask for the seat?");
  OpenRun open;
  const bool stolen = overwrite_the_seat(open).starts_with("Mallory");
  scene.show(open.table, "Chapter 11's program lets every client write every key");
  scene.verdict(Finding::broken, open.trace(), stolen, "Mallory has Ada's seat");

  SecureRun secure;
  const bool kept = overwrite_the_seat(secure).starts_with("Ada");
  scene.show(secure.table, "Chapter 12's program looks up may/mallory");
  scene.verdict(Finding::safe, secure.trace(), kept, "Ada keeps 7A");
}

// ---- Time of check to time of use

bool carries_alices_put(const plain_store::Message& message) {
  const auto* request = std::get_if<plain_store::AppendEntries>(&message.body);
  return request && !request->entries.empty() && request->entries.back().command.ends_with("=0000");
}

// The leader checks the request against its store as it is now, and appends it.
plain_store::ClientId check_and_append(auto& run, const std::string& user,
                                       const std::string& request) {
  const auto& leader = run.cluster[run.cluster.leader()];
  if (!plain_security::is_allowed(leader.store, user, request)) {
    throw StepFailed{request + " is allowed when it arrives"};
  }
  run.recorder.requested(user, leader.raft.id, request);
  const auto client = run.cluster.send(leader.raft.id, request, user);
  run.add(user, request, fmt::format("(appended at index {})", leader.raft.last_index()));
  return client;
}

// Returns the alarm code at the end.
std::string revoke_during_a_put(auto& run) {
  run.cluster.call("may/alice=safe/");
  run.cluster.call("safe/code=4711");
  const auto revocation = check_and_append(run, "root", "may/alice=coats/");
  const auto put = check_and_append(run, "alice", "safe/code=0000");
  const auto await = [&](const std::string& user, plain_store::ClientId client) {
    run.cluster.run_until(run.cluster.now() + 10);
    std::string response = run.cluster.response(client).value_or("unknown: no response");
    run.recorder.responded(user, response);
    return response;
  };
  run.cluster.delay(carries_alices_put);
  run.add("root", "(entry 4 is applied)", await("root", revocation));
  run.call("root", "get safe/code");
  run.cluster.delay(nullptr);
  run.add("alice", "(entry 5 is applied)", await("alice", put));
  run.table.mark_row("Alice's put");
  return run.call("root", "get safe/code");
}

void check_then_use(Scene& scene) {
  scene.say(
      "Alice may write the keys under safe/, including the alarm code, 4711. The manager, root, "
      "revokes that. Alice's put arrives just afterward, and is slow to replicate.");
  scene.ask("The revocation reaches the leader first. Is the put denied?");
  OpenRun open;
  const bool changed = revoke_during_a_put(open).starts_with("0000");
  scene.show(open.table, "If the only check is on arrival");
  scene.verdict(Finding::broken, open.trace(), changed,
                "Alice changes the code after losing her permission");

  SecureRun secure;
  const bool intact = revoke_during_a_put(secure).starts_with("4711");
  scene.show(secure.table, "Chapter 12's program checks at apply time");
  scene.verdict(Finding::safe, secure.trace(), intact,
                "the put follows the revocation in the log, so it is denied");
}

// ---- A compromised member

void stolen_key(Scene& scene) {
  scene.say(
      "Mallory steals S3's private key, connects to chapter 12's program as S3, and sends her "
      "snapshot again.");
  show_forgery(scene);
  scene.ask("Two of the three servers are honest. Is that enough?");
  SecureRun secure;
  const bool stolen = forge_a_snapshot(secure, "S3").starts_with("Mallory");
  scene.show(secure.table);
  scene.verdict(Finding::broken, secure.trace(), stolen, "one stolen key defeats every check");
  scene.say(
      "Raft has no cure for this. It tolerates servers that crash, but not servers that lie.");
}

}  // namespace chapter_12

int demo_security(Telling& tell) {
  using namespace chapter_12;
  return play(tell, "1a",
              {{"A forged message", forged_message},
               {"Permissions", permissions},
               {"Time of check to time of use", check_then_use},
               {"A compromised member", stolen_key}});
}

}  // namespace raft
