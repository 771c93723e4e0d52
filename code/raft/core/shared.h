#pragma once
/// @file
/// A large value that many hold and nobody changes.

#include <concepts>
#include <memory>
#include <utility>

namespace raft {

/// An immutable value, shared by its copies: copying it copies a pointer. Equal if the values are;
/// the default is T's, and allocates nothing. Copies may be used from different threads.
template <class T>
class Shared {
 public:
  Shared() = default;
  template <std::convertible_to<T> From>
  Shared(From&& value) : value_(std::make_shared<const T>(std::forward<From>(value))) {}

  const T& operator*() const {
    static const T initial{};
    return value_ ? *value_ : initial;
  }
  const T* operator->() const { return &**this; }

  friend bool operator==(const Shared& a, const Shared& b) {
    return a.value_ == b.value_ || *a == *b;
  }

 private:
  std::shared_ptr<const T> value_;
};

}  // namespace raft
