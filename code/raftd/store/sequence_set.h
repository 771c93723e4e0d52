#pragma once
/// @file
/// A set of sequence numbers, as a sparse bitmap.

#include <bit>
#include <cstdint>

#include "raftd/store/change.h"
#include "raftd/store/sorted_table.h"

namespace raft::store {

/// Numbers are inserted in any order and removed in ascending order, at O(log n) each. A regular
/// value that is copied in O(1).
class SequenceSet {
 public:
  bool empty() const { return words_.empty(); }

  void insert(Sequence number) {
    const Sequence first = number - number % 64;
    const std::uint64_t bit = std::uint64_t{1} << number % 64;
    const auto word = words_.from(first);
    if (word != words_.end() && word->first == first) {
      words_.edit(word).bits |= bit;
    } else {
      words_.insert({.first = first, .bits = bit});
    }
  }

  /// Removes the lowest number and returns it. The set must not be empty.
  Sequence pop() {
    Word& word = words_.edit(words_.begin());
    const Sequence lowest = word.first + static_cast<Sequence>(std::countr_zero(word.bits));
    word.bits &= word.bits - 1;
    if (word.bits == 0) words_.erase(words_.begin());
    return lowest;
  }

 private:
  struct Word {
    Sequence first = 0;      // a multiple of 64
    std::uint64_t bits = 0;  // bit i stands for first + i; never 0
  };

  SortedTable<Word, &Word::first> words_;
};

}  // namespace raft::store
