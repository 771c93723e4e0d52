// The command line of the program that is linked with a reader's C++ class.

#include <fmt/format.h>

#include <string>
#include <vector>

#include "own_host.h"
#include "program.h"
#include "submission.h"
#include "tools/cli/console/exit_code.h"

namespace raft {
namespace {

constexpr const char* usage = R"(Usage:
  own-raft --level NUMBER           Grade one level and print the result as JSON lines
  own-raft --drawn SEED             Run one fuzzer seed and print its scenario as JSON lines
  own-raft SCENARIO [--trace FILE]  Run one scenario file, and optionally write its trace to FILE

For a readable report on all levels, use './learn exercise run own-raft'.)";

}  // namespace

int own_raft_program(int argc, char** argv) {
  const std::vector<std::string> words(argv + 1, argv + argc);
  const Submission reader{readers_raft, make_own_host<readers_raft>, RAFT_SOURCE_DIR};
  if (words.size() == 2 && words[0] == "--level") return grade({Task::level, words[1]}, reader);
  if (words.size() == 2 && words[0] == "--drawn") return grade({Task::drawn, words[1]}, reader);
  if (words.size() == 1 && words[0] == "--help") {
    fmt::print("{}\n", usage);
    return exit_good;
  }
  if (words.size() == 1) return grade({Task::scenario, words[0]}, reader);
  if (words.size() == 3 && words[1] == "--trace") {
    return grade({Task::scenario, words[0], words[2]}, reader);
  }
  return refused("expected '--level NUMBER', '--drawn SEED' or 'SCENARIO [--trace FILE]'");
}

}  // namespace raft
