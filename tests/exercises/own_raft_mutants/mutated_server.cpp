#include "mutated_server.h"

#include <utility>

#include "one_class.h"  // the generated one
#include "schemata.h"

namespace raft {
namespace {

AvailabilityRules selected_rules;

class MutatedServer : public OneClass {
 public:
  MutatedServer(const Setup& setup, const Saved& saved) : OneClass(setup, saved, selected_rules) {}
};

}  // namespace

void select_rules_of_level(unsigned level) {
  selected_rules = {.pre_vote = level >= 23, .check_quorum = level >= 24};
}

std::unique_ptr<Stranger> make_mutated_server(const Setup& setup, const Saved& saved) {
  return make_stranger<MutatedServer>(setup, saved);
}

std::vector<int> take_reached_mutants() {
  std::vector<int> numbers;
  for (int number = 1; number <= RAFT_MAX_MUTANTS; ++number) {
    if (std::exchange(mutation::reached[number], false)) numbers.push_back(number);
  }
  return numbers;
}

}  // namespace raft
