#pragma once
/// @file
/// The reader's own program, which `./learn COMMAND --mine` runs in place of the book's plain Raft,
/// or of the library's. Nothing here is thread-safe.

#include <cstdint>
#include <expected>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "analysis/trace/event.h"
#include "sim/simulation/catalogue.h"
#include "tools/cli/files/diagnosis.h"

namespace raft {

/// A recorded run of the reader's program, to be compared with the book's.
struct FailedRun {
  enum class Failure : std::uint8_t {
    none,
    violation,  ///< of a safety property
    stall,
    expectation,  ///< any other that the script has
    crash,        ///< the last step is unfinished
  };
  const Trace& trace;
  Failure failure;
  const NodeType& books;  ///< the run's node, with the book's code
  /// Makes the same run again, and records it. It may make other runs, too.
  std::function<void()> repeat;
};

/// The chapter whose program is a copy of the library's Raft.
inline constexpr unsigned library_chapter = 15;

/// The code that raft-mine was linked with (cli/mine/).
struct ReaderProgram {
  unsigned chapter = 0;  ///< from 2 to 13, or library_chapter
  std::string folder;    ///< as messages name it
  std::string option;    ///< "--mine" or "--mine=FOLDER", quoted for a shell
  /// Makes a node run this code. The error is a disabled rule that no line is marked with.
  std::expected<void, std::string> (*set_factories)(NodeType& type) = nullptr;
  std::optional<FirstDifference> (*compare)(const FailedRun& run) = nullptr;
  std::string why_not_compared = {};  ///< a clause, if `compare` is null
  std::string command = {};           ///< the whole command line, quoted for a shell
  std::string note = {};              ///< lines to print before the first run

  bool is_library() const { return chapter == library_chapter; }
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

/// A replaced node as it would be if the reader had typed the book's code, up to chapter 10, or
/// had not changed the library's. None for any other node.
std::optional<NodeType> with_books_code(const NodeType& node);

/// Whether the node runs a reader's program that may be compared with the book's step by step.
bool can_compare(const NodeName& node);

/// Repeats the run silently, and compares each of its steps with the book's program. Returns
/// nothing if none differs, or unless can_compare() allows it.
std::optional<FirstDifference> difference_from_book(const Trace& trace, FailedRun::Failure failure,
                                                    const std::function<void()>& repeat);

/// " --mine" as the reader typed it, for the commands that we suggest. Empty without --mine.
std::string mine_option();

}  // namespace raft
