#pragma once
// Raft, the state machine, and the clients that wait for results. No clock, socket or file.

#include "encoding.h"
#include "sessions.h"

namespace plain {

// Defined in checks.h. Each returns an error message if the input is bad.
inline std::optional<std::string> check_line(const std::string& line);
inline std::optional<std::string> check_command(std::string_view command);

// A response is a result, or starts with "error:" (the request is wrong), "rejected:" (it had no
// effect, so it is safe to send again) or "unknown:" (it may or may not take effect).
struct Replica {
  Server raft;
  Store store = {};
  Sessions sessions = {};
  Index snapshot_interval = 1000;  // in entries

  // For each entry that we proposed: the client that waits for its result, and the entry's term.
  std::map<Index, std::pair<ClientId, Term>> waiting = {};

  // The reads that wait for their rounds. Here a Line's text is not a request, but the key to read.
  std::map<Round, Line> reads = {};

  std::vector<Line> responses = {};  // for the driver to send

  void handle_line(ClientId client, const std::string& line) {
    if (line.starts_with("raft ")) {
      handle_message(client, line);
    } else if (const auto error = check_line(line)) {
      respond(client, *error);
    } else {
      const std::string request = join(split(line));  // drops stray spaces
      handle_request(client, request);
    }
  }

  // ---- Messages from other servers

  void handle_message(ClientId sender, const std::string& line) {
    const std::optional<Message> message = decode(line);
    if (message && is_valid(*message)) {
      raft.receive(*message);
    } else {
      respond(sender, "error: invalid Raft message");
    }
  }

  // Defined in checks.h. Raft trusts its peers, so these only keep a bad message from crashing us.
  bool is_valid(const Message& message) const;
  bool conflicts_with_committed(const AppendEntries& request) const;

  // ---- Requests from clients

  void handle_request(ClientId client, const std::string& request) {
    Reader in{request};
    read_tag(in);  // only skips the tag; Sessions reads it when the command is applied
    if (in.accept("status")) {
      respond(client, status());
    } else if (in.accept("get")) {
      read(client, in);
    } else if (const auto error = check_command(in.rest)) {
      respond(client, *error);
    } else {
      propose(client, request);
    }
  }

  void propose(ClientId client, const std::string& command) {
    const std::optional<Index> index = raft.propose(command);
    if (index) {
      waiting[*index] = {client, raft.current_term};
    } else {
      redirect(client);
    }
  }

  void read(ClientId client, Reader& in) {
    const std::string key(in.word());
    if (!in.is_complete()) {
      respond(client, "error: expected one key, as in get x");
    } else if (raft.role != Role::leader) {
      redirect(client);
    } else {
      const Round round = raft.start_read();
      reads[round] = Line{.client = client, .text = key};
    }
  }

  // ---- Applying committed entries

  // Call this after the persistent state is saved.
  void apply() {
    if (raft.last_applied < raft.log.start) restore_snapshot();
    while (const std::optional<Entry> entry = raft.next_to_apply()) {
      const std::string result = sessions.apply(store, entry->command, raft.last_applied);
      respond_to_entry(raft.last_applied, entry->term, result);
    }
    if (raft.last_applied - raft.log.start >= snapshot_interval) take_snapshot();
    respond_to_reads();
    if (raft.role != Role::leader) abandon_requests();
  }

  // Sends the result of an applied entry to the client that waits for its index, if there is one.
  void respond_to_entry(Index index, Term term, std::string result) {
    if (!waiting.contains(index)) return;
    const auto [client, proposed_term] = waiting.at(index);
    waiting.erase(index);
    if (term != proposed_term) result = "rejected: the leader changed";  // rule: check-entry-term
    respond(client, result);
  }

  // Call this after applying every committed entry. The oldest read is first.
  void respond_to_reads() {
    while (!reads.empty()) {
      const auto [round, request] = *reads.begin();
      if (!raft.can_read(round)) return;
      const std::string& key = request.text;
      respond(request.client, store.get(key));
      reads.erase(round);
    }
  }

  // The next leader may commit our entries or overwrite them, and we may never learn which.
  void abandon_requests() {
    for (const auto& [index, request] : waiting) {
      const auto [client, term] = request;
      respond(client, "unknown: leadership lost");
    }
    waiting.clear();

    // A read has no effect, so the client can safely send it again.
    for (const auto& [round, request] : reads) redirect(request.client);
    reads.clear();
  }

  // ---- Snapshots

  void take_snapshot() { raft.compact(sessions.snapshot() + store.snapshot()); }

  // After a restart, or after Raft has installed the leader's snapshot.
  void restore_snapshot() {
    Reader in{raft.log.snapshot};
    sessions.restore(in);
    store.restore(in);
    raft.last_applied = raft.log.start;
  }

  // ---- Responses

  void respond(ClientId client, const std::string& text) {
    responses.push_back({.client = client, .text = text});
  }

  void redirect(ClientId client) {
    if (raft.leader) {
      respond(client, "rejected: the leader is S" + std::to_string(*raft.leader));
    } else {
      respond(client, "rejected: no leader yet");
    }
  }

  // For example, "S2 follows S1 in term 5".
  std::string status() const {
    std::string text = "S" + std::to_string(raft.id) + " " + describe_role();
    text += " in term " + std::to_string(raft.current_term);
    return text;
  }

  std::string describe_role() const {
    if (raft.role == Role::leader) return "is the leader";
    if (raft.leader) return "follows S" + std::to_string(*raft.leader);
    return "has no leader";
  }
};

}  // namespace plain

// These definitions need the whole Replica, so they come last.
#include "checks.h"
