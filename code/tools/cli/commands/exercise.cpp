// `raft exercise`: judges what a reader has written. It is not for people, and no help names it:
// `./learn exercise` and the book call it. In an installed program, the help lists the command,
// because other arguments start the tutor (cli/processes/tutor_process.h).

#include <string>

#include "sim/tutor/judge.h"
#include "tools/cli/commands/command.h"
#include "tools/cli/commands/exercise_file.h"
#include "tools/cli/files/installation.h"

namespace raft {
namespace {

struct ExerciseOptions {
  std::string file = {};
  bool questions = false;
  Screen screen = {};
};

int exercise_command(const ExerciseOptions& options) {
  return print_exercise_result(options.file, options.questions ? tutor::questions : tutor::judged);
}

}  // namespace

void add_exercise(CLI::App& app, Chosen& chosen) {
  const auto options = std::make_shared<ExerciseOptions>();
  CLI::App& command =
      *app.add_subcommand("exercise", "Grade an exercise and print the result as JSON");
  if (data_directory()) {
    command.description("Work through the book's exercises");
  } else {
    command.group("");
  }
  command.add_option("FILE", options->file, "Submission to grade, as the tutor writes it")
      ->required();
  command.add_flag("--questions", options->questions,
                   "List the questions and choices of an answer sheet");
  choose(command, chosen, options, exercise_command);
}

}  // namespace raft
