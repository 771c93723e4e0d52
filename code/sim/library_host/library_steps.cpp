#include "sim/library_host/library_steps.h"

#include <cstddef>
#include <string_view>
#include <vector>

#include "analysis/rendering/words.h"

namespace raft::library_steps {
namespace {

std::string set_text(ServerSet servers) {
  return servers.empty() ? "{}" : "{" + to_string(servers) + "}";
}

std::string position_text(LogPosition position) {
  return "index " + to_string(position.index) + ", term " + to_string(position.term);
}

std::string bytes_text(std::uint64_t part, std::uint64_t whole) {
  return std::to_string(part) + " of " + std::to_string(whole) + " bytes";
}

std::string policy_text(ReadPolicy policy) {
  if (policy == ReadPolicy::verified) return "verified";
  return policy == ReadPolicy::lease ? "lease" : "local";
}

// For example, "{S2: 4, S3: 2}". It leaves out a follower whose text is empty.
std::string map_text(std::span<const Progress> followers, std::string (*text_of)(const Progress&)) {
  std::string text = "{";
  for (const Progress& follower : followers) {
    const std::string value = text_of(follower);
    if (value.empty()) continue;
    text.append(text.size() > 1 ? ", " : "").append(to_string(follower.id));
    text.append(": ").append(value);
  }
  return text + "}";
}

std::string in_flight_text(const Progress& follower) {
  constexpr std::size_t max_listed = 4;
  const std::vector<LogIndex>& requests = follower.in_flight;
  if (requests.size() > max_listed) return std::to_string(requests.size()) + " requests";
  std::string text;
  for (const LogIndex last : requests)
    text.append(text.empty() ? "[" : " ").append(to_string(last));
  return text.empty() ? text : text + "]";
}

std::string transfer_text(const Progress& follower) {
  const std::optional<SnapshotTransfer>& transfer = follower.snapshot_transfer;
  if (!transfer) return "";
  return bytes_text(transfer->next, transfer->size) + " sent, " +
         std::to_string(transfer->acknowledged) + " acknowledged";
}

void add_fields(Values& fields, const RequestVote& request) {
  fields.add("last_log", request.last_log);
  fields.add("transfer", request.transfer);
}

void add_fields(Values& fields, const RequestPreVote& request) {
  fields.add("last_log", request.last_log);
  fields.add("poll", request.poll);
}

void add_fields(Values& fields, const RequestVoteReply& reply) {
  fields.add("vote_granted", reply.vote_granted);
}

void add_fields(Values& fields, const RequestPreVoteReply& reply) {
  fields.add("vote_granted", reply.vote_granted);
  fields.add("poll", reply.poll);
}

void add_fields(Values& fields, const AppendEntries& request) {
  fields.add("prev_log", request.prev_log);
  fields.add("entries", plain_host::terms_text(request.entries, request.prev_log.index.value + 1));
  fields.add("leader_commit", request.leader_commit);
}

void add_fields(Values& fields, const AppendEntriesReply& reply) {
  fields.add("success", reply.success);
  if (reply.success) return fields.add("match_index", reply.match_index);
  fields.add("prev_log_index", reply.prev_log_index);
  fields.add("conflict", reply.conflict);
}

void add_fields(Values& fields, const InstallSnapshot& chunk) {
  fields.add("snapshot", *chunk.snapshot);
  fields.add("offset", chunk.offset);
  fields.add("piece", std::to_string(chunk.piece->size()) + " bytes");
}

void add_fields(Values& fields, const InstallSnapshotReply& reply) {
  fields.add("last", reply.last);
  fields.add("kept", reply.kept);
}

void add_fields(Values& fields, const VerifyLeader& request) { fields.add("round", request.round); }

void add_fields(Values& fields, const VerifyLeaderReply& reply) {
  fields.add("round", reply.round);
}

void add_fields(Values& fields, const ReadIndex& request) { fields.add("batch", request.batch); }

void add_fields(Values& fields, const ReadIndexReply& reply) {
  fields.add("batch", reply.batch);
  fields.add("index", reply.index);
}

void add_fields(Values& /*fields*/, const TimeoutNow& /*request*/) {}

}  // namespace

void Values::add(const char* name, std::string text) { values.push_back({name, std::move(text)}); }
void Values::add(const char* name, std::uint64_t number) { add(name, std::to_string(number)); }
void Values::add(const char* name, LogIndex index) { add(name, index.value); }
void Values::add(const char* name, LogPosition position) { add(name, position_text(position)); }
void Values::add(const char* name, bool flag) { add(name, std::string(flag ? "true" : "false")); }
void Values::add(const char* name, ServerSet servers) { add(name, set_text(servers)); }

void Values::add(const char* name, const Snapshot& snapshot) {
  if (snapshot == Snapshot{}) return add(name, std::string("none"));
  add(name, position_text(snapshot.last) + ", " + std::to_string(snapshot.size) + " bytes");
}

void Values::add(const char* name, const IncomingSnapshot& incoming) {
  std::string text = bytes_text(incoming.received, incoming.snapshot.size);
  const std::size_t early = incoming.early_chunks.size();
  if (early > 0) text += ", early chunks: " + std::to_string(early);
  add(name, std::move(text));
}

void Values::add(const char* name, const PendingChange& change) {
  std::string text = "to " + members_text(change.next);
  for (const CatchUp& voter : change.new_voters) {
    text += ", " + to_string(voter.server) + " catches up to index " + to_string(voter.target);
  }
  add(name, std::move(text));
}

void Values::add(const char* name, std::span<const PendingRead> reads) {
  constexpr std::size_t max_listed = 3;
  if (reads.size() > max_listed) return add(name, std::to_string(reads.size()) + " reads");
  std::string text;
  for (const PendingRead& read : reads) {
    text.append(text.empty() ? "{origin " : ", {origin ").append(to_string(read.origin));
    text.append(", round ").append(std::to_string(read.round));
    text.append(read.index ? ", index " + to_string(*read.index) : "").append("}");
  }
  add(name, "[" + text + "]");
}

void Values::add_followers(std::span<const Progress> followers) {
  const auto add_map = [&](const char* name, std::string (*text_of)(const Progress&)) {
    add(name, map_text(followers, text_of));
  };
  ServerSet probing;
  for (const Progress& follower : followers) {
    if (follower.probing) probing.add(follower.id);
  }
  add_map("next_index", [](const Progress& one) { return to_string(one.next_index); });
  add_map("match_index", [](const Progress& one) { return to_string(one.match_index); });
  add("probing", probing);
  add_map("last_probe", [](const Progress& one) { return to_string(one.last_probe); });
  add_map("in_flight", in_flight_text);
  add_map("stalled_heartbeats",
          [](const Progress& one) { return std::to_string(one.stalled_heartbeats); });
  add_map("sent_commit", [](const Progress& one) { return to_string(one.sent_commit); });
  add_map("read_index", [](const Progress& one) { return to_string(one.read_index); });
  add_map("snapshot_transfer", transfer_text);
  add_map("pin", [](const Progress& one) {
    return one.pin ? "after index " + to_string(one.pin->after) : "";
  });
}

Values shared_variables(const View& view) {
  Values variables{plain_host::viewed_variables(view, plain_host::last_message_chapter)};
  const Log& log = *view.log;
  for (auto& [name, value] : variables.values) {
    const bool is_compacted = log.entries().empty() && log.start() > LogIndex{};
    if (name == std::string_view("log") && is_compacted) {
      value = "empty after " + position_text(log.last());
    }
  }
  return variables;
}

void begin(const Input& input) {
  RecordedStep& step = plain_host::begin_step();
  const auto* message = std::get_if<Message>(&input);
  if (message == nullptr) {
    plain_host::describe_input(step, input, plain_host::last_message_chapter);
    const auto* change = std::get_if<Reconfigure>(&input);
    if (change != nullptr && !change->learners.empty()) {
      step.fields.push_back({"learners", set_text(change->learners)});
    }
    return;
  }
  plain_host::describe_arrival(step, *message);
  Values fields;
  fields.add("term", message->term.value);
  std::visit([&](const auto& body) { add_fields(fields, body); }, message->body);
  step.fields = std::move(fields.values);
}

void begin(const ServerEvent& event) {
  RecordedStep& step = plain_host::begin_step();
  Values fields;
  if (const auto* read = std::get_if<Read>(&event)) {
    step.input = "receives a read";
    fields.add("policy", policy_text(read->policy));
  } else if (const auto* written = std::get_if<Written>(&event)) {
    step.input = "finishes writing to its disk";
    fields.add("last", written->last);
  } else if (const auto* taken = std::get_if<SnapshotTaken>(&event)) {
    step.input = "finishes writing a snapshot";
    fields.add("snapshot", taken->snapshot);
  } else {
    step.input = "finds that its snapshot is corrupt";
  }
  step.fields = std::move(fields.values);
}

void begin(const Saved& /*saved*/) { plain_host::begin_start(); }

void end(NamedValues variables, const Counters& before, const Effects& effects,
         const Occurrences& occurrences) {
  Values counters;
  for (const auto& [name, value] : before) counters.add(name, value);
  RecordedStep& step = plain_host::current_step();
  step.counters_before = std::move(counters.values);
  step.messages = effects.messages;
  step.saves = effects.save.needed();
  step.applies_up_to = effects.apply.up_to;
  plain_host::end_step(std::move(variables), {effects.messages.size(), occurrences.size()});
}

}  // namespace raft::library_steps
