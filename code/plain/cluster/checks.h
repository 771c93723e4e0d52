#pragma once
// Checks the lines that arrive. replica.h declares these functions, and includes this file last.

namespace plain {

// Returns an error message if the line can't be a request.
inline std::optional<std::string> check_line(const std::string& line) {
  for (const char c : line) {
    const bool is_control = static_cast<unsigned char>(c) < ' ';
    if (is_control) return "error: the line has a control character";
  }
  const bool blank = line.find_first_not_of(' ') == std::string::npos;
  if (blank || line.size() > 4096) return "error: send 1 to 4096 bytes";
  return std::nullopt;
}

// Returns an error message for a mistake that the store would accept, or would not explain. We
// check before proposing, because a command that is already in a log must keep its meaning.
inline std::optional<std::string> check_command(std::string_view command) {
  if (contains(command, "+=") || contains(command, "-=")) {
    return "error: there is no += or -=; use add x 1 or add x -1";
  }

  const bool is_book = command.starts_with("book ");
  const bool is_cas = command.starts_with("cas ");
  const std::size_t word_count = split(command).size();
  if ((is_book && word_count > 3) || (is_cas && word_count > 4)) {
    return "error: each key and each value must be one word, as in book 7B Ada_Lovelace";
  }

  // We leave cas alone, because "cas lock me nothing" is how a client releases a lock.
  const bool puts_nothing = command.ends_with("=nothing");
  const bool books_nothing = is_book && command.ends_with(" nothing");
  if (puts_nothing || books_nothing) {
    return "error: the value nothing stands for a missing key; use del, or another value";
  }
  return std::nullopt;
}

// Raft trusts its peers. These checks only keep a bad message from crashing the server.
inline bool Replica::is_valid(const Message& message) const {
  if (message.to != raft.id || message.from == raft.id) return false;
  if (message.term < raft.current_term) return true;  // Raft will reject or ignore it
  if (const auto* reply = std::get_if<AppendEntriesReply>(&message.body)) {
    return reply->match_index <= raft.last_index();
  }
  if (const auto* request = std::get_if<AppendEntries>(&message.body)) {
    return !conflicts_with_committed(*request);
  }
  return true;
}

inline bool Replica::conflicts_with_committed(const AppendEntries& request) const {
  Index index = request.prev_log_index;
  for (const Entry& entry : request.entries) {
    ++index;
    if (index > raft.commit_index) break;
    if (raft.log[index].term != entry.term) return true;
  }
  return false;
}

}  // namespace plain
