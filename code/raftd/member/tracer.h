#pragma once
/// @file
/// The interface through which a driver records what a member's Raft node does.

#include <cstdint>
#include <string_view>

#include "analysis/invariants/observer.h"
#include "analysis/trace/event.h"
#include "raftd/member/request.h"

namespace raft::member {

/// Called on the member's thread. A member behaves the same with and without a tracer.
class Tracer {
 public:
  virtual ~Tracer() = default;

  /// Whether anything is being recorded now.
  virtual bool listened_to() const = 0;
  /// A step of the node begins. Returns where to write its events, or null.
  virtual Occurrences* begin_step() = 0;
  /// The step has ended. It is durable once Member::durable_save() reaches `save`.
  virtual void end_step(std::uint64_t save) = 0;
  /// The node rejected the message that it was given. `other_holder` means that the message was
  /// from or for an earlier member with the same slot.
  virtual void refused(bool other_holder) = 0;
  /// Records an event outside a step, such as an applied entry or a membership change.
  virtual void add(trace::What what) = 0;

  /// A client's write has been admitted. This is repeated if the command is encoded again.
  virtual void write_started(RequestId, std::string_view /*command*/) {}
  /// A client's linearizable read has arrived.
  virtual void read_started(RequestId, const store::Question&) {}
  /// Called for every request, whether or not one of the two above was.
  virtual void request_finished(RequestId, bool /*succeeded*/) {}
};

}  // namespace raft::member
