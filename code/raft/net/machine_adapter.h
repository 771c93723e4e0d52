#pragma once
/// @file
/// Presents an application's StateMachine to Server, which expects a value.

#include <cstdint>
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
  /// Whether the machine rejected a snapshot. It is not called again, and results are meaningless.
  bool failed() const { return failed_; }

  std::string apply(std::string_view command) { return failed_ ? "" : machine_->apply(command); }
  std::string query(std::string_view text) const { return failed_ ? "" : machine_->query(text); }
  std::string get(std::string_view text) const { return deferred_ ? "" : query(text); }
  std::string snapshot() const { return failed_ ? "" : machine_->snapshot(); }

  friend bool operator==(const MachineAdapter&, const MachineAdapter&) = default;

 private:
  void restore() const {
    if (snapshot_ && !failed_) failed_ = !machine_->restore(*snapshot_);
    snapshot_.reset();
  }

  mutable StateMachine* machine_ = nullptr;
  mutable std::optional<std::string> snapshot_;
  mutable bool failed_ = false;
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
