#pragma once
/// @file
/// A part behind an interface, so that a node can be assembled at run time (dynamic_node.h).

#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <type_traits>

#include "analysis/invariants/relabelled_digest.h"
#include "raft/clients/reads.h"
#include "raft/core/digest.h"
#include "raft/node/events.h"
#include "raft/node/part.h"
#include "raft/node/setup.h"
#include "sim/simulation/input.h"

namespace raft {

class DynamicNode;
struct SharedParts;

/// @cond
namespace dynamic {

/// A list of types, each of which has an index.
template <class... Types>
struct TypeList {
  static constexpr std::size_t size = sizeof...(Types);

  /// The position of `T`. Does not compile if `T` is not in the list.
  template <class T>
  static constexpr std::size_t index = [] {
    static_assert((std::is_same_v<T, Types> || ...), "add this type to dynamic_part.h");
    std::size_t position = 0;
    (void)((!std::is_same_v<T, Types> && ++position) && ...);
    return position;
  }();
};

/// Everything that the parts of a node with this message type can exchange.
template <class AnyMessage>
struct Vocabulary;
template <class... Ms>
struct Vocabulary<MessageOf<Ms...>> {
  using MessageTypes = TypeList<Ms...>;
  using EventTypes =
      TypeList<Tick, ElectionTimeout, HeartbeatTimeout, Propose, Reconfigure, TransferLeadership,
               SnapshotTaken, Read, Written, BecameCandidate, Elected, SteppedDown, Voted, Appended,
               Truncated, Committed, ChangeAbandoned, Restored, Settling, Saving, Compacted,
               SnapshotInstalled, LeaderVerified, SnapshotCorrupt, TicksMissed, Received<Ms>...,
               Current<Ms>..., Departing<Ms>...>;
  using QuestionTypes =
      TypeList<Sound, Candidacy, Vote, Decision, Proposal, Commit, MembershipChange, AnswerRead,
               Plausible<Ms>..., Heed<Ms>..., Sending<Ms>...>;
};
using MessageTypes = Vocabulary<Message>::MessageTypes;
using EventTypes = Vocabulary<Message>::EventTypes;
using QuestionTypes = Vocabulary<Message>::QuestionTypes;

}  // namespace dynamic
/// @endcond

/// The state of one part of one node. Not thread-safe.
class DynamicPart {
 public:
  virtual ~DynamicPart() = default;

  virtual std::unique_ptr<DynamicPart> clone() const = 0;
  /// Registers this part in `shared` if other parts use its members.
  virtual void share(SharedParts& shared) = 0;
  /// Adds the part's state to a fingerprint.
  virtual void add_to(Digest& digest) const = 0;
  /// Adds the part's state to a fingerprint that renames the servers.
  virtual void add_to(RelabelledDigest& digest) const = 0;
};

/// The code of a part, as tables. Immutable, and shared by all nodes that have the part.
struct PartType {
  /// Calls the part's `on`. `event` points to the type at that index of dynamic::EventTypes.
  using Handler = void (*)(DynamicPart& part, const void* event, DynamicNode& node);
  /// Calls the part's `allows`. `question` points to a type of dynamic::QuestionTypes.
  using Guard = bool (*)(const DynamicPart& part, const void* question, const DynamicNode& node);

  std::unique_ptr<DynamicPart> (*make)(const Setup&) = nullptr;  ///< creates the part's state
  std::array<Handler, dynamic::EventTypes::size> handlers = {};  ///< null: event not handled
  std::array<Guard, dynamic::QuestionTypes::size> guards = {};   ///< null: never objects
  std::uint32_t messages = 0;  ///< one bit for each of dynamic::MessageTypes that it sends
};

/// The tables of `Part`, valid for the life of the program. The library instantiates this for the
/// book's parts. For any other part, include simulation/part_adapter.h.
template <class Part>
const PartType& part_type();

}  // namespace raft
