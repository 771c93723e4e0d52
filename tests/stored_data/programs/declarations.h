#pragma once
// Compile-time checks that a declaration still has the type that it had in a release.

#include <concepts>
#include <cstddef>
#include <initializer_list>
#include <type_traits>
#include <utility>

namespace compat {

// The parameter's type selects one overload, and rejects a declaration of any other type.
template <class Signature>
consteval bool is_function(Signature* /*function*/) {
  return true;
}

template <class Class, class Type>
consteval bool is_member(Type Class::* /*member*/) {
  return true;
}

template <class Enum>
consteval bool counts_from_zero(std::initializer_list<Enum> enumerators) {
  int expected = 0;
  for (const Enum enumerator : enumerators) {
    if (static_cast<int>(enumerator) != expected) return false;
    ++expected;
  }
  return true;
}

template <class Expected, class Actual>
  requires std::same_as<Expected, Actual>
struct Field {
  std::size_t offset;
};

struct Extent {
  std::size_t offset;
  std::size_t size;
  std::size_t alignment;
};

consteval bool are_adjacent(std::initializer_list<Extent> fields) {
  std::size_t end = 0;
  for (const Extent& field : fields) {
    const std::size_t padding = (field.alignment - end % field.alignment) % field.alignment;
    if (field.offset != end + padding) return false;
    end = field.offset + field.size;
  }
  return true;
}

// Whether these are the aggregate's first fields, in this order. New fields may follow them.
template <class Struct, class... Types>
consteval bool starts_with(Field<Types, Types>... fields) {
  const bool initializes = requires { Struct{std::declval<Types>()...}; };
  return std::is_aggregate_v<Struct> && std::copyable<Struct> && initializes &&
         are_adjacent({Extent{fields.offset, sizeof(Types), alignof(Types)}...});
}

}  // namespace compat

// Types come last, because they may contain commas.
#define ALIAS(name, ...) static_assert(std::is_same_v<name, __VA_ARGS__>)
#define FUNCTION(name, ...) static_assert(compat::is_function<__VA_ARGS__>(name))
#define MEMBER(Class, name, ...) static_assert(compat::is_member<Class, __VA_ARGS__>(&Class::name))
#define FIELD(name, ...) \
  compat::Field<__VA_ARGS__, decltype(Struct::name)> { offsetof(Struct, name) }
#define AGGREGATE(name, ...)                         \
  static_assert([] {                                 \
    using Struct = name;                             \
    return compat::starts_with<Struct>(__VA_ARGS__); \
  }())
// For calls that rely on default arguments.
#define COMPILES(...) static_assert(requires { __VA_ARGS__; })
