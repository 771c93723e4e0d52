#pragma once
/// @file
/// Any value of this folder as bytes, and back. A struct says with parts() what it consists of; the
/// rest follows from the types:
///
///     number, flag   8 bytes, lowest first; one byte, 0 or 1
///     enumeration    one byte
///     text           its length in 4 bytes, and the text
///     optional       one byte, 0 or 1, and the value if there is one
///     list           how many in 4 bytes, and each
///     variant        which in one byte, and the value
///
/// Equal values have equal bytes and no two values have the same, so that a hash of the bytes is
/// one of the value.

#include <concepts>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

#include "raft/core/shared.h"
#include "raft/storage/encoding.h"

namespace raft::store {

/// Appends values to a text.
class FieldWriter {
 public:
  explicit FieldWriter(std::string& out) : out_(out) {}

  template <std::integral T>
  void add(T number) {
    if constexpr (std::same_as<T, bool>) {
      out_.u8(number ? 1 : 0);
    } else {
      out_.u64(static_cast<std::uint64_t>(number));
    }
  }
  template <class T>
    requires std::is_enum_v<T>
  void add(T value) {
    out_.u8(static_cast<std::uint8_t>(value));
  }
  void add(std::string_view text) {
    out_.u32(static_cast<std::uint32_t>(text.size()));
    out_.bytes(text);
  }
  template <class T>
  void add(const std::optional<T>& value) {
    add(value.has_value());
    if (value) add(*value);
  }
  template <class T>
  void add(const std::vector<T>& values) {
    out_.u32(static_cast<std::uint32_t>(values.size()));
    for (const T& value : values) add(value);
  }
  template <class... Ts>
  void add(const std::variant<Ts...>& value) {
    out_.u8(static_cast<std::uint8_t>(value.index()));
    std::visit([&](const auto& held) { add(held); }, value);
  }
  template <class T>
  void add(const Shared<T>& value) {
    add(*value);
  }
  template <class T>
    requires requires(const T& value) { T::parts(value); }
  void add(const T& value) {
    std::apply([&](const auto&... part) { (add(part), ...); }, T::parts(value));
  }

 private:
  storage::Encoder out_;
};

/// Takes values from the front of a text, which may be anything. It allocates no more than a small
/// multiple of the text, and descends into no more than `deepest` variants.
class FieldReader {
 public:
  explicit FieldReader(std::string_view bytes) : in_(bytes) {}

  /// All was what it should be so far.
  bool sound() const { return sound_ && !in_.failed(); }
  /// And nothing is left.
  bool at_end() const { return sound() && in_.rest().empty(); }
  std::string_view rest() const { return in_.rest(); }

  template <std::integral T>
  void take(T& number) {
    if constexpr (std::same_as<T, bool>) {
      number = up_to(1) == 1;
    } else {
      number = static_cast<T>(in_.u64());
    }
  }
  template <class T>
    requires std::is_enum_v<T>
  void take(T& value) {
    value = static_cast<T>(up_to(static_cast<std::uint8_t>(last_of(T{}))));
  }
  void take(std::string& text) {
    const std::uint32_t size = in_.u32();
    text = in_.bytes(size);
  }
  template <class T>
  void take(std::optional<T>& value) {
    if (up_to(1) == 1) take(value.emplace());
  }
  template <class T>
  void take(std::vector<T>& values) {
    for (std::uint32_t left = in_.u32(); left > 0 && sound(); --left) take(values.emplace_back());
  }
  template <class... Ts>
  void take(std::variant<Ts...>& value) {
    sound_ = sound_ && ++depth_ <= deepest;
    const std::uint8_t index = up_to(sizeof...(Ts) - 1);
    if (sound()) take_alternative(value, index, std::index_sequence_for<Ts...>{});
    --depth_;
  }
  template <class T>
  void take(Shared<T>& value) {
    T held;
    take(held);
    value = std::move(held);
  }
  template <class T>
    requires requires(T& value) { T::parts(value); }
  void take(T& value) {
    std::apply([&](auto&... part) { (take(part), ...); }, T::parts(value));
  }

 private:
  static constexpr int deepest = 200;  // more than a transaction may be (store/request_check.h)

  std::uint8_t up_to(std::uint8_t last) {
    const std::uint8_t number = in_.u8();
    sound_ = sound_ && number <= last;
    return sound_ ? number : 0;
  }
  template <class Variant, std::size_t... indices>
  void take_alternative(Variant& value, std::size_t index, std::index_sequence<indices...>) {
    ((indices == index ? take(value.template emplace<indices>()) : void()), ...);
  }

  storage::Decoder in_;
  bool sound_ = true;
  int depth_ = 0;
};

}  // namespace raft::store
