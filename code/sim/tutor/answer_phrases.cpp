#include "sim/tutor/answer_phrases.h"

#include <algorithm>
#include <cstddef>
#include <initializer_list>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/tutor/words.h"

namespace raft::tutor {
namespace {

using Words = std::vector<std::string>;
using Rephrased = std::optional<std::string>;

bool is_word_in(std::string_view word, std::string_view list) {
  return std::ranges::count(words_of(list), word) > 0;
}

std::string as_phrase(std::span<const std::string> words) {
  std::string text;
  for (const std::string& word : words) text += (text.empty() ? "" : " ") + word;
  return text;
}

// The words with a space on each side, so that a search for " at most " finds only whole words.
std::string padded_words(std::string_view text) {
  return " " + as_phrase(answer_words(text)) + " ";
}

bool has_phrase(std::string_view text, std::initializer_list<std::string_view> phrases) {
  const std::string words = padded_words(text);
  return std::ranges::any_of(phrases, [&](std::string_view phrase) {
    return words.contains(" " + std::string(phrase) + " ");
  });
}

// ---- numbers

// Removes the first of the phrases that the answer has. The rest keeps its punctuation, because a
// minus sign may make it wrong.
Rephrased without_phrase(std::string_view answer, std::initializer_list<std::string_view> phrases) {
  std::string text = with_standard_signs(answer);
  for (const std::string_view phrase : phrases) {
    if (const std::size_t at = text.find(phrase); at != std::string::npos) {
      return std::string(trimmed(text.replace(at, phrase.size(), " ")));
    }
  }
  return std::nullopt;
}

Rephrased rephrased_number(std::string_view answer, std::string_view question) {
  if (has_phrase(question, {"at most"})) {
    return without_phrase(answer, {"or fewer", "or less", "at most", "no more than",
                                   "not more than", "<=", "\u2264"});
  }
  if (has_phrase(question, {"does it take", "how many more", "smallest", "lowest", "no matter"})) {
    return without_phrase(
        answer, {"or more", "or higher", "or greater", "or larger", "or above", "or later",
                 "at least", "no fewer than", "no less than", "not less than", ">=", "\u2265"});
  }
  if (!has_phrase(question, {"how many times"})) return std::nullopt;
  Words words = answer_words(answer);
  std::erase_if(words,
                [](const std::string& word) { return is_word_in(word, "only just exactly"); });
  const std::string count = as_phrase(words);
  if (count == "never") return "0";
  if (count == "once") return "1";
  if (count == "twice") return "2";
  return count == "thrice" ? Rephrased("3") : std::nullopt;
}

// ---- yes or no

// "it can", "it doesn't" or "not committed", in the question's own words.
Rephrased rephrased_yes_no(std::string_view answer, std::string_view question) {
  Words words = answer_words(answer);
  std::erase_if(words, [](const std::string& word) { return is_word_in(word, "it they there"); });
  const std::string phrase = as_phrase(words);
  const Words asked = answer_words(question);
  const auto verb = std::ranges::find_if(asked, [](const std::string& word) {
    return is_word_in(word, "is are can could do does would");
  });
  // After "what do they reply", "they don't" is not the reply "no".
  if (verb == asked.end() || has_phrase(question, {"what"})) return std::nullopt;
  if (phrase == *verb) return "yes";
  if (phrase == *verb + " not" || phrase == *verb + "nt") return "no";
  if (*verb == "is") {
    const std::string& property = asked.back();
    if (phrase == property || phrase == "is " + property) return "yes";
    if (phrase == "not " + property || phrase == "is not " + property) return "no";
  }
  if (*verb == "can" || *verb == "could") {
    if (phrase == "possible") return "yes";
    if (phrase == "not possible" || is_word_in(phrase, "impossible cannot cant")) return "no";
  }
  return std::nullopt;
}

// ---- servers

// The servers in a list such as "S2 to S5". Empty if the words are anything else.
Words servers_in(std::span<const std::string> words) {
  const Words servers = answer_words(normalize_answer(as_phrase(words), {.solution = "S1"}));
  return std::ranges::all_of(servers, is_server) ? servers : Words{};
}

// The servers that the question offers, as in "which of S3, S4 and S5 can win".
Words offered_servers(std::string_view question) {
  const Words asked = answer_words(question);
  const auto list = std::ranges::search(asked, Words{"which", "of"}).end();
  const auto end = std::find_if(list, asked.end(), [](const std::string& word) {
    return !is_server(word) && !is_word_in(word, "and or to -");
  });
  return servers_in({list, end});
}

// Expands "all three", "any of S2 and S3" or "all but S5".
Rephrased quantified_servers(Words words, std::string_view question) {
  const std::string quantifier = words.front();
  // "Any of them can win" is about each server, but "any of them elects S1" is not.
  const bool asks_what_is_possible = has_phrase(question, {"can", "could", "may", "would let"});
  const bool means_each =
      is_word_in(quantifier, "all each every everyone both") ||
      (asks_what_is_possible && is_word_in(quantifier, "any anyone either one"));
  if (!means_each) return std::nullopt;
  words.erase(words.begin());
  if (!words.empty() && words.front() == "one" && quantifier != "all") words.erase(words.begin());
  std::erase_if(words, [](const std::string& word) {
    return is_word_in(word, "of them the these those server servers follower followers");
  });

  std::string count = is_word_in(quantifier, "both either") ? "2" : "";
  const bool starts_with_count =
      !words.empty() && is_number(plain(words[0])) && (words.size() == 1 || is_server(words[1]));
  if (starts_with_count) {
    count = plain(words[0]);
    words.erase(words.begin());
  }
  const bool excludes = !words.empty() && is_word_in(words[0], "but except");
  const bool lists_servers = !words.empty() && !excludes;
  if (quantifier == "one" && !lists_servers) return std::nullopt;
  Words servers = lists_servers ? servers_in(words) : offered_servers(question);
  if (servers.empty()) return std::nullopt;
  if (!count.empty() && count != std::to_string(servers.size())) return std::nullopt;
  if (!excludes) return as_phrase(servers);

  const Words excluded = servers_in(std::span(words).subspan(1));
  const std::size_t removed = std::erase_if(
      servers, [&](const std::string& server) { return std::ranges::count(excluded, server) > 0; });
  if (excluded.empty() || removed != excluded.size()) return std::nullopt;
  return servers.empty() ? "none" : as_phrase(servers);
}

Rephrased rephrased_servers(std::string_view answer, std::string_view question) {
  // The answer may end in the question's words, as in "S3 and S4 can win".
  Words words = answer_words(answer);
  const std::size_t length = words.size();
  const auto repeats_question = [&](const std::string& word) {
    if (is_server(word) || is_number(word)) return false;
    return is_word_in(word, "can could do does will would") || has_phrase(question, {word});
  };
  while (words.size() > 1 && repeats_question(words.back())) words.pop_back();
  if (words.empty()) return std::nullopt;
  if (Rephrased servers = quantified_servers(words, question)) return servers;
  // In "2 servers can win" the number is a count, and doesn't mean S2.
  const bool is_count = words.size() == 1 && is_number(words[0]);
  return words.size() < length && !is_count ? Rephrased(as_phrase(words)) : std::nullopt;
}

// ---- words to choose from

// Without articles and endings, so that "accepted it" equals "accepts".
std::string word_stems(std::string_view text) {
  Words stems;
  for (std::string word : answer_words(text)) {
    if (is_word_in(word, "a an the it")) continue;
    for (const std::string_view ending : {"s", "ed", "e"}) {
      const bool has_stem = word.size() > ending.size() + 1;
      if (has_stem && word.ends_with(ending)) word.resize(word.size() - ending.size());
    }
    stems.push_back(word);
  }
  return as_phrase(stems);
}

Rephrased rephrased_choice(std::string_view answer, const AnswerContext& context) {
  const std::string phrase = as_phrase(answer_words(answer));
  const bool is_nothing = is_word_in(phrase, "none nothing nobody") || phrase == "no reply" ||
                          phrase == "no response" || phrase == "no value";
  const bool is_unknown = is_word_in(phrase, "maybe perhaps possibly") || phrase == "cant tell" ||
                          phrase == "cannot tell";
  for (const Choice& choice : context.choices) {
    if (!choice.letter.empty()) return std::nullopt;
    if (word_stems(answer) == word_stems(choice.text) || (is_nothing && choice.text == "nothing") ||
        (is_unknown && choice.text == "unknown")) {
      return choice.text;
    }
  }
  const bool offers_yes = std::ranges::count(context.choices, "yes", &Choice::text) > 0;
  return offers_yes ? rephrased_yes_no(answer, context.question) : std::nullopt;
}

}  // namespace

std::optional<std::string> rephrased(std::string_view answer, const AnswerContext& context) {
  if (!context.choices.empty()) return rephrased_choice(answer, context);
  const std::string solution = plain(context.solution);
  if (solution == "yes" || solution == "no") return rephrased_yes_no(answer, context.question);
  if (expects_servers(context)) return rephrased_servers(answer, context.question);
  return is_number(solution) ? rephrased_number(answer, context.question) : std::nullopt;
}

}  // namespace raft::tutor
