#include "sim/simulation/dynamic_node.h"

#include <bit>
#include <concepts>
#include <utility>
#include <variant>

#include "raft/core/ensure.h"
#include "raft/node/gate.h"

namespace raft {

// For each event and question, one bit for each part that has a function for it.
struct DynamicNode::Routes {
  explicit Routes(std::span<const PartType* const> part_types)
      : types(part_types.begin(), part_types.end()) {
    ensure(types.size() <= 32, "at most 32 parts in a node");
    std::uint32_t bit = 1;
    for (const PartType* type : types) {
      for (std::size_t i = 0; i < handlers.size(); ++i) handlers[i] |= type->handlers[i] ? bit : 0;
      for (std::size_t i = 0; i < guards.size(); ++i) guards[i] |= type->guards[i] ? bit : 0;
      messages |= type->messages;
      bit <<= 1;
    }
  }

  std::vector<const PartType*> types;
  std::array<std::uint32_t, dynamic::EventTypes::size> handlers = {};
  std::array<std::uint32_t, dynamic::QuestionTypes::size> guards = {};
  std::uint32_t messages = 0;
};

namespace {

std::vector<Cloned<DynamicPart>> make_parts(std::span<const PartType* const> types,
                                            const Setup& setup) {
  std::vector<Cloned<DynamicPart>> parts;
  parts.reserve(types.size());
  for (const PartType* type : types) parts.emplace_back(type->make(setup));
  ensure(sound(setup), "a setup that a server can live with (node/setup.h)");
  return parts;
}

SharedParts find_shared(std::vector<Cloned<DynamicPart>>& parts) {
  SharedParts shared;
  for (Cloned<DynamicPart>& part : parts) part->share(shared);
  ensure(shared.election != nullptr, "a node with the part Election");
  return shared;
}

// A reference needs something to refer to. The placeholder is never written.
template <class Part>
Part& or_placeholder(Part* part) {
  static Part placeholder{Setup{}};
  return part ? *part : placeholder;
}

}  // namespace

DynamicNode::DynamicNode(std::span<const PartType* const> types, const Setup& setup)
    : DynamicNode(std::make_shared<const Routes>(types), make_parts(types, setup)) {}

DynamicNode::DynamicNode(const DynamicNode& other) : DynamicNode(other.routes_, other.parts_) {}

DynamicNode::DynamicNode(std::shared_ptr<const Routes> routes,
                         std::vector<Cloned<DynamicPart>> parts)
    : routes_(std::move(routes)),
      parts_(std::move(parts)),
      shared_(find_shared(parts_)),
      me(shared_.election->me),
      voters(shared_.election->voters),
      peers(shared_.election->peers),
      term_and_vote(shared_.election->term_and_vote),
      role(shared_.election->role),
      election_timer(shared_.election->election_timer),
      heartbeat_timer(shared_.election->heartbeat_timer),
      log(or_placeholder(shared_.replication).log),
      commit_index(or_placeholder(shared_.replication).commit_index),
      last_applied(or_placeholder(shared_.replication).last_applied),
      followers(or_placeholder(shared_.replication).followers),
      configurations(or_placeholder(shared_.membership).configurations),
      change(or_placeholder(shared_.membership).change),
      snapshot(or_placeholder(shared_.compaction).snapshot),
      arriving(or_placeholder(shared_.compaction).arriving),
      waiting(or_placeholder(shared_.reads).waiting),
      last_number(or_placeholder(shared_.reads).last_number),
      verified_read(or_placeholder(shared_.lease).verified_read),
      summoned(or_placeholder(shared_.transfer).summoned) {}

DynamicNode::~DynamicNode() = default;

// ---- dispatch

void DynamicNode::dispatch(std::size_t event_index, const void* event) {
  for (std::uint32_t rest = routes_->handlers[event_index]; rest != 0; rest &= rest - 1) {
    const auto part = static_cast<std::size_t>(std::countr_zero(rest));
    routes_->types[part]->handlers[event_index](*parts_[part], event, *this);
  }
}

bool DynamicNode::all_allow(std::size_t question_index, const void* question) const {
  for (std::uint32_t rest = routes_->guards[question_index]; rest != 0; rest &= rest - 1) {
    const auto part = static_cast<std::size_t>(std::countr_zero(rest));
    if (!routes_->types[part]->guards[question_index](*parts_[part], question, *this)) return false;
  }
  return true;
}

template <class M>
bool DynamicNode::send(ServerId to, M message) {
  if (!agreed(Sending<M>{to, message})) return false;
  tell(Departing<M>{to, message});
  effects().messages.push_back({me, to, term_and_vote.current_term, std::move(message)});
  return true;
}
template bool DynamicNode::send(ServerId, RequestVote);
template bool DynamicNode::send(ServerId, RequestVoteReply);
template bool DynamicNode::send(ServerId, AppendEntries);
template bool DynamicNode::send(ServerId, AppendEntriesReply);
template bool DynamicNode::send(ServerId, InstallSnapshot);
template bool DynamicNode::send(ServerId, InstallSnapshotReply);
template bool DynamicNode::send(ServerId, VerifyLeader);
template bool DynamicNode::send(ServerId, VerifyLeaderReply);
template bool DynamicNode::send(ServerId, ReadIndex);
template bool DynamicNode::send(ServerId, ReadIndexReply);
template bool DynamicNode::send(ServerId, RequestPreVote);
template bool DynamicNode::send(ServerId, RequestPreVoteReply);
template bool DynamicNode::send(ServerId, TimeoutNow);

// ---- steps

void DynamicNode::begin(Effects& effects) {
  effects.clear();
  effects_ = &effects;
}

void DynamicNode::end() {
  tell(Settling{});
  tell(Saving{effects().save});
  effects_ = nullptr;
}

template <class Event>
void DynamicNode::handle(const Event& event, Effects& effects) {
  if (routes_->handlers[dynamic::EventTypes::index<Event>] == 0) return effects.clear();
  begin(effects);
  tell(event);
  end();
  if constexpr (std::same_as<Event, Propose> || std::same_as<Event, Reconfigure>) {
    effects.answer = effects.answer_to(event.ticket);
  }
}

template <class M>
void DynamicNode::receive(const Message& message, const M& body) {
  const bool known = (routes_->messages >> dynamic::MessageTypes::index<M> & 1) != 0;
  const Received<M> received{message.from, message.term, body};
  if (!known || !well_formed(body, message.term) || !agreed(Plausible<M>{received})) {
    effects().message_refused = true;
  } else if (!agreed(Heed<M>{received})) {
    effects().message_ignored = true;
  } else {
    tell(received);
  }
}

void DynamicNode::handle(const Message& message, Effects& effects) {
  begin(effects);
  if (well_addressed(message, me)) {
    std::visit([&](const auto& body) { receive(message, body); }, message.body);
  } else {
    effects.message_refused = true;
  }
  end();
}

void DynamicNode::step(const Input& input, Effects& effects) {
  std::visit([&](const auto& one) { handle(one, effects); }, input);
}

void DynamicNode::step(const ServerEvent& event, Effects& effects) {
  std::visit([&](const auto& one) { handle(one, effects); }, event);
}

bool DynamicNode::restore(const Saved& saved, Effects& effects) {
  begin(effects);
  const bool valid = well_formed(saved) && agreed(Sound{saved});
  if (valid) tell(Restored{saved});
  end();
  return valid;
}

// ---- functions that one part calls on another

void DynamicNode::win_if_enough(DynamicNode& node) { shared_.election->win_if_enough(node); }

void DynamicNode::obey(ServerId leader, DynamicNode& node) { shared_.election->obey(leader, node); }

void DynamicNode::follow(std::optional<ServerId> leader, DynamicNode& node) {
  shared_.election->follow(leader, node);
}

void DynamicNode::append(std::span<const Command> commands, EntryKind kind, DynamicNode& node) {
  shared_.replication->append(commands, kind, node);
}

void DynamicNode::send_new_entries(const Progress& follower, DynamicNode& node) {
  shared_.replication->send_new_entries(follower, node);
}

bool DynamicNode::commit_to(LogIndex index, DynamicNode& node) {
  return shared_.replication->commit_to(index, node);
}

bool DynamicNode::members_committed(const DynamicNode& node) const {
  return shared_.membership->members_committed(node);
}

void DynamicNode::begin_with(const InForce& first, DynamicNode& node) {
  shared_.membership->begin_with(first, node);
}

void DynamicNode::not_yet(ServerId server, const DynamicNode& node) {
  shared_.membership->not_yet(server, node);
}

void DynamicNode::forget_before(LogIndex index) { shared_.membership->forget_before(index); }

void DynamicNode::adopt(DynamicNode& node) { shared_.membership->adopt(node); }

Snapshot DynamicNode::describe(LogIndex last, const DynamicNode& node) const {
  return shared_.describe(*shared_.compaction, last, node);
}

void DynamicNode::serve(DynamicNode& node) { shared_.reads->serve(node); }

}  // namespace raft
