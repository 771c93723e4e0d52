#pragma once
/// @file
/// Chapter 9: sessions as text, in commands, in answers and in snapshots. A person can read them in
/// a log.
///
///     open session     opens a session                 -> session 3 is open
///     3#7 add x 1      command 7 of session 3          -> what the first `3#7 add x 1` was
///     answered

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>

namespace raft {

/// A command, and who gave it which number.
struct SessionCommand {
  std::uint64_t session = 0;
  std::uint64_t number = 0;  ///< a session's commands are numbered from 1
  std::string_view command = {};
};

/// What the servers know of a session: how far it is.
struct OpenSession {
  std::uint64_t number = 0;
  std::uint64_t latest = 0;                                    ///< the number of its latest command
  std::string answer = "error: commands are numbered from 1";  ///< to that one

  auto fields() const { return std::tie(number, latest, answer); }
  friend bool operator==(const OpenSession&, const OpenSession&) = default;
};

inline constexpr std::string_view open_session = "open session";

/// The command that opens a session, and ends the least recently used one only if `limit` sessions
/// are already open. The limit is part of the command, so replaying a log always ends the same
/// sessions. All clients should use the same limit.
std::string open_session_with_limit(std::uint32_t limit = 1024);
/// The limit in such a command; none for any other text, or for a limit of 0.
std::optional<std::uint64_t> session_limit_in(std::string_view command);

/// E.g. "3#7 add x 1".
std::string to_string(const SessionCommand& said);
/// None, if this is a command of no session. The result points into `text`.
std::optional<SessionCommand> session_command_in(std::string_view text);

/// The answer to `open session`.
std::string opened(std::uint64_t session);
/// Which session was opened, if this is such an answer.
std::optional<std::uint64_t> opened_in(std::string_view answer);

/// The answer to a command of a session of which nothing is known any more. The command may have
/// been executed before the session ended, or not: its client cannot know.
std::string session_has_ended(std::uint64_t session);
/// Whether this is such an answer.
bool says_session_has_ended(std::string_view answer);

/// A session in a snapshot; the text begins with a blank, and says how long it is.
std::string in_snapshot(const OpenSession& session);
/// Takes a session from the front of `snapshot`, if one is there whole.
std::optional<OpenSession> take_session(std::string& snapshot);

}  // namespace raft
