#include "sim/tutor/judge.h"

#include <array>
#include <nlohmann/json.hpp>
#include <utility>

#include "sim/tutor/exercise_json.h"
#include "sim/tutor/predictions.h"

namespace raft::tutor {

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

Verdict read(std::string_view mine, const Key& key) {
  Verdict verdict{.solved = true};
  for (const auto& [question, wrong] : judged_answers(mine, key)) {
    verdict.solved = verdict.solved && wrong.empty();
    Remark remark{.kind = wrong.empty() ? Remark::Kind::right : Remark::Kind::wrong,
                  .says = question};
    if (!wrong.empty()) remark.under.push_back(wrong);
    verdict.remarks.push_back(std::move(remark));
  }
  return verdict;
}

namespace {

Verdict verdict_on(const std::string& mine, const Json& exercise) {
  const std::string kind = text_in(exercise, "kind");
  if (kind == "read") return read(mine, key_of(exercise));
  return simulated_verdict(mine, exercise);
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
