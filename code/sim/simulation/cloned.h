#pragma once
/// @file
/// What stands behind an interface, and yet is a value.

#include <memory>
#include <utility>

namespace raft {

/// Owns something that can clone() itself, and is copied with its owner. Perhaps empty.
template <class Interface>
class Cloned {
 public:
  Cloned() = default;
  explicit Cloned(std::unique_ptr<Interface> one) : one_(std::move(one)) {}
  Cloned(const Cloned& other) : one_(other.one_ ? other.one_->clone() : nullptr) {}
  Cloned(Cloned&&) = default;
  Cloned& operator=(Cloned other) {
    one_ = std::move(other.one_);
    return *this;
  }
  Interface* operator->() { return one_.get(); }
  const Interface* operator->() const { return one_.get(); }
  Interface& operator*() { return *one_; }
  const Interface& operator*() const { return *one_; }

 private:
  std::unique_ptr<Interface> one_;
};

}  // namespace raft
