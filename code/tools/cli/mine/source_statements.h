#pragma once
/// @file
/// Splits C++ functions into statements, so that comments, spacing and optional braces don't count
/// when two are compared. It accepts any text, and the results point into that text.

#include <string_view>
#include <vector>

#include "analysis/trace/marks.h"

namespace raft::mine {

/// A word, a literal or one character of punctuation.
struct SourceToken {
  std::string_view text;
  unsigned line = 0;
  bool operator==(const SourceToken& other) const { return text == other.text; }
};
using SourceTokens = std::vector<SourceToken>;

/// A simple statement, or the head of a compound one, such as `if (grant)` or `else`.
struct SourceStatement {
  SourceTokens tokens;     ///< never empty
  unsigned depth = 0;      ///< the number of branches and loops around it
  unsigned next_line = 0;  ///< of the statement or the closing brace that follows
};

/// The statements of one function, without debug prints.
struct FunctionBody {
  std::vector<SourceStatement> statements = {};
  unsigned last_line = 0;
};

/// Leaves out comments, preprocessor lines and `const`.
SourceTokens tokenize_source(std::string_view text, unsigned first_line);
SourceTokens tokens_of(const marks::Function& function);

bool has_parameter(const marks::Function& function, std::string_view name);

bool is_name(const SourceToken& token);

/// Every definition of a function with this name.
std::vector<FunctionBody> find_functions(const SourceTokens& tokens, std::string_view name);

/// The data members of the struct or class with this name.
std::vector<std::string_view> find_members(const SourceTokens& tokens, std::string_view name);

/// Whether the tokens use this name.
bool mentions(const SourceTokens& tokens, std::string_view name);

/// Whether they assign to this variable or one of its elements, or call a function that changes it.
bool assigns(const SourceTokens& tokens, std::string_view variable);

/// The same for a member of Server, and not for a local variable or a field with its name.
bool writes_member(const SourceTokens& tokens, std::string_view member);

/// Whether they write the variable, build the message or call the function with this name.
bool produces(const SourceTokens& tokens, std::string_view name);

}  // namespace raft::mine
