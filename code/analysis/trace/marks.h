#pragma once
/// @file
/// The marks that plain_host/rewriter/ inserts into a copy of the plain Raft, and the tables that
/// map them back to source lines.

#include <cstdint>
#include <span>

namespace raft::marks {

/// Marks are numbered within their function, in pairs. An `if` reaches the even one when its
/// condition is true, and the odd one otherwise. Everything else uses only the even one.
using Mark = std::uint16_t;
inline constexpr Mark function_entry = 0;
inline constexpr Mark function_exit = 1;
/// These surround a lambda's body, and are not counted.
inline constexpr Mark lambda_entry = 0xfffe;
inline constexpr Mark lambda_exit = 0xffff;

/// What reaching a site's mark means.
enum class SiteKind : std::uint8_t {
  statement,  ///< the lines ran
  branch,     ///< the condition was true
  loop,       ///< the loop began a pass
  disabled,   ///< the line was skipped, because its rule is disabled
  lambda,     ///< the lambda that starts in this line was called
  condition,  ///< a `do` loop is about to test its condition
};

/// Some lines of a function, counted from 0 at its first line.
struct Site {
  SiteKind kind;
  std::uint16_t first;
  std::uint16_t last;
  Mark mark;
};

/// A marked function. These are constants, so the address identifies the function.
struct Function {
  const char* path;
  const char* name;
  unsigned line;  ///< of the first line of `text`, from 1
  Mark pairs;
  bool is_lookup;  ///< it is const or static, and its result is not a bool
  std::span<const Site> sites;
  const char* text;
  bool reports_exits = false;  ///< it has an ExitMark, and so does each of its lambdas
};

using Hook = void (*)(const Function& function, Mark mark);

/// Receives this thread's marks. Null while nothing is recorded.
inline thread_local Hook hook = nullptr;

/// Reports an exit, so that a crash is not blamed on a function or a lambda that has returned.
struct ExitMark {
  const Function& function;
  Mark mark = function_exit;
  constexpr ~ExitMark() {
    if (!__builtin_is_constant_evaluated() && hook != nullptr) hook(function, mark);
  }
};

}  // namespace raft::marks

/// A macro, because an inline function takes longer to compile, and costs a call without -O.
#define RAFT_MARK(function, mark)                                                             \
  if (!__builtin_is_constant_evaluated() && __builtin_expect(!!::raft::marks::hook, false)) { \
    ::raft::marks::hook(function, mark);                                                      \
  }
