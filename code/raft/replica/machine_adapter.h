#pragma once
/// @file
/// Presents an application's StateMachine to Server, which expects a value.

#include <cstdint>
#include <exception>
#include <expected>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "raft/core/state_image.h"
#include "raft/net/state_machine.h"

namespace raft::net {

/// Either a snapshot that Server has read or received, or a handle to the application's machine.
/// Server installs a snapshot by assigning it to its machine, which here calls restore().
class MachineAdapter {
 public:
  MachineAdapter() = default;
  explicit MachineAdapter(std::string snapshot) : snapshot_(std::move(snapshot)) {}
  MachineAdapter(const MachineAdapter&) = default;
  MachineAdapter(MachineAdapter&&) = default;
  ~MachineAdapter() = default;

  MachineAdapter& operator=(MachineAdapter other) {
    snapshot_ = std::move(other.snapshot_);
    if (machine_ != nullptr) restore();
    return *this;
  }

  /// Restores the recovered snapshot, if any, and forwards all later calls to `machine`. It is
  /// const because Server only exposes its machine that way.
  void attach(StateMachine& machine) const {
    machine_ = &machine;
    restore();
  }
  /// Makes get() return nothing, for an owner that calls query() once Server has allowed a read.
  void defer_queries() const { deferred_ = true; }
  /// Set once the machine has rejected a snapshot, or has thrown from anything but a query. It is
  /// not called again, and results are meaningless.
  const std::optional<std::string>& failure() const { return failure_; }

  std::string apply(std::string_view command) {
    return call_or_fail("apply", [&] { return machine_->apply(command); });
  }
  std::expected<std::string, std::string> query(std::string_view text) const {
    return call("query", [&] { return machine_->query(text); });
  }
  std::string get(std::string_view text) const { return deferred_ ? "" : query(text).value_or(""); }
  std::string snapshot() const {
    return call_or_fail("snapshot", [&] { return machine_->snapshot(); });
  }

  friend bool operator==(const MachineAdapter&, const MachineAdapter&) = default;

 private:
  template <class Function>
  static auto call(const char* method, Function function)
      -> std::expected<decltype(function()), std::string> {
    const auto describe = [&](const std::string& what) {
      return std::unexpected(std::string("StateMachine::") + method + "() threw " + what);
    };
    try {
      return function();
    } catch (const std::exception& exception) {
      return describe('"' + std::string(exception.what()) + '"');
    } catch (...) {
      return describe("an exception");
    }
  }

  template <class Function>
  auto call_or_fail(const char* method, Function function) const -> decltype(function()) {
    if (failure_) return {};
    auto result = call(method, function);
    if (result) return *std::move(result);
    failure_ = std::move(result.error());
    return {};
  }

  void restore() const {
    if (!snapshot_) return;
    const bool restored = call_or_fail("restore", [&] { return machine_->restore(*snapshot_); });
    if (!restored && !failure_) failure_ = "the state machine could not restore a snapshot";
    snapshot_.reset();
  }

  mutable StateMachine* machine_ = nullptr;
  mutable std::optional<std::string> snapshot_;
  mutable std::optional<std::string> failure_;
  mutable bool deferred_ = false;
};

}  // namespace raft::net

namespace raft {

template <>
class ImageOf<net::MachineAdapter> {
 public:
  explicit ImageOf(const net::MachineAdapter& machine) : bytes_(machine.snapshot()) {}

  std::uint64_t size() const { return bytes_.size() - offset_; }
  std::string next(std::uint64_t max_bytes) {
    std::string chunk = bytes_.substr(offset_, max_bytes);
    offset_ += chunk.size();
    return chunk;
  }

 private:
  std::string bytes_;
  std::uint64_t offset_ = 0;
};

template <>
class RestoringOf<net::MachineAdapter> {
 public:
  void add(std::string_view chunk) { bytes_ += chunk; }
  std::optional<net::MachineAdapter> finish() { return net::MachineAdapter(std::move(bytes_)); }

 private:
  std::string bytes_;
};

}  // namespace raft
