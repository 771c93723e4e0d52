#include "tools/cli/console/program_errors.h"

#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <exception>
#include <new>
#include <system_error>

#include "tools/cli/console/exit_code.h"

namespace raft {
namespace {

// Exits instead of throwing, because no exception is caught in a worker thread.
[[noreturn]] void exit_out_of_memory() {
  std::fflush(stdout);
  std::fputs("raft: out of memory; use a smaller input or a lower search limit\n", stderr);
  std::_Exit(exit_error);
}

// A closed pipe needs no message: its reader chose to stop.
int report_output_error(int reason) {
  if (reason != EPIPE) {
    std::fprintf(stderr, "raft: cannot write standard output: %s\n",
                 std::generic_category().message(reason).c_str());
  }
  return exit_error;
}

}  // namespace

int run_reporting_errors(const std::function<int()>& program) {
  std::set_new_handler(exit_out_of_memory);
  try {
    const int code = program();
    return std::fflush(stdout) == 0 ? code : report_output_error(errno);
  } catch (const std::exception& error) {
    const auto* failed_call = dynamic_cast<const std::system_error*>(&error);
    if (failed_call && std::ferror(stdout)) return report_output_error(failed_call->code().value());
    std::fprintf(stderr, "raft: %s\n", error.what());
    return exit_error;
  }
}

}  // namespace raft
