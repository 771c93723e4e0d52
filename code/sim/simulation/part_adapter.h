#pragma once
/// @file
/// Builds the PartType of a part from what the part declares (node/part.h). Include this only where
/// a part is to be compiled: calling `part_type<Part>()` here instantiates all of its functions.

#include <concepts>
#include <memory>
#include <type_traits>
#include <utility>

#include "raft/availability/available_node.h"
#include "raft/node/part_checks.h"
#include "sim/simulation/dynamic_node.h"
#include "sim/simulation/dynamic_part.h"

namespace raft {
namespace dynamic {

/// @cond
// Overload resolution finds the base class of a part, also if the part is a mutant.
inline void share(const void*, SharedParts&) {}
inline void share(Observer* part, SharedParts& shared) { shared.observer = part; }
inline void share(Election* part, SharedParts& shared) { shared.election = part; }
inline void share(Replication* part, SharedParts& shared) { shared.replication = part; }
inline void share(Membership* part, SharedParts& shared) { shared.membership = part; }
inline void share(Reads* part, SharedParts& shared) { shared.reads = part; }
inline void share(LeaderLease* part, SharedParts& shared) { shared.lease = part; }
inline void share(LeadershipTransfer* part, SharedParts& shared) { shared.transfer = part; }
inline void share(ParallelWrite* part, SharedParts& shared) { shared.parallel_write = part; }
template <std::derived_from<Compaction> Part>
void share(Part* part, SharedParts& shared) {
  shared.compaction = part;
  shared.describe = [](const Compaction& base, LogIndex last, const DynamicNode& node) {
    return static_cast<const Part&>(base).describe(last, node);
  };
}

// `Every<About>` in a declaration stands for About<M> of each message type M.
template <class Listed, class... Ms>
constexpr TypeList<Listed> expand(Listed*, TypeList<Ms...>) {
  return {};
}
template <template <class> class About, class... Ms>
constexpr TypeList<About<Ms>...> expand(Every<About>*, TypeList<Ms...>) {
  return {};
}

template <class Part>
class PartAdapter final : public DynamicPart {
 public:
  explicit PartAdapter(const Setup& setup) : part_(setup) {}

  static constexpr PartType describe() {
    PartType type{.make = make};
    add_all(type, part_checks::events_of<Part>());
    add_all(type, part_checks::questions_of<Part>());
    add_all(type, part_checks::messages_of<Part>());
    return type;
  }

  std::unique_ptr<DynamicPart> clone() const override {
    return std::unique_ptr<DynamicPart>(new PartAdapter(*this));
  }
  void share(SharedParts& shared) override { dynamic::share(&part_, shared); }
  void add_to(Digest& digest) const override { digest.add(part_); }
  void add_to(RelabelledDigest& digest) const override { digest.add(part_); }

 private:
  // Not make_unique: a unique_ptr type for each part takes longer to compile than the part itself.
  static std::unique_ptr<DynamicPart> make(const Setup& setup) {
    return std::unique_ptr<DynamicPart>(new PartAdapter(setup));
  }

  template <class Event>
  static void handle(DynamicPart& self, const void* event, DynamicNode& node) {
    using Access = std::conditional_t<std::same_as<Event, Saving>, const DynamicNode, DynamicNode>;
    static_cast<PartAdapter&>(self).part_.on(*static_cast<const Event*>(event),
                                             static_cast<Access&>(node));
  }
  template <class Question>
  static bool guard(const DynamicPart& self, const void* question, const DynamicNode& node) {
    return static_cast<const PartAdapter&>(self).part_.allows(
        *static_cast<const Question*>(question), node);
  }

  template <class... Listed>
  static constexpr void add_all([[maybe_unused]] PartType& type, Events<Listed...>) {
    (add_handlers(type, expand(static_cast<Listed*>(nullptr), MessageTypes{})), ...);
  }
  template <class... Listed>
  static constexpr void add_all([[maybe_unused]] PartType& type, Questions<Listed...>) {
    (add_guards(type, expand(static_cast<Listed*>(nullptr), MessageTypes{})), ...);
  }
  template <class... Listed>
  static constexpr void add_all(PartType& type, Messages<Listed...>) {
    type.messages = (0u | ... | (1u << MessageTypes::index<Listed>));
  }
  template <class... Event>
  static constexpr void add_handlers(PartType& type, TypeList<Event...>) {
    ((type.handlers[EventTypes::index<Event>] = handle<Event>), ...);
  }
  template <class... Question>
  static constexpr void add_guards(PartType& type, TypeList<Question...>) {
    ((type.guards[QuestionTypes::index<Question>] = guard<Question>), ...);
  }

  Part part_;
};
/// @endcond

}  // namespace dynamic

template <class Part>
const PartType& part_type() {
  static constexpr PartType type = dynamic::PartAdapter<Part>::describe();
  return type;
}

/// @cond
// The book's parts are compiled in part_types.cpp.
extern template const PartType& part_type<Observer>();
extern template const PartType& part_type<Election>();
extern template const PartType& part_type<Replication>();
extern template const PartType& part_type<ElectionRestriction>();
extern template const PartType& part_type<CommitCurrentTermOnly>();
extern template const PartType& part_type<Durability>();
extern template const PartType& part_type<Membership>();
extern template const PartType& part_type<OneChangeAtATime>();
extern template const PartType& part_type<JointConsensus>();
extern template const PartType& part_type<CommitBeforeChange>();
extern template const PartType& part_type<Compaction>();
extern template const PartType& part_type<Reads>();
extern template const PartType& part_type<CommitBeforeRead>();
extern template const PartType& part_type<VerifyBeforeRead>();
extern template const PartType& part_type<LeaderLease>();
extern template const PartType& part_type<LeadershipTransfer>();
extern template const PartType& part_type<Stickiness>();
extern template const PartType& part_type<PreVote>();
extern template const PartType& part_type<ParallelWrite>();
extern template const PartType& part_type<CheckQuorum>();
extern template const PartType& part_type<FlowControl>();
extern template const PartType& part_type<UncommittedLimit>();
extern template const PartType& part_type<KnownVoters>();
/// @endcond

}  // namespace raft
