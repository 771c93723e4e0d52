#include "tools/cli/console/reader_program.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

#include "sim/simulation/replace_node_type.h"
#include "tools/cli/console/muted_output.h"

namespace raft {
namespace {

constexpr unsigned first_plain_chapter = 2;
constexpr unsigned last_plain_chapter = 10;
constexpr std::array<std::string_view, 9> plain_nodes = {
    "plain-election", "plain-replication", "plain-safety",  "plain-membership",  "plain-cluster",
    "plain-storage",  "plain-compaction",  "plain-clients", "plain-availability"};

struct ReaderState {
  std::optional<ReaderProgram> program;
  std::vector<NodeName> replaced;
};

ReaderState& reader_state() {
  static ReaderState state;
  return state;
}

void announce_program(const ReaderProgram& program) {
  if (program.is_library()) {
    fmt::print("Running your code: the library's node in {}.\n", program.folder);
  } else if (program.chapter <= last_plain_chapter) {
    fmt::print("Running your code: chapter {}'s program in {}.\n", program.chapter, program.folder);
  } else {
    fmt::print("Running your code: chapter {}'s raft.h in {}.\n", program.chapter, program.folder);
    fmt::print("The rest of the database is the book's, from chapter {}.\n", last_plain_chapter);
  }
  fmt::print("{}", program.note);
}

// Chapters 11 and 12 leave raft.h as it is.
bool can_behave_differently(unsigned readers_chapter, unsigned chapter) {
  return readers_chapter != chapter && (chapter < last_plain_chapter || readers_chapter >= 13);
}

// The chapter that a run on this node is written for, or why the program cannot run it.
std::expected<unsigned, std::string> chapter_for(const NodeType& node,
                                                 const ReaderProgram& program) {
  const auto cannot_replace = [&](const char* what) {
    return std::unexpected(
        fmt::format("node '{}' is the book's {}, which your code cannot replace.\n"
                    "Leave out --mine, or try your code in its place with --node {}.",
                    node.name, what, default_node_name()));
  };
  if (node.name.starts_with("naive-")) return cannot_replace("naive protocol");
  if (node.is_library != program.is_library()) {
    return cannot_replace(node.is_library ? "library" : "plain Raft");
  }
  if (node.is_library) return library_chapter;
  if (node.name == "plain-before-no-op") return cannot_replace("draft of chapter 4");
  const auto position = std::ranges::find(plain_nodes, node.name) - plain_nodes.begin();
  const unsigned chapter = first_plain_chapter + static_cast<unsigned>(position);
  if (chapter <= program.chapter) return chapter;
  return std::unexpected(
      fmt::format("this needs chapter {}'s program, but {} has chapter {}'s.\n"
                  "Leave out --mine to run the book's code.",
                  chapter, program.folder, program.chapter));
}

}  // namespace

const std::optional<ReaderProgram>& reader_program() { return reader_state().program; }

void set_reader_program(ReaderProgram program) { reader_state().program = std::move(program); }

std::string_view plain_node_of(unsigned chapter) {
  return plain_nodes.at(std::min(chapter, last_plain_chapter) - first_plain_chapter);
}

std::string_view default_node_name() {
  const auto& program = reader_program();
  if (!program) return "raft";
  return program->is_library() ? "availability" : plain_node_of(program->chapter);
}

std::expected<void, std::string> use_reader_program(const NodeType& node) {
  const auto& program = reader_program();
  if (!program || runs_reader_program(node)) return {};
  if (!node.bug.empty()) {
    return std::unexpected("--bug runs the book's code; remove either --bug or --mine");
  }
  const auto chapter = chapter_for(node, *program);
  if (!chapter) return std::unexpected(chapter.error());
  NodeType replacement = node;
  if (const auto marked = program->set_factories(replacement); !marked) {
    return std::unexpected(
        fmt::format("this run disables the rule {0}, but your code does not mark it.\n"
                    "Write the rule as one statement on one line, followed by // rule: {0}",
                    marked.error()));
  }
  std::vector<NodeName>& replaced = reader_state().replaced;
  replace_node_type(replacement);

  if (replaced.empty()) announce_program(*program);
  if (std::ranges::count(replaced, node.name, &NodeName::name) == 0) {
    if (can_behave_differently(program->chapter, *chapter)) {
      fmt::print(
          "This run was written for chapter {}. A later program can behave differently,\n"
          "so an unmet expectation need not be a mistake of yours.\n",
          *chapter);
    }
    fmt::print("\n");
  }
  replaced.push_back({.name = node.name, .without = node.without});
  return {};
}

bool runs_reader_program(const NodeName& node) {
  return std::ranges::count(reader_state().replaced, node) > 0;
}

std::optional<NodeType> with_books_code(const NodeType& node) {
  if (!runs_reader_program(node)) return std::nullopt;
  const auto variant = find_node_variant(default_node_name(), node.without);
  if (!variant) return std::nullopt;
  NodeType books = **variant;
  books.set_factories(books);  // undoes any replacement
  NodeType type = node;
  type.make = books.make;
  if (type.make_whole != nullptr) type.make_whole = books.make_whole;
  return type;
}

bool can_compare(const NodeName& node) {
  return runs_reader_program(node) && reader_program()->compare != nullptr;
}

std::optional<FirstDifference> difference_from_book(const Trace& trace, FailedRun::Failure failure,
                                                    const std::function<void()>& repeat) {
  const NodeName& name = trace.header.node;
  if (!can_compare(name) || trace.steps.empty()) return std::nullopt;
  const auto books = with_books_code(**find_node_variant(name.name, name.without));
  if (!books) return std::nullopt;
  const MutedOutput output(stdout);
  const MutedOutput errors(stderr);
  return reader_program()->compare({trace, failure, *books, repeat});
}

std::string mine_option() {
  const auto& program = reader_program();
  return program ? " " + program->option : "";
}

}  // namespace raft
