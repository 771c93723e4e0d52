#include "tools/cli/mine/function_diff.h"

#include <algorithm>
#include <cstddef>
#include <span>

namespace raft::mine {
namespace {

using Statements = std::span<const SourceStatement>;

unsigned line_of(const SourceStatement& statement) { return statement.tokens.front().line; }

// In a statement of several lines, the line of the first token that differs.
unsigned differing_line(const SourceStatement& yours, const SourceStatement& books) {
  const auto token = std::ranges::mismatch(yours.tokens, books.tokens).in1;
  return token == yours.tokens.end() ? yours.tokens.back().line : token->line;
}

Hunk make_hunk(Statements yours, Statements books, unsigned next_line) {
  Hunk hunk{.next_line = next_line};
  for (std::size_t i = 0; i < yours.size(); ++i) {
    const bool paired = yours.size() == books.size();
    hunk.yours.push_back(paired ? differing_line(yours[i], books[i]) : line_of(yours[i]));
  }
  for (const SourceStatement& statement : books) hunk.books.push_back(line_of(statement));
  return hunk;
}

// Element [i][j] is the length of the longest common subsequence from those positions on.
std::vector<std::vector<unsigned>> common_lengths(Statements yours, Statements books) {
  std::vector lengths(yours.size() + 1, std::vector<unsigned>(books.size() + 1));
  for (std::size_t i = yours.size(); i-- > 0;) {
    for (std::size_t j = books.size(); j-- > 0;) {
      const bool same = yours[i].tokens == books[j].tokens;
      lengths[i][j] =
          same ? lengths[i + 1][j + 1] + 1 : std::max(lengths[i + 1][j], lengths[i][j + 1]);
    }
  }
  return lengths;
}

std::vector<Hunk> diff_nesting(Statements yours, Statements books) {
  std::vector<Hunk> hunks;
  for (std::size_t i = 0; i < yours.size(); ++i) {
    if (yours[i].depth == books[i].depth) continue;
    hunks.push_back({{line_of(yours[i])}, {line_of(books[i])}, line_of(yours[i])});
  }
  return hunks;
}

}  // namespace

std::vector<Hunk> diff_functions(const FunctionBody& yours, const FunctionBody& books) {
  const Statements left = yours.statements;
  const Statements right = books.statements;
  const auto lengths = common_lengths(left, right);
  std::vector<Hunk> hunks;
  for (std::size_t i = 0, j = 0; i <= left.size(); ++i, ++j) {
    const std::size_t left_start = i;
    const std::size_t right_start = j;
    while (lengths[i][j] > 0 && left[i].tokens != right[j].tokens) {
      ++(lengths[i + 1][j] == lengths[i][j] ? i : j);
    }
    const bool at_end = lengths[i][j] == 0;
    if (at_end) {
      i = left.size();
      j = right.size();
    }
    if (i == left_start && j == right_start) continue;
    Hunk hunk = make_hunk(left.subspan(left_start, i - left_start),
                          right.subspan(right_start, j - right_start),
                          at_end ? yours.last_line : line_of(left[i]));
    if (hunk.yours.empty() && !at_end && hunk.books.front() == line_of(right[j])) {
      hunk.yours.push_back(hunk.next_line);  // `if (a) b;` has lost its condition
    } else if (hunk.yours.empty() && i > 0 && left[i - 1].depth <= right[right_start].depth) {
      hunk.next_line = left[i - 1].next_line;  // the gap may be at the end of a block
    }
    hunks.push_back(hunk);
  }
  return hunks.empty() ? diff_nesting(left, right) : hunks;
}

}  // namespace raft::mine
