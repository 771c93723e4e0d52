// Builds nodes from the simulator's templates as release 8a6770fb offered them, with parts that the
// library does not know.

#include <string>
#include <tuple>
#include <vector>

#include "bugs/mutant.h"
#include "check.h"
#include "scenario/scenario.h"
#include "scenario/scenario_run.h"
#include "simulation/host.h"
#include "simulation/node_variants.h"

namespace raft {
namespace {

/// A new rule with state of its own: the server grants at most one vote in its lifetime.
struct VotesOnce {
  using builds_on = After<Election>;
  using hears = Events<Voted>;
  using objects_to = Questions<Vote>;

  explicit VotesOnce(const Setup&) {}
  void on(const Voted&, auto&) { voted = true; }
  bool allows(const Vote&, const auto&) const { return !voted; }

  auto fields() const { return std::tie(voted); }
  friend bool operator==(const VotesOnce&, const VotesOnce&) = default;

  bool voted = false;
};

/// A new bug: neither the term nor the vote is saved.
struct SavesOnlyTheLog : Durability {
  using Durability::Durability;
  using Durability::on;

  void on(const Saving& saving, const auto& node) {
    Durability::on(saving, node);
    saving.save.term_and_vote.reset();
  }
};

}  // namespace

template <>
inline constexpr const char* node_variants::name_of<VotesOnce> = "VotesOnce";

namespace {

bool passes(const NodeType& node, const std::string& text) {
  const auto scenario = parse_scenario(text, "scenario");
  check(scenario.has_value(), "the scenario parses");
  return run_scenario(*scenario, {.node = &node}).passed();
}

void a_host_steps_and_clones() {
  const Setup setup{.me = {1}, .voters = ServerSet::first(3)};
  HostOf<Election, VotesOnce> host(setup);
  const auto made = make_host<Election, VotesOnce>(setup);
  check(made->digest() == host.digest(), "make_host() makes the same node as HostOf");

  Effects effects;
  Occurrences occurrences;
  host.step(ElectionTimeout{}, effects, occurrences);
  check(host.view().role == RoleName::candidate, "the timeout starts an election");
  check(effects.messages.size() == 2 && !occurrences.empty(), "it requests two votes");
  check(host.digest() != made->digest(), "the digest follows the state");
  check(host.clone()->digest() == host.digest(), "a clone has the same state");
}

void variants_leave_out_a_rule() {
  std::vector<NodeType> types;
  node_variants::Variants<Node<Election, VotesOnce>>::add<VotesOnce>(types, "mine");
  check(types.size() == 2, "there is the complete node and one variant");
  check(types[0].parts == std::vector<std::string>{"Election", "VotesOnce"}, "parts are named");
  check(types[1].without == std::vector<std::string>{"VotesOnce"}, "the missing rule is named");

  const std::string first = "servers 5\ntimeout S1\ndeliver all\nexpect leader S1\n";
  const std::string second = first + "timeout S2\ndeliver all\nexpect leader S2\n";
  check(passes(types[0], first) && !passes(types[0], second), "the rule blocks a second election");
  check(passes(types[1], second), "the variant without it does not");
}

void a_mutant_replaces_a_part() {
  const Bug bug = mutant<SavesOnlyTheLog>({.name = "saves-only-the-log"});
  check(bug.replaces == std::vector<std::string>{"Durability"}, "it replaces Durability");

  const std::string restart =
      "servers 3\ntimeout S1\ndeliver S1->S2\ncrash S2\nrestart S2\nexpect term S2 = ";
  check(passes(**find_node_type("raft"), restart + "1\n"), "the correct node recovers its term");
  check(passes(bug.node, restart + "0\n"), "the mutant forgets it");
}

}  // namespace
}  // namespace raft

int main() {  // NOLINT(bugprone-exception-escape): an exception should fail the test
  raft::a_host_steps_and_clones();
  raft::variants_leave_out_a_rule();
  raft::a_mutant_replaces_a_part();
}
