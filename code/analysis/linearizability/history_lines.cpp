#include "analysis/linearizability/history_lines.h"

#include <algorithm>
#include <array>
#include <limits>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>

#include "analysis/linearizability/txn_decoder.h"
#include "analysis/text/byte_order_mark.h"
#include "analysis/text/lines.h"
#include "analysis/text/parse_integer.h"
#include "raft/core/ensure.h"

namespace raft {
namespace {

using AnyJson = nlohmann::json;

constexpr std::array operations_of_kv{Verb::get, Verb::put, Verb::append,
                                      Verb::cas, Verb::del, Verb::add};
constexpr std::string_view every_operation = R"("get", "put", "append", "cas", "del" or "add")";

Diagnostic error_with(std::string what, std::string_view right) {
  return {.message = std::move(what), .hint = "expected " + std::string(right)};
}

// Transactions have the same shape in JSON and in EDN, so one decoder reads both. Anything nested
// deeper than a transaction can be is replaced by an element that the decoder rejects.
Edn to_edn(const AnyJson& json, int depth = 0) {
  using Kind = Edn::Kind;
  if (json.is_null()) return {};
  if (json.is_string()) return {Kind::string, *json.get_ptr<const std::string*>()};
  if (json.is_boolean()) return {Kind::boolean, json.dump()};
  if (json.is_number_integer()) return {Kind::integer, json.dump()};
  if (!json.is_structured() || depth > 4) return {Kind::unsupported};
  Edn collection{json.is_array() ? Kind::sequence : Kind::map};
  for (auto item = json.begin(); item != json.end(); ++item) {
    if (json.is_object()) collection.items.push_back({Kind::string, item.key()});
    collection.items.push_back(to_edn(*item, depth + 1));
  }
  return collection;
}

// Reads one line; notes the first thing that is wrong.
class LineReader {
 public:
  LineReader(const AnyJson& object, HistoryModel model) : object_(object), model_(model) {}

  KeyOperation read() {
    operation_.client = client();
    operation_.verb = verb();
    if (model_ == HistoryModel::kv || find("key")) operation_.key = text("key");
    if (operation_.verb == Verb::cas) read_expected();
    if (operation_.verb != Verb::get && operation_.verb != Verb::del) read_value();
    read_times();
    if (operation_.returned) operation_.result = output();
    return operation_;
  }
  TxnOperation read_transaction() {
    const std::uint32_t number = client();
    const AnyJson* op = need("op", R"("txn")");
    if (op && *op != "txn") wrong("'op' is not a transaction", R"("txn"; or another --model)");
    read_times();
    if (operation_.returned) acknowledgement();
    const AnyJson* value = need("value", R"(a list of steps, such as [["w","x",1],["r","y",2]])");
    if (!value) return {};
    auto transaction = decode_transaction(to_edn(*value), operation_.returned.has_value());
    if (!transaction) {
      if (error_.message.empty()) {
        error_ = {.message = transaction.error().message, .hint = transaction.error().hint};
      }
      return {};
    }
    transaction->client = number;
    transaction->called = operation_.called;
    transaction->returned = operation_.returned;
    return *std::move(transaction);
  }
  bool expects_the_word() const { return is_text(find("expect"), "nothing"); }
  const Diagnostic& error() const { return error_; }
  void wrong(std::string what, std::string right) {
    if (error_.message.empty()) error_ = error_with(std::move(what), right);
  }

 private:
  static bool is_text(const AnyJson* field, std::string_view text) {
    const auto* found = field ? field->get_ptr<const std::string*>() : nullptr;
    return found && *found == text;
  }
  const AnyJson* find(const char* name) const {
    const auto field = object_.find(name);
    return field == object_.end() ? nullptr : &*field;
  }
  const AnyJson* need(const char* name, const char* right) {
    const AnyJson* field = find(name);
    if (!field) wrong("'" + std::string(name) + "' is missing", right);
    return field;
  }

