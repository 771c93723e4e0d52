#pragma once
/// @file
/// The frame: a node is the sum of its parts.
///
/// A part is a struct with some of Figure 2's state, actions `on(event, node)` and guards
/// `allows(question, node)`. The frame does two things. `tell` hands an event to every part that
/// hears it, in the order in which they are listed, which is the order of the chapters. `agreed`
/// asks every part that may object to a question and says yes if none does. A later part adds
/// state, actions and objections; it never changes an earlier one. A rule that is not listed does
/// not exist in the program, which is how the book can run Raft without it.
///
/// A node is a deterministic function of its inputs and a regular value: copy it and you have a
/// second server in the same state. It reads no clock, opens no file, starts no thread and logs
/// nothing.

#include <concepts>
#include <tuple>
#include <utility>
#include <variant>

#include "raft/core/digest.h"
#include "raft/core/ensure.h"
#include "raft/node/effects.h"
#include "raft/node/events.h"
#include "raft/node/gate.h"
#include "raft/node/in_one_piece.h"
#include "raft/node/input.h"
#include "raft/node/part.h"
#include "raft/node/part_checks.h"
#include "raft/node/setup.h"

namespace raft {

/// A server's protocol state. Not for use from two threads at once.
template <class... Parts>
class Node : public Parts... {
  static_assert((part_checks::well_placed<Parts, Parts...>() && ...),
                "a part is listed without, or before, a part that it builds on");

 public:
  using Spoken = part_checks::Spoken<Parts...>;  ///< all that the parts speak, as Messages<...>
  using Message = part_checks::MessageFor<Spoken>;
  using Effects = EffectsOf<Message>;

  /// Whether some part hears this event: whether it can happen to this node.
  template <class Event>
  static constexpr bool hears = (part_checks::hears<Parts, Event> || ...);

  /// Whether some part speaks this message: whether the node sends it, and listens to it.
  template <class M>
  static constexpr bool speaks = part_checks::among<M>(Spoken{});

  explicit Node(const Setup& setup) : Parts(setup)... {
    ensure(sound(setup), "a setup that a server can live with (node/setup.h)");
    static_assert((part_checks::checked<Parts, Spoken>() && ...));
  }

  /// The only way in. Handles one message, or one event that some part hears, to the end and writes
  /// what it asks of the world into `effects`, whose previous content is cleared.
  RAFT_IN_ONE_PIECE void step(const Message& message, Effects& effects);
  template <class Event>
  void step(const Event& event, Effects& effects) {
    happen(event, effects);
  }
  template <std::same_as<Propose> Asked>
  RAFT_IN_ONE_PIECE void step(const Asked& event, Effects& effects) {
    happen(event, effects);
  }
  /// The same for a variant of messages and events.
  template <class... Inputs>
  void step(const std::variant<Inputs...>& input, Effects& effects) {
    std::visit([&](const auto& one) { this->step_if_handled(one, effects); }, input);
  }

  /// Begins again with what the disk kept. To be called on a new node, before its first step. False
  /// if this server cannot have saved that: then the disk is damaged, and the node must not run.
  [[nodiscard]] bool restore(const Saved& saved, Effects& effects);

  /// Hands `event` to every part that hears it, in chapter order. What a part tells in turn is told
  /// to all before the next part hears `event`: so a later part may hear the effect before the
  /// cause, and whoever reacts to an event finds the node as it is after all that came of it so
  /// far.
  template <class Event>
  void tell(const Event& event) {
    tell_each(part_checks::Hearers<Event, Parts...>{}, event);
  }

  /// Whether no part objects to `question`.
  template <class Question>
  bool agreed(const Question& question) const {
    return all_allow(part_checks::Objectors<Question, Parts...>{}, question);
  }

  /// Sends `message` at the end of this step, after every part could write its share into it.
  /// False, and nothing is sent, if a part holds it back.
  template <class M>
  bool send(ServerId to, M message) {
    return depart(to, message);
  }
  /// The same. It is much work and is asked for in many places, so there is one copy of it.
  RAFT_IN_ONE_PIECE bool send(ServerId to, AppendEntries message) { return depart(to, message); }

  /// The effects of the step under way. Only for parts, and only during a step.
  Effects& effects() { return *outbox_.effects; }

  /// All parts' state, for fingerprints (core/digest.h).
  auto fields() const { return std::tie(static_cast<const Parts&>(*this)...); }
  friend bool operator==(const Node&, const Node&) = default;

