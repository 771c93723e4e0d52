#include "sim/simulation/liveness_demand.h"

#include <array>
#include <utility>

#include "analysis/invariants/promise_texts.h"

namespace raft {
namespace {

constexpr std::array<const char*, 4> all_names = {"Leader in Time", "Steady Leadership", "Progress",
                                                  "Bounded Memory"};

// Each property's statement, and its source.
constexpr std::array<const char*, 4> clauses = {
    "Raft elects and keeps a leader as long as the message delay is much shorter than the election "
    "timeout (paper 5.6).",
    "A server that is in contact with its leader ignores vote requests (paper 6; dissertation "
    "4.2.3). A server increments its term only if a majority would vote for it (dissertation 9.6).",
    "A leader steps down if a majority has not responded to it for an election timeout "
    "(dissertation 6.2).",
    ""};

// What to check in an implementation that violates the property.
constexpr std::array<const char*, 4> likely_mistakes = {
    "Can a server that cannot win keep others from starting an election? Does a server keep "
    "following a leader that is gone? Does it adopt the higher term in a rejection?",
    "Does a server increment its term before it knows that it could win? Does a voter that is in "
    "contact with its leader adopt the higher term of a vote request?",
    "Does a leader notice when its followers or its own disk stop responding? Does it resend lost "
    "entries?",
    "Does a leader reject commands when too many are uncommitted? Does it stop sending entries to "
    "a follower that acknowledges none?"};

constexpr PromiseTexts<LivenessDemand, 4> texts{all_names, clauses, likely_mistakes};

}  // namespace

std::span<const char* const> liveness_demand_names() { return texts.names; }

std::optional<LivenessDemand> find_liveness_demand(std::string_view name) {
  return texts.find(name);
}

Violation unmet(LivenessDemand demand, std::optional<ServerId> server,
                std::vector<std::string> facts) {
  return texts.broken(demand, server, std::move(facts));
}

}  // namespace raft