  std::uint32_t client() {
    constexpr const char* right = R"(an integer, as in "client":1)";
    const AnyJson* field = need("client", right);
    if (!field) return 0;
    const auto* number = field->get_ptr<const AnyJson::number_unsigned_t*>();
    if (!field->is_number_unsigned() || *number > std::numeric_limits<std::uint32_t>::max()) {
      wrong("'client' is not a valid client ID", right);
      return 0;
    }
    return static_cast<std::uint32_t>(*number);
  }

  Verb verb() {
    const AnyJson* field = need("op", every_operation.data());
    if (!field) return Verb::get;
    const auto* name = field->get_ptr<const std::string*>();
    const auto found = std::ranges::find_if(
        operations_of_kv, [&](Verb verb) { return name && *name == verb_text(verb); });
    if (found == operations_of_kv.end()) {
      wrong("'op' is not a known operation",
            is_text(field, "txn") ? "--model txn" : std::string(every_operation));
      return Verb::get;
    }
    const bool simple = *found == Verb::get || *found == Verb::put || *found == Verb::cas;
    if (model_ == HistoryModel::register_ && !simple) {
      wrong("a register has no '" + *name + "'", R"("get", "put" or "cas"; or --model kv)");
    }
    if (model_ == HistoryModel::counter && *found != Verb::get && *found != Verb::add) {
      wrong("a counter has no '" + *name + "'", R"("get" or "add"; or --model kv)");
    }
    return *found;
  }

  // A text, or an integer, which stands for the text of its digits.
  std::optional<std::string> text_in(const AnyJson& field) {
    if (const auto* text = field.get_ptr<const std::string*>()) {
      if (text->size() <= longest_history_text) return *text;
      wrong("a string has " + std::to_string(text->size()) + " bytes",
            "at most " + std::to_string(longest_history_text));
      return "";
    }
    if (field.is_number_unsigned()) {
      return std::to_string(*field.get_ptr<const AnyJson::number_unsigned_t*>());
    }
    if (field.is_number_integer()) {
      return std::to_string(*field.get_ptr<const AnyJson::number_integer_t*>());
    }
    return std::nullopt;
  }
  std::string text(const char* name) {
    constexpr const char* right = "a string or an integer";
    const AnyJson* field = need(name, right);
    if (!field) return "";
    auto text = text_in(*field);
    if (!text) wrong("'" + std::string(name) + "' is not a string", right);
    return std::move(text).value_or("");
  }
  std::string number_text(const char* name) {
    const auto number = parse_integer(text(name));
    if (!number) {
      wrong("'" + std::string(name) + "' is not an integer", "a signed 64-bit integer, such as 5");
    }
    return std::to_string(number.value_or(0));
  }

  void read_value() {
    const AnyJson* field = find("value");
    if (operation_.verb == Verb::add) {
      operation_.value = number_text("value");
    } else if (field && field->is_null() && operation_.verb != Verb::append) {
      operation_.value = "nothing";
    } else {
      operation_.value = text("value");
      operation_.literal_value = operation_.value == "nothing";
    }
  }
  // Both null and the word "nothing" mean no value, so that text is written {"text":"nothing"}.
  void read_expected() {
    const AnyJson* field = find("expect");
    operation_.literal_read = field && field->size() == 1 && field->contains("text") &&
                              is_text(&*field->find("text"), "nothing");
    const bool special = operation_.literal_read || (field && field->is_null());
    operation_.expected = special ? "nothing" : text("expect");
  }

