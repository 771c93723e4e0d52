#pragma once
/// @file
/// Compares what two programs did with the same input.

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "trace/flights.h"
#include "trace/recorded_step.h"

namespace raft::mine {

/// A recorded run, which must outlive this object, with the events of each step.
struct IndexedRun {
  explicit IndexedRun(const Trace& run);
  const RecordedStep& step(std::size_t position) const { return *trace.steps[position]; }

  const Trace& trace;
  raft::trace::Flights flights;
  std::vector<std::vector<std::uint64_t>> events;
};

/// What only one of the programs did, in phrases such as "voted_for = S3".
struct Contrast {
  std::vector<std::string> yours = {};
  std::vector<std::string> books = {};
  bool empty() const { return yours.empty() && books.empty(); }
};

/// Whether the same server gets the same input at the same time.
bool have_same_input(const RecordedStep& yours, const RecordedStep& books);

/// Compares the variables, the messages as a set, and the results of applying entries.
/// @param chapter  the programs' chapter, which determines a message's fields
Contrast compare_behavior(const IndexedRun& yours, const IndexedRun& books, std::size_t position,
                          unsigned chapter);
/// Compares `ticks` and `election_timeout`.
Contrast compare_timers(const RecordedStep& yours, const RecordedStep& books);
/// Compares the calls to the disk, in their order.
Contrast compare_saves(const RecordedStep& yours, const RecordedStep& books);

}  // namespace raft::mine
