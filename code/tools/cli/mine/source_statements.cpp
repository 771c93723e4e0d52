#include "tools/cli/mine/source_statements.h"

#include <algorithm>
#include <cctype>
#include <cstddef>
#include <initializer_list>
#include <utility>

namespace raft::mine {
namespace {

bool is_word_character(char c) {
  return c == '_' || std::isalnum(static_cast<unsigned char>(c)) != 0;
}

bool is_one_of(std::string_view text, std::initializer_list<std::string_view> choices) {
  return std::ranges::count(choices, text) > 0;
}

std::size_t length_through(std::string_view text, std::string_view end) {
  const std::size_t at = text.find(end);
  return at == std::string_view::npos ? text.size() : at + end.size();
}

std::size_t ignored_length(std::string_view text) {
  if (text.starts_with("//") || text.starts_with('#')) return length_through(text, "\n");
  if (text.starts_with("/*")) return length_through(text, "*/");
  return std::isspace(static_cast<unsigned char>(text.front())) != 0 ? 1 : 0;
}

std::size_t token_length(std::string_view text) {
  const char first = text.front();
  std::size_t length = 1;
  if (first == '"' || first == '\'') {
    while (length < text.size() && text[length] != first) length += text[length] == '\\' ? 2U : 1U;
    return std::min(length + 1, text.size());
  }
  if (!is_word_character(first)) return 1;
  const bool is_number = first >= '0' && first <= '9';
  for (; length < text.size(); ++length) {
    if (!is_word_character(text[length]) && !(is_number && text[length] == '\'')) break;
  }
  return length;
}

bool is_debug_print(const SourceToken& token) {
  return is_one_of(token.text, {"cout", "cerr", "clog", "printf", "fprintf", "puts", "println"});
}

bool is_assigned_at(const SourceTokens& tokens, std::size_t name) {
  const auto at = [&](std::size_t i) { return i < tokens.size() ? tokens[i].text : ""; };
  const auto is_increment = [&](std::size_t i) {
    return is_one_of(at(i), {"+", "-"}) && at(i + 1) == at(i);
  };
  std::size_t i = name + 1;
  if (at(i) == "[") {
    while (!is_one_of(at(i++), {"]", ""})) {
    }
  }
  if (at(i) == "." && at(i + 1) == "entries") i += 2;
  const bool is_assignment =
      (at(i) == "=" && at(i + 1) != "=") || (is_one_of(at(i), {"+", "-"}) && at(i + 1) == "=");
  const bool is_change =
      at(i) == "." && is_one_of(at(i + 1), {"push_back", "emplace_back", "emplace", "pop_back",
                                            "resize", "insert", "erase", "clear", "reset"});
  return is_assignment || is_change || is_increment(i) || is_increment(name - 2);
}

class FunctionParser {
 public:
  FunctionParser(const SourceTokens& tokens, std::size_t start) : tokens_(tokens), at_(start) {}

  // Goes from a function's parameters to its body. Returns false for a call or a declaration.
  bool find_body() {
    if (next() != "(") return false;
    skip();
    if (!is_one_of(next(), {"{", ":", "-", "noexcept", "override"})) return false;
    const bool has_initializers = next() == ":";
    for (; !is_one_of(next(), {"", ";", ")", "}"}); skip()) {
      const bool follows_name = is_word_character(tokens_[at_ - 1].text.front());
      if (next() == "{" && !(has_initializers && follows_name)) return true;
    }
    return false;
  }

  FunctionBody parse_body() {
    parse_statement(0);
    body_.last_line = tokens_[at_ - 1].line;
    return std::move(body_);
  }

  // Starts after a struct's opening brace. A member's name comes last, or before its initializer.
  std::vector<std::string_view> parse_members() {
    std::vector<std::string_view> names;
    bool has_name = false;  // or declares something else
    for (; !is_one_of(next(), {"", "}"}); skip()) {
      if (is_one_of(next(), {"(", "using", "struct", "class", "enum", "static", "operator"})) {
        has_name = true;
      }
      const std::string_view previous = tokens_[at_ - 1].text;
      if (!has_name && is_one_of(next(), {";", "=", "{"}) && is_word_character(previous.front())) {
        names.push_back(previous);
        has_name = true;
      }
      if (is_one_of(next(), {";", "{"})) has_name = false;
    }
    return names;
  }

 private:
  std::string_view next() const { return at_ < tokens_.size() ? tokens_[at_].text : ""; }

  bool accept(std::string_view text) {
    if (next() != text) return false;
    ++at_;
    return true;
  }

  // Skips one token, or a pair of brackets with its contents.
  void skip() {
    int open = 0;
    while (at_ < tokens_.size()) {
      if (is_one_of(next(), {"(", "[", "{"})) ++open;
      if (is_one_of(next(), {")", "]", "}"})) --open;
      ++at_;
      if (open <= 0) return;
    }
  }

