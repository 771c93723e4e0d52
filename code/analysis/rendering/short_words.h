#pragma once
/// @file
/// The same voice as rendering/words.h, in the few characters that a table's cell or a label beside
/// an arrow has: "votes for S2", "vote granted", "append x=1". The full sentence is never far away.

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "analysis/rendering/steps.h"

namespace raft {

/// So many terms have colours of their own wherever a run is drawn (drawing/palette.js); more could
/// not be told apart.
inline constexpr std::size_t term_colours = 12;

/// "RequestVote", "vote granted", "append x=1", "heartbeat", "accepted #3", "rejected #4"; of a
/// term without a colour of its own with the term, e.g. "vote granted, term 13".
std::string brief(const Message& message);

/// What kind of news a note is: it decides how the note looks.
enum class NoteKind : std::uint8_t {
  arrival,    ///< a message is handled
  departure,  ///< a message, or the same to several servers, leaves
  loss,       ///< a message never arrives
  role,       ///< the server's new role or term
  vote,
  log,     ///< the log or the commit index has changed
  fault,   ///< crash, pause, a strange clock or disk, a refused message
  repair,  ///< restart, resume
  client,  ///< a client asks or learns
  other,
};

/// A few words about a part of a step.
struct Note {
  NoteKind kind = NoteKind::other;
  std::string text = {};
  const TraceEvent* event = nullptr;  ///< the first event that it is about; never null
};

/// The notes of a step of one server, in order: what is quiet, and what another note implies, is
/// left out. `everyone` are the servers of the run: a message to all others is "all".
std::vector<Note> notes_of(const Step& step, const Steps& steps, ServerSet everyone);

}  // namespace raft
