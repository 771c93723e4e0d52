#pragma once
/// @file
/// Parses the command line, for `raft` and for the small programs that have some of its commands.

#include <functional>
#include <string>
#include <vector>

namespace CLI {
class App;  // CLI11's header takes seconds to compile
}

namespace raft {

struct Screen;

/// The command that was asked for, with its arguments; it returns the program's exit code. Empty
/// until the parser has met a command.
using Chosen = std::function<int(const Screen&)>;

// One function a command: it tells `app` about the command, and the parser then sets `chosen`.
void add_demo(CLI::App& app, Chosen& chosen);
void add_run(CLI::App& app, Chosen& chosen);
void add_shell(CLI::App& app, Chosen& chosen);
void add_matrix(CLI::App& app, Chosen& chosen);
void add_campaign(CLI::App& app, Chosen& chosen);
void add_explore(CLI::App& app, Chosen& chosen);
void add_check(CLI::App& app, Chosen& chosen);
void add_logs(CLI::App& app, Chosen& chosen);
void add_judge(CLI::App& app, Chosen& chosen);
void add_exercise(CLI::App& app, Chosen& chosen);
void add_own_raft(CLI::App& app, Chosen& chosen);
void add_bugs(CLI::App& app, Chosen& chosen);
void add_trace(CLI::App& app, Chosen& chosen);
void add_nodes(CLI::App& app, Chosen& chosen);
void add_wal(CLI::App& app, Chosen& chosen);

/// Runs the command that the arguments name, or reports a usage error. Returns the exit code.
/// @param arguments  without the program's name
int run_command_line(const std::vector<std::string>& arguments,
                     void (*add_commands)(CLI::App& app, Chosen& chosen));

/// Runs the body of main(), and turns an exception or an output error into an exit code.
int run_main(const std::function<int()>& program);

}  // namespace raft
