#pragma once
/// @file
/// Runs a sequence of steps for a display that watches a key, against the correct server and
/// against one with a bug (code/sim/bugs/store.h).

#include <cstdint>
#include <string>
#include <vector>

/// One step of the sequence.
enum class Step : std::uint8_t {
  change,     ///< a client writes the key, which creates a new revision
  ask,        ///< the display requests a progress notification
  hear,       ///< the display receives the next message, if there is one
  reconnect,  ///< undelivered messages are lost, and the display resumes its watch
};
using Day = std::vector<Step>;

/// Describes the run if the display misses an event from the correct server, and is "" otherwise.
std::string lost_on(const Day& day);
/// Describes the run if the display misses no event from the buggy server, and is "" otherwise.
std::string escape_on(const Day& day);
