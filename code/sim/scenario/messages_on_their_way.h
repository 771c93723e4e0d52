#pragma once
/// @file
/// What a scenario does by hand to messages on their way: all that fit, or one of them. If none
/// fits, the outcome says what there is instead.

#include "sim/scenario/action.h"
#include "sim/scenario/director.h"
#include "sim/simulation/stage.h"

namespace raft {

StatementOutcome deliver(Stage& stage, const action::Deliver& said);
StatementOutcome drop(Stage& stage, const action::Drop& said);
StatementOutcome duplicate(Stage& stage, const action::Duplicate& said);
StatementOutcome hold(Stage& stage, const action::Hold& said);
StatementOutcome release(Stage& stage, const action::Release& said);

}  // namespace raft
