#pragma once
/// @file
/// std::move_only_function, or a substitute where the standard library lacks it, as libc++ does.

#include <cstddef>
#include <functional>
#include <memory>
#include <type_traits>
#include <utility>
#include <version>

namespace raft {

template <class Signature>
class BasicMoveOnlyFunction;

/// Owns a callable that need not be copyable. It must not be called while empty, which it also is
/// after a move. Not thread-safe.
template <class Result, class... Arguments>
class BasicMoveOnlyFunction<Result(Arguments...)> {
 public:
  BasicMoveOnlyFunction() = default;
  BasicMoveOnlyFunction(std::nullptr_t) {}

  template <class Function>
    requires(!std::is_same_v<Function, BasicMoveOnlyFunction> &&
             std::is_invocable_r_v<Result, Function&, Arguments...>)
  BasicMoveOnlyFunction(Function function)
      : callable_(std::make_unique<Holder<Function>>(std::move(function))) {}

  explicit operator bool() const { return callable_ != nullptr; }
  bool operator==(std::nullptr_t) const { return callable_ == nullptr; }

  Result operator()(Arguments... arguments) {
    return callable_->call(std::forward<Arguments>(arguments)...);
  }

 private:
  struct Callable {
    virtual ~Callable() = default;
    virtual Result call(Arguments&&... arguments) = 0;
  };

  template <class Function>
  struct Holder final : Callable {
    explicit Holder(Function&& moved) : function(std::move(moved)) {}
    Result call(Arguments&&... arguments) override {
      return static_cast<Result>(std::invoke(function, std::forward<Arguments>(arguments)...));
    }
    Function function;
  };

  std::unique_ptr<Callable> callable_;
};

#ifdef __cpp_lib_move_only_function
template <class Signature>
using MoveOnlyFunction = std::move_only_function<Signature>;
#else
template <class Signature>
using MoveOnlyFunction = BasicMoveOnlyFunction<Signature>;
#endif

}  // namespace raft
