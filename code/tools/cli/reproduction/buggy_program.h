#pragma once
/// @file
/// The program of one exercise of the kind "reproduce". Each has a checker of its own.

#include "sim/simulation/catalogue.h"

namespace raft::tutor {

/// Makes a copy of the chapter's node run the exercise's program.
void use_buggy_program(NodeType& node);

}  // namespace raft::tutor
