#pragma once
/// @file
/// The voice of the traces: what happened, in plain English. Every renderer takes its words from
/// here, so that a reader meets one language in the terminal, in a diagram and in a transcript.
///
/// The notation is short. `#5` is the place with index 5 in a log. `3:x=1` is an entry: the command
/// x=1, received by a leader in term 3; entries are written as in the scenario language,
/// `[1:-, 1:x=1, 3:{S1 S2}]`. `S1 -> S2` is a message leaving S1 for S2, `S2 <- S1` is its arrival.

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "analysis/trace/flights.h"

namespace raft {

/// "153.2": milliseconds with one decimal, cut off.
std::string milliseconds(VirtualTime time);
/// "#5".
std::string place(LogIndex index);
/// "…#5": what a log had up to there and has given up, as a label.
std::string up_to(LogIndex index);
/// "S1 S2 | S3": the groups of a partition.
std::string groups_of(std::span<const ServerSet> groups);
/// "S1 S2 S3", or "S1 S2 and S3 S4" while joint.
std::string members_of(const Configuration& members);
/// The content of an entry: its command, "no-op", or "config S1 S2 S3".
std::string content_of(const Entry& entry);
/// A command as the scenario language writes it: as it is, or in quotes where it must be.
std::string command_text(std::string_view command);
/// A configuration as the scenario language writes it: "{S1 S2 S3}", "{S1 S2 S4 | S1 S2 S3}" (the
/// new voters, then the old ones).
std::string members_text(const Configuration& members);
/// "3:x=1", "3:-" for a no-op, "3:{S1 S2 S3}" for a configuration; "x=1" if it is of no term.
std::string entry_text(const Entry& entry);
/// "[1:-, 1:x=1, 3:y=2]".
std::string entries_text(std::span<const Entry> entries);
/// "follower", "candidate" or "leader".
std::string_view role_text(RoleName role);
/// "leader, term 3".
std::string role_and_term(RoleName role, Term term);
/// " by lease", " locally", or "" if the read is verified: what the scenario language says behind
/// it.
std::string way_of_reading(ReadPolicy policy);
/// What the message says, without who says it: "AppendEntries, term 3: [3:x=1] at #5, after #4 of
/// term 2, commit #4".
std::string contents_of(const Message& message);

/// What happened, without the subject: "starts an election in term 2". If the event concerns no
/// server, it is a whole sentence.
std::string deed(const TraceEvent& event, const trace::Flights& flights);
/// What happened, as a sentence without a full stop: "S1 starts an election in term 2".
std::string sentence(const TraceEvent& event, const trace::Flights& flights);

/// The client's name if it has one, and otherwise its number, as in "client 2".
std::string client_text(std::uint32_t number, const std::optional<std::string>& name);

/// The value that a simulated client writes in this request, such as "2.5" for the fifth write of
/// client 2. It is empty for any other event.
std::string_view generated_value(const TraceEvent& event);

/// The notation, explained in a line or two; of a trace with terms or without.
std::string_view legend(bool terms);

}  // namespace raft
