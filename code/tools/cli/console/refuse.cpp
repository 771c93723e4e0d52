#include "tools/cli/console/refuse.h"

#include <cstdio>

#include "tools/cli/console/as_typed.h"
#include "tools/cli/console/exit_code.h"

namespace raft {

int refuse(std::string_view message) {
  std::fflush(stdout);
  std::fprintf(stderr, "raft: %s\n", as_typed(message).c_str());
  return exit_bad_input;
}

int refuse_with_place(std::string_view mistakes) {
  std::fflush(stdout);
  std::fprintf(stderr, "%.*s\n", static_cast<int>(mistakes.size()), mistakes.data());
  return exit_bad_input;
}

void warn(std::string_view message) {
  std::fflush(stdout);
  std::fprintf(stderr, "raft: warning: %.*s\n", static_cast<int>(message.size()), message.data());
}

}  // namespace raft
