#pragma once
/// @file
/// The simpler driver: one step at a time. While the disk saves what the step wants saved, the
/// server waits: it hears no message and does not look at its clock. So a step is over before the
/// next begins, and there is never more than one that a crash can undo.

#include <memory>

#include "sim/simulation/driver.h"

namespace raft {

/// @param make_host makes the node that is driven
std::unique_ptr<Driver> make_stepwise_driver(MakeHost make_host);

}  // namespace raft
