#pragma once
/// @file
/// A bug of the guard of chapter 12, which has been in a real one. The stage has no such guard, so
/// no scenario shows it; tests/raftd/security/known_bugs_test.cpp does.

#include <utility>
#include <variant>
#include <vector>

#include "raftd/security/guard.h"

namespace raft::security {

/// What stands in a transaction is looked at, and what stands in a transaction inside of it is not
/// (CVE-2026-33343).
struct LooksAtTheTopOnly : Guard {
  using Guard::Guard;

  Objection objection_to(const store::Request& request) const {
    const auto* const txn = std::get_if<store::Txn>(&request);
    return Guard::objection_to(txn == nullptr ? request : store::Request(top_of(*txn)));
  }

 private:
  static store::Txn top_of(store::Txn txn) {
    for (std::vector<store::Operation>* branch : {&txn.success, &txn.failure}) {
      std::erase_if(*branch, [](const store::Operation& one) {
        return std::holds_alternative<store::Txn>(one.request);
      });
    }
    return txn;
  }
};

}  // namespace raft::security
