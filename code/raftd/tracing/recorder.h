#pragma once
/// @file
/// A member's part of the trace (trace/event.h): what it did, in the order in which it did it. The
/// parts of all members make one run again (trace/merge.h).
///
/// Only what is durable is recorded. A step that a crash undoes before its save is on the disk has
/// told nobody anything, and did not happen as far as anybody can know.

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "analysis/invariants/observer.h"
#include "analysis/invariants/view.h"
#include "analysis/trace/event.h"
#include "raft/membership/configuration.h"
#include "raftd/member/request.h"
#include "raftd/member/tracer.h"
#include "raftd/tracing/hybrid_clock.h"

namespace raft::service {

/// How a message is known in the traces of all members, and when it was sent.
struct Stamp {
  MessageId id = 0;
  HybridClock::Time sent{0};
};

/// What there is to say of an event.
struct Recorded {
  TraceEvent event = {};                    ///< without a number
  std::optional<trace::Sent> arrived = {};  ///< the message, if one has arrived or was refused
};

/// For use by the thread that decides.
class Recorder final : public member::Tracer {
 public:
  /// Is given what has happened since the last time. False: it wants to hear no more.
  using Listener = std::function<bool(const std::vector<Recorded>&)>;

  explicit Recorder(ServerId me);

  /// @param beginning  how things stand now: what a reader needs to understand the rest
  void add(Listener listener, std::vector<trace::What> beginning);
  bool listened_to() const override { return !listeners_.empty(); }

  // ---- what happens

  /// Of every message that leaves, whether anybody listens or not: others may.
  Stamp sent(const Message& message);
  /// It is handled now.
  void arrived(const Message& message, Stamp stamp);
  /// It was turned away. `other_holder`: it was for, or from, another member in the same seat.
  void refused(bool other_holder) override;
  /// A step begins; where to write what happens in it. Null: nobody wants to know.
  Occurrences* begin_step() override;
  /// And has ended. It is durable when this save is.
  void end_step(std::uint64_t save) override;
  void add(trace::What what) override;
  void write_started(member::RequestId id, std::string_view command) override;
  void read_started(member::RequestId id, const store::Question& question) override;
  void request_finished(member::RequestId id, bool succeeded) override;

  /// Tells those who listen of all that is durable.
  /// @param save  this one, and all before it, are
  void tell(std::uint64_t save);

 private:
  struct Waiting {
    std::uint64_t save = 0;
    Recorded what = {};
  };

  void request_started(member::RequestId id, std::string words);
  void put(trace::What what, std::optional<trace::Sent> arrived = {});

  ServerId me_;
  HybridClock clock_;
  HybridClock::Time now_{0};  // of the step under way
  MessageId next_;
  std::optional<trace::Sent> arrived_;  // the message of the step under way
  std::uint64_t save_ = 0;              // the last one
  Occurrences happened_;
  std::set<std::uint32_t> clients_;                        // that wait for an answer
  std::map<member::RequestId, trace::Returned> requests_;  // in flight
  std::uint64_t operations_ = 0;
  std::deque<Waiting> waiting_;
  std::vector<Listener> listeners_;
};

/// How a member stands, in events that say so.
/// @param tail  at most so many of the last entries of its log
std::vector<trace::What> standing(const View& member, std::size_t tail);

}  // namespace raft::service
