#include "tutor/judge.h"

#include <array>
#include <nlohmann/json.hpp>

#include "tutor/predictions.h"
#include "tutor/task.h"

namespace raft::tutor {
namespace {

using Json = nlohmann::ordered_json;

std::string text_in(const Json& object, const char* name) {
  const auto found = object.find(name);
  return found == object.end() ? "" : found->get<std::string>();
}

// ---- the facts of an exercise

Key key_of(const Json& exercise) {
  Key key{.sheet = text_in(exercise, "sheet"), .solution = text_in(exercise, "solution")};
  for (const auto& [question, replies] : exercise["replies"].items()) {
    for (const auto& [answer, says] : replies.items()) {
      key.replies.push_back({question, answer, says.get<std::string>()});
    }
  }
  if (exercise.contains("shown")) key.shown = text_in(exercise, "shown");
  key.old_sheet = text_in(exercise, "old_sheet");
  return key;
}

BrokenRule rule_of(const Json& exercise) {
  return {.scenario = text_in(exercise, "scenario"),
          .without = text_in(exercise, "without"),
          .breaks = text_in(exercise, "breaks"),
          .run = text_in(exercise, "run")};
}

EventPattern pattern_in(const Json& facts, const char* name) {
  EventPattern pattern;
  if (!facts.contains(name)) return pattern;
  for (const auto& [field, value] : facts[name].items()) pattern.emplace_back(field, value.dump());
  return pattern;
}

Condition condition_of(const Json& facts) {
  const bool never = facts.contains("never");
  return {.says = text_in(facts, "says"),
          .expect = text_in(facts, "expect"),
          .fields = pattern_in(facts, never ? "never" : "happened"),
          .times = never ? 0U : facts.value("times", 1U),
          .statements = facts.value("statements", 0U),
          .on = facts.value("on", 0U),
          .except = pattern_in(facts, "except"),
          .after = pattern_in(facts, "after"),
          .until = pattern_in(facts, "until"),
          .stale_read = facts.value("stale_read", false)};
}

Task task_of(const Json& exercise) {
  Task task{.node = text_in(exercise, "node"),
            .without = text_in(exercise, "without"),
            .liar = text_in(exercise, "liar"),
            .servers = exercise.value("servers", 0U),
            .disks_may_lie = exercise.value("disks_may_lie", false),
            .old_node = text_in(exercise, "old_node")};
  for (const Json& verb : exercise.value("forbidden", Json::array())) {
    task.forbidden.push_back(verb.get<std::string>());
  }
  for (const Json& facts : exercise.value("condition", Json::array())) {
    task.conditions.push_back(condition_of(facts));
  }
  return task;
}

Verdict verdict_on(const std::string& mine, const Json& exercise) {
  const std::string kind = text_in(exercise, "kind");
  if (kind == "read") return read(mine, key_of(exercise));
  if (kind == "break") return predicted(mine, key_of(exercise), rule_of(exercise));
  const ReadersFile file{
      .name = text_in(exercise, "file"), .text = mine, .replay = text_in(exercise, "replay")};
  if (kind == "hunt") return judged_hunt(file, task_of(exercise), text_in(exercise, "bug"));
  return judged(file, task_of(exercise));
}

// ---- what is answered

std::string_view name_of(Remark::Kind kind) {
  static constexpr std::array<std::string_view, 5> names{"text", "item", "right", "wrong",
                                                         "program"};
  return names[static_cast<std::size_t>(kind)];
}

Json json_of(const Remark& remark) {
  return {{"kind", name_of(remark.kind)}, {"says", remark.says}, {"under", remark.under}};
}

std::string dumped(const Json& json) {
  return json.dump(-1, ' ', false, Json::error_handler_t::replace);  // whoever typed it
}

}  // namespace

std::string judged(std::string_view request) {
  const Json asked = Json::parse(request, nullptr, false);
  if (!asked.is_object() || !asked.contains("exercise") || !asked.contains("mine")) {
    return R"({"error":"expected a JSON object with the fields 'exercise' and 'mine'"})";
  }
  const Verdict verdict = verdict_on(text_in(asked, "mine"), asked["exercise"]);
  Json answer{{"solved", verdict.solved}, {"remarks", Json::array()}};
  for (const Remark& remark : verdict.remarks) answer["remarks"].push_back(json_of(remark));
  return dumped(answer);
}

}  // namespace raft::tutor
