// Accounts and their balances. docs/library.md and docs/library-testing.md show parts of it.
#pragma once

#include <atomic>
#include <cstdint>
#include <map>
#include <sstream>
#include <string>
#include <string_view>

#include "raft/net/state_machine.h"

// "deposit ACCOUNT AMOUNT" returns a receipt. A query is an account, and returns its balance.
class Ledger : public raft::net::StateMachine {
 public:
  std::string apply(std::string_view command) override {
    std::istringstream words{std::string(command)};
    std::string verb;
    std::string account;
    std::uint32_t amount = 0;
    if (!(words >> verb >> account >> amount) || verb != "deposit") return "invalid";
    balances_[account] += amount;
    return "receipt " + std::to_string(context().index);
  }

  std::string query(std::string_view account) const override {
    const auto found = balances_.find(std::string(account));
    return std::to_string(found == balances_.end() ? 0 : found->second);
  }

  std::string snapshot() const override {
    std::ostringstream out;
    for (const auto& [account, balance] : balances_) out << account << ' ' << balance << '\n';
    return out.str();
  }

  bool restore(std::string_view snapshot) override {
    balances_.clear();
    std::istringstream in{std::string(snapshot)};
    for (std::string account; in >> account;) in >> balances_[account];
    return in.eof();
  }

  void leadership_changed(bool leads) override { is_leader = leads; }

  std::atomic<bool> is_leader = false;  // for the thread that does the leader's work

 protected:
  std::map<std::string, std::uint64_t> balances_;
};

// The next release adds "close ACCOUNT".
class NewLedger : public Ledger {
 public:
  std::uint32_t machine_version() const override { return 1; }

  std::string apply(std::string_view command) override {
    if (context().version >= 1 && command.starts_with("close ")) {
      balances_.erase(std::string(command.substr(6)));
      return "closed";
    }
    return Ledger::apply(command);
  }
};