 private:
  // Where this step's effects go. Empty between steps, so it is no part of the node's value.
  struct Outbox {
    Effects* effects = nullptr;
    friend bool operator==(Outbox, Outbox) { return true; }
  };

  template <class... Hearers, class Event>
  void tell_each(part_checks::Some<Hearers...>, const Event& event);
  template <class... Objectors, class Question>
  bool all_allow(part_checks::Some<Objectors...>, const Question& question) const;

  template <class M>
  bool depart(ServerId to, M& message);

  template <class Event>
  void step_if_handled(const Event& event, Effects& effects) {
    if constexpr (std::same_as<Event, Message> || hears<Event>) {
      step(event, effects);
    } else {
      effects.clear();
    }
  }
  template <class Event>
  void happen(const Event& event, Effects& effects);
  void begin(Effects& effects);
  template <class M>
  void receive(const Message& message, const M& body, Effects& effects);
  [[gnu::noinline]] void receive_any(const Message& message, Effects& effects);
  void end();

  Outbox outbox_;
};

template <class... Parts>
template <class... Hearers, class Event>
inline void Node<Parts...>::tell_each(part_checks::Some<Hearers...>, const Event& event) {
  if constexpr (std::same_as<Event, Saving>) {
    (Hearers::on(event, std::as_const(*this)), ...);
  } else {
    (Hearers::on(event, *this), ...);
  }
}

template <class... Parts>
template <class... Objectors, class Question>
inline bool Node<Parts...>::all_allow(part_checks::Some<Objectors...>,
                                      const Question& question) const {
  return (Objectors::allows(question, *this) && ...);
}

template <class... Parts>
template <class M>
bool Node<Parts...>::depart(ServerId to, M& message) {
  static_assert(speaks<M>, "no part of this node speaks this message");
  if (!agreed(Sending<M>{to, message})) return false;
  tell(Departing<M>{to, message});
  // Given every field, g++ does not fill the whole envelope with zeros first.
  effects().messages.emplace_back(this->me, to, this->term_and_vote.current_term,
                                  std::move(message), MemberId{}, MemberId{});
  return true;
}

// [step]
template <class... Parts>
template <class Event>
void Node<Parts...>::happen(const Event& event, Effects& effects) {
  static_assert(hears<Event>, "no part of this node hears this event");
  begin(effects);
  tell(event);
  end();
  if constexpr (std::same_as<Event, Propose> || std::same_as<Event, Reconfigure>) {
    if (!effects.answers.empty()) effects.answer = effects.answer_to(event.ticket);
  }
}

template <class... Parts>
void Node<Parts...>::begin(Effects& effects) {
  effects.clear();
  outbox_.effects = &effects;
}

template <class... Parts>
void Node<Parts...>::end() {
  tell(Settling{});
  tell(Saving{effects().save});
  outbox_.effects = nullptr;
}
// [step]-end

template <class... Parts>
void Node<Parts...>::step(const Message& message, Effects& effects) {
  begin(effects);
  if (!well_addressed(message, this->me)) {
    effects.message_refused = true;
  } else if (const auto* request = std::get_if<AppendEntries>(&message.body)) {
    receive(message, *request, effects);
  } else if (const auto* reply = std::get_if<AppendEntriesReply>(&message.body)) {
    receive(message, *reply, effects);
  } else {
    receive_any(message, effects);
  }
  end();
}

template <class... Parts>
void Node<Parts...>::receive_any(const Message& message, Effects& effects) {
  std::visit([&](const auto& body) { receive(message, body, effects); }, message.body);
}

template <class... Parts>
template <class M>
void Node<Parts...>::receive(const Message& message, const M& body, Effects& effects) {
  if constexpr (!speaks<M>) {
    effects.message_refused = true;
  } else {
    const Received<M> received{message.from, message.term, body};
    if (!well_formed(body, message.term) || !agreed(Plausible<M>{received})) {
      effects.message_refused = true;
    } else if (!agreed(Heed<M>{received})) {
      effects.message_ignored = true;
    } else {
      tell(received);
    }
  }
}

template <class... Parts>
bool Node<Parts...>::restore(const Saved& saved, Effects& effects) {
  begin(effects);
  const bool sound = well_formed(saved) && agreed(Sound{saved});
  if (sound) tell(Restored{saved});
  end();
  return sound;
}

}  // namespace raft
