#include "cli/mine/step_comparison.h"

#include <fmt/format.h>

#include <algorithm>
#include <string_view>
#include <variant>

#include "plain_host/step_values.h"
#include "rendering/step_summary.h"
#include "rendering/words.h"
#include "trace/message_kind.h"

namespace raft::mine {
namespace {

using Phrases = std::vector<std::string>;

// Each element of `others` removes one equal element.
template <class Element>
std::vector<Element> without(std::vector<Element> all, const std::vector<Element>& others) {
  for (const Element& other : others) {
    if (const auto found = std::ranges::find(all, other); found != all.end()) all.erase(found);
  }
  return all;
}

std::string comma_list(const Phrases& phrases) {
  std::string text;
  for (const std::string& phrase : phrases) text.append(text.empty() ? "" : ", ").append(phrase);
  return text;
}

// A poll's number is random.
Phrases fields_of(const RecordedStep& step) {
  Phrases fields;
  for (const auto& [name, value] : step.fields) {
    if (std::string_view(name) != "poll") fields.push_back(fmt::format("{} = {}", name, value));
  }
  return fields;
}

// ---- Variables

// Empty if the program has no such variable.
std::string_view variable_of(const RecordedStep& step, std::string_view name) {
  for (const NamedValue& variable : step.variables) {
    if (variable.name == name) return variable.value;
  }
  return "";
}

void compare_values(Contrast& contrast, std::string_view name, std::string_view yours,
                    std::string_view books) {
  if (yours == books || yours.empty() || books.empty()) return;
  contrast.yours.push_back(fmt::format("{} = {}", name, yours));
  contrast.books.push_back(fmt::format("{} = {}", name, books));
}

// Looks up a server in "{S2: 4, S3: 1}". As with operator[], a missing one has 0.
std::string_view map_element(std::string_view map, const std::string& server) {
  const std::string key = server + ": ";
  if (!map.contains(key)) return map.empty() ? "" : "0";
  map.remove_prefix(map.find(key) + key.size());
  return map.substr(0, map.find_first_of(",}"));
}

// A variable counts only while the server's role uses it, so a reader may reset it elsewhere.
class VariableComparison {
 public:
  VariableComparison(const RecordedStep& yours, const RecordedStep& books)
      : yours_(yours), books_(books) {}

  Contrast result(bool include_applying) {
    for (const char* name : {"role", "current_term", "voted_for", "leader"}) compare(name);
    compare(include_applying ? "log" : "last_index()");
    for (const char* name : {"voters", "configuration()", "commit_index"}) compare(name);
    if (include_applying && contrast_.empty()) {
      for (const char* name : {"log.start", "last_applied"}) compare(name);
    }
    if (is_polling(yours_) != is_polling(books_)) compare("poll");
    if (both_are("candidate") || (is_polling(yours_) && is_polling(books_))) compare("votes");
    if (both_are("leader")) {
      for (const char* name : {"next_index", "match_index", "confirmed_round"}) compare_map(name);
      for (const char* name : {"snapshot_sent", "round", "responded"}) compare(name);
    }
    return contrast_;
  }

 private:
  static bool is_polling(const RecordedStep& step) {
    const std::string_view poll = variable_of(step, "poll");
    return !poll.empty() && poll != "none";
  }
  bool both_are(std::string_view role) const {
    return variable_of(yours_, "role") == role && variable_of(books_, "role") == role;
  }
  void compare(std::string_view name) {
    compare_values(contrast_, name, variable_of(yours_, name), variable_of(books_, name));
  }
  void compare_map(std::string_view name) {
    const std::string_view yours = variable_of(yours_, name);
    const std::string_view books = variable_of(books_, name);
    if (yours == books) return;
    for (unsigned id = 1; id <= ServerId::highest; ++id) {
      if (id == yours_.server.value) continue;
      const std::string server = fmt::format("S{}", id);
      compare_values(contrast_, fmt::format("{}[{}]", name, server), map_element(yours, server),
                     map_element(books, server));
    }
  }

