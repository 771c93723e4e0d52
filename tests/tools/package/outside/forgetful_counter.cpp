// Finds the mistake in a state machine with the test cluster, and perhaps writes the replay.

#include <iostream>
#include <memory>
#include <string>
#include <string_view>

#include "raft/testing/fuzz.h"
#ifdef WITH_REPLAY
#include "web/replay/replay.h"
#endif

namespace {

class ForgetfulCounter : public raft::net::StateMachine {
 public:
  std::string apply(std::string_view) override { return std::to_string(++count_); }
  std::string query(std::string_view) const override { return std::to_string(count_); }
  std::string snapshot() const override { return ""; }
  bool restore(std::string_view) override { return true; }

 private:
  int count_ = 0;
};

}  // namespace

int main() {
  const auto failure = raft::testing::fuzz({
      .machine = [] { return std::make_unique<ForgetfulCounter>(); },
      .command = [](raft::Random&) { return "add"; },
  });
  if (!failure) return 1;
  std::cout << *failure;
#ifdef WITH_REPLAY
  if (const auto written = raft::testing::write_replay(*failure, "failure.html"); !written) {
    std::cerr << written.error() << '\n';
    return 1;
  }
#endif
  return failure->cause == raft::testing::Failure::Cause::restore ? 0 : 1;
}
