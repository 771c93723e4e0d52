#pragma once
/// @file
/// Holds what a part declares (node/part.h) against the functions that it has, while the node is
/// compiled. A rule must not vanish by a slip of the pen: an `allows` that is not const, a
/// misspelt event, an `on` that was left out of the list, a part in the wrong place end the
/// compilation with a sentence. Nothing of this is left in the program.

#include <concepts>
#include <cstddef>
#include <type_traits>

#include "raft/node/any_message.h"
#include "raft/node/part.h"

namespace raft::part_checks {

// ---- what is declared; a part that declares nothing has empty lists

template <class Part>
consteval auto events_of() {
  if constexpr (requires { typename Part::hears; })
    return typename Part::hears{};
  else
    return Events<>{};
}
template <class Part>
consteval auto questions_of() {
  if constexpr (requires { typename Part::objects_to; })
    return typename Part::objects_to{};
  else
    return Questions<>{};
}
template <class Part>
consteval auto messages_of() {
  if constexpr (requires { typename Part::speaks; })
    return typename Part::speaks{};
  else
    return Messages<>{};
}
template <class Part>
consteval auto earlier_of() {
  if constexpr (requires { typename Part::builds_on; })
    return typename Part::builds_on{};
  else
    return After<>{};
}

// ---- the messages of a node: those of all its parts, each once

template <class M, class... Ms>
inline constexpr bool one_of = (std::same_as<M, Ms> || ...);

template <class... Ms, class M>
consteval auto operator+(Messages<Ms...>, std::type_identity<M>) {
  if constexpr (one_of<M, Ms...>)
    return Messages<Ms...>{};
  else
    return Messages<Ms..., M>{};
}
template <class... Ms, class... More>
consteval auto operator+(Messages<Ms...> all, Messages<More...>) {
  return (all + ... + std::type_identity<More>{});
}

template <class... Parts>
using Spoken = decltype((Messages<>{} + ... + messages_of<Parts>()));

// The book's messages, and behind them those that only these parts speak.
template <class... Known, class... Ms>
auto wide_enough(const MessageOf<Known...>&, Messages<Ms...> spoken) {
  return []<class... All>(Messages<All...>) {
    return MessageOf<All...>{};
  }(Messages<Known...>{} + spoken);
}
template <class Spoken>
using MessageFor = decltype(wide_enough(Message{}, Spoken{}));

// ---- whether an event or a question is in a part's list

template <class Event, class Listed>
inline constexpr bool means = std::same_as<Event, Listed>;
template <template <class> class About, class M>
inline constexpr bool means<About<M>, Every<About>> = true;

template <class Event, template <class...> class List, class... Listed>
consteval bool among(List<Listed...>) {
  return (means<Event, Listed> || ...);
}
template <class Part, class Event>
inline constexpr bool hears = among<Event>(events_of<Part>());
template <class Part, class Question>
inline constexpr bool objects_to = among<Question>(questions_of<Part>());

// ---- whether the function is there

// A part takes any node, so what is found out about it once holds for every node that lists it.
struct AnyNode {};

template <class Part, class Event>
concept Reacts = requires(Part part, const Event& event, AnyNode& node) {
  part.on(event, node);
};
template <class Part, class Question>
concept Answers = requires(const Part& part, const Question& question, const AnyNode& node) {
  { part.allows(question, node) } -> std::same_as<bool>;
};

template <class Part, class Event>
constexpr bool check_event() {
  static_assert(Reacts<Part, Event>,
                "a part declares that it hears an event, and lacks a public "
                "`void on(const Event&, auto& node)` for it");
  return true;
}
template <class Part, class Question>
constexpr bool check_question() {
  static_assert(Answers<Part, Question>,
                "a part declares that it may object to a question, and lacks a public "
                "`bool allows(const Question&, const auto& node) const` for it");
  return true;
}

// ---- whom an event or a question concerns

template <class... Parts>
struct Some {};
template <class... Parts, class... More>
Some<Parts..., More...> operator|(Some<Parts...>, Some<More...>);

template <class Part, class Event>
struct IfItHears : std::conditional<hears<Part, Event>, Some<Part>, Some<>> {
  static_assert(hears<Part, Event> || !Reacts<Part, Event>,
                "a part has an `on` for an event that it does not declare among what it hears");
};
template <class Part, class Question>
struct IfItObjects : std::conditional<objects_to<Part, Question>, Some<Part>, Some<>> {
  static_assert(objects_to<Part, Question> || !Answers<Part, Question>,
                "a part has an `allows` for a question that it does not declare");
};

template <class Event, class... Parts>
using Hearers = decltype((Some<>{} | ... | typename IfItHears<Parts, Event>::type{}));
template <class Question, class... Parts>
using Objectors = decltype((Some<>{} | ... | typename IfItObjects<Parts, Question>::type{}));

// ---- all of it, for one part of a node

// What stands in a list: itself, or the same about every message.
template <class Listed>
struct Meant {
  template <class Check, class... Ms>
  static constexpr bool each(Check check, Messages<Ms...>) {
    return check.template operator()<Listed>();
  }
};
template <template <class> class About>
struct Meant<Every<About>> {
  template <class Check, class... Ms>
  static constexpr bool each(Check check, Messages<Ms...>) {
    return (check.template operator()<About<Ms>>() && ...);
  }
};

template <class Part, class Spoken, class... Es, class... Qs>
constexpr bool checked(Events<Es...>, Questions<Qs...>) {
  [[maybe_unused]] const auto event = []<class Event>() { return check_event<Part, Event>(); };
  [[maybe_unused]] const auto question = []<class Question>() {
    return check_question<Part, Question>();
  };
  return (Meant<Es>::each(event, Spoken{}) && ...) && (Meant<Qs>::each(question, Spoken{}) && ...);
}

/// True; ends the compilation with a sentence if `Part` declares what it does not have.
template <class Part, class Spoken>
constexpr bool checked() {
  return checked<Part, Spoken>(events_of<Part>(), questions_of<Part>());
}

// ---- the order of the parts

template <class Part, class... Parts>
consteval std::size_t place_of() {
  std::size_t place = 0;
  const bool listed = ((std::derived_from<Parts, Part> || (++place, false)) || ...);
  return listed ? place : sizeof...(Parts);
}

template <class... Parts, class Earlier>
consteval bool before(std::size_t here, std::type_identity<Earlier>) {
  return place_of<Earlier, Parts...>() < here;
}
template <class... Parts, class Earlier>
consteval bool before(std::size_t here, std::type_identity<IfListed<Earlier>>) {
  const std::size_t place = place_of<Earlier, Parts...>();
  return place < here || place == sizeof...(Parts);
}

template <class... Parts, class... Earlier>
consteval bool all_before([[maybe_unused]] std::size_t here, After<Earlier...>) {
  return (before<Parts...>(here, std::type_identity<Earlier>{}) && ...);
}

/// Whether `Part` stands in the list `Parts` after all that it builds on.
template <class Part, class... Parts>
consteval bool well_placed() {
  return all_before<Parts...>(place_of<Part, Parts...>(), earlier_of<Part>());
}

}  // namespace raft::part_checks
