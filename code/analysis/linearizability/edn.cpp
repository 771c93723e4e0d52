#include "analysis/linearizability/edn.h"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <utility>

#include "analysis/text/quoted_text.h"

namespace raft {
namespace {

constexpr std::string_view edn_whitespace = " \t\r\n\f,";
constexpr std::string_view edn_delimiters = " \t\r\n\f,()[]{}\";";

char closing_bracket(char opening) { return opening == '(' ? ')' : opening == '[' ? ']' : '}'; }

void append_utf8(std::string& text, std::uint32_t code) {
  const int continuations = code < 0x80 ? 0 : code < 0x800 ? 1 : code < 0x10000 ? 2 : 3;
  const std::uint32_t lead = continuations == 0 ? 0 : 0xff80u >> continuations;
  text += static_cast<char>(lead | code >> 6 * continuations);
  for (int i = continuations - 1; i >= 0; --i) {
    text += static_cast<char>(0x80 | (code >> 6 * i & 0x3f));
  }
}

std::string printed_edn(const Edn& element) {
  using Kind = Edn::Kind;
  if (element.kind == Kind::nil) return "nil";
  if (element.kind == Kind::string) return quoted_text(element.text);
  if (element.kind == Kind::keyword) return ":" + element.text;
  if (element.kind < Kind::sequence) return element.text;
  std::vector<std::string> items;
  for (std::size_t i = 0; i < element.items.size(); ++i) {
    items.push_back(printed_edn(element.items[i]));
    if (element.kind == Kind::map) items.back() += " " + printed_edn(element.items[++i]);
  }
  if (element.kind != Kind::sequence) std::ranges::sort(items);
  std::string text;
  for (const std::string& item : items) text += (text.empty() ? "" : " ") + item;
  if (element.kind == Kind::sequence) return "[" + text + "]";
  return (element.kind == Kind::set ? "#{" : "{") + text + "}";
}

}  // namespace

const Edn* Edn::find(std::string_view name) const {
  for (std::size_t i = 0; kind == Kind::map && i < items.size(); i += 2) {
    if (items[i].is(name)) return &items[i + 1];
  }
  return nullptr;
}

std::string Edn::to_text() const { return kind == Kind::string ? text : printed_edn(*this); }

Diagnostic EdnError::in(std::string_view file) const {
  const std::string_view before = file.substr(0, offset);
  const std::size_t start = before.rfind('\n') + 1;  // 0 in the first line
  const auto starts_a_character = [](char byte) { return (byte & 0xc0) != 0x80; };
  const auto characters = std::ranges::count_if(before.substr(start), starts_a_character);
  return {.line = static_cast<std::size_t>(std::ranges::count(before, '\n')) + 1,
          .column = static_cast<std::size_t>(characters) + 1,
          .message = message,
          .hint = hint,
          .source = std::string(file.substr(start, file.find_first_of("\r\n", offset) - start))};
}

std::expected<std::optional<Edn>, EdnError> EdnReader::next() {
  elements_ = 0;
  while (skip_ignored(0)) {
    if (at_end() && !outer_) return std::nullopt;
    if (at_end()) {
      fail_unclosed(*outer_);
      break;
    }
    if (!outer_ && (file_[at_] == '[' || file_[at_] == '(')) {
      outer_ = at_++;
    } else if (outer_ && file_[at_] == closing_bracket(file_[*outer_])) {
      outer_.reset();
      ++at_;
    } else {
      Edn element;
      if (!read(element, 0)) break;
      return element;
    }
  }
  return std::unexpected(error_);
}

bool EdnReader::fail(std::size_t offset, std::string message, std::string hint) {
  error_ = {offset, std::move(message), std::move(hint)};
  return false;
}

bool EdnReader::fail_unclosed(std::size_t opening) {
  return fail(opening, fmt::format("this '{}' is never closed", file_[opening]),
              "close it, or check whether the file was cut short");
}

// Skips whitespace, comments, and elements that are discarded with #_.
bool EdnReader::skip_ignored(int depth) {
  while (true) {
    at_ = std::min(file_.find_first_not_of(edn_whitespace, at_), file_.size());
    if (file_.substr(at_).starts_with(';')) {
      at_ = std::min(file_.find_first_of("\r\n", at_), file_.size());
    } else if (file_.substr(at_).starts_with("#_")) {
      at_ += 2;
      Edn discarded;
      if (!read(discarded, depth + 1)) return false;
    } else {
      return true;
    }
  }
}

bool EdnReader::read(Edn& element, int depth) {
  if (depth >= max_edn_depth) {
    return fail(at_, "the nesting is too deep",
                fmt::format("use at most {} levels", max_edn_depth));
  }
  if (++elements_ > max_edn_elements) {
    return fail(at_, "this operation is too large",
                fmt::format("use at most {} elements in one operation", max_edn_elements));
  }
  if (!skip_ignored(depth)) return false;
  if (at_end()) return fail(at_, "the file ends inside an element", "check that it is complete");
  element.offset = at_;
  switch (file_[at_]) {
    case '(':
    case '[':
    case '{':
      element.kind = file_[at_] == '{' ? Edn::Kind::map : Edn::Kind::sequence;
      return read_items(element, depth);
    case ')':
    case ']':
    case '}':
      return fail(at_, fmt::format("unexpected '{}'", file_[at_]), "check that the brackets match");
    case '"':
      return read_string(element, false);
    case '#':
      return read_dispatch(element, depth);
    default:
      read_token(element);
      return true;
  }
}

bool EdnReader::read_items(Edn& element, int depth) {
  const std::size_t opening = at_++;
  while (true) {
    if (!skip_ignored(depth)) return false;
    if (at_end()) return fail_unclosed(opening);
    if (file_[at_] == closing_bracket(file_[opening])) break;
    if (!read(element.items.emplace_back(), depth + 1)) return false;
  }
  ++at_;
  if (element.kind != Edn::Kind::map || element.items.size() % 2 == 0) return true;
  return fail(opening, "this map has a key without a value", "write keys and values in pairs");
}

// Reads an element that starts with '#'.
bool EdnReader::read_dispatch(Edn& element, int depth) {
  const std::string_view start = file_.substr(at_, 2);
  if (start == "#{") {
    ++at_;
    element.kind = Edn::Kind::set;
    return read_items(element, depth);
  }
  if (start == "#\"") {
    ++at_;
    return read_string(element, true);
  }
  if (start == "##" || start == "#'") {
    read_token(element);
    return true;
  }
  Edn tag;
  read_token(tag);
  if (tag.text == "#") return fail(element.offset, "'#' has no tag", "start a comment with ';'");
  return read(element, depth + 1);
}

bool EdnReader::read_string(Edn& element, bool is_regex) {
  constexpr std::string_view escapes = "\"\\ntrbf";
  constexpr std::string_view escaped = "\"\\\n\t\r\b\f";
  element.kind = Edn::Kind::string;
  const std::size_t opening = at_++;
  while (!at_end()) {
    const char byte = file_[at_++];
    if (byte == '"') return true;
    if (byte != '\\' || at_end()) {
      element.text += byte;
    } else if (is_regex) {
      element.text += file_.substr(at_++ - 1, 2);
    } else if (const std::size_t known = escapes.find(file_[at_]); known != escapes.npos) {
      element.text += escaped[known];
      ++at_;
    } else if (!read_unicode_escape(element.text)) {
      return fail(at_ - 1, "this escape sequence is not valid", R"(write a backslash as \\)");
    }
  }
  return fail_unclosed(opening);
}

// Reads a \u escape after its backslash, and the second half of a surrogate pair if one follows.
bool EdnReader::read_unicode_escape(std::string& text) {
  const auto code_at = [&](std::size_t backslash) -> std::optional<std::uint32_t> {
    const std::string_view escape = file_.substr(backslash, 6);
    if (escape.size() < 6 || !escape.starts_with("\\u")) return std::nullopt;
    std::uint32_t code = 0;
    const char* const end = escape.data() + escape.size();
    if (std::from_chars(escape.data() + 2, end, code, 16).ptr != end) return std::nullopt;
    return code;
  };
  auto code = code_at(at_ - 1);
  if (!code) return false;
  at_ += 5;
  if (const auto low = code_at(at_); *code >> 10 == 0x36 && low && *low >> 10 == 0x37) {
    code = 0x10000 + ((*code & 0x3ff) << 10 | (*low & 0x3ff));
    at_ += 6;
  }
  append_utf8(text, *code);
  return true;
}

void EdnReader::read_token(Edn& element) {
  const std::size_t start = at_;
  // A character literal can be a delimiter, as in \( .
  const std::size_t skipped = file_[start] == '\\' ? 2 : 1;
  at_ = std::min(file_.find_first_of(edn_delimiters, start + skipped), file_.size());
  const std::string_view token = file_.substr(start, at_ - start);
  std::string_view digits = token.substr(token[0] == '+' || token[0] == '-' ? 1 : 0);
  if (digits.ends_with('N')) digits.remove_suffix(1);

  if (token == "nil") return;
  if (!digits.empty() && digits.find_first_not_of("0123456789") == digits.npos) {
    element.kind = Edn::Kind::integer;
    element.text = (token[0] == '-' && digits != "0" ? "-" : "") + std::string(digits);
  } else if (token[0] == ':') {
    element.kind = Edn::Kind::keyword;
    element.text = token.substr(1);
  } else {
    element.kind = token == "true" || token == "false" ? Edn::Kind::boolean : Edn::Kind::other;
    element.text = token;
  }
}

}  // namespace raft
