#include "tools/cli/console/enter_key.h"

#include <fmt/format.h>
#include <unistd.h>

#include <cstdio>
#include <cstdlib>

namespace raft {

bool can_wait_for_enter() {
  const char* variable = std::getenv("CI");
  const std::string_view ci = variable ? variable : "";
  if (!ci.empty() && ci != "false" && ci != "0") return false;
  if (!::isatty(STDIN_FILENO) || !::isatty(STDOUT_FILENO)) return false;
  const pid_t foreground = ::tcgetpgrp(STDIN_FILENO);
  if (foreground > 0 && foreground != ::getpgrp()) return false;
  return !std::feof(stdin) && !std::ferror(stdin);
}

void wait_for_enter(std::string_view prompt) {
  fmt::print("{}", prompt);
  std::fflush(stdout);
  int key = 0;
  while (key != '\n' && key != EOF) key = std::getchar();
  if (key == EOF) fmt::print("\n");
}

}  // namespace raft
