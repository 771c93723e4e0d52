#pragma once
// Starts the reader's compiled programs. The script puts them in the test directory's parent.

#include <utility>

#include "runner.h"

namespace chapter_tests {

// A running program. It is killed when the test ends.
struct Process {
  std::string command;
  std::string files;  // the start of the names of its input and output files
  pid_t pid = 0;      // 0 once it has ended
  int status = 0;

  explicit Process(std::vector<std::string> words, const std::string& input = "") {
    static int count = 0;
    files = "process" + Value(++count).text;
    write_file(files + ".in", input);
    std::vector<char*> arguments;
    for (std::string& word : words) {
      command += (command.empty() ? "" : " ") + (word.starts_with("../") ? word.substr(1) : word);
      arguments.push_back(word.data());
    }
    arguments.push_back(nullptr);
    pid = fork();
    if (pid < 0) fail("whether " + command + " can start", true, std::strerror(errno));
    if (pid > 0) {
      started_programs.insert(static_cast<unsigned>(pid));
      return;
    }
    redirect(STDIN_FILENO, files + ".in", O_RDONLY);
    redirect(STDOUT_FILENO, files + ".out", O_WRONLY | O_CREAT);
    redirect(STDERR_FILENO, files + ".err", O_WRONLY | O_CREAT);
    std::signal(SIGPIPE, SIG_DFL);
    // The script reads this file after a crash. Its name tells which program wrote it.
    const std::string program = words[0].substr(words[0].rfind('/') + 1);
    setenv("EXERCISE_STACK_FILE", (files + "." + program + ".stack").c_str(), 1);
    execvp(arguments[0], arguments.data());
    std::perror(arguments[0]);
    _exit(127);
  }

  Process(const Process&) = delete;
  Process& operator=(const Process&) = delete;

  ~Process() {
    if (pid == 0) return;
    kill(pid, SIGKILL);
    waitpid(pid, &status, 0);
    forget();
  }

  void forget() { started_programs.erase(static_cast<unsigned>(std::exchange(pid, 0))); }

  std::string output() const { return read_file(files + ".out"); }
  std::string errors() const { return read_file(files + ".err"); }

  bool is_running() {
    if (pid != 0 && waitpid(pid, &status, WNOHANG) != 0) forget();
    return pid != 0;
  }

  void expect_running() {
    if (!is_running()) fail(command, "it keeps running", describe_end(status, errors()));
  }

  // Returns its exit status. A crash fails the test.
  int wait(const std::string& expected = "it finishes") {
    Timeout timeout;
    while (is_running()) {
      if (!timeout.nap()) fail(command, expected, "it is still running");
    }
    if (!WIFEXITED(status)) fail(command, expected, describe_end(status, errors()));
    return WEXITSTATUS(status);
  }

  void expect_success() {
    if (wait() != 0) fail(command, "an exit with status 0", describe_end(status, errors()));
  }
};

inline std::size_t count_in(const std::string& text, const std::string& part) {
  std::size_t count = 0;
  for (auto at = text.find(part); at != std::string::npos; at = text.find(part, at + 1)) ++count;
  return count;
}

}  // namespace chapter_tests
