#pragma once
/// @file
/// Chapter 9: commands that take effect once, however often they arrive. A client that hears no
/// answer cannot know whether its command was lost or the answer, so it asks again; and what was
/// asked twice would be done twice. So each client opens a session and numbers its commands, and
/// the state machine remembers of each session the latest one and its answer. Paper section 8;
/// dissertation section 6.3.
///
/// All of this is state of the machine, and changes by commands in the log alone. So every server
/// knows the same sessions, whoever leads, and a snapshot has them in it.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "raft/clients/session_text.h"
#include "raft/core/state_image.h"
#include "raft/core/state_machine.h"

namespace raft {

/// A state machine with sessions around it; what belongs to none goes to `Machine` as it is.
///
/// A session has one command under way at a time, so one answer is enough. A client with several
/// would say with each command up to which number it has all answers, and the others would be kept.
///
/// Opening a session when the limit is reached ends the least recently used one. The limit comes
/// from the command (`open_session_with_limit`); for a bare `open session` it is `most`. Recency is
/// measured by position in the log, not by a clock: servers that ended different sessions would
/// answer the next command differently, and their states would diverge.
template <StateMachine Machine, std::size_t most = 8>
class Sessions {
 public:
  Sessions() = default;
  /// @param open  the open sessions; the one used last stands last
  Sessions(Machine machine, std::vector<OpenSession> open)
      : machine_(std::move(machine)), open_(std::move(open)) {}

  /// O(open sessions), and what the machine needs.
  std::string apply(std::string_view command) {
    if (command == open_session) return open_another(most);
    if (const auto limit = session_limit_in(command)) return open_another(*limit);
    if (const auto said = session_command_in(command)) return apply_once(*said);
    return machine_.apply(command);
  }
  /// A read takes no effect, so it needs no session.
  std::string get(std::string_view question) const requires ReadableMachine<Machine> {
    return machine_.get(question);
  }

  const Machine& machine() const { return machine_; }
  const std::vector<OpenSession>& open() const { return open_; }
  auto fields() const { return std::tie(machine_, open_); }
  friend bool operator==(const Sessions&, const Sessions&) = default;

 private:
  // [apply-once]
  std::string apply_once(const SessionCommand& said) {
    const auto session = std::ranges::find(open_, said.session, &OpenSession::number);
    if (session == open_.end()) return session_has_ended(said.session);
    std::rotate(session, session + 1, open_.end());
    OpenSession& used = open_.back();
    if (said.number < used.latest) return "error: a later command of this session was executed";
    if (said.number > used.latest) {
      used.answer = machine_.apply(said.command);
      used.latest = said.number;
    }
    return used.answer;
  }
  // [apply-once]-end

  // [open-another]
  // The session that was opened last is still open, or was ended by none but a later one.
  std::string open_another(std::uint64_t limit) {
    std::uint64_t number = 1;
    for (const OpenSession& session : open_) number = std::max(number, session.number + 1);
    if (open_.size() >= limit) open_.erase(open_.begin());
    open_.push_back({.number = number});
    return opened(number);
  }
  // [open-another]-end

  Machine machine_;
  std::vector<OpenSession> open_;
};

/// The sessions, in the order of their use, and then the machine's own image, which must not begin
/// with a blank. Without a session it is the machine's image and nothing else.
template <class Machine, std::size_t most>
class ImageOf<Sessions<Machine, most>> {
 public:
  explicit ImageOf(const Sessions<Machine, most>& sessions) : machine_(sessions.machine()) {
    for (const OpenSession& session : sessions.open()) open_ += in_snapshot(session);
  }

  std::uint64_t size() const { return open_.size() + machine_.size(); }
  std::string next(std::uint64_t at_most) {
    std::string bytes = open_.substr(0, at_most);
    open_.erase(0, bytes.size());
    return bytes + machine_.next(at_most - bytes.size());
  }

 private:
  std::string open_;
  ImageOf<Machine> machine_;
};

template <class Machine, std::size_t most>
class RestoringOf<Sessions<Machine, most>> {
 public:
  void add(std::string_view piece) {
    if (behind_sessions_) return machine_.add(piece);
    text_ += piece;
    while (auto session = take_session(text_)) open_.push_back(*std::move(session));
    behind_sessions_ = !text_.empty() && text_.front() != ' ';
    if (behind_sessions_) machine_.add(std::exchange(text_, {}));
  }
  std::optional<Sessions<Machine, most>> finish() const {
    auto machine = machine_.finish();
    if (!machine || !text_.empty()) return std::nullopt;
    return Sessions<Machine, most>(*std::move(machine), open_);
  }

 private:
  std::vector<OpenSession> open_;
  std::string text_;  // of a session that is not there whole
  bool behind_sessions_ = false;
  RestoringOf<Machine> machine_;
};

}  // namespace raft
