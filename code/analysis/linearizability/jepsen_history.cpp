#include "analysis/linearizability/jepsen_history.h"

#include <fmt/format.h>

#include <algorithm>
#include <limits>
#include <map>
#include <utility>

#include "analysis/linearizability/edn.h"
#include "analysis/linearizability/txn_decoder.h"
#include "analysis/text/in_quotes.h"
#include "analysis/text/parse_integer.h"

namespace raft {
namespace {

std::optional<Verb> jepsen_verb(const Edn& function) {
  if (function.is("read") || function.is("get")) return Verb::get;
  if (function.is("write") || function.is("put")) return Verb::put;
  if (function.is("cas")) return Verb::cas;
  if (function.is("append")) return Verb::append;
  if (function.is("add")) return Verb::add;
  return std::nullopt;
}

// Whether `value` can be one of Jepsen's independent-key tuples, [key value].
bool is_key_tuple(const Edn& value) {
  return value.is_pair() && value.items[0].kind != Edn::Kind::nil &&
         value.items[0].kind < Edn::Kind::sequence;
}

// Malformed input is skipped here, and reported by the second pass.
HistoryModel inferred_model(std::string_view file) {
  HistoryModel model = HistoryModel::register_;
  EdnReader reader(file);
  for (auto next = reader.next(); next && *next; next = reader.next()) {
    const Edn& event = **next;
    const Edn* type = event.find("type");
    const Edn* process = event.find("process");
    if (!type || !type->is("invoke") || !process || process->is("nemesis")) continue;
    const Edn* function = event.find("f");
    if (!function || function->is("txn")) return HistoryModel::txn;
    const auto verb = jepsen_verb(*function);
    if (verb == Verb::add) return HistoryModel::counter;
    if (event.find("key") || verb == Verb::append) model = HistoryModel::kv;
    const Edn* value = event.find("value");
    if (!value || !is_key_tuple(*value)) continue;
    if (verb == Verb::get || (verb == Verb::cas && value->items[1].is_pair())) {
      model = HistoryModel::kv;
    }
  }
  return model;
}

// Pairs invocations with their completions and decodes them. Keeps the first error.
class JepsenDecoder {
 public:
  explicit JepsenDecoder(HistoryModel model) : history_{.model = model, .is_edn = true} {}

  std::expected<HistoryFile, EdnError> decode(std::string_view file) {
    EdnReader reader(file);
    for (std::int64_t time = 0; !error_; ++time) {
      auto next = reader.next();
      if (!next) return std::unexpected(next.error());
      if (!*next) break;
      add_event(**next, time);
    }
    for (const auto& [process, invocation] : pending_) add_operation(invocation, nullptr);
    if (error_) return std::unexpected(*std::move(error_));
    std::ranges::sort(history_.operations, {}, &KeyOperation::called);
    std::ranges::sort(history_.transactions, {}, &TxnOperation::called);
    return std::move(history_);
  }

 private:
  struct Event {
    std::uint32_t process = 0;
    std::int64_t time = 0;
    Edn function = {};
    std::optional<std::string> key = {};
    Edn value = {};  // without the key of a tuple
  };

  void fail(const Edn& at, std::string message, std::string hint) {
    if (!error_) error_ = EdnError{at.offset, std::move(message), std::move(hint)};
  }

  // Moves a field out of `map`. A missing field is nil, at the position of the map.
  Edn take(Edn& map, std::string_view name) {
    std::optional<Edn> found;
    for (std::size_t i = 0; i < map.items.size(); i += 2) {
      if (!map.items[i].is(name)) continue;
      if (found) fail(map.items[i], fmt::format(":{} occurs twice", name), "remove one of them");
      found = std::exchange(map.items[i + 1], {});
    }
    return std::move(found).value_or(Edn{.offset = map.offset});
  }