  const RecordedStep& yours_;
  const RecordedStep& books_;
  Contrast contrast_;
};

// ---- Messages

struct SentMessage {
  std::string name;  // such as "RequestVote to S3"
  Phrases fields;
  bool operator==(const SentMessage&) const = default;
};
using SentMessages = std::vector<SentMessage>;

SentMessages messages_of(const IndexedRun& run, std::size_t position, unsigned chapter) {
  SentMessages messages;
  for (const std::uint64_t event : run.events[position]) {
    const auto* sent = std::get_if<trace::Sent>(&run.trace.events[event - 1].what);
    if (sent == nullptr) continue;
    const Message& message = sent->message;
    RecordedStep delivery;
    plain_host::describe_input(delivery, Input{message}, chapter);
    messages.push_back({fmt::format("{} to {}", name_of(kind_of(message)), to_string(message.to)),
                        fields_of(delivery)});
  }
  return messages;
}

void describe_messages(Phrases& phrases, const SentMessages& own, const SentMessages& others) {
  const SentMessages only_others = without(others, own);
  for (const auto& [name, fields] : without(own, others)) {
    const auto other = std::ranges::find(only_others, name, &SentMessage::name);
    if (other != only_others.end()) {
      phrases.push_back(
          fmt::format("sends {} with {}", name, comma_list(without(fields, other->fields))));
    } else {
      const bool repeats = std::ranges::count(others, name, &SentMessage::name) > 0;
      phrases.push_back((repeats ? "sends another " : "sends ") + name);
    }
  }
  for (const auto& [name, fields] : only_others) {
    if (std::ranges::count(own, name, &SentMessage::name) > 0) continue;
    phrases.push_back("sends no " + name);
  }
}

// ---- Other results

template <class... Kinds>
bool has_kind(const TraceEvent& event) {
  return (std::holds_alternative<Kinds>(event.what) || ...);
}

Phrases results_of(const IndexedRun& run, std::size_t position) {
  Phrases results;
  for (const std::uint64_t sequence : run.events[position]) {
    const TraceEvent& event = run.trace.events[sequence - 1];
    if (const auto* taken = std::get_if<trace::SnapshotTaken>(&event.what)) {
      results.push_back(fmt::format("takes a snapshot of {} bytes, with last term {}",
                                    taken->snapshot.size, taken->snapshot.last.term.value));
    } else if (has_kind<trace::Appended, trace::Applied, trace::ChangeAbandoned>(event)) {
      results.push_back(deed(event, run.flights));
    }
  }
  for (const std::string& response : run.step(position).responses.value_or(Phrases{})) {
    // A reader may word the reason after "rejected:" differently.
    results.push_back(fmt::format("responds \"{}\"", response.substr(0, response.find(':'))));
  }
  return results;
}

// A violation ends the run before the step's later events.
bool is_cut_short(const IndexedRun& run, std::size_t position) {
  return std::ranges::any_of(run.events[position], [&](std::uint64_t event) {
    return has_kind<trace::Violated>(run.trace.events[event - 1]);
  });
}

}  // namespace

IndexedRun::IndexedRun(const Trace& run) : trace(run), flights(run), events(events_by_step(run)) {}

bool have_same_input(const RecordedStep& yours, const RecordedStep& books) {
  return yours.server == books.server && yours.at == books.at && yours.input == books.input &&
         fields_of(yours) == fields_of(books);
}

// A server sends and applies after its disk has synced. By then it may have crashed in one run, for
// a reason that comes later than this step. So only what happened in both runs counts.
Contrast compare_behavior(const IndexedRun& yours, const IndexedRun& books, std::size_t position,
                          unsigned chapter) {
  const RecordedStep& your_step = yours.step(position);
  const RecordedStep& books_step = books.step(position);
  const bool same_progress = your_step.responses.has_value() == books_step.responses.has_value();
  Contrast contrast = VariableComparison(your_step, books_step).result(same_progress);

  const SentMessages your_messages = messages_of(yours, position, chapter);
  const SentMessages books_messages = messages_of(books, position, chapter);
  if (your_messages.size() == your_step.messages_sent &&
      books_messages.size() == books_step.messages_sent) {
    describe_messages(contrast.yours, your_messages, books_messages);
    describe_messages(contrast.books, books_messages, your_messages);
  } else {
    compare_values(contrast, "messages to send", std::to_string(your_step.messages_sent),
                   std::to_string(books_step.messages_sent));
  }
  if (!contrast.empty() || !same_progress) return contrast;

  const Phrases your_results = results_of(yours, position);
  const Phrases books_results = results_of(books, position);
  contrast = {without(your_results, books_results), without(books_results, your_results)};
  return contrast.yours.empty() && is_cut_short(yours, position) ? Contrast{} : contrast;
}

Contrast compare_timers(const RecordedStep& yours, const RecordedStep& books) {
  Contrast contrast;
  for (const char* name : {"ticks", "election_timeout"}) {
    compare_values(contrast, name, variable_of(yours, name), variable_of(books, name));
  }
  return contrast;
}

Contrast compare_saves(const RecordedStep& yours, const RecordedStep& books) {
  if (!yours.disk_calls || !books.disk_calls || yours.disk_calls == books.disk_calls) return {};
  const auto describe = [](const Phrases& calls) {
    return Phrases{calls.empty() ? "saves nothing" : "calls " + comma_list(calls)};
  };
  return {describe(*yours.disk_calls), describe(*books.disk_calls)};
}

}  // namespace raft::mine