  std::optional<std::int64_t> moment(const AnyJson& field) {
    if (!field.is_number_integer()) return std::nullopt;
    if (!field.is_number_unsigned()) return *field.get_ptr<const AnyJson::number_integer_t*>();
    const auto time = *field.get_ptr<const AnyJson::number_unsigned_t*>();
    if (time > std::numeric_limits<std::int64_t>::max()) return std::nullopt;
    return static_cast<std::int64_t>(time);
  }
  void read_times() {
    constexpr const char* right = "an integer, at most 9223372036854775807";
    const AnyJson* call = need("call", right);
    const AnyJson* returned = need("return", "an integer, or null if the outcome is unknown");
    if (!call || !returned) return;
    const auto called = moment(*call);
    if (!called) return wrong("'call' is not a timestamp", right);
    operation_.called = *called;
    if (returned->is_null()) return;
    operation_.returned = moment(*returned);
    if (!operation_.returned) {
      return wrong("'return' is not a timestamp", "an integer, or null if the outcome is unknown");
    }
    if (*operation_.returned < operation_.called) {
      wrong("'return' is earlier than 'call'",
            "a return of at least " + std::to_string(operation_.called));
    }
  }

  // What came back, as the store says it.
  std::string output() {
    const AnyJson* field = find("output");
    switch (operation_.verb) {
      case Verb::put:
      case Verb::append:
        return acknowledgement();
      case Verb::get:
        if (model_ == HistoryModel::counter && field) {
          return field->is_null() ? "0" : number_text("output");
        }
        operation_.literal_read = is_text(field, "nothing");
        return value_or_nothing(field, "the value, or null if there was none");
      case Verb::add:
        return sum(field);
      case Verb::cas:
        return yes_or_no(field, "failed", R"(true or false, or "ok" or "failed")");
      case Verb::del:
        return yes_or_no(field, "nothing", R"("ok", or "nothing" if there was no value)");
      case Verb::nonsense:
        break;
    }
    return "";
  }
  // The output of an operation that cannot fail. Some recorders put a revision here.
  std::string acknowledgement() {
    const AnyJson* field = find("output");
    if (field && (field->is_string() ? !is_text(field, "ok") : *field == false)) {
      wrong("'output' is not \"ok\", but this operation has no other result",
            R"("return":null if it may have taken effect, or no line at all if it did not)");
    }
    return "ok";
  }
  std::string sum(const AnyJson* field) {
    const auto answer = field ? text_in(*field) : std::nullopt;
    if (model_ == HistoryModel::counter) {
      if (answer && parse_integer(*answer)) {
        wrong("a counter's 'add' returns no sum", "no 'output'; or --model kv, which checks sums");
      }
      return acknowledgement();
    }
    // The errors of KeyValueStore are results like any other.
    if (answer == "error: only numbers can be added" || answer == "error: the sum is too large") {
      return *answer;
    }
    if (answer && *answer != "ok") return number_text("output");
    wrong("'output' is missing or not valid", "the sum; or --model counter");
    return "";
  }
  std::string value_or_nothing(const AnyJson* field, const char* right) {
    if (field && field->is_null()) return "nothing";
    auto value = field ? text_in(*field) : std::nullopt;
    if (!value) wrong("'output' is missing or not valid", right);
    return std::move(value).value_or("");
  }
  std::string yes_or_no(const AnyJson* field, const std::string& no, const char* right) {
    const auto* text = field ? field->get_ptr<const std::string*>() : nullptr;
    const auto* truth = field ? field->get_ptr<const bool*>() : nullptr;
    if (text && (*text == "ok" || *text == no)) return *text;
    if (truth) return *truth ? "ok" : no;
    wrong("'output' is missing or not valid", right);
    return "";
  }

