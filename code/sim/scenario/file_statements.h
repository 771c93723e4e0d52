#pragma once
/// @file
/// The words `backup`, `loses` and `reverts` of the `disk` statement.

#include <string>

#include "sim/scenario/action.h"
#include "sim/scenario/director.h"
#include "sim/scenario/scenario_line.h"
#include "sim/simulation/stage.h"

namespace raft {

/// Takes one of these words, with its argument, into `disk`. False if the line continues with
/// another word. A bad argument is reported through `line`.
bool take_file_words(ScenarioLine& line, action::ChangeDisk& disk);

/// The words as a scenario writes them, each after a space.
std::string file_words_text(const action::ChangeDisk& disk);

/// Performs them on one server's disk.
StatementOutcome perform_file_words(const action::ChangeDisk& disk, ServerId server, Stage& stage);

}  // namespace raft
