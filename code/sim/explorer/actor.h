#pragma once
/// @file
/// One server of a world, as a value that never changes: what happens to it yields another. There
/// are two kinds, as on the stage. A *bare* one (explorer/bare_actor.h) is a node, and a disk of
/// values that has saved each step as soon as it is taken. A *whole* one (explorer/whole_actor.h)
/// is the server that runs in a process, and its disk of bytes ends one operation after another.

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <utility>
#include <variant>
#include <vector>

#include "analysis/invariants/observer.h"
#include "analysis/invariants/view.h"
#include "analysis/invariants/violation.h"
#include "raft/node/any_message.h"
#include "sim/explorer/known_digests.h"
#include "sim/explorer/memory.h"
#include "sim/explorer/pending_read.h"
#include "sim/simulation/catalogue.h"
#include "sim/simulation/input.h"

namespace raft {

/// What a server leaves behind it for the rest of its world when something has happened to it.
class Wake {
 public:
  std::vector<Message> messages = {};       ///< that it has sent
  std::optional<Violation> violation = {};  ///< the world ends here
  Effects effects = {};                     ///< room for a step, so that it is allocated once
  Occurrences occurrences = {};             ///< likewise
  std::vector<ReadResponse> reads = {};     ///< that it has responded to

  /// Something is about to happen in a world of so many servers that has this memory.
  void begin(std::shared_ptr<const Memory> before, std::size_t servers);
  /// What is remembered from now on. The first time it is copied, which takes a while.
  Invariants& invariants();
  std::shared_ptr<const Memory> memory() const { return after_ ? after_ : before_; }
  /// Everyone is called as he is.
  const Permutation& own_names() const { return own_names_; }

 private:
  Memories memories_;
  std::shared_ptr<const Memory> before_;
  std::shared_ptr<Memory> after_;
  std::size_t servers_ = 0;
  Permutation own_names_;
};

class Actor {
 public:
  /// Null: nothing has come of it.
  using Next = std::shared_ptr<const Actor>;

  virtual ~Actor() = default;

  // ---- what can happen to it

  /// A timer runs out, somebody asks for something, or a message arrives.
  virtual Next take(const Input& input, Wake& wake) const = 0;
  /// Its disk ends so many operations; then the power fails, and it starts again.
  virtual Next restart(const NodeType& node, const Setup& setup, unsigned operations,
                       Wake& wake) const = 0;
  /// Its disk ends so many operations.
  virtual Next end_operations(unsigned /*operations*/, Wake&) const { return nullptr; }
  /// It makes a snapshot.
  virtual Next make_snapshot(Wake&) const { return nullptr; }
  /// A client begins a ReadIndex read. The ticket is not 0.
  virtual Next read(Ticket, Wake&) const { return nullptr; }

  // ---- looking

  /// How far its state machine has applied the log; 0 if it has none.
  virtual LogIndex applied() const { return {}; }
  /// After how many disk operations it hears of one; 0 if it waits for none.
  virtual unsigned hears_after() const { return 0; }
  /// After how many operations, before it hears of one, a power failure would find another disk.
  virtual std::vector<unsigned> crash_points() const { return {0}; }
  virtual View view() const = 0;
  /// The earliest term in which it can be from now on: a crash takes back what was not saved.
  virtual Term earliest(bool may_crash) const = 0;
  /// The fingerprint of the server and, if it may matter, of the disk, without any names.
  virtual std::uint64_t look(bool with_disk) const = 0;
  virtual std::uint64_t digest(const Permutation& permutation, bool with_disk) const = 0;

  ServerId id() const { return id_; }
  Term term() const { return term_; }
  bool leads() const { return role_ == RoleName::leader; }
  bool stands() const { return role_ == RoleName::candidate; }

 protected:
  explicit Actor(const View& view)
      : id_(view.server), term_(view.term_and_vote.current_term), role_(view.role) {}

 private:
  ServerId id_;
  Term term_;
  RoleName role_;
};

/// Somebody asked for something, and the server did not take it: it might as well not have
/// happened.
inline bool in_vain(const Input& input, const Answer& answer) {
  const bool asks =
      std::holds_alternative<Propose>(input) || std::holds_alternative<Reconfigure>(input);
  return asks && !std::holds_alternative<Accepted>(answer) &&
         !std::holds_alternative<ChangeBegun>(answer);
}

}  // namespace raft
