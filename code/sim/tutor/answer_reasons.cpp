#include "sim/tutor/answer_reasons.h"

#include <algorithm>
#include <cstddef>
#include <vector>

#include "sim/tutor/answer_arithmetic.h"
#include "sim/tutor/words.h"

namespace raft::tutor {
namespace {

bool is_listed(std::string_view word, std::string_view list) {
  return std::ranges::count(words_of(list), word) > 0;
}

bool has_digit(std::string_view text) { return text.find_first_of("0123456789") != text.npos; }

std::string text_before(const std::string& text, std::size_t at) {
  return text.substr(0, text.find_last_not_of(" ,;:(-#", at - 1) + 1);
}

bool has_hedge(std::string_view text) {
  constexpr std::string_view hedges =
      "or maybe perhaps possibly probably might could unless if but though although except else "
      "otherwise also well likewise actually alternatively depends";
  const auto is_hedge = [&](const std::string& word) { return is_listed(word, hedges); };
  return text.contains('?') || std::ranges::any_of(answer_words(text), is_hedge);
}

// Without "because", the text must read as a remark, and not as the rest of the answer.
bool is_remark(std::string_view separator, std::string_view text, const AnswerContext& context) {
  const std::vector<std::string> words = answer_words(text);
  const auto is_quoted = [&](const Choice& choice) {
    const std::vector<std::string> quote = answer_words(choice.text);
    return !std::ranges::search(words, quote).empty();
  };
  if (words.size() < 2 || is_listed(words.back(), "too yes no a b c d e")) return false;
  if (std::ranges::any_of(context.choices, is_quoted)) return false;
  const std::string& first = words.front();
  if (separator == "(" && is_listed(first, "it its they their")) return true;
  if (separator == "(" && first == "itself") return !expects_servers(context);
  if (has_digit(plain(text))) return false;
  const bool may_continue_list = separator == "," || separator == ";" || separator == " ";
  return is_listed(first, "it its they their which as") || (first == "the" && !may_continue_list);
}

bool explains(const std::string& answer, std::string_view separator, std::string rest,
              const AnswerContext& context) {
  if (has_hedge(rest)) return false;
  if (separator == "(") {
    if (rest.ends_with('.')) rest.pop_back();
    if (!rest.ends_with(')')) return false;
    rest.pop_back();
  }
  if (separator != " " && has_digit(answer)) {
    // Only its value tells "22 (26 - 4)" from the range in "22 (20 - 26)". A sum is no range.
    const bool is_sum = separator == "(" && is_number(answer) && rest.contains('+');
    if (const auto equation = read_equation(answer + "=" + rest)) return is_sum || equation->holds;
  }
  return is_remark(separator, rest, context);
}

std::optional<std::string> before_remark(const std::string& text, const AnswerContext& context) {
  for (std::size_t at = 1; at < text.size(); ++at) {
    for (const std::string_view separator : {"(", ",", ";", ":", ". ", " - ", " "}) {
      if (!std::string_view(text).substr(at).starts_with(separator)) continue;
      std::string answer = text_before(text, at);
      if (explains(answer, separator, text.substr(at + separator.size()), context)) return answer;
    }
  }
  return {};
}

std::string without_opening(std::string_view text) {
  for (const std::string_view opening : {"answer:", "the answer is ", "~"}) {
    if (text.starts_with(opening)) text = trimmed(text.substr(opening.size()));
  }
  return std::string(text);
}

}  // namespace

std::string before_because(std::string answer) {
  for (char& letter : answer) {
    if (letter >= 'A' && letter <= 'Z') letter = static_cast<char>(letter - 'A' + 'a');
  }
  const std::size_t at = std::min(answer.find("because", 1), answer.find("since", 1));
  const bool has_reason = at != std::string::npos && !answer.contains("(or ");
  return has_reason ? text_before(answer, at) : answer;
}

bool may_have_remark(std::string_view answer) {
  return !has_hedge(answer) && (answer.contains('(') || answer_words(answer).size() > 2);
}

std::optional<std::string> without_reason(std::string_view answer, const AnswerContext& context) {
  constexpr std::size_t max_length = 500;  // the search for a reason takes quadratic time
  std::string head = before_because(std::string(answer));
  // In "the time since the crash is 4 + 18 = 22", no answer comes before the word.
  const bool has_number = has_digit(plain(normalize_answer(head, context)));
  if (is_number(context.solution) && !has_number) head = answer;
  if (head.size() > max_length) return {};
  const std::string whole = with_standard_signs(answer);
  const std::string text = without_opening(with_standard_signs(head));
  auto claim = before_remark(text, context);
  if (text != whole && !claim) claim = text;
  if (!is_number(context.solution)) return claim;
  const auto equation = read_equation(claim.value_or(text));
  if (!equation) return claim;
  const bool is_negated = std::ranges::count(answer_words(claim.value_or(text)), "not") > 0;
  return !has_hedge(text) && !is_negated ? equation->result : "";
}

}  // namespace raft::tutor
