#include "sim/tutor/judged_answers.h"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>

#include "sim/tutor/answer_notation.h"
#include "sim/tutor/answer_reasons.h"
#include "sim/tutor/words.h"

namespace raft::tutor {
namespace {

using Choices = std::vector<Choice>;

bool is_letter(char letter) { return std::isalnum(static_cast<unsigned char>(letter)) != 0; }

// "x=1"
bool names_command(std::string_view text) {
  for (std::size_t at = 1; at + 1 < text.size(); ++at) {
    if (text[at] == '=' && is_letter(text[at - 1]) && is_letter(text[at + 1])) return true;
  }
  return false;
}

// ---- choices

// The letter or the word that this answer means, or the answer itself.
std::string chosen(const Choices& choices, std::string_view answer) {
  for (const Choice& choice : choices) {
    const std::string_view rest = trimmed(answer).substr(std::min<std::size_t>(1, answer.size()));
    const bool by_letter =
        !choice.letter.empty() && (rest.starts_with(':') || rest.starts_with(')'));
    if (by_letter && plain(answer.substr(0, 1)) == choice.letter &&
        (trimmed(rest.substr(1)).empty() || plain(rest.substr(1)) == plain(choice.text))) {
      return choice.letter;
    }
    if (plain(answer) == plain(choice.text)) return choice.answer();
  }
  return std::string(answer);
}

std::string listed(const Choices& choices) {
  std::string list = "Answer ";
  for (std::size_t i = 0; i < choices.size(); ++i) {
    list += (i == 0 ? "" : i + 1 == choices.size() ? " or " : ", ") + choices[i].answer();
  }
  return list;
}

std::string wrong_choice(std::string_view answer, std::string_view normalized,
                         const Choices& choices) {
  const std::string means = plain(chosen(choices, normalized));
  const bool offered = std::ranges::any_of(
      choices, [&](const Choice& choice) { return plain(choice.answer()) == means; });
  return offered ? "" : fmt::format("'{}' isn't one of the choices. {}.", answer, listed(choices));
}

// ---- forms

// Whether it is this answer, in the form of it or, where a number is right, among words: "two
// servers".
bool means(std::string_view answer, std::string_view right, std::string_view question) {
  const std::string said = plain(answer);
  if (said == plain(right)) return true;
  if (!is_number(plain(right)) || qualifies_number(answer, question)) return false;
  if (lists_numbers(answer, question)) return false;
  std::vector<std::string_view> words = words_of(said);
  if (std::ranges::any_of(words, is_server)) return false;
  std::erase_if(words, [](std::string_view word) { return !is_number(word); });
  return words.size() == 1 && words[0] == plain(right);
}

// What is wrong with the form of an answer that is not one of several choices, or "".
std::string wrong_form(std::string_view answer, std::string_view normalized,
                       const AnswerContext& context) {
  const std::string right = plain(context.solution);
  const std::string mine = plain(normalized);
  const auto said = words_of(mine);
  const bool servers = !said.empty() && std::ranges::all_of(said, is_server);
  if ((right == "yes" || right == "no") && mine != "yes" && mine != "no") {
    return fmt::format("Expected yes or no, but got '{}'.", answer);
  }
  if (expects_servers(context)) {
    if (servers || mine == "0") return "";
    return fmt::format("Expected servers, written like S1 S2, but got '{}'.", answer);
  }
  if (is_number(right) && !is_number(mine) && !(right == "0" && servers)) {
    const std::string_view unit = time_unit(context.question);
    const std::string_view of = unit.empty() ? "" : unit == "ms" ? " of ms" : " of seconds";
    return fmt::format("Expected a whole number{}, but got '{}'.", of, answer);
  }
  if (names_command(right) && !std::ranges::all_of(said, names_command) && mine != "0") {
    return fmt::format("Expected commands, written like x=1 y=2, but got '{}'.", answer);
  }
  return "";
}

// ---- one question

std::vector<std::string> allowed_by(std::string_view solution) {
  std::vector<std::string> allowed;
  constexpr std::string_view between = " | ";
  for (std::size_t bar = solution.find(between); bar != std::string_view::npos;
       bar = solution.find(between)) {
    allowed.emplace_back(solution.substr(0, bar));
    solution.remove_prefix(bar + between.size());
  }
  allowed.emplace_back(solution);
  return allowed;
}

std::string reply_to(const Answer& answer, const std::string& meant, const Key& key) {
  std::string says = "Go through it again, or ask for a hint.";
  for (const Reply& reply : key.replies) {
    if (reply.question != answer.question) continue;
    if (plain(reply.answer) == plain(meant)) {
      says = reply.says;
      break;
    }
    if (reply.answer == "else") says = reply.says;
  }
  return fmt::format("'{}' doesn't match {}. {}", answer.text, key.shown, says);
}

// All the text in which the exercise's commands appear.
std::string command_mentions(const Key& key) {
  std::string text = key.solution + "\n" + key.sheet;
  for (const Reply& reply : key.replies) text += "\n" + reply.answer + "\n" + reply.says;
  return text;
}

// Why `text`, which is part or all of `answer`, doesn't have the expected form, or "".
std::string form_error(std::string_view answer, std::string_view text,
                       const AnswerContext& context) {
  const std::string normalized = normalize_answer(text, context);
  return context.choices.empty() ? wrong_form(answer, normalized, context)
                                 : wrong_choice(answer, normalized, context.choices);
}

// The part of the text to compare with the solution.
std::string claim_in(const std::string& text, const AnswerContext& context) {
  const auto claim = without_reason(text, context);
  return claim && (claim->empty() || form_error(text, *claim, context).empty()) ? *claim : text;
}

// Any text has the form of a key or a name, so only its longer words show that it is a note.
bool is_note_on_names(std::string_view text, const AnswerContext& context) {
  if (!form_error("note", "note", context).empty()) return false;
  const auto longest_word = [](std::string_view words) {
    std::size_t longest = 0;
    for (const std::string& word : answer_words(words)) longest = std::max(longest, word.size());
    return longest;
  };
  return text != "none" && longest_word(text) > longest_word(context.solution);
}

// The grader recognizes an unreadable answer by this advice.
constexpr std::string_view remark_advice =
    "To explain an answer, write it as 'ANSWER, because REASON'.";

std::string what_is_wrong(const Answer& answer, const Answer& right, const Choices& choices,
                          const Key& key) {
  if (answer.text.empty()) return std::string(not_answered);
  const std::vector<std::string> allowed = allowed_by(right.text);
  const AnswerContext context{.question = right.question,
                              .solution = allowed.front(),
                              .choices = choices,
                              .commands = command_mentions(key)};
  const auto is_correct = [&](const std::string& claim) {
    const std::string normalized = normalize_answer(claim, context);
    // The answer also counts as typed, so normalization never makes a correct answer wrong.
    return std::ranges::any_of(allowed, [&](const std::string& one) {
      return means(chosen(choices, claim), one, right.question) || plain(normalized) == plain(one);
    });
  };
  // As in a solution, " | " separates alternatives. Each must be correct, unless it is a note.
  const std::vector<std::string> alternatives = allowed_by(answer.text);
  for (const std::string& text : alternatives) {
    const bool is_choice = !choices.empty() && form_error(text, text, context).empty();
    const std::string claim = is_choice ? text : claim_in(text, context);
    if (is_correct(claim)) continue;
    const std::string normalized = normalize_answer(claim, context);
    const bool is_note = is_note_on_names(normalized, context);
    if (text != alternatives.front() && is_note) continue;
    if (is_note && may_have_remark(claim)) {
      return fmt::format("Expected only the answer, but got '{}'. {}", answer.text, remark_advice);
    }
    std::string form = form_error(answer.text, claim, context);
    if (form.empty()) return reply_to(answer, chosen(choices, normalized), key);
    const std::string head = before_because(text);
    if (is_correct(head) || text != alternatives.front()) continue;
    return may_have_remark(head) ? fmt::format("{} {}", form, remark_advice) : form;
  }
  return "";
}

// An answer may continue on the lines below its question. Those lines are ignored if the first
// line is correct by itself, because they may be the reader's notes.
std::string check_with_continuation(const Answer& answer, const Answer& right,
                                    const Choices& choices, const Key& key) {
  std::string wrong = what_is_wrong(answer, right, choices, key);
  if (wrong.empty() || answer.continuation.empty()) return wrong;
  const std::string whole = answer.text + answer.continuation;
  return what_is_wrong({.question = answer.question, .text = std::string(trimmed(whole))}, right,
                       choices, key);
}

bool is_blank(const Answer& answer) { return answer.text.empty() && answer.continuation.empty(); }

// The first answer to this question, in either wording. If the file repeats the question, blank
// copies are skipped.
const Answer* find_answer(const std::vector<Answer>& answers, std::string_view question,
                          std::string_view old_question) {
  const Answer* found = nullptr;
  for (const Answer& answer : answers) {
    if (answer.question != question && answer.question != old_question) continue;
    found = &answer;
    if (!is_blank(answer)) break;
  }
  return found;
}

// A question as it is worded now, and as earlier releases worded it.
struct Wordings {
  Question current = {};
  Question old = {};
};

Wordings wordings_of(const std::string& question, const std::vector<Question>& sheet,
                     const std::vector<Question>& old_sheet) {
  const auto asked = std::ranges::find(sheet, question, &Question::text);
  if (asked == sheet.end()) return {.current = {.text = question}, .old = {.text = question}};
  const auto position = static_cast<std::size_t>(asked - sheet.begin());
  return {.current = *asked, .old = position < old_sheet.size() ? old_sheet[position] : *asked};
}

// A saved answer may spell out a choice in its old wording.
std::string check_in_either_wording(Answer answer, const Answer& right, const Wordings& asked,
                                    const Key& key) {
  const bool is_old = answer.question != right.question;
  answer.question = right.question;
  std::string current = check_with_continuation(answer, right, asked.current.choices, key);
  if (current.empty()) return current;
  std::string old = check_with_continuation(answer, right, asked.old.choices, key);
  return is_old || old.empty() ? old : current;
}

}  // namespace

std::vector<JudgedAnswer> judged_answers(std::string_view mine, const Key& key) {
  const std::vector<Answer> solution = answers_of(key.solution);
  const std::vector<Question> sheet = questions_of(key.sheet);
  const std::vector<Question> old_sheet = questions_of(key.old_sheet);
  std::vector<Answer> known = solution;
  for (const Question& question : old_sheet) known.push_back({.question = question.text});
  const std::vector<Answer> answers = answers_of(mine, known);
  std::vector<JudgedAnswer> judged;
  for (const Answer& right : solution) {
    const Wordings asked = wordings_of(right.question, sheet, old_sheet);
    if (const Answer* answer = find_answer(answers, right.question, asked.old.text)) {
      judged.push_back({answer->question, check_in_either_wording(*answer, right, asked, key)});
    } else {
      judged.push_back({right.question,
                        "This question is missing from your file, or its text has changed. "
                        "Copy it from here, followed by ' = ' and your answer."});
    }
  }
  return judged;
}

}  // namespace raft::tutor
