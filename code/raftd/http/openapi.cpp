#include "raftd/http/openapi.h"

#include <nlohmann/json.hpp>

#include "raftd/http/http_paths.h"

namespace raft::service {
namespace {

using google::protobuf::Descriptor;
using google::protobuf::EnumDescriptor;
using google::protobuf::FieldDescriptor;
using Json = nlohmann::ordered_json;

// Describes messages, and keeps what was described.
class Schemas {
 public:
  /// A reference to the schema of this message.
  Json of(const Descriptor* message) {
    const std::string name(message->full_name());
    if (!known_.contains(name)) {
      known_[name] = nullptr;  // a transaction may contain transactions
      Json fields = Json::object();
      for (int i = 0; i < message->field_count(); ++i) {
        fields[message->field(i)->name()] = of(message->field(i));
      }
      known_[name] = {{"type", "object"}, {"properties", fields}};
    }
    return {{"$ref", "#/components/schemas/" + name}};
  }
  Json take() { return std::move(known_); }

 private:
  Json of(const FieldDescriptor* field) {
    if (field->is_repeated()) return {{"type", "array"}, {"items", one(field)}};
    return one(field);
  }
  Json one(const FieldDescriptor* field) {
    switch (field->cpp_type()) {
      case FieldDescriptor::CPPTYPE_MESSAGE:
        return of(field->message_type());
      case FieldDescriptor::CPPTYPE_ENUM:
        return of(field->enum_type());
      case FieldDescriptor::CPPTYPE_BOOL:
        return {{"type", "boolean"}};
      case FieldDescriptor::CPPTYPE_INT64:
        return {{"type", "string"}, {"format", "int64"}};
      case FieldDescriptor::CPPTYPE_UINT64:
        return {{"type", "string"}, {"format", "uint64"}};
      case FieldDescriptor::CPPTYPE_STRING:
        if (field->type() == FieldDescriptor::TYPE_BYTES) {
          return {{"type", "string"}, {"format", "byte"}};
        }
        return {{"type", "string"}};
      default:
        return {{"type", "integer"}};
    }
  }
  static Json of(const EnumDescriptor* type) {
    Json names = Json::array();
    for (int i = 0; i < type->value_count(); ++i) names.push_back(type->value(i)->name());
    return {{"type", "string"}, {"enum", names}};
  }

  Json known_ = Json::object();
};

Json content(const Json& schema) { return {{"application/json", {{"schema", schema}}}}; }

Json operation(const HttpPath& path, Schemas& schemas) {
  const CallDescription& call = *description_of(path);
  Json answer = schemas.of(call.output_type());
  const char* what = "the answer";
  if (call.server_streaming()) {
    answer = {{"type", "object"}, {"properties", {{"result", answer}}}};
    what = "a line for each answer, as long as the call goes on";
  }
  return {{"tags", Json::array({call.service()->name()})},
          {"summary", call.name()},
          {"requestBody", {{"content", content(schemas.of(call.input_type()))}}},
          {"responses",
           {{"200", {{"description", what}, {"content", content(answer)}}},
            {"default", {{"$ref", "#/components/responses/error"}}}}}};
}

Json refusal() {
  const Json text = {{"type", "string"}};
  const Json fields = {{"error", text}, {"code", {{"type", "integer"}}}, {"message", text}};
  return {{"description", "why not, with the code of gRPC"},
          {"content", content({{"type", "object"}, {"properties", fields}})}};
}

}  // namespace

std::string openapi() {
  Schemas schemas;
  Json paths = Json::object();
  for (const HttpPath& path : http_paths) paths[path.path]["post"] = operation(path, schemas);
  const Json document = {
      {"openapi", "3.0.3"},
      {"info", {{"title", "raftd: etcd's interface in JSON"}, {"version", "3"}}},
      {"paths", paths},
      {"components", {{"schemas", schemas.take()}, {"responses", {{"error", refusal()}}}}}};
  return document.dump();
}

}  // namespace raft::service
