#include "raftd/app/plain_yaml.h"

#include <fmt/format.h>
#include <yaml-cpp/eventhandler.h>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <set>
#include <sstream>
#include <utility>

#include "analysis/text/byte_order_mark.h"
#include "analysis/text/lines.h"
#include "analysis/text/readable.h"
#include "raftd/app/option_value.h"

namespace raft::service {
namespace {

using KeyTest = std::function<bool(std::string_view)>;

constexpr const char* expected_pair = "expected an option, written as 'name: value'";
constexpr const char* unsupported_escape =
    "YAML reads a backslash in double quotes as an escape, which is not supported; write the value "
    "as it is, in single quotes";
constexpr int max_empty_documents = 100;

bool is_blank_or_comment(std::string_view line) {
  return trim(line).empty() || trim(line).starts_with('#');
}

// The word before the line's colon, or nothing.
std::string_view key_of(std::string_view line) {
  return line.contains(':') ? trim(line.substr(0, line.find(':'))) : "";
}

bool has_escape(std::string_view value) {
  return value.starts_with('"') && value.substr(0, value.find('"', 1)).contains('\\');
}

bool has_unclosed_quote(std::string_view value) {
  if (!value.starts_with('"') && !value.starts_with('\'')) return false;
  const std::size_t end = value.find(value.front(), 1);
  if (end == std::string_view::npos) return true;
  const std::string_view rest = value.substr(end + 1);
  // A quote may be doubled, and JSON has a comma after a value.
  return !is_blank_or_comment(rest) && !rest.starts_with('\'') && !rest.starts_with(',');
}

std::optional<std::string> common_mistake(std::string_view line, const KeyTest& is_key) {
  if (is_blank_or_comment(line)) return std::nullopt;
  if (line.starts_with('\t')) return "the line is indented with a tab; YAML needs spaces";
  if (line.contains(":\u00a0")) return "the colon is followed by a no-break space; use a plain one";
  if (!line.contains(':')) {
    if (line.front() >= 'a' && line.front() <= 'z') return expected_pair;
    return std::nullopt;
  }
  const std::string_view value = line.substr(line.find(':') + 1);
  if (is_key(key_of(line)) && value.find_first_not_of(" \t\r") == 0) {
    return "YAML needs a space after the colon; add one";
  }
  if (has_escape(trim(value))) return unsupported_escape;
  if (has_unclosed_quote(trim(value))) {
    return "the value begins with a quote, but does not end with one";
  }
  return std::nullopt;
}

// yaml-cpp reports the common mistakes vaguely, and often on a later line. Returns the first of
// them up to the line of `error`, or else `error`.
YamlError explained(YamlError error, std::string_view text, const KeyTest& is_key) {
  int number = 0;
  for (const std::string_view line : lines_of(without_byte_order_mark(text))) {
    if (auto mistake = common_mistake(line, is_key)) return {number, *std::move(mistake)};
    if (++number > error.line) break;
  }
  return error;
}

// Rejects the node at `mark` if it has an anchor, a tag or an escape, or if it is an alias.
std::optional<YamlError> special_syntax(std::string_view text, const YAML::Mark& mark) {
  const std::string_view node = text_from(text, mark);
  for (const auto& [sign, meaning] :
       {std::pair('&', "an anchor"), std::pair('*', "an alias"), std::pair('!', "a tag")}) {
    if (!node.starts_with(sign)) continue;
    return YamlError{mark.line,
                     fmt::format("YAML reads '{}' as {}, which is not supported; write out the "
                                 "value, in single quotes if it starts with '{}'",
                                 sign, meaning, sign)};
  }
  if (has_escape(node)) return YamlError{mark.line, unsupported_escape};
  return std::nullopt;
}

// Sees the syntax that YAML::Load resolves or skips. YAML::LoadAll loops on some bad input.
class DocumentScanner final : public YAML::EventHandler {
 public:
  explicit DocumentScanner(const std::string& text) : text_(text) {}

  std::optional<YamlError> first_error() {
    std::istringstream stream(text_);
    YAML::Parser parser(stream);
    while (!error_ && parser.HandleNextDocument(*this)) ++documents_;
    return error_;
  }

  bool has_scalar(int line, std::string_view value) const {
    return scalars_.contains({line, std::string(value)});
  }