  void add_statement(std::size_t start, unsigned depth) {
    SourceTokens tokens(tokens_.data() + start, tokens_.data() + at_);
    if (tokens.empty() || std::ranges::any_of(tokens, is_debug_print)) return;
    const std::size_t following = at_ + (is_one_of(next(), {";", "{"}) ? 1 : 0);
    const unsigned next_line = tokens_[std::min(following, tokens_.size() - 1)].line;
    body_.statements.push_back({std::move(tokens), depth, next_line});
  }

  void parse_statement(unsigned depth) {
    const std::size_t start = at_;
    if (accept("{")) {
      while (!next().empty() && !accept("}")) parse_statement(depth);
    } else if (is_one_of(next(), {"if", "for", "while", "switch", "catch"})) {
      skip();
      accept("constexpr");
      skip();
      add_statement(start, depth);
      parse_statement(depth + 1);
    } else if (is_one_of(next(), {"else", "do", "try"})) {
      skip();
      add_statement(start, depth);
      parse_statement(next() == "if" ? depth : depth + 1);
    } else {
      while (!is_one_of(next(), {"", ";", "}"})) skip();
      add_statement(start, depth);
      accept(";");
    }
  }

  const SourceTokens& tokens_;
  std::size_t at_;
  FunctionBody body_;
};

}  // namespace

SourceTokens tokenize_source(std::string_view text, unsigned first_line) {
  SourceTokens tokens;
  unsigned line = first_line;
  while (!text.empty()) {
    const std::size_t ignored = ignored_length(text);
    const std::string_view piece = text.substr(0, ignored > 0 ? ignored : token_length(text));
    if (ignored == 0 && piece != "const") tokens.push_back({piece, line});
    line += static_cast<unsigned>(std::ranges::count(piece, '\n'));
    text.remove_prefix(piece.size());
  }
  return tokens;
}

SourceTokens tokens_of(const marks::Function& function) {
  return tokenize_source(function.text, function.line);
}

bool has_parameter(const marks::Function& function, std::string_view name) {
  const SourceTokens tokens = tokens_of(function);
  for (std::size_t i = 0; i + 1 < tokens.size() && tokens[i].text != ")"; ++i) {
    if (tokens[i].text == name && is_one_of(tokens[i + 1].text, {",", ")", "="})) return true;
  }
  return false;
}

bool is_name(const SourceToken& token) {
  return std::isalpha(static_cast<unsigned char>(token.text.front())) != 0;
}

std::vector<FunctionBody> find_functions(const SourceTokens& tokens, std::string_view name) {
  const SourceTokens wanted = tokenize_source(name, 1);  // an operator's name has several
  std::vector<FunctionBody> found;
  for (std::size_t i = 0; i + wanted.size() < tokens.size(); ++i) {
    if (!std::equal(wanted.begin(), wanted.end(), &tokens[i])) continue;
    FunctionParser parser(tokens, i + wanted.size());
    if (parser.find_body()) found.push_back(parser.parse_body());
  }
  return found;
}

std::vector<std::string_view> find_members(const SourceTokens& tokens, std::string_view name) {
  for (std::size_t i = 0; i + 2 < tokens.size(); ++i) {
    if (is_one_of(tokens[i].text, {"struct", "class"}) && tokens[i + 1].text == name &&
        tokens[i + 2].text == "{") {
      return FunctionParser(tokens, i + 3).parse_members();
    }
  }
  return {};
}

bool mentions(const SourceTokens& tokens, std::string_view name) {
  return std::ranges::count(tokens, name, &SourceToken::text) > 0;
}

bool assigns(const SourceTokens& tokens, std::string_view variable) {
  for (std::size_t i = 0; i < tokens.size(); ++i) {
    if (tokens[i].text == variable && is_assigned_at(tokens, i)) return true;
  }
  return false;
}

bool writes_member(const SourceTokens& tokens, std::string_view member) {
  const auto at = [&](std::size_t i) { return i < tokens.size() ? tokens[i].text : ""; };
  for (std::size_t i = 0; i < tokens.size(); ++i) {
    if (at(i) != member || !is_assigned_at(tokens, i)) continue;
    const bool is_qualified = is_one_of(at(i - 1), {".", ">"});
    const bool is_servers = at(i - 2) == "raft" || at(i - 3) == "this";
    const bool follows_type = i > 0 && (is_name(tokens[i - 1]) || at(i - 1) == "&") &&
                              !is_one_of(at(i - 1), {"else", "return"});
    if (is_qualified ? is_servers : !follows_type) return true;
  }
  return false;
}

bool produces(const SourceTokens& tokens, std::string_view name) {
  for (std::size_t i = 0; i + 1 < tokens.size(); ++i) {
    if (tokens[i].text != name) continue;
    const SourceToken& next = tokens[i + 1];
    if (next.text == "{" || next.text == "(" || is_name(next)) return true;
  }
  return assigns(tokens, name);
}

}  // namespace raft::mine
