#include "sim/tutor/answer_notation.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <initializer_list>
#include <map>
#include <optional>
#include <set>
#include <utility>

#include "sim/tutor/answer_phrases.h"
#include "sim/tutor/words.h"

namespace raft::tutor {
namespace {

using Tokens = std::vector<std::string>;
using Normalized = std::optional<std::string>;  // empty: the answer has another type

constexpr std::string_view ascii_digits = "0123456789";

// ---- tokens

bool is_any_of(std::string_view token, std::initializer_list<std::string_view> words) {
  return std::ranges::find(words, token) != words.end();
}

void remove_words(Tokens& tokens, std::initializer_list<std::string_view> words) {
  std::erase_if(tokens, [&](const std::string& token) { return is_any_of(token, words); });
}

std::string join_tokens(const Tokens& tokens, std::string_view separator = " ") {
  std::string text;
  for (const std::string& token : tokens) {
    if (!text.empty()) text += separator;
    text += token;
  }
  return text;
}

void substitute(std::string& text, std::string_view from, std::string_view to) {
  for (std::size_t at = text.find(from); at != std::string::npos; at = text.find(from, at)) {
    text.replace(at, from.size(), to);
  }
}

// Lowercases the answer, and removes quotes and a trailing comment.
std::string simplify_answer(std::string_view answer) {
  static constexpr auto replacements = std::to_array<std::pair<std::string_view, std::string_view>>(
      {{"'", ""}, {"`", ""}, {"**", ""}, {"\t", " "}, {" =", "="}, {"= ", "="}, {"..", "-"}});
  std::string text(answer.substr(0, answer.find(" # ")));
  for (char& letter : text) {
    if (letter >= 'A' && letter <= 'Z') letter = static_cast<char>(letter - 'A' + 'a');
  }
  for (const auto& [from, to] : replacements) substitute(text, from, to);
  return text;
}

// Splits at spaces and punctuation. A dash or a slash is a token of its own, and a period stays
// only if a digit follows it.
Tokens tokenize_answer(std::string_view answer) {
  const std::string text = simplify_answer(answer);
  std::string spaced;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char letter = text[at];
    const bool before_digit = at + 1 < text.size() && ascii_digits.contains(text[at + 1]);
    if (letter == '-' || letter == '/') {
      spaced += {' ', letter, ' '};
    } else if (std::string_view(",;:&+{}[]()\"!?#").contains(letter) ||
               (letter == '.' && !before_digit)) {
      spaced += ' ';
    } else {
      spaced += letter;
    }
  }
  Tokens tokens;
  for (const std::string_view word : words_of(spaced)) tokens.emplace_back(word);
  return tokens;
}

// Replaces each "A - B" or "A to B" with the part of `sequence` from A to B.
Tokens expand_ranges(const Tokens& tokens, const Tokens& sequence) {
  Tokens expanded;
  for (std::size_t at = 0; at < tokens.size(); ++at) {
    if (at + 2 < tokens.size() && is_any_of(tokens[at + 1], {"-", "to", "through"})) {
      const auto first = std::ranges::find(sequence, tokens[at]);
      const auto last = std::ranges::find(sequence, tokens[at + 2]);
      if (first < last && last != sequence.end()) {
        expanded.insert(expanded.end(), first, last + 1);
        at += 2;
        continue;
      }
    }
    expanded.push_back(tokens[at]);
  }
  return expanded;
}

// "no server", "no-one", "nothing".
bool denotes_none(Tokens tokens) {
  if (join_tokens(tokens) == "-") return true;
  remove_words(tokens, {"-", "server", "servers", "node", "nodes", "leader", "entry", "entries",
                        "vote", "votes", "change", "revision", "side", "is", "can", "at", "all"});
  remove_words(tokens, {"there", "are", "of", "them", "the", "these", "follower", "followers"});
  return is_any_of(join_tokens(tokens, ""),
                   {"no", "none", "noone", "nobody", "nothing", "neither", "0", "\u2205"});
}

// ---- yes or no, and choices

std::string standard_word(const std::string& word) {
  if (is_any_of(word, {"y", "yeah", "yep", "true"})) return "yes";
  if (is_any_of(word, {"n", "nope", "false"})) return "no";
  if (is_any_of(word, {"maybe", "possibly"})) return "perhaps";
  return word;
}

// "y", or "yes" followed by punctuation or "because" and a reason that doesn't take it back.
Normalized normalize_yes_no(std::string_view answer) {
  const std::string text = simplify_answer(answer);
  const std::size_t end = std::min(text.find_first_of(",;:.(-"), text.find(" because "));
  const Tokens lead = tokenize_answer(text.substr(0, end));
  if (lead.size() != 1) return {};
  std::string word = standard_word(lead[0]);
  const auto is_verdict = [](const std::string& one) {
    return is_any_of(one, {"yes", "no", "perhaps", "maybe", "possibly"});
  };
  const auto contradicts = [&](const std::string& one) {
    return is_verdict(one) && standard_word(one) != word;
  };
  if (!is_verdict(word) || std::ranges::any_of(tokenize_answer(text), contradicts)) return {};
  return word;
}

// The letters and digits that identify a choice: "the Log-Matching property" is "logmatching".
std::string choice_signature(std::string_view text) {
  Tokens tokens = tokenize_answer(text);
  remove_words(tokens, {"-", "the", "option", "choice", "property", "invariant"});
  return join_tokens(tokens, "");
}

Normalized normalize_choice(std::string_view answer, const std::vector<Choice>& choices) {
  const std::string signature = choice_signature(answer);
  if (signature.empty()) return {};
  const Normalized yes_no = normalize_yes_no(answer);
  for (const Choice& choice : choices) {
    const std::string text = choice_signature(choice.text);
    if (is_any_of(signature, {text, choice.letter, choice.letter + text}) || yes_no == text) {
      return choice.answer();
    }
  }
  return {};
}

// ---- servers

// "3" is {s3}, and "s1s3" is {s1, s3}. Any other token is returned as it is.
Tokens split_servers(const std::string& token) {
  if (is_number(token) && token != "0") return {"s" + token};
  const std::string owner = token.substr(0, token.size() - 1);
  if (token.ends_with('s') && is_server(owner)) return {owner};  // "S2's"
  Tokens servers;
  for (std::size_t at = 0; at < token.size(); at += servers.back().size()) {
    servers.push_back(token.substr(at, token.find('s', at + 1) - at));
    if (!is_server(servers.back())) return {token};
  }
  return servers;
}

Normalized normalize_servers(Tokens tokens) {
  // In "2 servers" the number is a count, and doesn't mean S2.
  const std::initializer_list<std::string_view> nouns = {
      "server", "servers", "node", "nodes", "replica", "replicas", "follower", "followers"};
  if (tokens.size() == 2 && is_number(tokens[0]) && is_any_of(tokens[1], nouns)) return {};
  remove_words(tokens, nouns);
  remove_words(tokens, {"s", "the", "and", "or", "/", "only", "just", "both", "either", "alone",
                        "itself", "reply", "replies", "it", "is"});
  Tokens servers;
  for (const std::string& token : tokens) {
    for (std::string& server : split_servers(token)) servers.push_back(std::move(server));
  }
  servers = expand_ranges(servers, {"s1", "s2", "s3", "s4", "s5", "s6", "s7", "s8", "s9"});
  if (servers.empty() || !std::ranges::all_of(servers, is_server)) return {};
  return join_tokens(servers);
}

// ---- commands and keys

bool is_command_token(std::string_view token) {
  const std::size_t equals = token.find('=');
  return equals != std::string_view::npos && equals > 0 && equals + 1 < token.size();
}

// The commands in `text`, by key. A key with more than one command is left out.
std::map<std::string, std::string> unique_commands(std::string_view text) {
  std::map<std::string, std::set<std::string>> by_key;
  for (const std::string_view word : words_of(text)) {
    for (const std::string& token : tokenize_answer(word)) {
      if (is_command_token(token)) by_key[token.substr(0, token.find('='))].insert(token);
    }
  }
  std::map<std::string, std::string> unique;
  for (const auto& [key, commands] : by_key) {
    if (commands.size() == 1) unique[key] = *commands.begin();
  }
  return unique;
}

// Traces and figures label an entry with its term and its command, as in "3:x=1".
std::string without_entry_terms(std::string_view answer) {
  std::string text(answer);
  for (std::size_t colon = text.find(':'); colon != std::string::npos; colon = text.find(':')) {
    text[colon] = ' ';
    while (colon > 0 && ascii_digits.contains(text[colon - 1])) text[--colon] = ' ';
  }
  return text;
}

void remove_list_words(Tokens& tokens) {
  remove_words(tokens, {"the", "and", "/", "only", "just", "both", "on", "key", "keys", "command",
                        "commands", "entry", "entries", "write", "writes"});
}

Normalized normalize_commands(std::string_view answer, std::string_view mentioned) {
  const auto commands = unique_commands(mentioned);
  Tokens tokens = tokenize_answer(without_entry_terms(answer));
  remove_list_words(tokens);
  Tokens named;
  for (const std::string& token : tokens) {
    const auto is_key = [&](char letter) { return commands.contains(std::string(1, letter)); };
    if (commands.contains(token)) {
      named.push_back(commands.at(token));
    } else if (std::ranges::all_of(token, is_key)) {  // "bcd"
      for (const char letter : token) named.push_back(commands.at(std::string(1, letter)));
    } else {
      named.push_back(token);
    }
  }
  Tokens in_order;
  for (const auto& [key, command] : commands) in_order.push_back(command);
  return join_tokens(expand_ranges(named, in_order));
}

// ---- numbers

std::string without_thousands_separators(std::string text) {
  for (std::size_t at = 1; at + 3 < text.size(); ++at) {
    if (text[at] != ',' || !ascii_digits.contains(text[at - 1])) continue;
    const std::size_t end = std::min(text.find_first_not_of(ascii_digits, at + 1), text.size());
    if (end == at + 4) text.erase(at, 1);
  }
  return text;
}

std::string number_word_as_digits(const std::string& token) {
  static constexpr auto names = std::to_array<std::string_view>(
      {"zero",     "one",     "two",     "three",     "four",     "five",     "six",
       "seven",    "eight",   "nine",    "ten",       "eleven",   "twelve",   "thirteen",
       "fourteen", "fifteen", "sixteen", "seventeen", "eighteen", "nineteen", "twenty"});
  const auto found = std::ranges::find(names, token);
  return found == names.end() ? token : std::to_string(found - names.begin());
}

// "ms" or "s" for any spelling of these units, and otherwise "".
std::string_view standard_unit(std::string_view word) {
  if (is_any_of(word, {"ms", "msec", "msecs", "millisecond", "milliseconds"})) return "ms";
  if (is_any_of(word, {"s", "sec", "secs", "second", "seconds"})) return "s";
  return "";
}

// Whether the question uses this name, perhaps as two words: "commit_index" or "commitindex".
bool is_asked_for(std::string name, std::string_view question) {
  std::erase(name, '_');
  std::string previous;
  for (std::string& word : tokenize_answer(question)) {
    std::erase(word, '_');
    if (name == word || name == previous + word) return true;
    previous = word;
  }
  return false;
}

// Removes what is attached to a number, as in "20ms", "20.0", "14th", "t=20", "n=2" or "rev5".
// The unit, and the name in front, must be the ones that the question uses.
std::string bare_number(const std::string& token, std::string_view question) {
  const std::size_t begin = token.find_first_of(ascii_digits);
  if (begin == std::string::npos || is_server(token)) return number_word_as_digits(token);
  const std::size_t end = std::min(token.find_first_not_of(ascii_digits, begin), token.size());
  const std::string_view unit = time_unit(question);

  std::string name = token.substr(0, begin);
  if (name.ends_with('=')) name.pop_back();
  const bool name_fits = name.empty() || is_asked_for(name, question) ||
                         (!unit.empty() && is_any_of(name, {"t", "time"})) ||
                         (name == "rev" && question.contains("revision"));

  std::string_view suffix = std::string_view(token).substr(end);
  if (suffix.starts_with(".0")) {
    suffix.remove_prefix(std::min(suffix.find_first_not_of('0', 1), suffix.size()));
  }
  const bool suffix_fits = is_any_of(suffix, {"", "st", "nd", "rd", "th"}) ||
                           (!unit.empty() && standard_unit(suffix) == unit);
  return name_fits && suffix_fits ? token.substr(begin, end - begin) : token;
}

Normalized normalize_number(std::string_view answer, std::string_view question) {
  if (qualifies_number(answer, question)) return {};
  Tokens tokens = tokenize_answer(without_thousands_separators(std::string(answer)));
  for (std::string& token : tokens) token = bare_number(token, question);
  remove_words(tokens, {"the", "out", "server", "servers", "and"});
  if (question.contains("how many") && tokens.size() == 3 && is_number(tokens[0]) &&
      is_any_of(tokens[1], {"of", "/"}) && is_number(tokens[2])) {
    return tokens[0];  // "3 of 5"
  }
  // "2 (S1 and S2)": a count, followed by the servers that it counts.
  if (tokens.size() > 1 && tokens[0] == std::to_string(tokens.size() - 1) &&
      std::all_of(tokens.begin() + 1, tokens.end(), is_server)) {
    return tokens[0];
  }
  const auto is_other_value = [](const std::string& token) {  // "20.5", "20s", "s2"
    return !is_number(token) && !is_command_token(token) &&
           token.find_first_of(ascii_digits) != std::string::npos;
  };
  if (std::ranges::any_of(tokens, is_other_value)) return {};
  std::erase_if(tokens, [](const std::string& token) { return !is_number(token); });
  return tokens.size() == 1 ? Normalized(tokens[0]) : std::nullopt;
}

Normalized normalize_by_type(std::string_view answer, const AnswerContext& context) {
  if (!context.choices.empty()) return normalize_choice(answer, context.choices);
  const std::string solution = plain(context.solution);
  if (solution == "yes" || solution == "no") return normalize_yes_no(answer);
  Tokens tokens = tokenize_answer(answer);
  if (denotes_none(tokens) || is_any_of(answer, {"{}", "[]"})) return "none";
  if (expects_servers(context)) return normalize_servers(std::move(tokens));
  if (is_command_token(solution)) return normalize_commands(answer, context.commands);
  if (is_number(solution)) return normalize_number(answer, context.question);
  remove_list_words(tokens);
  if (tokens.size() == 1 && is_command_token(tokens[0])) {  // "lock=Ada"
    const std::size_t equals = tokens[0].find('=');
    if (is_asked_for(tokens[0].substr(0, equals), context.question)) tokens[0].erase(0, equals + 1);
  }
  return join_tokens(tokens);
}

}  // namespace

