#pragma once
/// @file
/// What the tutor says of an answer or a scenario, as data: the terminal wraps and colours it, the
/// page makes paragraphs of it. What is said, and whether the exercise is solved, is decided here.

#include <cstdint>
#include <string>
#include <vector>

namespace raft::tutor {

/// A piece of a verdict.
struct Remark {
  enum class Kind : std::uint8_t {
    text,     ///< a paragraph
    item,     ///< one of a list
    right,    ///< a question or a condition, and it is met
    wrong,    ///< the same, and it is not
    program,  ///< what the program says, in lines that stay as they are
  };
  Kind kind = Kind::text;
  std::string says = {};
  std::vector<std::string> under = {};  ///< what is wrong with it, a sentence each

  friend bool operator==(const Remark&, const Remark&) = default;
};

/// Whether the exercise is solved, and what there is to say.
struct Verdict {
  bool solved = false;
  std::vector<Remark> remarks = {};
};

/// Not solved, for this reason.
inline Verdict not_yet(std::string why) { return {.remarks = {{.says = std::move(why)}}}; }

}  // namespace raft::tutor
