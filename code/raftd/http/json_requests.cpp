#include "raftd/http/json_requests.h"

#include <fmt/format.h>
#include <google/protobuf/util/json_util.h>

#include <nlohmann/json.hpp>
#include <span>
#include <spanstream>
#include <string>
#include <utility>

#include "analysis/text/readable.h"
#include "raftd/base/throttled_warning.h"
#include "raftd/store/error.h"

namespace raft::service {
namespace {

// Checks what protobuf's parser does not, without building anything. That parser has no limit on
// values, and when it ignores unknown fields it also reads an unknown enum name as the default.
class JsonChecker final : public nlohmann::json::json_sax_t {
 public:
  explicit JsonChecker(const google::protobuf::Descriptor& request) : request_(request) {}

  /// Why the parse was stopped.
  const std::string& error() const { return error_; }

  bool null() override { return count(); }
  bool boolean(bool) override { return count(); }
  bool number_integer(number_integer_t) override { return count(); }
  bool number_unsigned(number_unsigned_t) override { return count(); }
  bool number_float(number_float_t, const string_t&) override { return count(); }
  bool binary(binary_t&) override { return count(); }
  bool start_array(std::size_t) override { return count(); }
  bool end_array() override { return true; }

  bool string(string_t& value) override {
    const Field* const field = objects_.empty() ? nullptr : objects_.back().field;
    const bool is_enum = field != nullptr && field->enum_type() != nullptr;
    return count() && (!is_enum || check_enum(*field, value));
  }
  bool start_object(std::size_t) override {
    const google::protobuf::Descriptor* type = &request_;
    if (!objects_.empty()) {
      const Field* const field = objects_.back().field;
      type = field == nullptr ? nullptr : field->message_type();
    }
    objects_.push_back({.type = type, .field = nullptr});
    return count();
  }
  bool key(string_t& name) override {
    Object& object = objects_.back();
    object.field = nullptr;
    for (int i = 0; object.type != nullptr && i < object.type->field_count(); ++i) {
      const Field* const field = object.type->field(i);
      if (name == field->name() || name == field->json_name()) object.field = field;
    }
    return true;
  }
  bool end_object() override {
    objects_.pop_back();
    return true;
  }
  bool parse_error(std::size_t, const std::string&,
                   const nlohmann::json::exception& error) override {
    const std::string_view text = error.what();  // after a tag in brackets, may quote megabytes
    error_ = "invalid JSON:" + shortened(readable(text.substr(text.find(']') + 1, 400)), 200);
    return false;
  }

 private:
  using Field = google::protobuf::FieldDescriptor;

  // Null stands for what the schema does not know.
  struct Object {
    const google::protobuf::Descriptor* type;
    const Field* field;  // of the current key
  };

  bool count() {
    if (++values_ <= max_json_values) return true;
    static ThrottledWarning warning;
    warning.log(
        fmt::format("rejected an HTTP request with more than {} JSON values", max_json_values));
    error_ = store::describe(store::Error::request_too_large).text;
    return false;
  }

  bool check_enum(const Field& field, const std::string& value) {
    const google::protobuf::EnumDescriptor& type = *field.enum_type();
    std::string names;
    for (int i = 0; i < type.value_count(); ++i) {
      const auto& known = *type.value(i);
      if (value == known.name() || value == std::to_string(known.number())) return true;
      names.append(i == 0 ? "" : ", ").append(known.name());
    }
    error_ = fmt::format("unknown value \"{}\" for enum {} in field \"{}\": use one of {}",
                         readable(value.substr(0, 64)), type.full_name(), field.name(), names);
    return false;
  }

  const google::protobuf::Descriptor& request_;
  std::vector<Object> objects_;  // from the outermost to the current one
  std::size_t values_ = 0;
  std::string error_;
};

std::unexpected<grpc::Status> invalid_body(const std::string& message) {
  return std::unexpected(grpc::Status(grpc::StatusCode::INVALID_ARGUMENT, message));
}

// Checks the body and returns the text of each top-level value.
std::expected<std::vector<std::string_view>, grpc::Status> split_values(
    std::string_view body, const google::protobuf::MethodDescriptor& method) {
  JsonChecker checker(*method.input_type());
  std::vector<std::string_view> values;
  for (std::size_t at = 0; (at = body.find_first_not_of(" \t\r\n", at)) != body.npos;) {
    if (body[at] != '{') {
      return invalid_body(fmt::format("invalid JSON: expected an object at byte {}", at));
    }
    if (!values.empty() && !method.client_streaming()) {
      return invalid_body(fmt::format(
          "this call takes one request, but a second starts at byte {}: send it separately", at));
    }
    std::ispanstream rest(std::span(body.substr(at)));
    if (!nlohmann::json::sax_parse(rest, &checker, nlohmann::json::input_format_t::json,
                                   /*strict=*/false)) {
      return invalid_body(checker.error());
    }
    values.push_back(body.substr(at, static_cast<std::size_t>(rest.tellg())));
    at += values.back().size();
  }
  if (values.empty()) values.emplace_back("{}");
  return values;
}

}  // namespace

std::unique_ptr<google::protobuf::Message> new_message(const google::protobuf::Descriptor& type) {
  auto* const factory = google::protobuf::MessageFactory::generated_factory();
  return std::unique_ptr<google::protobuf::Message>(factory->GetPrototype(&type)->New());
}

std::expected<std::vector<std::unique_ptr<google::protobuf::Message>>, grpc::Status>
parse_json_requests(std::string_view body, const google::protobuf::MethodDescriptor& method) {
  const auto values = split_values(body, method);
  if (!values) return std::unexpected(values.error());
  google::protobuf::util::JsonParseOptions options;
  options.ignore_unknown_fields = true;
  std::vector<std::unique_ptr<google::protobuf::Message>> requests;
  for (const std::string_view json : *values) {
    requests.push_back(new_message(*method.input_type()));
    const auto parsed = google::protobuf::util::JsonStringToMessage({json.data(), json.size()},
                                                                    requests.back().get(), options);
    if (!parsed.ok()) return invalid_body(std::string(parsed.message().substr(0, 400)));
  }
  return requests;
}

}  // namespace raft::service
