// The substitute that builds with libc++ use.

#include "raft/core/move_only_function.h"

#include <gtest/gtest.h>

#include <memory>
#include <type_traits>

namespace raft {
namespace {

using Add = BasicMoveOnlyFunction<int(std::unique_ptr<int>)>;
static_assert(!std::is_copy_constructible_v<Add> && std::is_nothrow_move_constructible_v<Add>);
static_assert(!std::is_constructible_v<Add, void (*)()>);

TEST(AMoveOnlyFunction, keeps_the_state_of_a_callable_that_cannot_be_copied) {
  Add add = [sum = std::make_unique<int>(1)](std::unique_ptr<int> more) { return *sum += *more; };
  EXPECT_EQ(add(std::make_unique<int>(2)), 3);
  Add moved = std::move(add);
  EXPECT_EQ(moved(std::make_unique<int>(4)), 7);
}

TEST(AMoveOnlyFunction, destroys_its_callable_when_it_is_emptied) {
  const auto captured = std::make_shared<int>();
  BasicMoveOnlyFunction<void()> function = [captured] { return ++*captured; };
  EXPECT_TRUE(function);
  function();
  EXPECT_EQ(*captured, 1);
  function = nullptr;
  EXPECT_TRUE(function == nullptr);
  EXPECT_EQ(captured.use_count(), 1);
}

}  // namespace
}  // namespace raft
