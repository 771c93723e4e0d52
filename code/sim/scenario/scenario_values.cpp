#include "sim/scenario/scenario_values.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "analysis/text/in_quotes.h"
#include "analysis/text/nearest_word.h"
#include "raft/core/command.h"
#include "sim/scenario/scenario_text.h"
#include "sim/scenario/scenario_words.h"

namespace raft {

std::optional<ServerId> take_server(ScenarioLine& line, Newcomer newcomer) {
  if (!line.next_is_word()) return line.expected("a server", "for example S1");
  if (line.next_stands_for_server()) return line.take_cast();
  const std::string& word = line.next().value;
  const auto id = server_named(word);
  if (!id && can_be_called(word)) {
    return line.fail(fmt::format("no server is named {}", in_quotes(word)),
                     fmt::format("use S1 to S64, or define the name first: call {} leader", word));
  }
  if (!id) {
    return line.fail(fmt::format("{} is not a server", in_quotes(word)),
                     "servers are named S1, S2 and so on, up to S64");
  }
  if (newcomer == Newcomer::refused && !line.context().servers.contains(*id)) {
    return line.fail(fmt::format("the cluster has no server {}", word),
                     fmt::format("the servers are {}; use 'join {}' to start a new one",
                                 to_string(line.context().servers), word));
  }
  line.take();
  return id;
}

std::optional<ServerSet> take_servers(ScenarioLine& line, Newcomer newcomer) {
  ServerSet set;
  std::vector<std::string> words;
  do {
    const std::size_t place = line.place();
    const auto id = take_server(line, newcomer);
    if (!id) return std::nullopt;
    const std::string& word = line.token(place).value;
    const bool another = word == "any" || word == "follower";
    if (!another && std::ranges::count(words, word) > 0) {
      return line.fail_at(line.token(place), word + " is named twice", "remove one");
    }
    words.push_back(word);
    set.add(*id);
  } while (line.next_is_server());
  return set;
}

std::optional<std::uint64_t> take_number(ScenarioLine& line, std::string_view what,
                                         std::uint64_t least, std::uint64_t most) {
  const auto value = line.next_is_word() ? read_number(line.next().value) : std::nullopt;
  const std::string range = fmt::format("a whole number from {} to {}", least, most);
  if (!value) return line.expected(what, range);
  if (*value < least || *value > most) {
    return line.fail(fmt::format("{} is out of range", in_quotes(line.next().value)), range);
  }
  line.take();
  return value;
}

std::optional<std::uint64_t> take_number(ScenarioLine& line, std::string_view what) {
  const auto value = line.next_is_word() ? read_number(line.next().value) : std::nullopt;
  if (!value) return line.expected(what, "a whole number");
  line.take();
  return value;
}

std::optional<VirtualTime> take_time(ScenarioLine& line, VirtualTime least) {
  const auto value = line.next_is_word() ? read_time(line.next().value) : std::nullopt;
  const auto hint = "give a unit (us, ms or s), for example 200ms; the maximum is one hour";
  if (!value) return line.expected("a time", hint);
  if (*value < least) {
    return line.fail(fmt::format("{} is too short", in_quotes(line.next().value)),
                     fmt::format("at least {}", time_text(least)));
  }
  line.take();
  return value;
}

std::optional<TimeRange> take_time_range(ScenarioLine& line) {
  const auto hint = "for example 5..15ms, or 10ms; at most one hour";
  if (!line.next_is_word()) return line.expected("a time or a range of times", hint);
  const std::string_view word = line.next().value;
  const std::size_t dots = word.find("..");
  const std::string_view last = dots == std::string_view::npos ? word : word.substr(dots + 2);
  const auto max = read_time(last);
  const auto min = read_time(word.substr(0, dots), unit_of(last));
  if (!min || !max) return line.expected("a time or a range of times", hint);
  if (*min > *max) {
    return line.fail(fmt::format("{} ends before it begins", in_quotes(word)),
                     "put the shorter time first");
  }
  line.take();
  return TimeRange{*min, *max};
}

std::optional<std::uint32_t> take_percent(ScenarioLine& line) {
  const auto hint = "from 0% to 100%, with at most four digits after the point, for example 0.5%";
  if (!line.next_is_word()) return line.expected("a percentage", hint);
  const std::string_view word = line.next().value;
  const auto value =
      word.ends_with('%') ? read_decimal(word.substr(0, word.size() - 1), 4) : std::nullopt;
  if (!value || *value > 1'000'000) return line.expected("a percentage", hint);
  line.take();
  return static_cast<std::uint32_t>(*value);
}

std::optional<std::string> take_command(ScenarioLine& line) {
  if (line.at_end() || line.next().kind == ScenarioToken::Kind::sign) {
    return line.expected("a command", "for example x=1, or in quotes \"get x\"");
  }
  return line.take().value;
}

// One of these names, in quotes; returns which. `what` has its article.
static std::optional<std::size_t> take_name(ScenarioLine& line,
                                            std::span<const std::string_view> names,
                                            std::string_view what) {
  const std::size_t place = line.place();
  const auto name =
      take_text(line, fmt::format("the name of {}, for example \"{}\"", what, names.front()));
  if (!name) return std::nullopt;
  const auto found = std::ranges::find(names, *name);
  if (found != names.end()) return static_cast<std::size_t>(found - names.begin());
  const std::string_view meant = nearest_word(*name, names);  // it is written in double quotes
  return line.fail_at(
      line.token(place),
      fmt::format("there is no {} {}", what.substr(what.find(' ') + 1), in_quotes(*name)),
      meant.empty() ? fmt::format("one of: {}", fmt::join(names, ", "))
                    : fmt::format("did you mean \"{}\"?", meant));
}

static std::vector<std::string_view> views_of(std::span<const char* const> names) {
  return {names.begin(), names.end()};
}

std::optional<Invariant> take_invariant(ScenarioLine& line) {
  const auto which = take_name(line, views_of(invariant_names()), "an invariant");
  return which ? std::optional(static_cast<Invariant>(*which)) : std::nullopt;
}

std::optional<LivenessDemand> take_liveness_demand(ScenarioLine& line) {
  const auto which = take_name(line, views_of(liveness_demand_names()), "a liveness property");
  return which ? std::optional(static_cast<LivenessDemand>(*which)) : std::nullopt;
}

std::optional<std::string> take_promise(ScenarioLine& line) {
  std::vector<std::string_view> names = views_of(invariant_names());
  for (const char* demand : liveness_demand_names()) names.emplace_back(demand);
  const auto which = take_name(line, names, "an invariant");
  return which ? std::optional(std::string(names[*which])) : std::nullopt;
}

std::optional<std::string> take_text(ScenarioLine& line, const std::string& hint) {
  if (line.at_end() || line.next().kind != ScenarioToken::Kind::text) {
    return line.expected("a string in quotes", hint);
  }
  return line.take().value;
}

std::optional<std::size_t> take_one_of(ScenarioLine& line, std::span<const std::string_view> words,
                                       std::string_view what) {
  if (!line.next_is_word()) {
    return line.expected(fmt::format("a {}", what),
                         fmt::format("one of: {}", fmt::join(words, ", ")));
  }
  const auto found = std::ranges::find(words, line.next().value);
  if (found == words.end()) return line.unknown_word(what, words);
  line.take();
  return static_cast<std::size_t>(found - words.begin());
}

std::optional<MessageFilter> take_filter(ScenarioLine& line) {
  MessageFilter filter;
  if (line.next_is_server() || line.next_is_sign("->")) {
    const auto ends = take_link(line);
    if (!ends) return std::nullopt;
    filter = *ends;
  }
  static constexpr std::array<std::string_view, 5> what_can_follow{"=", "<=", ">=", "since",
                                                                   "within"};
  if (line.next_is_word() && std::ranges::count(what_can_follow, line.next().value) == 0) {
    if (server_named(line.next().value)) {
      return line.fail("expected '->' between the two servers", "for example S1->S2");
    }
    const auto kind = take_one_of(line, message_names, "message");
    if (!kind) return std::nullopt;
    filter.kind = static_cast<MessageKind>(*kind);
  }
  return filter;
}

std::optional<Ordinal> take_ordinal(ScenarioLine& line) {
  if (line.take_word("last")) return Ordinal{0};
  if (!line.next_is_word()) return std::nullopt;
  const std::string_view word = line.next().value;
  const std::string_view digits = word.substr(0, word.find_first_not_of("0123456789"));
  if (digits.empty()) return std::nullopt;
  const auto place = read_number(digits);
  if (!place || *place < 1 || *place > Ordinal::highest) {
    return line.fail(fmt::format("{} is out of range", in_quotes(word)),
                     "from 1st to 999th, or last");
  }
  const Ordinal which{static_cast<std::uint32_t>(*place)};
  if (word != ordinal_text(which)) {
    if (word.substr(digits.size()) == "%") {
      return line.fail(fmt::format("{} is not an ordinal", in_quotes(word)),
                       fmt::format("for a probability, use 'network loss {0}' for all messages or "
                                   "'sometimes {0} ...' for one statement",
                                   word));
    }
    return line.fail(fmt::format("{} is not an ordinal", in_quotes(word)),
                     fmt::format("did you mean '{}'?", ordinal_text(which)));
  }
  line.take();
  return which;
}

std::optional<MessageFilter> take_link(ScenarioLine& line) {
  MessageFilter ends;
  const std::size_t first = line.place();
  if (!line.next_is_sign("->")) ends.from = take_server(line);
  if (line.failed()) return std::nullopt;
  if (!line.take_sign("->")) {
    return line.fail_at(line.token(first), "is this the sender or the receiver?",
                        fmt::format("write '{0}->' for what it sends, '->{0}' for what it receives",
                                    line.token(first).value));
  }
  if (line.next_is_server()) ends.to = take_server(line);
  if (line.failed()) return std::nullopt;
  if (!ends.from && !ends.to) {
    return line.fail_at(line.token(first), "the arrow has no server at either end",
                        "for example S1->, ->S2, S1->S2");
  }
  if (ends.from && ends.to && !differ(line, *ends.from, *ends.to, first)) return std::nullopt;
  return ends;
}

bool differ(ScenarioLine& line, ServerId from, ServerId to, std::size_t place) {
  if (from != to) return true;
  line.fail_at(line.token(place), fmt::format("{} sends no messages to itself", to_string(from)),
               "name two different servers");
  return false;
}

// The place after `mark`, which may be "".
static std::optional<LogPosition> take_position_after(ScenarioLine& line, std::string_view mark) {
  const std::string_view word = line.next_is_word() ? line.next().value : std::string_view();
  const std::size_t at_sign = word.find('@');
  if (at_sign != std::string_view::npos) {
    const auto index = read_number(word.substr(mark.size(), at_sign - mark.size()));
    const auto term = read_number(word.substr(at_sign + 1));
    if (index && term) {
      line.take();
      return LogPosition{.term = {*term}, .index = {*index}};
    }
  }
  return line.expected(
      "a log position",
      fmt::format("{0}INDEX@TERM, for example {0}3@2: the entry at index 3, of term 2", mark));
}

std::optional<LogPosition> take_position(ScenarioLine& line) {
  return take_position_after(line, "");
}

std::optional<Configuration> take_members(ScenarioLine& line) {
  const auto hint =
      "for example {S1 S2 S3}; with a learner {S1 S2 S3 + S4}; a joint configuration "
      "{S1 S2 S4 | S1 S2 S3}";
  if (!line.take_sign("{")) return line.expected("'{'", hint);
  Configuration members;
  const auto voters = take_servers(line, Newcomer::welcome);
  if (!voters) return std::nullopt;
  members.voters = *voters;
  if (line.take_sign("|")) {
    const auto outgoing = take_servers(line, Newcomer::welcome);
    if (!outgoing) return std::nullopt;
    members.outgoing = *outgoing;
  }
  if (line.take_word("+")) {
    const auto learners = take_servers(line, Newcomer::welcome);
    if (!learners) return std::nullopt;
    members.learners = *learners;
  }
  if (!line.take_sign("}")) return line.expected("'}'", hint);
  return members;
}

namespace {

std::optional<Entry> take_entry(ScenarioLine& line) {
  const auto hint = "TERM:COMMAND; TERM:- for a no-op; TERM:{SERVERS} for a configuration";
  if (!line.next_is_word()) return line.expected("an entry", hint);
  const ScenarioToken token = line.next();
  const std::size_t colon = token.value.find(':');
  const auto term = read_number(std::string_view(token.value).substr(0, colon));
  if (colon == std::string::npos || !term) return line.expected("an entry", hint);
  line.take();
  const std::string rest = token.value.substr(colon + 1);
  if (rest == "-") return Entry{.term = {*term}, .kind = EntryKind::no_op};
  if (!rest.empty()) return Entry{.term = {*term}, .command = Command(rest)};
  const bool adjacent = !line.at_end() && line.next().begin == token.end;
  if (adjacent && line.next().kind == ScenarioToken::Kind::text) {
    return Entry{.term = {*term}, .command = Command(line.take().value)};
  }
  if (!adjacent || !line.next_is_sign("{")) return line.expected("the entry's content", hint);
  const auto members = take_members(line);
  if (!members) return std::nullopt;
  return Entry{.term = {*term}, .kind = EntryKind::configuration, .command = encode(*members)};
}

bool take_opening(ScenarioLine& line) {
  if (line.take_sign("[")) return true;
  line.expected("'['", "for example [1:-, 1:x=1]; an empty log is []");
  return false;
}

// Up to the closing bracket.
std::optional<std::vector<Entry>> rest_of_entries(ScenarioLine& line) {
  std::vector<Entry> entries;
  if (line.take_sign("]")) return entries;
  do {
    auto next = take_entry(line);
    if (!next) return std::nullopt;
    entries.push_back(std::move(*next));
  } while (line.take_sign(","));
  if (!line.take_sign("]")) return line.expected("',' or ']'", "for example [1:-, 1:x=1]");
  return entries;
}

}  // namespace

std::optional<std::vector<Entry>> take_entries(ScenarioLine& line) {
  return take_opening(line) ? rest_of_entries(line) : std::nullopt;
}

std::optional<WrittenLog> take_log(ScenarioLine& line) {
  if (!take_opening(line)) return std::nullopt;
  WrittenLog log;
  if (line.next_is_word() && line.next().value.starts_with("..")) {
    const auto start = take_position_after(line, "..");
    if (!start) return std::nullopt;
    log.start = *start;
    if (!line.take_sign(",") && !line.next_is_sign("]")) {
      return line.expected("',' or ']'", "for example [..5@1, 1:x=1]");
    }
  }
  auto entries = rest_of_entries(line);
  if (!entries) return std::nullopt;
  log.entries = std::move(*entries);
  return log;
}

}  // namespace raft
