#include "raft/testing/fuzz.h"

#include <iostream>

#include "ledger.h"

std::string account(raft::Random& random) { return "a" + std::to_string(random.between(1, 3)); }

std::string command(raft::Random& random) {
  if (random.between(1, 10) == 1) return "close " + account(random);
  const std::string amount = std::to_string(random.between(0, 99));
  return "deposit " + account(random) + " " + amount;
}

int main() {
  const auto failure = raft::testing::fuzz({
      .machine = [] { return std::make_unique<Ledger>(); },
      .command = command,
      .query = account,
  });
  if (failure) std::cerr << *failure;
  return failure ? 1 : 0;
}
