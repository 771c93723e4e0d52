// Separate from judge.cpp, so that raft-record can list a sheet's questions without the graders.

#include <nlohmann/json.hpp>
#include <string>
#include <string_view>

#include "sim/tutor/answer_sheet.h"
#include "sim/tutor/judge.h"

namespace raft::tutor {

std::string questions(std::string_view sheet) {
  auto list = nlohmann::ordered_json::array();
  for (const Question& question : questions_of(sheet)) {
    auto choices = nlohmann::ordered_json::array();
    for (const Choice& choice : question.choices) {
      choices.push_back({{"answer", choice.answer()}, {"text", choice.text}});
    }
    list.push_back({{"text", question.text}, {"notes", question.notes}, {"choices", choices}});
  }
  return list.dump(-1, ' ', false, nlohmann::ordered_json::error_handler_t::replace);
}

}  // namespace raft::tutor
