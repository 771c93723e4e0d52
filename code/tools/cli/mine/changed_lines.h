#pragma once
/// @file
/// Finds the lines of a reader's code that ran and differ from the book's text.

#include <string>
#include <vector>

#include "analysis/trace/code_path.h"
#include "tools/cli/files/diagnosis.h"
#include "tools/cli/mine/program_source.h"

namespace raft::mine {

/// @param number  of a line of the function, in its file
NamedLine named_line(const marks::Function& function, unsigned number, std::string reason);

/// The reader's lines that ran in a step and differ, and the places where only the book's program
/// ran a statement. Empty if the step ran code that is in the reader's own words.
std::vector<NamedLine> changed_lines(const CodePath& yours, const CodePath& books,
                                     const Sources& sources);

}  // namespace raft::mine
