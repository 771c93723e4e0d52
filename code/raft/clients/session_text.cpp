#include "raft/clients/session_text.h"

#include <charconv>
#include <cstddef>
#include <system_error>

#include "raft/core/ensure.h"

namespace raft {
namespace {

constexpr std::string_view opened_words = "session ";
constexpr std::string_view limit_words = "open session (limit ";
constexpr std::string_view ended_words = "unknown: session ";

// The number with which the text begins, and which `end` follows; both are taken away.
std::optional<std::uint64_t> take_number(std::string_view& text, char end) {
  std::uint64_t number = 0;
  const char* const last = text.data() + text.size();
  const auto [stopped, problem] = std::from_chars(text.data(), last, number);
  if (problem != std::errc{} || stopped == last || *stopped != end) return std::nullopt;
  text.remove_prefix(static_cast<std::size_t>(stopped - text.data()) + 1);
  return number;
}

}  // namespace

std::string to_string(const SessionCommand& said) {
  return std::to_string(said.session) + "#" + std::to_string(said.number) + " " +
         std::string(said.command);
}

std::optional<SessionCommand> session_command_in(std::string_view text) {
  const auto session = take_number(text, '#');
  if (!session) return std::nullopt;
  const auto number = take_number(text, ' ');
  if (!number) return std::nullopt;
  return SessionCommand{*session, *number, text};
}

std::string open_session_with_limit(std::uint32_t limit) {
  ensure(limit >= 1, "a limit of at least one session");
  return std::string(limit_words) + std::to_string(limit) + ")";
}

std::optional<std::uint64_t> session_limit_in(std::string_view command) {
  if (!command.starts_with(limit_words)) return std::nullopt;
  command.remove_prefix(limit_words.size());
  const auto limit = take_number(command, ')');
  return command.empty() && limit != 0u ? limit : std::nullopt;
}

std::string opened(std::uint64_t session) {
  return std::string(opened_words) + std::to_string(session) + " is open";
}

std::optional<std::uint64_t> opened_in(std::string_view answer) {
  if (!answer.starts_with(opened_words)) return std::nullopt;
  answer.remove_prefix(opened_words.size());
  return take_number(answer, ' ');
}

std::string session_has_ended(std::uint64_t session) {
  return std::string(ended_words) + std::to_string(session) + " has ended";
}

bool says_session_has_ended(std::string_view answer) { return answer.starts_with(ended_words); }

std::string in_snapshot(const OpenSession& session) {
  const std::string text =
      to_string(SessionCommand{session.number, session.latest, session.answer});
  return " " + std::to_string(text.size()) + " " + text;
}

std::optional<OpenSession> take_session(std::string& snapshot) {
  if (!snapshot.starts_with(' ')) return std::nullopt;
  std::string_view rest = std::string_view(snapshot).substr(1);
  const auto size = take_number(rest, ' ');
  if (!size || rest.size() < *size) return std::nullopt;
  const auto said = session_command_in(rest.substr(0, *size));
  if (!said) return std::nullopt;
  OpenSession session{said->session, said->number, std::string(said->command)};
  snapshot.erase(0, snapshot.size() - rest.size() + *size);
  return session;
}

}  // namespace raft
