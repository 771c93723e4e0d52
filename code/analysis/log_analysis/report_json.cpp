#include <nlohmann/json.hpp>

#include "analysis/log_analysis/report.h"
#include "analysis/log_analysis/scenario.h"

namespace raft::log_analysis {
namespace {

using Json = nlohmann::json;

Json verdict_json(Verdict verdict) {
  return verdict == Verdict::undecided ? Json() : Json(verdict == Verdict::possible);
}

Json logs_json(const Drawing& drawing) {
  Json logs = Json::array();
  for (const auto& log : drawing.logs) logs.push_back(log ? Json(*log) : Json());
  return logs;
}

Json section_json(const Section& section) {
  Json paragraphs = Json::array();
  for (const Paragraph& paragraph : section.paragraphs) {
    Json one = {{"text", paragraph.text}, {"items", paragraph.items}};
    if (paragraph.drawing) one["logs"] = logs_json(*paragraph.drawing);
    paragraphs.push_back(one);
  }
  return {{"title", section.title}, {"paragraphs", paragraphs}};
}

}  // namespace

std::string report_json(const Analysis& analysis) {
  const Drawing& drawing = analysis.drawing;
  const Report report = make_report(analysis);
  Json json = {{"possible", verdict_json(analysis.verdict)},
               {"last_term", analysis.last_term},
               {"possible_by_highest_term", verdict_json(analysis.by_highest_term)},
               {"servers", drawing.names},
               {"logs", logs_json(drawing)},
               {"verdict", report.verdict},
               {"marks", Json::array()},
               {"marks_meaning", report.marks_meaning},
               {"sections", Json::array()}};
  for (const Mark& mark : report.marks) {
    json["marks"].push_back({{"server", drawing.names[mark.server]}, {"index", mark.index}});
  }
  for (const Section& section : report.sections) json["sections"].push_back(section_json(section));
  if (analysis.verdict == Verdict::possible)
    json["scenario"] = scenario_text(drawing, analysis.run);
  if (analysis.safety) {
    json["safe"] = analysis.safety->safe.size();
    json["safe_if_nothing_in_flight"] = analysis.textbook->safe.size();
    json["can_win"] = Json::array();
    for (const Server server : analysis.winners) json["can_win"].push_back(drawing.names[server]);
  }
  return json.dump();
}

}  // namespace raft::log_analysis