std::string normalize_answer(std::string_view answer, const AnswerContext& context) {
  const std::string text = rephrased(answer, context).value_or(std::string(answer));
  return normalize_by_type(text, context).value_or(std::string(answer));
}

std::vector<std::string> answer_words(std::string_view answer) { return tokenize_answer(answer); }

std::string with_standard_signs(std::string_view answer) {
  std::string text = without_thousands_separators(simplify_answer(answer));
  for (const char* arrow : {"->", "=>", "\u2192", "\u2248", ", so "}) substitute(text, arrow, "=");
  for (const char* times : {"\u00d7", "\u00b7"}) substitute(text, times, "*");
  for (const char* division : {"\u00f7", "//"}) substitute(text, division, "/");
  for (const char* rounding : {"\u230a", "\u2308"}) substitute(text, rounding, "(");
  for (const char* rounding : {"\u230b", "\u2309"}) substitute(text, rounding, ")");
  substitute(text, "\u2212", "-");
  return text;
}

bool lists_numbers(std::string_view answer, std::string_view question) {
  Tokens tokens = tokenize_answer(answer);
  remove_words(tokens, {"/", "-", "to", "and", "or", "maybe", "perhaps", "ms", "s"});
  std::set<std::string> values;
  for (const std::string& token : tokens) values.insert(bare_number(token, question));
  return values.size() > 1 && std::ranges::all_of(values, is_number);
}

