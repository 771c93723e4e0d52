#pragma once
/// @file
/// A node whose list of parts is chosen at run time.
///
/// `Node<Parts...>` compiles the whole protocol again for each list of parts, and the simulator
/// needs hundreds of lists: one for each known bug and each set of disabled rules. With this class
/// each part is compiled once. It behaves exactly as node/node.h does, and
/// tests/sim/bugs/dynamic_node_test.cpp compares the two.

#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "analysis/invariants/observer.h"
#include "raft/availability/check_quorum.h"
#include "raft/availability/leadership_transfer.h"
#include "raft/clients/leader_lease.h"
#include "sim/simulation/cloned.h"
#include "sim/simulation/dynamic_part.h"

namespace raft {

/// The parts whose members other parts use. A pointer is null if the node lacks that part.
struct SharedParts {
  Observer* observer = nullptr;
  Election* election = nullptr;
  Replication* replication = nullptr;
  Membership* membership = nullptr;
  Compaction* compaction = nullptr;
  Reads* reads = nullptr;
  LeaderLease* lease = nullptr;
  LeadershipTransfer* transfer = nullptr;
  ParallelWrite* parallel_write = nullptr;
  /// Compaction::describe, or the function that a derived part hides it with.
  Snapshot (*describe)(const Compaction&, LogIndex, const DynamicNode&) = nullptr;
};

/// What a part sees as its `node` argument. A copy is a second server in the same state. Not
/// thread-safe.
class DynamicNode {
 public:
  /// @param types  at most 32, in chapter order; they must include Election
  DynamicNode(std::span<const PartType* const> types, const Setup& setup);
  DynamicNode(const DynamicNode& other);
  DynamicNode& operator=(const DynamicNode&) = delete;
  ~DynamicNode();

  /// As Node::step. An event that no part handles changes nothing.
  void step(const Input& input, Effects& effects);
  /// The same for an event that comes from the server.
  void step(const ServerEvent& event, Effects& effects);
  /// As Node::restore.
  [[nodiscard]] bool restore(const Saved& saved, Effects& effects);

  /// The parts in order.
  std::span<const Cloned<DynamicPart>> parts() const { return parts_; }
  /// Which of the shared parts this node has.
  const SharedParts& shared() const { return shared_; }

  /// @cond
  // The rest is what parts use of a Node, under the same names.

  template <class Event>
  void tell(const Event& event) {
    dispatch(dynamic::EventTypes::index<Event>, &event);
  }
  template <class Question>
  bool agreed(const Question& question) const {
    return all_allow(dynamic::QuestionTypes::index<Question>, &question);
  }
  template <class M>
  bool send(ServerId to, M message);
  Effects& effects() { return *effects_; }

  bool leads() const { return shared_.election->leads(); }
  std::optional<ServerId> known_leader() const { return shared_.election->known_leader(); }
  void win_if_enough(DynamicNode& node);
  void obey(ServerId leader, DynamicNode& node);
  void follow(std::optional<ServerId> leader, DynamicNode& node);

  void append(std::span<const Command> commands, EntryKind kind, DynamicNode& node);
  void send_new_entries(const Progress& follower, DynamicNode& node);
  bool commit_to(LogIndex index, DynamicNode& node);

  const Configuration& members() const { return configurations.back().members; }
  bool members_committed(const DynamicNode& node) const;
  void begin_with(const InForce& first, DynamicNode& node);
  void not_yet(ServerId server, const DynamicNode& node);
  void forget_before(LogIndex index);
  void adopt(DynamicNode& node);

  Snapshot describe(LogIndex last, const DynamicNode& node) const;
  void serve(DynamicNode& node);

 private:
  struct Routes;

  DynamicNode(std::shared_ptr<const Routes> routes, std::vector<Cloned<DynamicPart>> parts);

  void dispatch(std::size_t event_index, const void* event);
  bool all_allow(std::size_t question_index, const void* question) const;
  template <class Event>
  void handle(const Event& event, Effects& effects);
  void handle(const Message& message, Effects& effects);
  template <class M>
  void receive(const Message& message, const M& body);
  void begin(Effects& effects);
  void end();

  std::shared_ptr<const Routes> routes_;
  std::vector<Cloned<DynamicPart>> parts_;
  SharedParts shared_;
  Effects* effects_ = nullptr;  // set only during a step

 public:
  ServerId& me;
  ServerSet& voters;
  ServerSet& peers;
  TermAndVote& term_and_vote;
  Role& role;
  ElectionTimer& election_timer;
  HeartbeatTimer& heartbeat_timer;

  // If the node lacks the part that owns one of these, it refers to a placeholder. A part's
  // `builds_on` ensures that no part uses it then.
  Log& log;
  LogIndex& commit_index;
  LogIndex& last_applied;
  std::optional<Followers>& followers;
  std::vector<InForce>& configurations;
  const std::optional<Change>& change;
  const Snapshot& snapshot;
  const std::optional<Arriving>& arriving;
  const std::vector<WaitingRead>& waiting;
  const std::uint64_t& last_number;
  const std::uint64_t& verified_read;
  const bool& summoned;
  /// @endcond
};

/// @cond
// The only place where a part asks whether another part is present.
template <>
inline LogIndex CheckQuorum::on_disk(const DynamicNode& node) {
  const ParallelWrite* part = node.shared().parallel_write;
  return part ? part->written : node.log.last_index();
}
/// @endcond

}  // namespace raft
