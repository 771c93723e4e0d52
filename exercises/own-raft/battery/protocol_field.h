#pragma once
/// @file
/// Reads the fields of a JSON reply, and reports the first mistake with the field's path.

#include <cstddef>
#include <cstdint>
#include <functional>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

#include "flat_json.h"
#include "raft/core/server_set.h"

namespace raft::protocol {

/// Receives the description of a mistake, and does not return.
using Fail = std::function<void(const std::string& problem)>;

/// A value in a reply, or the place of a missing one. It must not outlive its parent.
class Field {
 public:
  using Names = std::initializer_list<std::string_view>;

  /// The whole reply.
  Field(const JsonValue& value, const Fail& fail) : value_(&value), fail_(&fail) {}

  /// Whether the field is there, even as null.
  bool present() const { return value_ != nullptr; }
  /// Whether the field is there and is not null.
  explicit operator bool() const;
  /// Whether the field is missing, null, false, 0, "" or [], or an object of only such fields.
  bool is_zero() const;
  bool equals(int number) const;

  /// Requires an object that has no other fields than these.
  void allow(Names names) const;
  Field operator[](std::string_view name) const;
  /// The elements of an array; none for a missing or null field.
  std::vector<Field> items() const;

  std::uint64_t number() const;
  std::uint64_t number_or_zero() const { return *this ? number() : 0; }
  /// Any integer, or 0 if the field is missing or null. A negative one is in two's complement.
  std::uint64_t hint() const;
  bool boolean() const;
  bool boolean_or_false() const { return *this && boolean(); }
  const std::string& text() const;
  /// The position of this string among `names`.
  std::size_t choice(Names names) const;
  ServerId server() const;
  ServerSet servers() const;

  /// Reports "PATH problem".
  [[noreturn]] void reject(std::string_view problem) const;

 private:
  Field(const JsonValue* value, const Field& parent, std::string_view name, std::size_t index)
      : value_(value), fail_(parent.fail_), parent_(&parent), name_(name), index_(index) {}

  bool is(JsonValue::Kind kind) const { return present() && value_->kind == kind; }
  void require(bool holds, std::string_view expected) const;
  std::string path() const;

  const JsonValue* value_;
  const Fail* fail_;
  const Field* parent_ = nullptr;
  std::string_view name_;  // empty for an element of an array
  std::size_t index_ = 0;
};

}  // namespace raft::protocol
