#include "tools/cli/processes/tutor_process.h"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>

#include "tools/cli/console/exit_code.h"
#include "tools/cli/files/installation.h"

namespace raft {
namespace {

// The default python3 is too old on macOS and on several Linux distributions. On macOS,
// /usr/bin/python3 may only offer to install the developer tools, so it comes last.
const char* find_python() {
  for (const char* name :
       {"python3", "python3.14", "python3.13", "python3.12", "python3.11", "/usr/bin/python3"}) {
    const std::string check = fmt::format(
        "{} -S -c 'import sys; sys.exit(sys.version_info < (3, 11))' </dev/null >/dev/null 2>&1",
        name);
    // NOLINTNEXTLINE(bugprone-command-processor): the command has no input from the user
    if (std::system(check.c_str()) == 0) return name;
  }
  return nullptr;
}

}  // namespace

bool is_tutor_command(const std::vector<std::string>& arguments) {
  if (!data_directory() || arguments.empty() || arguments[0] != "exercise") return false;
  const bool grades =
      arguments.size() == 2 && (arguments[1] == "-" || arguments[1].ends_with(".json"));
  return !grades && std::ranges::count(arguments, "--questions") == 0;
}

int run_tutor(const std::vector<std::string>& arguments) {
  const char* const python = find_python();
  if (python == nullptr) {
    fmt::print(stderr,
               "raft: the exercises need Python 3.11 or newer, and none was found. Install it, and "
               "put its python3 on your PATH.\n");
    return exit_error;
  }
  const std::string script = data_directory().value() / "exercises/tutor/main.py";
  std::vector<std::string> command{python, "-B", "-X", "utf8", script};
  command.insert(command.end(), arguments.begin() + 1, arguments.end());
  std::vector<char*> argv;
  for (std::string& word : command) argv.push_back(word.data());
  argv.push_back(nullptr);
  // exercises/tutor/locations.py and program.py read these.
  ::setenv("RAFT_INSTALLED", "1", 1);
  ::setenv("RAFT_PROGRAM", program_path().c_str(), 1);
  ::execvp(python, argv.data());
  fmt::print(stderr, "raft: cannot run {}: {}. The exercises need Python 3.11 or newer.\n", python,
             std::strerror(errno));
  return exit_error;
}

}  // namespace raft
