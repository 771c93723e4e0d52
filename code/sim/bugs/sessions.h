#pragma once
/// @file
/// Bugs of sessions. Each takes the place of the state machine of a whole server (paper section 8;
/// dissertation section 6.3).

#include <algorithm>
#include <chrono>
#include <concepts>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "analysis/trace/event.h"
#include "raft/clients/sessions.h"
#include "sim/simulation/driver.h"

namespace raft {

/// A command that comes again gets its first answer, and takes effect again.
struct ExecutesAgain : StageMachine {
  using StageMachine::StageMachine;

  std::string apply(std::string_view command) {
    const auto said = session_command_in(command);
    const auto is_latest = [&](const OpenSession& session) {
      return said && session.number == said->session && session.latest == said->number;
    };
    KeyValueStore table = machine();
    if (!std::ranges::any_of(open(), is_latest)) return StageMachine::apply(command);
    table.apply(said->command);
    static_cast<StageMachine&>(*this) = {std::move(table), open()};
    return StageMachine::apply(command);
  }
};

/// Only the latest command is known again: an older one that arrives late is taken for a new one.
struct ExecutesOldCommands : StageMachine {
  using StageMachine::StageMachine;

  std::string apply(std::string_view command) {
    const auto said = session_command_in(command);
    std::vector<OpenSession> sessions = open();
    for (OpenSession& session : sessions) {
      if (said && session.number == said->session && session.latest > said->number) {
        session.latest = 0;
      }
    }
    static_cast<StageMachine&>(*this) = {machine(), std::move(sessions)};
    return StageMachine::apply(command);
  }
};

/// The answer is kept under the next number: the next command is taken for one that comes again.
struct KeepsNextNumber : StageMachine {
  using StageMachine::StageMachine;

  std::string apply(std::string_view command) {
    const std::vector<OpenSession> before = open();
    const std::string answer = StageMachine::apply(command);
    std::vector<OpenSession> after = open();
    const bool executed =
        session_command_in(command) && !after.empty() && !std::ranges::count(before, after.back());
    if (executed) ++after.back().latest;
    static_cast<StageMachine&>(*this) = {machine(), std::move(after)};
    return answer;
  }
};

/// A command of a session that has ended opens it again, and is taken for a new one.
struct RevivesSessions : StageMachine {
  using StageMachine::StageMachine;

  std::string apply(std::string_view command) {
    const auto said = session_command_in(command);
    std::vector<OpenSession> sessions = open();
    if (said && !std::ranges::count(sessions, said->session, &OpenSession::number)) {
      if (!sessions.empty()) sessions.erase(sessions.begin());
      sessions.push_back({.number = said->session});
    }
    static_cast<StageMachine&>(*this) = {machine(), std::move(sessions)};
    return StageMachine::apply(command);
  }
};

/// A session ends when the server's own clock says that it was not used for long. Another server
/// executes the same entry at another time, and knows the session still.
struct EndsByClock : StageMachine {
  using StageMachine::StageMachine;

  void look_at_clock(VirtualTime now) const { now_ = now; }
  std::string apply(std::string_view command) {
    std::vector<OpenSession> sessions = open();
    std::erase_if(sessions, [&](const OpenSession& session) {
      return now_ - used_.try_emplace(session.number, now_).first->second > longest;
    });
    static_cast<StageMachine&>(*this) = {machine(), std::move(sessions)};
    const std::string answer = StageMachine::apply(command);
    if (!open().empty()) used_[open().back().number] = now_;
    return answer;
  }

 private:
  static constexpr VirtualTime longest = std::chrono::milliseconds(300);
  mutable VirtualTime now_{0};
  std::map<std::uint64_t, VirtualTime> used_;
};

/// A snapshot has the table in it, and no sessions.
struct SessionsNotKept : StageMachine {
  using StageMachine::StageMachine;
  StageMachine kept() const { return {machine(), {}}; }
};

/// A snapshot says how far each session is, and not what its latest command was answered.
struct AnswersNotKept : StageMachine {
  using StageMachine::StageMachine;
  StageMachine kept() const {
    std::vector<OpenSession> sessions = open();
    for (OpenSession& session : sessions) session.answer = "ok";
    return {machine(), std::move(sessions)};
  }
};

/// A snapshot has the sessions in the order of their numbers, not in that of their use: after it
/// another one ends than on the servers that go on without it.
struct UseNotKept : StageMachine {
  using StageMachine::StageMachine;
  StageMachine kept() const {
    std::vector<OpenSession> sessions = open();
    std::ranges::sort(sessions, {}, &OpenSession::number);
    return {machine(), std::move(sessions)};
  }
};

/// A state machine that stands in for the right one.
template <class Machine>
concept WrongMachine =
    std::derived_from<Machine, StageMachine> && !std::same_as<Machine, StageMachine>;

template <WrongMachine Machine>
class ImageOf<Machine> : public ImageOf<StageMachine> {
 public:
  explicit ImageOf(const Machine& machine) : ImageOf<StageMachine>(state_of(machine)) {}

 private:
  static StageMachine state_of(const Machine& machine) {
    if constexpr (requires { machine.kept(); }) return machine.kept();
    return machine;
  }
};

template <WrongMachine Machine>
class RestoringOf<Machine> : public RestoringOf<StageMachine> {
 public:
  std::optional<Machine> finish() const {
    auto state = RestoringOf<StageMachine>::finish();
    if (!state) return std::nullopt;
    return Machine(state->machine(), state->open());
  }
};

}  // namespace raft
