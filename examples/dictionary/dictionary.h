#pragma once
// A state machine for a large state. Its snapshots are written while it keeps applying commands.

#include <bitset>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <istream>
#include <map>
#include <memory>
#include <ostream>
#include <string>
#include <string_view>
#include <vector>

#include "raft/net/state_machine.h"

// A command is KEY=VALUE, a query is a key, and a snapshot has one command per line.
class Dictionary : public raft::net::StreamingStateMachine {
 public:
  std::string apply(std::string_view command) override {
    const std::size_t split = command.find('=');
    if (split == std::string_view::npos || command.contains('\n')) {
      return "expected KEY=VALUE on one line";
    }
    const std::string key(command.substr(0, split));
    writable_shard(key)[key] = std::make_shared<const std::string>(command.substr(split + 1));
    return "ok";
  }

  std::string query(std::string_view key) const override {
    const Shard& shard = *shards_[shard_of(key)];
    const auto found = shard.find(key);
    return found == shard.end() ? "" : *found->second;
  }

  raft::net::SnapshotView snapshot_view() const override {
    owned_.reset();  // the view shares every shard
    return [shards = shards_](std::ostream& out) {
      for (const auto& shard : shards) {
        for (const auto& [key, value] : *shard) out << key << '=' << *value << '\n';
      }
    };
  }

  bool restore_stream(std::istream& in, std::uint64_t /*size*/) override {
    *this = Dictionary();
    for (std::string line; std::getline(in, line);) {
      if (apply(line) != "ok") return false;
    }
    return true;
  }

 private:
  using Shard = std::map<std::string, std::shared_ptr<const std::string>, std::less<>>;

  Shard& writable_shard(std::string_view key) {
    const std::size_t i = shard_of(key);
    if (!owned_[i]) shards_[i] = std::make_shared<Shard>(*shards_[i]);  // copies no value
    owned_.set(i);
    return *shards_[i];
  }

  static std::size_t shard_of(std::string_view key) {
    return std::hash<std::string_view>()(key) % shard_count;
  }

  static constexpr std::size_t shard_count = 1024;
  std::vector<std::shared_ptr<Shard>> shards_{shard_count, std::make_shared<Shard>()};
  // The shards that nothing shares. Testing use_count() instead would race with the view's thread.
  mutable std::bitset<shard_count> owned_;
};