  void add_event(Edn& map, std::int64_t time) {
    if (map.kind != Edn::Kind::map) {
      return fail(map, "this is not an operation",
                  "write a map such as {:process 0, :type :invoke, :f :read, :value nil}");
    }
    const Edn process = take(map, "process");
    if (process.is("nemesis")) return;
    const std::int64_t number = parse_integer(process.text).value_or(-1);
    if (number < 0 || number > std::numeric_limits<std::uint32_t>::max()) {
      return fail(process, ":process is missing or not valid",
                  "use an integer from 0 to 4294967295, or :nemesis");
    }
    const Edn type = take(map, "type");
    if (!type.is("invoke") && !type.is("ok") && !type.is("fail") && !type.is("info")) {
      return fail(type, ":type is missing or not valid", "use :invoke, :ok, :fail or :info");
    }
    Event event{static_cast<std::uint32_t>(number), time, take(map, "f")};
    if (type.is("invoke") || type.is("ok")) read_key_and_value(map, event);
    if (type.is("invoke")) return invoke(map, std::move(event));

    const auto invocation = pending_.extract(event.process);
    if (!invocation) {
      return fail(map, fmt::format("process {} has no operation to complete", number),
                  "put each :invoke before its completion");
    }
    if (event.function.text != invocation.mapped().function.text) {
      return fail(event.function, ":f differs from the invocation", "check the :process of both");
    }
    if (type.is("fail")) return add_failed(invocation.mapped(), time);
    add_operation(invocation.mapped(), type.is("ok") ? &event : nullptr);
  }

  // A failed operation does not affect the verdict, so it is no error if it cannot be decoded.
  void add_failed(const Event& invocation, std::int64_t time) {
    if (error_) return;
    const auto keep = [&](auto operation, auto& failed) {
      operation.client = invocation.process;
      operation.called = invocation.time;
      operation.returned = time;
      if (!std::exchange(error_, std::nullopt)) failed.push_back(std::move(operation));
    };
    if (history_.model == HistoryModel::txn) {
      keep(transaction(invocation, nullptr), history_.failed_transactions);
    } else {
      keep(key_operation(invocation, nullptr), history_.failed_operations);
    }
  }

  void invoke(const Edn& map, Event event) {
    const std::uint32_t process = event.process;
    if (++invocations_ > largest_history) {
      fail(map, "the history is too long",
           fmt::format("use at most {} operations", largest_history));
    }
    if (!pending_.emplace(process, std::move(event)).second) {
      fail(map,
           fmt::format("process {} invokes an operation before its last one completed", process),
           "complete the earlier one with :ok, :fail or :info");
    }
  }

  void read_key_and_value(Edn& map, Event& event) {
    event.value = take(map, "value");
    if (const Edn key = take(map, "key"); key.kind != Edn::Kind::nil) {
      event.key = text(key);
    } else if (history_.model != HistoryModel::register_ && is_key_tuple(event.value)) {
      event.key = text(event.value.items[0]);
      event.value = Edn(std::move(event.value.items[1]));
    }
  }

  std::string text(const Edn& element) {
    std::string text = element.to_text();
    if (text.size() > longest_history_text) {
      fail(element, fmt::format("this key or value has {} bytes", text.size()),
           fmt::format("use at most {}", longest_history_text));
    }
    return text;
  }

  // `completion` is null if the outcome is unknown.
  void add_operation(const Event& invocation, const Event* completion) {
    if (completion && completion->key && completion->key != invocation.key) {
      return fail(completion->value, "the key differs from the invocation",
                  "use the same key in both, or --model register if the values are pairs");
    }
    const auto timed = [&](auto operation) {
      operation.client = invocation.process;
      operation.called = invocation.time;
      if (completion) operation.returned = completion->time;
      return operation;
    };
    if (history_.model == HistoryModel::txn) {
      history_.transactions.push_back(timed(transaction(invocation, completion)));
    } else {
      history_.operations.push_back(timed(key_operation(invocation, completion)));
    }
  }

