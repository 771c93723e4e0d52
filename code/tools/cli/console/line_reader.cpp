#include "tools/cli/console/line_reader.h"

#include <signal.h>
#include <stdio.h>
#include <unistd.h>

#ifdef RAFT_READLINE
// readline's header wants stdio's before it.
#include <readline/history.h>
#include <readline/readline.h>
#endif

#include <cstdlib>
#include <cstring>
#include <memory>
#include <utility>

#include "tools/cli/files/input_limit.h"

namespace raft {
namespace {

// readline is a library of functions without an object to speak of, so this is global.
LineReader::Complete complete_line;
volatile sig_atomic_t line_cancelled = 0;

void note_interrupt(int) { line_cancelled = 1; }

FILE* prompt_stream() { return isatty(STDOUT_FILENO) == 1 ? stdout : stderr; }

#ifdef RAFT_READLINE

constexpr bool has_readline = true;
std::vector<std::string> candidates;

char* next_candidate(const char*, int which) {
  const auto at = static_cast<std::size_t>(which);
  return at < candidates.size() ? strdup(candidates[at].c_str()) : nullptr;
}

char** complete_word(const char* word, int, int end) {
  rl_attempted_completion_over = 1;  // never file names
  rl_completion_suppress_append = 0;
  candidates = complete_line(std::string(rl_line_buffer, static_cast<std::size_t>(end)));
  return rl_completion_matches(word, next_candidate);
}

// readline has noticed a signal.
int throw_away_line() {
  line_cancelled = 0;
  std::fputs("\n", rl_outstream);
  rl_replace_line("", 0);
  rl_on_new_line();
  rl_redisplay();
  return 0;
}

// readline calls its signal hook only if the signal arrives while it is blocked in a read.
int read_key(FILE* input) {
  if (line_cancelled) throw_away_line();
  const int key = rl_getc(input);
  if (line_cancelled) throw_away_line();
  return key;
}

void set_up_terminal() {
  rl_readline_name = "raft";
  rl_attempted_completion_function = complete_word;
  rl_completer_word_break_characters = " ";
  rl_signal_event_hook = throw_away_line;
  rl_getc_function = read_key;
  rl_variable_bind("echo-control-characters", "off");
  rl_outstream = prompt_stream();
}

std::optional<std::string> read_from_terminal(const std::string& prompt) {
  const std::unique_ptr<char, void (*)(void*)> line(readline(prompt.c_str()), std::free);
  if (!line) return std::nullopt;
  if (*line) add_history(line.get());
  return std::string(line.get());
}

#else

constexpr bool has_readline = false;

void set_up_terminal() {}

// The terminal itself edits the line, and discards it on Ctrl-C.
std::optional<std::string> read_from_terminal(const std::string& prompt) {
  while (true) {
    line_cancelled = 0;
    std::fputs(prompt.c_str(), prompt_stream());
    std::fflush(prompt_stream());
    std::string line;
    for (int byte = std::getchar(); byte != EOF; byte = std::getchar()) {
      if (byte == '\n') return line;
      line += static_cast<char>(byte);
    }
    if (!line_cancelled) return std::nullopt;
    std::clearerr(stdin);
    std::fputs("\n", prompt_stream());
  }
}

#endif

// While it lives, an interrupt does not end the program.
class Uninterrupted {
 public:
  Uninterrupted() {
    struct sigaction ignoring{};
    ignoring.sa_handler = note_interrupt;
    sigaction(SIGINT, &ignoring, &before_);
  }
  ~Uninterrupted() { sigaction(SIGINT, &before_, nullptr); }
  Uninterrupted(const Uninterrupted&) = delete;
  Uninterrupted& operator=(const Uninterrupted&) = delete;

 private:
  struct sigaction before_{};
};

}  // namespace

LineReader::LineReader(std::string prompt, Complete complete)
    : prompt_(std::move(prompt)), interactive_(isatty(STDIN_FILENO) == 1) {
  complete_line = std::move(complete);
  if (interactive_) set_up_terminal();
}

LineReader::~LineReader() { complete_line = nullptr; }

bool LineReader::has_completion() { return has_readline; }

std::optional<std::string> LineReader::typed() {
  const Uninterrupted uninterrupted;
  return read_from_terminal(prompt_);
}

bool LineReader::too_large() const { return script_bytes_ > max_shell_script_bytes; }

std::optional<std::string> LineReader::next() {
  if (interactive_) {
    std::fflush(stdout);
    auto line = typed();
    if (!line) std::fputs("\n", stdout);
    return line;
  }
  std::string line;
  for (int byte = std::getchar(); byte != EOF || line.empty(); byte = std::getchar()) {
    if (byte == EOF || ++script_bytes_ > max_shell_script_bytes) return std::nullopt;
    if (byte == '\n') break;
    line += static_cast<char>(byte);
  }
  if (!line.empty() && line.back() == '\r') line.pop_back();
  return line;
}

}  // namespace raft
