#include "sim/scenario/messages_on_their_way.h"

#include <fmt/format.h>

#include <string>
#include <string_view>

#include "sim/scenario/conditions.h"
#include "sim/scenario/scenario_text.h"

namespace raft {
namespace {

StatementOutcome some(const Stage& stage, const MessageFilter& filter, std::size_t count,
                      std::string_view verb) {
  if (count > 0) return {};
  const std::string which = filter_text(filter);
  return failed(fmt::format("there is no message{}{} to {}", which.empty() ? "" : " ", which, verb),
                in_flight_text(stage));
}

StatementOutcome one(Stage& stage, const auto& said, bool even_held, std::string_view verb,
                     bool (Stage::*perform)(MessageId)) {
  const auto id = stage.find_message(said.filter, *said.which, even_held);
  if (id && (stage.*perform)(*id)) return {};
  const std::size_t fitting = stage.in_flight(said.filter, even_held).size();
  if (fitting == 0) return some(stage, said.filter, 0, verb);
  const std::string which = filter_text(said.filter);
  return failed(fmt::format("there is no {} message{}{} to {}: {} {}", ordinal_text(*said.which),
                            which.empty() ? "" : " ", which, verb, fitting,
                            fitting == 1 ? "matches" : "match"),
                in_flight_text(stage));
}

}  // namespace

StatementOutcome deliver(Stage& stage, const action::Deliver& said) {
  const bool even_held = said.filter != MessageFilter{};
  if (said.which) return one(stage, said, even_held, "deliver", &Stage::deliver_one);
  return some(stage, said.filter, stage.deliver(said.filter), "deliver");
}

StatementOutcome drop(Stage& stage, const action::Drop& said) {
  if (said.which) return one(stage, said, true, "drop", &Stage::drop_one);
  return some(stage, said.filter, stage.drop(said.filter), "drop");
}

StatementOutcome duplicate(Stage& stage, const action::Duplicate& said) {
  if (said.which) return one(stage, said, true, "duplicate", &Stage::duplicate_one);
  return some(stage, said.filter, stage.duplicate(said.filter), "duplicate");
}

StatementOutcome hold(Stage& stage, const action::Hold& said) {
  if (said.which) return one(stage, said, true, "hold", &Stage::hold_one);
  stage.hold(said.filter);
  return {};
}

StatementOutcome release(Stage& stage, const action::Release& said) {
  if (!said.which) {
    stage.release(said.filter);
    return {};
  }
  const auto id = stage.find_message(said.filter, *said.which, true);
  if (!id) return one(stage, said, true, "release", &Stage::release_one);
  if (stage.release_one(*id)) return {};
  return failed("this message is not held individually",
                "only 'hold' with an ordinal holds a single message; otherwise use 'release' with "
                "the same filter as the 'hold', or with no filter");
}

}  // namespace raft