  TxnOperation transaction(const Event& invocation, const Event* completion) {
    auto decoded = decode_transaction((completion ? *completion : invocation).value, completion);
    if (!decoded) {
      if (!error_) error_ = decoded.error();
      return {};
    }
    if (!invocation.key) return *std::move(decoded);
    // Each independent key has a store of its own.
    if (uses_revisions(*decoded)) {
      fail(invocation.value, "revisions cannot be checked per independent key",
           "remove the tuples");
    }
    const std::string prefix = *invocation.key + "/";
    for (TxnCompare& compare : decoded->compare) compare.key.insert(0, prefix);
    for (TxnStep& step : decoded->success) step.key.insert(0, prefix);
    for (TxnStep& step : decoded->failure) step.key.insert(0, prefix);
    return *std::move(decoded);
  }

  Verb verb_of(const Edn& function) {
    const auto verb = jepsen_verb(function);
    const bool is_counter = history_.model == HistoryModel::counter;
    const bool supported = verb && (verb == Verb::get || (verb == Verb::add) == is_counter) &&
                           (verb != Verb::append || history_.model == HistoryModel::kv);
    if (supported) return *verb;
    fail(function, fmt::format("the model has no operation {}", in_quotes(function.to_text())),
         "register has :read, :write and :cas; kv also has :append; counter has :add and :read; "
         "txn has :txn");
    return Verb::get;
  }

  KeyOperation key_operation(const Event& invocation, const Event* completion) {
    KeyOperation operation{.verb = verb_of(invocation.function),
                           .key = invocation.key.value_or("")};
    const Edn& argument = invocation.value;
    if (history_.model == HistoryModel::kv && !invocation.key) {
      fail(argument, "the operation has no key",
           "write :value [key value], or use --model register");
    }
    if (history_.model == HistoryModel::register_ && invocation.key) {
      fail(argument, "a register has no :key", "use --model kv");
    }
    if (operation.verb == Verb::get) {
      if (completion) read_result(*completion, operation);
      return operation;
    }
    if (operation.verb == Verb::add) {
      operation.value = count(argument);
    } else if (operation.verb == Verb::append) {
      if (argument.kind != Edn::Kind::string) {
        fail(argument, ":append needs a string", "for lists, use transactions and --model txn");
      }
      operation.value = text(argument);
    } else if (operation.verb == Verb::put) {
      operation.value = nullable(argument, operation.literal_value);
    } else if (argument.is_pair()) {
      operation.expected = nullable(argument.items[0], operation.literal_read);
      operation.value = nullable(argument.items[1], operation.literal_value);
    } else {
      fail(argument, ":cas needs two values", "write [expected new]");
    }
    if (!completion) return operation;
    // A workload that reports more than the argument, such as a version, needs another model.
    if (completion->value.kind != Edn::Kind::nil &&
        completion->value.to_text() != argument.to_text()) {
      fail(completion->value, "the value differs from the invocation",
           "only a read or a transaction may complete with another value");
    }
    operation.result = "ok";
    return operation;
  }

  void read_result(const Event& completion, KeyOperation& operation) {
    const Edn& result = completion.value;
    if (history_.model == HistoryModel::counter) {
      operation.result = result.kind == Edn::Kind::nil ? "0" : count(result);
    } else {
      operation.result = nullable(result, operation.literal_read);
    }
  }

  // A value as KeyOperation stores it.
  std::string nullable(const Edn& element, bool& literal) {
    if (element.kind == Edn::Kind::nil) return "nothing";
    std::string value = text(element);
    literal = value == "nothing";
    return value;
  }

  std::string count(const Edn& element) {
    if (element.kind != Edn::Kind::integer || !parse_integer(element.text)) {
      fail(element, "a counter's value must be a 64-bit integer", "sets cannot be checked");
    }
    return element.text;
  }

  HistoryFile history_;
  std::map<std::uint32_t, Event> pending_;  // invocations by process
  std::size_t invocations_ = 0;
  std::optional<EdnError> error_;
};

}  // namespace

std::expected<HistoryFile, Diagnostic> from_jepsen_history(std::string_view file,
                                                           std::optional<HistoryModel> model) {
  auto history = JepsenDecoder(model ? *model : inferred_model(file)).decode(file);
  if (!history) return std::unexpected(history.error().in(file));
  return *std::move(history);
}

}  // namespace raft