  const AnyJson& object_;
  HistoryModel model_;
  KeyOperation operation_;
  Diagnostic error_;
};

bool is_blank(std::string_view line) {
  return line.find_first_not_of(" \t\r") == std::string_view::npos;
}

// Calls `read` with a LineReader for each line that is not blank. Returns the first error.
std::optional<Diagnostic> read_lines(std::string_view file, HistoryModel model, const auto& read) {
  std::size_t line = 0;
  std::size_t operations = 0;
  const auto on_this_line = [&](Diagnostic error) {
    error.line = line;
    return error;
  };
  for (const std::string_view text : lines_of(without_byte_order_mark(file))) {
    ++line;
    if (is_blank(text)) continue;
    if (++operations > largest_history) {
      return on_this_line(error_with("the history is too long",
                                     "at most " + std::to_string(largest_history) + " operations"));
    }
    const AnyJson object = AnyJson::parse(text.begin(), text.end(), nullptr, false);
    if (!object.is_object()) {
      return on_this_line(
          error_with("this line is not a JSON object", "one operation per line, {...}"));
    }
    LineReader reader(object, model);
    read(reader);
    if (!reader.error().message.empty()) return on_this_line(reader.error());
  }
  return std::nullopt;
}

}  // namespace

std::expected<std::vector<KeyOperation>, Diagnostic> from_history_lines(std::string_view file,
                                                                        HistoryModel model) {
  ensure(model != HistoryModel::txn, "from_transaction_lines() for transactions");
  std::vector<KeyOperation> operations;
  std::set<std::string> stores_the_word;  // keys to which the text "nothing" is written
  std::set<std::string> expects_the_word;
  const auto error = read_lines(file, model, [&](LineReader& reader) {
    const KeyOperation& operation = operations.emplace_back(reader.read());
    if (model == HistoryModel::register_ && operation.key != operations.front().key) {
      reader.wrong("a register can have only one key", "the same key; or --model kv");
    }
    if (operation.literal_value) stores_the_word.insert(operation.key);
    if (reader.expects_the_word()) expects_the_word.insert(operation.key);
    if (stores_the_word.contains(operation.key) && expects_the_word.contains(operation.key)) {
      reader.wrong(R"("expect":"nothing" is ambiguous, because this key also stores that text)",
                   R"("expect":null for no value, or "expect":{"text":"nothing"} for the text)");
    }
  });
  if (error) return std::unexpected(*error);
  return operations;
}

std::expected<std::vector<TxnOperation>, Diagnostic> from_transaction_lines(std::string_view file) {
  std::vector<TxnOperation> transactions;
  const auto error = read_lines(file, HistoryModel::txn, [&](LineReader& reader) {
    transactions.push_back(reader.read_transaction());
  });
  if (error) return std::unexpected(*error);
  return transactions;
}

std::size_t line_of_operation(std::string_view file, std::size_t place) {
  std::size_t line = 0;
  for (const std::string_view text : lines_of(without_byte_order_mark(file))) {
    ++line;
    if (!is_blank(text) && place-- == 0) break;
  }
  return line;
}

std::string to_history_lines(const std::vector<KeyOperation>& operations) {
  const bool stores_the_word = std::ranges::any_of(operations, &KeyOperation::literal_value);
  std::string lines;
  for (const KeyOperation& operation : operations) {
    if (operation.verb == Verb::nonsense) continue;
    nlohmann::ordered_json object;
    object["client"] = operation.client;
    object["op"] = verb_text(operation.verb);
    object["key"] = operation.key;
    if (operation.verb == Verb::cas) object["expect"] = operation.expected;
    if (operation.verb == Verb::cas && operation.expected == "nothing") {
      if (stores_the_word) object["expect"] = nullptr;
      if (operation.literal_read) object["expect"] = {{"text", "nothing"}};
    }
    if (operation.verb != Verb::get && operation.verb != Verb::del) {
      object["value"] = operation.value;
      const bool literal = operation.literal_value || operation.verb == Verb::append;
      if (operation.value == "nothing" && !literal) object["value"] = nullptr;
    }
    if (operation.returned) {
      object["output"] = operation.result;
      if (read_no_value(operation)) object["output"] = nullptr;
    }
    object["call"] = operation.called;
    object["return"] = nullptr;
    if (operation.returned) object["return"] = *operation.returned;
    lines += object.dump(-1, ' ', false, nlohmann::ordered_json::error_handler_t::replace) + '\n';
  }
  return lines;
}

}  // namespace raft
