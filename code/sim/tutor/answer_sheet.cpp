#include "sim/tutor/answer_sheet.h"

#include <algorithm>
#include <cctype>
#include <optional>
#include <utility>

#include "analysis/text/lines.h"
#include "sim/tutor/words.h"

namespace raft::tutor {
namespace {

constexpr std::string_view one_of = "One of: ";

// "a: yes", in a comment.
std::optional<Choice> lettered(std::string_view line) {
  if (line.size() < 2 || line[0] < 'a' || line[0] > 'z') return {};
  if (line[1] != ':' && line[1] != ')') return {};
  return Choice{.letter = std::string(1, line[0]), .text = std::string(trimmed(line.substr(2)))};
}

std::vector<Choice> words_in(std::string_view list) {
  std::vector<Choice> words;
  for (std::size_t at = 0; at != std::string_view::npos;) {
    const std::size_t comma = list.find(", ", at);
    words.push_back({.text = std::string(list.substr(at, comma - at))});
    at = comma == std::string_view::npos ? comma : comma + 2;
  }
  return words;
}

std::string joined(std::span<const std::string> lines) {
  std::string text;
  for (const std::string& line : lines) text += (text.empty() ? "" : " ") + line;
  return text;
}

void add_note(Question& question, std::string_view note) {
  if (!trimmed(note).empty()) question.notes.emplace_back(trimmed(note));
}

// Takes what a comment offers; the rest is a note.
void read_offer(Question& question, std::span<const std::string> comment) {
  std::vector<std::string> rest;
  for (const std::string& line : comment) {
    if (auto choice = lettered(line)) {
      question.choices.push_back(*std::move(choice));
    } else if (!question.choices.empty()) {
      question.choices.back().text += " " + line;  // goes on in a second line
    } else {
      rest.push_back(line);
    }
  }
  const std::string whole = joined(rest);
  if (whole == "yes or no") {
    question.choices = {{.text = "yes"}, {.text = "no"}};
    return;
  }
  const std::size_t list = whole.find(one_of);
  if (list != std::string::npos) question.choices = words_in(whole.substr(list + one_of.size()));
  add_note(question, whole.substr(0, list));
}

std::string without_mark(std::string_view comment) {
  return std::string(comment.substr(std::min(comment.find_first_not_of("# "), comment.size())));
}

// The length of "QUESTION =" at the start of `text`, ignoring case and whitespace; 0 if absent.
std::size_t question_length(std::string_view text, const std::string& question) {
  const auto lowercase = [](char one) { return std::tolower(static_cast<unsigned char>(one)); };
  std::size_t at = 0;
  for (const char expected : question + "=") {
    if (expected == ' ') continue;
    at = text.find_first_not_of(at == 0 ? " \t" : " \t\n", at);
    if (at == std::string_view::npos || lowercase(text[at]) != lowercase(expected)) return 0;
    ++at;
  }
  return at;
}

// Removes the longest of the questions that `text` starts with, and returns it, or null.
const Answer* take_question(std::string_view& text, std::span<const Answer> questions) {
  const Answer* found = nullptr;
  std::size_t longest = 0;
  for (const Answer& one : questions) {
    if (const std::size_t length = question_length(text, one.question); length > longest) {
      found = &one;
      longest = length;
    }
  }
  text.remove_prefix(longest);
  return found;
}

// Removes the first line of `text`, and returns it trimmed.
std::string_view take_line(std::string_view& text) {
  const std::string_view line = text.substr(0, text.find('\n'));
  text.remove_prefix(std::min(line.size() + 1, text.size()));
  return trimmed(line);
}

}  // namespace

std::vector<Question> questions_of(std::string_view sheet) {
  std::vector<Question> questions;
  std::vector<std::string> comment;
  Question next;
  for (const std::string_view whole : lines_of(sheet)) {
    const std::string_view line = trimmed(whole);
    if (line.starts_with('#')) {
      comment.push_back(without_mark(line));
      continue;
    }
    if (line.ends_with(" =")) {
      read_offer(next, comment);
      next.text = line.substr(0, line.size() - 2);
      questions.push_back(std::exchange(next, {}));
    } else {
      add_note(next, joined(comment));
    }
    comment.clear();
  }
  return questions;
}

std::vector<Answer> answers_of(std::string_view sheet, std::span<const Answer> questions) {
  const std::string text = with_ascii_punctuation(sheet);
  std::vector<Answer> answers;
  bool below_answer = false;
  for (std::string_view rest = text; !rest.empty();) {
    const Answer* known = take_question(rest, questions);
    const std::string_view line = take_line(rest);
    const std::size_t equals = line.rfind(" =");
    if (known != nullptr) {
      answers.push_back({.question = known->question, .text = std::string(line)});
      below_answer = true;
    } else if (line.empty() || line.starts_with('#')) {
      below_answer = false;
    } else if (equals != std::string_view::npos) {
      answers.push_back({.question = std::string(trimmed(line.substr(0, equals))),
                         .text = std::string(trimmed(line.substr(equals + 2)))});
      below_answer = true;
    } else if (below_answer) {
      answers.back().continuation += " " + std::string(line);
    }
  }
  return answers;
}

}  // namespace raft::tutor
