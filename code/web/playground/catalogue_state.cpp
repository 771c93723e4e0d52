#include "web/playground/catalogue_state.h"

#include <nlohmann/json.hpp>

#include "analysis/invariants/invariant.h"
#include "sim/bugs/bugs.h"
#include "sim/scenario/scenario_words.h"
#include "sim/simulation/catalogue.h"

namespace raft {
namespace {

using Json = nlohmann::ordered_json;

Json words_of(std::span<const ScenarioWord> words) {
  Json list = Json::array();
  for (const ScenarioWord& word : words) {
    list.push_back({{"name", word.name},
                    {"group", word.group},
                    {"synopsis", word.synopsis},
                    {"help", word.help},
                    {"example", word.example}});
  }
  return list;
}

}  // namespace

std::string catalogue_state() {
  Json state{{"nodes", Json::array()}};
  for (const std::string& name : node_names()) {
    const NodeType& node = **find_node_type(name);
    state["nodes"].push_back({{"name", name},
                              {"rules", rules_of(name)},
                              {"library", node.is_library},
                              {"snapshots", node.makes_snapshots}});
  }
  state["invariants"] = Json::array();
  for (const char* name : invariant_names()) state["invariants"].push_back(name);
  state["verbs"] = words_of(scenario_verbs());
  state["expectations"] = words_of(scenario_expectations());
  return state.dump();
}

std::string bugs_state() {
  Json bugs = Json::array();
  for (const Bug& bug : all_bugs()) {
    bugs.push_back({{"name", bug.name},
                    {"group", bug.group},
                    {"node", bug.node.name},
                    {"does", bug.does},
                    {"origin", bug.origin},
                    {"breaks", bug.breaks},
                    {"diff", diff_of(bug)}});
  }
  return bugs.dump();
}

}  // namespace raft
