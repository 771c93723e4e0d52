#pragma once
/// @file
/// Traces as files that people ask for by name: the suffix says in which form.

#include <expected>
#include <string>
#include <vector>

#include "analysis/trace/event.h"
#include "tools/cli/files/diagnosis.h"

namespace raft {

/// Checks the name only: .html, .svg, .jsonl or .txt. The error is a sentence that names the
/// choice.
std::expected<void, std::string> check_trace_file(const std::string& path);

/// Call this before the run whose trace goes to `path`. It checks the name, and has the run record
/// its code if the format shows code.
std::expected<void, std::string> prepare_trace_file(const std::string& path);

/// Writes the trace, whole or not at all: .html as a player, .svg as a space-time diagram, .jsonl
/// as JSON Lines, .txt as a transcript. A diagram of so many events that nobody could follow them
/// shows the milestones only. The error is a sentence that names the file; the value says in
/// brackets what was left out, if anything. Only a player shows the diagnosis.
std::expected<std::string, std::string> write_trace_file(const std::string& path,
                                                         const Trace& trace,
                                                         const Diagnosis& diagnosis = {});

/// Reads a trace in JSON Lines; "-" is standard input. The error begins with file, line
/// and column, or says that there is no such file; refuse_with_place() shows it.
std::expected<Trace, std::string> read_trace_file(const std::string& path);

/// Reads what each member has recorded, and makes one run of it (trace/merge.h). A last line that a
/// killed member has not finished is left out.
std::expected<Trace, std::string> read_merged(const std::vector<std::string>& paths);

}  // namespace raft
