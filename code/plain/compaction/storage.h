#pragma once
// Keeps a server's persistent state in a write-ahead log, with one record for each save.

#include "encoding.h"
#include "wal.h"

namespace plain {
// A vote of 0 means that the server has not voted in this term.
inline std::string term_and_vote(const Server& raft) {
  const ServerId vote = raft.voted_for.value_or(0);
  return " term" + numbers({raft.current_term}) + " vote" + numbers({vote});
}

inline std::optional<ServerId> read_vote(Reader& in) {
  if (in.accept("0")) return std::nullopt;
  return read_id(in);
}

// Reads an index and an entry, which replaces whatever the log has from that index on.
inline void read_into_log(Reader& in, Log& log) {
  const Index index = in.number();
  const Entry entry = read_entry(in);
  if (index < log.start || index > log.size()) in.ok = false;
  if (!in.ok) return;
  log.resize(index);
  log.push_back(entry);
}

// The snapshot replaces the whole log. The entry at its index is the next item in the file.
inline Log read_compacted_log(Reader& in) {
  const Index start = in.number();
  const std::string snapshot = in.string();
  return Log{.start = start, .snapshot = snapshot, .entries = {}};
}

// Reads items such as "term 2", "vote 3" and "entry 5 2 3:x=1". A later item overrides an earlier.
inline PersistentState read_state(Reader& in) {
  PersistentState state;
  while (in.more()) {
    if (in.accept("term")) {
      state.current_term = in.number();
    } else if (in.accept("vote")) {
      state.voted_for = read_vote(in);
    } else if (in.accept("snapshot")) {
      state.log = read_compacted_log(in);
    } else if (in.accept("entry")) {
      read_into_log(in, state.log);
    } else {
      in.ok = false;
    }
  }
  // Every log starts with a configuration.
  if (state.log.entries.empty() || !state.log.entries[0].configuration) in.ok = false;
  return state;
}

struct Storage {
  Disk* disk;
  std::string name;
  Index saved_start = 0;  // the last index that the file's snapshot covers
  std::string saved_term_and_vote = {};
  std::vector<Term> saved_terms = {};  // of the entries in the file

  // Returns an error message if the server must not start.
  std::optional<std::string> load(Server& raft) const {
    const std::optional<std::string> file = disk->read(name);
    if (!file) return std::nullopt;  // a new server

    const auto [payloads, corrupt_line] = read_records(*file);
    Reader in{payloads};
    if (!in.accept("server")) return name + " is corrupt in line 1, or is from chapter 6";
    const std::size_t owner = in.number();
    if (owner != raft.id) return name + " belongs to another server; check the ID";
    if (corrupt_line) {
      return name + " is corrupt in line" + numbers({*corrupt_line}) + "; keep the server stopped";
    }
    const PersistentState state = read_state(in);
    if (!in.ok) return name + " is from a later chapter, or has lost a record";
    if (uses_sessions(state.log)) return name + " is from a later chapter; use another directory";
    raft.restore(state);
    return std::nullopt;
  }

  // The first save after a start or a snapshot writes a new file, without any torn record.
  void save(const Server& raft) {
    if (raft.log.start != saved_start) start_over(raft.log.start);
    const bool new_file = saved_terms.empty();
    const std::string changes = take_changes(raft);
    if (changes.empty()) return;
    if (new_file) {
      replace_file(*disk, name, make_record(header(raft) + changes));
    } else {
      append_record(*disk, changes.substr(1));  // each item starts with a space; drop the first
    }
  }

  // Forgets what the file contains, so that everything counts as a change.
  void start_over(Index start) {
    saved_start = start;
    saved_term_and_vote.clear();
    saved_terms.clear();
  }

  static std::string header(const Server& raft) {
    const std::string snapshot = numbers({raft.log.start}) + with_length(raft.log.snapshot);
    return "server" + numbers({raft.id}) + " snapshot" + snapshot;
  }

  // What has changed since the last call, with a space before each item.
  std::string take_changes(const Server& raft) {
    std::string changes;
    if (term_and_vote(raft) != saved_term_and_vote) {
      saved_term_and_vote = term_and_vote(raft);
      changes += saved_term_and_vote;
    }

    const std::vector<Entry>& entries = raft.log.entries;
    const std::size_t unchanged = count_unchanged(entries);
    saved_terms.resize(unchanged);
    for (std::size_t i = unchanged; i < entries.size(); ++i) {
      changes += " entry" + numbers({raft.log.start + i}) + encode(entries[i]);
      saved_terms.push_back(entries[i].term);
    }
    return changes;
  }

  // How many of the file's entries are still in the log. We search backward for one whose term
  // matches. By Log Matching, all the entries before it match too.
  std::size_t count_unchanged(const std::vector<Entry>& entries) const {
    std::size_t count = std::min(saved_terms.size(), entries.size());
    while (count > 0 && saved_terms[count - 1] != entries[count - 1].term) --count;
    return count;
  }
};
}  // namespace plain
