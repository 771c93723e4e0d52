#pragma once
/// @file
/// One state machine type that can stand in for several of the mutants in bugs/sessions.h. A server
/// is a template on its state machine, so without it each of those bugs would compile a server.

#include <string>
#include <string_view>
#include <utility>

#include "sim/bugs/sessions.h"

namespace raft {

/// Has the state of a StageMachine, and the code of a mutant that is chosen at run time.
class SwitchableMachine : public StageMachine {
 public:
  using StageMachine::StageMachine;

  /// Makes `machine` behave as `Mutant`, which must have no data members of its own. A server only
  /// gives out its machine as const, and the choice is not part of the replicated state.
  template <WrongMachine Mutant>
  static void behave_as(const SwitchableMachine& machine) {
    static_assert(sizeof(Mutant) == sizeof(StageMachine));
    static constexpr Code code{apply_as<Mutant>, kept_by<Mutant>};
    machine.choice_.code = &code;
  }

  /// The mutant's `apply`. `behave_as` must have been called.
  std::string apply(std::string_view command) { return choice_.code->apply(*this, command); }
  /// The state that the mutant writes to a snapshot. `behave_as` must have been called.
  StageMachine kept() const { return choice_.code->kept(*this); }

 private:
  struct Code {
    std::string (*apply)(StageMachine&, std::string_view);
    StageMachine (*kept)(const StageMachine&);
  };

  // Installing a snapshot assigns a freshly restored machine, which must not undo the choice.
  struct Choice {
    const Code* code = nullptr;

    Choice() = default;
    Choice(const Choice&) = default;
    Choice& operator=(const Choice& other) {
      if (this != &other && other.code) code = other.code;
      return *this;
    }
  };

  template <class Mutant>
  static std::string apply_as(StageMachine& state, std::string_view command) {
    Mutant mutant;
    std::swap<StageMachine>(mutant, state);
    std::string result = mutant.apply(command);
    std::swap<StageMachine>(mutant, state);
    return result;
  }
  template <class Mutant>
  static StageMachine kept_by(const StageMachine& state) {
    if constexpr (requires(const Mutant& mutant) { mutant.kept(); }) {
      return Mutant(state.machine(), state.open()).kept();
    } else {
      return state;
    }
  }

  mutable Choice choice_;
};

}  // namespace raft