bool expects_servers(const AnswerContext& context) {
  const std::string solution = plain(context.solution);
  // "none" can also stand for a count of 0, so the question decides.
  if (context.solution == "none") {
    return context.question.contains("servers") && !context.question.contains("how many");
  }
  return context.solution == "nobody" || is_server(solution.substr(0, solution.find(' ')));
}

bool qualifies_number(std::string_view answer, std::string_view question) {
  const Tokens tokens = tokenize_answer(answer);
  for (std::size_t at = 0; at < tokens.size(); ++at) {
    if (at > 0 && tokens[at - 1] == "not" && denotes_none({tokens[at]})) return true;
    if (!is_number(bare_number(tokens[at], question))) continue;
    if (at > 0 && is_any_of(tokens[at - 1], {"-", "not", "than", "or", "least", "most"})) {
      return true;
    }
    if (at == 1 && is_any_of(tokens[0], {"<", ">", "under", "over", "below", "above"})) return true;
    if (at + 1 == tokens.size()) break;
    if (at + 3 == tokens.size() && is_any_of(tokens.back(), {"least", "most"})) return true;
    const std::string_view unit = standard_unit(tokens[at + 1]);
    if (tokens[at + 1] == "or" || (!unit.empty() && unit != time_unit(question))) return true;
  }
  return false;
}

std::string_view time_unit(std::string_view question) {
  if (question.contains("in ms")) return "ms";
  const bool seconds = question.contains("which second") || question.contains("many seconds") ||
                       question.contains("in seconds");
  return seconds ? "s" : "";
}

}  // namespace raft::tutor
