#pragma once
/// @file
/// A store as bytes, and back:
///
///     image := size:u64 head change*     size: of the head, in bytes
///
/// The head has the revisions, leases and alarms, and says how many changes there are. They come as
/// they stand in the history. An image holds a copy of it, which shares everything with the store
/// (store/sorted_table.h): it is of one moment, and writes go on. Create and destroy it on the
/// store's thread. Another thread may call next().

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/core/state_image.h"
#include "raftd/store/store.h"

namespace raft {

template <>
class ImageOf<store::Store> {
 public:
  explicit ImageOf(const store::Store& store);

  /// How many bytes are still to come. O(1).
  std::uint64_t size() const { return left_; }
  /// The next bytes, at most so many; empty when all are out.
  std::string next(std::uint64_t most);

 private:
  void begin_more(std::uint64_t enough);

  store::Keyspace::History history_;
  // The next change to encode. It points into nodes that copies of history_ share.
  store::Keyspace::History::Iterator next_ = history_.begin();
  std::string begun_;       // what was begun
  std::size_t given_ = 0;   // so much of it is out
  std::uint64_t left_ = 0;  // of everything
};

/// Takes an image's bytes and makes a store of them again. A change is taken up as soon as it is
/// there, so that little is left to do in the end.
template <>
class RestoringOf<store::Store> {
 public:
  void add(std::string_view piece);
  /// None, if what was added is no image. If nothing was, it is a new store: a server that starts
  /// for the first time has a snapshot without a byte (core/snapshot.h).
  std::optional<store::Store> finish() const;

 private:
  bool take_head();
  bool take_change(std::string_view& rest);

  std::string bytes_;  // that were not understood yet
  bool has_head_ = false;
  bool sound_ = true;
  std::uint64_t changes_left_ = 0;
  store::Keyspace keys_;
  store::Leases leases_;
  std::vector<store::Alarm> alarms_;
};

}  // namespace raft
