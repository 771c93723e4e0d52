// Linked into a marked program, this records the whole run as one step. At exit, it prints each
// line's number, state and label to standard error.

#include <cstdio>
#include <cstdlib>

#include "analysis/rendering/code_listing.h"

namespace raft {
namespace {

CodePath& whole_run() {
  static CodePath path;
  return path;
}

void print_recording() {
  for (CodePath::Call call : whole_run().calls) {
    const auto count = [&](marks::Mark mark) { return whole_run().count(call, mark); };
    call.stopped =
        call.function->reports_exits && count(marks::function_entry) > count(marks::function_exit);
    // On its own, a function is never folded, and so keeps its counts.
    const ListedFunction function = list_code({{call}, whole_run().counters}).front();
    unsigned number = function.source->line;
    for (const ListedLine& line : function.lines) {
      static_cast<void>(std::fprintf(stderr, "%u|%c|%s\n", number++, static_cast<char>(line.state),
                                     line.label.c_str()));
    }
  }
}

[[gnu::constructor]] void start_recording() {
  whole_run();  // so that it is destroyed after the printing
  static_cast<void>(std::atexit(print_recording));
  marks::hook = [](const marks::Function& function, marks::Mark mark) {
    whole_run().add(function, mark);
  };
}

}  // namespace
}  // namespace raft
