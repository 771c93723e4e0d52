#pragma once
/// @file
/// The reader's own program, which `./learn COMMAND --mine` runs in place of the book's plain Raft.
/// Nothing here is thread-safe.

#include <cstddef>
#include <expected>
#include <optional>
#include <string>
#include <string_view>

#include "cli/files/diagnosis.h"
#include "simulation/catalogue.h"
#include "trace/event.h"

namespace raft {

/// A run of the reader's program, compared with one of the book's.
struct RunComparison {
  std::size_t same_inputs = 0;  ///< the number of steps that were compared
  std::optional<FirstDifference> difference = {};
};

/// The code that raft-mine was linked with (cli/mine/).
struct ReaderProgram {
  unsigned chapter = 0;  ///< from 2 to 13
  std::string folder;    ///< as messages name it
  std::string option;    ///< "--mine" or "--mine=FOLDER", quoted for a shell
  /// Makes a plain node run this code. Returns false if no line is marked with its disabled rule.
  bool (*set_factories)(NodeType& type) = nullptr;
  /// Compares two recorded runs. If `crashed`, the reader's last step is unfinished.
  RunComparison (*compare)(const Trace& yours, const Trace& books, bool crashed) = nullptr;
  std::string why_not_compared = {};  ///< a clause, if `compare` is null
  std::string command = {};           ///< the whole command line, quoted for a shell
};

/// None in the ordinary raft program.
const std::optional<ReaderProgram>& reader_program();
void set_reader_program(ReaderProgram program);

/// The name of the node that runs this chapter's program, for a chapter from 2 on.
std::string_view plain_node_of(unsigned chapter);

/// The node to use if the user names none: the reader's chapter's, or else the library.
std::string_view default_node_name();

/// With --mine, makes `node` run the reader's code from now on, and prints whose code runs. The
/// error explains why it cannot, and what to do. Without --mine, does nothing.
std::expected<void, std::string> use_reader_program(const NodeType& node);

/// Whether use_reader_program() has replaced this node.
bool runs_reader_program(const NodeName& node);

/// A replaced node as it would be if the reader had typed the book's code, up to chapter 10. None
/// for any other node.
std::optional<NodeType> with_books_code(const NodeType& node);

/// Whether the node runs a reader's program that may be compared with the book's step by step.
bool can_compare(const NodeName& node);

/// " --mine" as the reader typed it, for the commands that we suggest. Empty without --mine.
std::string mine_option();

}  // namespace raft
