#pragma once
/// @file
/// A guarded store as bytes, and back:
///
///     image := size:u64 users store     size: of the users, in bytes; store: see
///     store/store_image.h

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "raft/core/state_image.h"
#include "raftd/security/guarded_store.h"
#include "raftd/store/store_image.h"

namespace raft {

template <>
class ImageOf<security::GuardedStore> {
 public:
  explicit ImageOf(const security::GuardedStore& machine);

  std::uint64_t size() const { return users_.size() - given_ + store_.size(); }
  std::string next(std::uint64_t most);

 private:
  std::string users_;
  std::size_t given_ = 0;  // bytes of users_ that next() has returned
  ImageOf<store::Store> store_;
};

template <>
class RestoringOf<security::GuardedStore> {
 public:
  void add(std::string_view piece);
  /// None, if what was added is no image. If nothing was, it is a new store without users.
  std::optional<security::GuardedStore> finish() const;

 private:
  bool take_users();

  std::string bytes_;  // that were not understood yet
  std::optional<security::Users> users_;
  bool sound_ = true;
  bool has_more_ = false;  // than the users
  RestoringOf<store::Store> store_;
};

}  // namespace raft
