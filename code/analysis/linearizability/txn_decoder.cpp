#include "analysis/linearizability/txn_decoder.h"

#include <fmt/format.h>

#include <algorithm>
#include <initializer_list>
#include <utility>

#include "analysis/linearizability/history_lines.h"
#include "analysis/text/in_quotes.h"
#include "analysis/text/parse_integer.h"

namespace raft {
namespace {

// Decodes one transaction, and keeps the first error.
class TxnDecoder {
 public:
  std::expected<TxnOperation, EdnError> decode(const Edn& value, bool completed) {
    if (value.kind == Edn::Kind::map) {
      decode_conditional(value, completed);
    } else {
      transaction_.success = steps(value, completed);
    }
    if (error_) return std::unexpected(*std::move(error_));
    return std::move(transaction_);
  }

 private:
  void fail(const Edn& at, std::string message, std::string hint) {
    if (!error_) error_ = EdnError{at.offset, std::move(message), std::move(hint)};
  }

  // The index of `word` in `names`.
  std::size_t choice(const Edn& word, const char* what, std::initializer_list<const char*> names) {
    const auto found = std::ranges::find_if(names, [&](const char* name) { return word.is(name); });
    if (found != names.end()) return static_cast<std::size_t>(found - names.begin());
    std::string hint = "use one of:";
    for (const char* name : names) hint += std::string(" ") + name;
    fail(word, fmt::format("unknown {} {}", what, in_quotes(word.to_text())), hint);
    return 0;
  }

  const std::vector<Edn>& list(const Edn& element, const char* what) {
    static const std::vector<Edn> empty;
    if (element.kind == Edn::Kind::sequence) return element.items;
    if (element.kind != Edn::Kind::nil) {
      fail(element, fmt::format("expected a list of {}", what), "put them in square brackets");
    }
    return empty;
  }

  std::string scalar(const Edn& element) {
    if (element.kind == Edn::Kind::nil || element.kind >= Edn::Kind::sequence) {
      fail(element, "this is not a valid key or element", "use a string, integer or keyword");
    }
    std::string text = element.to_text();
    if (text.size() > longest_history_text) {
      fail(element, fmt::format("this text has {} bytes", text.size()),
           fmt::format("use at most {}", longest_history_text));
    }
    return text;
  }

  std::int64_t integer(const Edn& element) {
    const auto number = parse_integer(element.text);
    if (!number) fail(element, "this version or revision is not an integer", "use 64-bit integers");
    return number.value_or(0);
  }

  void decode_conditional(const Edn& map, bool completed) {
    for (std::size_t i = 0; i < map.items.size(); i += 2) {
      choice(map.items[i], "field", {"compare", "then", "else", "succeeded", "revision"});
    }
    if (const Edn* compares = map.find("compare")) {
      for (const Edn& one : list(*compares, "comparisons")) decode_compare(one);
    }
    const Edn* succeeded = map.find("succeeded");
    if (completed && succeeded && succeeded->kind == Edn::Kind::boolean) {
      transaction_.succeeded = succeeded->text == "true";
    } else if (completed && (succeeded || !transaction_.compare.empty())) {
      fail(map, "the transaction does not say which branch ran", "set succeeded to true or false");
    }
    if (const Edn* branch = map.find("then")) {
      transaction_.success = steps(*branch, completed && transaction_.succeeded);
    }
    if (const Edn* branch = map.find("else")) {
      transaction_.failure = steps(*branch, completed && !transaction_.succeeded);
    }
    const Edn* revision = map.find("revision");
    if (completed && revision && revision->kind != Edn::Kind::nil) {
      transaction_.revision = integer(*revision);
    }
  }

  void decode_compare(const Edn& element) {
    if (element.kind != Edn::Kind::sequence || element.items.size() != 4) {
      return fail(element, "this is not a comparison",
                  R"(write [target key relation operand], such as ["value","x","=",1])");
    }
    TxnCompare& compare = transaction_.compare.emplace_back();
    compare.target = static_cast<TxnCompare::Target>(choice(
        element.items[0], "target", {"value", "version", "create_revision", "mod_revision"}));
    compare.key = scalar(element.items[1]);
    compare.relation = static_cast<TxnCompare::Relation>(
        choice(element.items[2], "relation", {"=", "!=", "<", ">"}));
    const Edn& operand = element.items[3];
    if (compare.target != TxnCompare::Target::value) {
      compare.number = integer(operand);
    } else if (operand.kind == Edn::Kind::nil) {
      fail(operand, "a value cannot be compared with null",
           "to test that a key does not exist, compare its version with 0");
    } else {
      compare.value = scalar(operand);
    }
  }

  std::vector<TxnStep> steps(const Edn& branch, bool ran) {
    std::vector<TxnStep> decoded;
    for (const Edn& element : list(branch, "steps")) decoded.push_back(step(element, ran));
    return decoded;
  }

  TxnStep step(const Edn& element, bool ran) {
    const std::vector<Edn>& parts = element.items;
    const bool reads = !parts.empty() && (parts[0].is("r") || parts[0].is("read"));
    const bool complete = parts.size() == 3 || (parts.size() == 2 && reads && !ran);
    if (element.kind != Edn::Kind::sequence || !complete) {
      fail(element, "this is not a step of a transaction",
           R"(write [function key value], such as ["w","x",1] or ["r","x",null])");
      return {};
    }
    TxnStep step;
    step.kind = static_cast<TxnStep::Kind>(
        choice(parts[0], "step", {"r", "read", "w", "write", "append"}) / 2);
    step.key = scalar(parts[1]);
    if (reads && !ran) return step;
    const Edn& value = parts[2];
    const bool is_list = value.kind == Edn::Kind::sequence || value.kind == Edn::Kind::nil;
    if (step.kind == TxnStep::Kind::append || !is_list) {
      step.value.push_back(scalar(value));
    } else {
      for (const Edn& item : value.items) step.value.push_back(scalar(item));
    }
    return step;
  }

  TxnOperation transaction_;
  std::optional<EdnError> error_;
};

}  // namespace

std::expected<TxnOperation, EdnError> decode_transaction(const Edn& value, bool completed) {
  if (value.kind == Edn::Kind::nil) {
    return std::unexpected(
        EdnError{value.offset, "the transaction has no value", "list its steps"});
  }
  return TxnDecoder().decode(value, completed);
}

}  // namespace raft
