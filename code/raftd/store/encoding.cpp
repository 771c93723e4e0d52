#include "raftd/store/encoding.h"

#include <tuple>
#include <utility>
#include <variant>

#include "raftd/store/fields_as_bytes.h"

namespace raft::store {
namespace {

template <class T>
std::string as_bytes(const T& value) {
  std::string bytes;
  FieldWriter(bytes).add(value);
  return bytes;
}

template <class T>
std::expected<T, std::string> value_in(std::string_view bytes, const char* what) {
  FieldReader reader(bytes);
  T value;
  reader.take(value);
  if (reader.at_end()) return value;
  return std::unexpected(
      reader.sound()
          ? std::to_string(reader.rest().size()) + " bytes too many stand behind " + what
          : "these bytes are not " + std::string(what) + "; another version may have written them");
}

// An answer, as something that can be read into.
struct Outcome {
  std::variant<Response, Error> value = {};

  static auto parts(auto& self) { return std::tie(self.value); }
};

}  // namespace

std::string encoded(const Request& request) { return as_bytes(request); }
std::string encoded(const Question& question) { return as_bytes(question); }
std::string encoded(const Answer& answer) {
  std::string bytes;
  FieldWriter writer(bytes);
  writer.add(!answer.has_value());  // as the index in an Outcome
  if (answer) {
    writer.add(*answer);
  } else {
    writer.add(answer.error());
  }
  return bytes;
}

std::expected<Request, std::string> request_in(std::string_view bytes) {
  return value_in<Request>(bytes, "a request");
}
std::expected<Question, std::string> question_in(std::string_view bytes) {
  return value_in<Question>(bytes, "a question");
}
std::expected<Answer, std::string> answer_in(std::string_view bytes) {
  auto outcome = value_in<Outcome>(bytes, "an answer");
  if (!outcome) return std::unexpected(std::move(outcome.error()));
  if (const auto* error = std::get_if<Error>(&outcome->value)) {
    return Answer(std::unexpected(*error));
  }
  return Answer(std::get<Response>(std::move(outcome->value)));
}

}  // namespace raft::store
