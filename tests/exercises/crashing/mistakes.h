#pragma once
// Mistakes that crash. The variable MISTAKE chooses one, and a comment marks the line to report.

#include <array>
#include <cassert>
#include <cstdlib>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/core/log.h"

// NOLINTBEGIN: the mistakes are deliberate
inline int recurse(int n) { return n < 0 ? 0 : 1 + recurse(n + 1); }  // recursion

inline int make_mistake(unsigned three) {
  const std::string_view mistake = std::getenv("MISTAKE");
  std::vector<int> numbers(three);
  std::array<int, 3> array{};
  std::string text = "a";
  std::optional<int> nothing;
  int* volatile null = nullptr;
  volatile int zero = 0;
  int* first = numbers.data();
  raft::Log log;
  if (mistake == "vector") return numbers[three];                     // vector
  if (mistake == "array") return array[three];                        // array
  if (mistake == "string") return text[three];                        // string
  if (mistake == "at") return numbers.at(three);                      // at
  if (mistake == "log") return int(log[raft::LogIndex{three}].kind);  // log
  if (mistake == "empty") return std::vector<int>().back();           // empty
  if (mistake == "optional") return *nothing;                         // optional
  if (mistake == "null") return *null;                                // null
  if (mistake == "division") return static_cast<int>(three) / zero;   // division
  if (mistake == "pointer") return first[three];                      // pointer
  if (mistake == "recursion") return recurse(0);
  assert(mistake != "assert");  // assert
  numbers.resize(1000);
  if (mistake == "dangling") return *first;  // dangling
  return 0;
}
// NOLINTEND