  void OnDocumentStart(const YAML::Mark& at) override {
    // At a stray comma, yaml-cpp finds empty documents forever.
    if (documents_ == max_empty_documents) error_ = {at.line, expected_pair};
  }
  void OnScalar(const YAML::Mark& at, const std::string& /*tag*/, YAML::anchor_t /*anchor*/,
                const std::string& value) override {
    check(at);
    scalars_.emplace(at.line, value);
    if (documents_ > 0 && !error_) {
      error_ = {at.line, "a second YAML document; remove the '---', or indent all options alike"};
    }
  }
  void OnNull(const YAML::Mark& at, YAML::anchor_t /*anchor*/) override { check(at); }
  void OnAlias(const YAML::Mark& at, YAML::anchor_t /*anchor*/) override { check(at); }
  void OnSequenceStart(const YAML::Mark& at, const std::string& /*tag*/, YAML::anchor_t /*anchor*/,
                       YAML::EmitterStyle::value /*style*/) override {
    check(at);
  }
  void OnMapStart(const YAML::Mark& at, const std::string& /*tag*/, YAML::anchor_t /*anchor*/,
                  YAML::EmitterStyle::value /*style*/) override {
    check(at);
  }
  void OnSequenceEnd() override {}
  void OnMapEnd() override {}
  void OnDocumentEnd() override {}

 private:
  void check(const YAML::Mark& at) {
    if (!error_) error_ = special_syntax(text_, at);
  }

  const std::string& text_;
  int documents_ = 0;
  std::set<std::pair<int, std::string>> scalars_;  // with the lines on which they start
  std::optional<YamlError> error_;
};

// Some versions of yaml-cpp do not end a line at a carriage return, so a comment would hide the
// rest of the file.
std::optional<YamlError> lone_carriage_return(std::string_view text) {
  for (std::size_t at = 0; (at = text.find('\r', at)) != std::string_view::npos; ++at) {
    if (text.substr(at).starts_with("\r\n")) continue;
    return YamlError{static_cast<int>(std::ranges::count(text.substr(0, at), '\n')),
                     "the line ends with CR alone; save the file with LF or CRLF line ends"};
  }
  return std::nullopt;
}

std::optional<YamlError> swallowed_key(std::string_view text, const DocumentScanner& scanner,
                                       const KeyTest& is_key) {
  int number = 0;
  for (const std::string_view line : lines_of(without_byte_order_mark(text))) {
    const std::string_view key = key_of(line);
    if (is_key(key) && !scanner.has_scalar(number, key)) {
      return YamlError{number, fmt::format("YAML reads {} as part of the value above it; check the "
                                           "indentation and that value's quotes",
                                           key)};
    }
    ++number;
  }
  return std::nullopt;
}

// Throws what yaml-cpp throws.
std::expected<YAML::Node, YamlError> parse_mapping(const std::string& text, const KeyTest& is_key) {
  DocumentScanner scanner(text);
  if (auto error = scanner.first_error()) return std::unexpected(*std::move(error));
  YAML::Node root = YAML::Load(text);
  auto error = swallowed_key(text, scanner, is_key);
  if (!root.IsNull() && !root.IsMap()) error = {root.Mark().line, expected_pair};
  if (error) return std::unexpected(*std::move(error));
  return root;
}

}  // namespace

std::expected<YAML::Node, YamlError> parse_plain_yaml(const std::string& text,
                                                      const KeyTest& is_key) {
  // yaml-cpp overlooks an unclosed quote if the text ends with a line break.
  const std::string trimmed = text.substr(0, text.find_last_not_of(" \t\r\n") + 1);
  if (auto error = lone_carriage_return(trimmed)) return std::unexpected(*std::move(error));
  try {
    auto root = parse_mapping(trimmed, is_key);
    if (!root) return std::unexpected(explained(root.error(), trimmed, is_key));
    return root;
  } catch (const YAML::Exception& failure) {
    const YamlError invalid = {
        std::max(failure.mark.line, 0),
        fmt::format("invalid YAML ({}); check the indentation and brackets, and put a value with "
                    "punctuation in single quotes",
                    shortened(readable(failure.msg), 100))};
    return std::unexpected(
        explained(special_syntax(trimmed, failure.mark).value_or(invalid), trimmed, is_key));
  }
}

std::string_view text_from(std::string_view text, const YAML::Mark& mark) {
  text = without_byte_order_mark(text);  // yaml-cpp does not count it
  return text.substr(std::min(static_cast<std::size_t>(mark.pos), text.size()));
}

}  // namespace raft::service
