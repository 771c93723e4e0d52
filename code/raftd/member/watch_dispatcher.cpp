#include "raftd/member/watch_dispatcher.h"

#include <fmt/format.h>

#include <utility>
#include <variant>

#include "raftd/member/authorization.h"

namespace raft::member {
namespace {

constexpr std::size_t max_queued_replies = 1000;  // per stream
constexpr std::size_t bytes_per_response = 200;   // besides its events

// etcd's clients match this text.
std::string cancel_reason(store::Error error) {
  const store::ErrorText described = store::describe(error);
  const char* code = "InvalidArgument";
  if (described.code == store::StatusCode::permission_denied) code = "PermissionDenied";
  if (described.code == store::StatusCode::unauthenticated) code = "Unauthenticated";
  if (described.code == store::StatusCode::unavailable) code = "Unavailable";
  return fmt::format("rpc error: code = {} desc = {}", code, described.text);
}

}  // namespace

store::StreamId WatchDispatcher::open(WatchSink sink) {
  streams_[++last_id_] = {.sink = std::make_shared<WatchSink>(std::move(sink)),
                          .predates_auth = !core_.users().enabled()};
  return last_id_;
}

void WatchDispatcher::create(store::StreamId id, store::WatchCreate watch,
                             const security::Caller& caller, const RequestContext& context) {
  const auto stream = streams_.find(id);
  if (stream == streams_.end()) return;
  stream->second.caller = caller;
  stream->second.credentials = context.credentials;
  stream->second.connection = context.connection;
  if (const auto reason = denial(stream->second, watch)) {
    watches_.refuse(id, *reason, core_.store());
  } else {
    watches_.create(id, std::move(watch), core_.store());
  }
  wake(id);
}

void WatchDispatcher::reject(store::StreamId id, store::Error error) {
  const auto stream = streams_.find(id);
  if (stream == streams_.end()) return;
  const std::shared_ptr<WatchSink> sink = stream->second.sink;
  const bool temporary = store::describe(error).code == store::StatusCode::unavailable;
  // rule: outage-ends-stream
  if (temporary && sink->on_unavailable) return sink->on_unavailable(error);
  if (error == store::Error::user_empty && stream->second.predates_auth) require_login(id, error);
  watches_.refuse(id, cancel_reason(error), core_.store());
  wake(id);
}

void WatchDispatcher::cancel(store::StreamId id, store::WatchId watch) {
  watches_.cancel(id, watch);
  wake(id);
}

void WatchDispatcher::request_progress(store::StreamId id) {
  if (!streams_.contains(id)) return;
  watches_.request_progress(id);
  wake(id);
}

void WatchDispatcher::acknowledge(store::StreamId id) {
  const auto stream = streams_.find(id);
  if (stream == streams_.end()) return;
  stream->second.busy = false;
  wake(id);
}

void WatchDispatcher::close(store::StreamId id) {
  watches_.close(id);
  streams_.erase(id);
}

bool WatchDispatcher::is_full(store::StreamId id) const {
  return watches_.waiting(id) >= max_queued_replies;
}

void WatchDispatcher::wake(store::StreamId id) {
  const auto found = streams_.find(id);
  if (found == streams_.end() || found->second.busy) return;
  if (!std::exchange(found->second.queued, true)) ready_.push_back(id);
}

void WatchDispatcher::wake(const std::vector<store::StreamId>& ids) {
  for (const store::StreamId id : ids) wake(id);
}

// The store has already applied the later entries of this turn, which may revoke a permission.
void WatchDispatcher::before_compaction(const store::Store& before) {
  recheck_permissions();
  // rule: buffer-before-compaction
  wake(watches_.before_compaction(before));
}

// While a large delete is unfinished, the history lacks some of its events.
void WatchDispatcher::update() {
  // rule: recheck-watches
  recheck_permissions();
  if (!core_.store().has_backlog()) wake(watches_.applied(core_.store()));
}

void WatchDispatcher::tick(bool leader_lost) {
  if (core_.ticks % core_.settings.progress_interval == 0) wake(watches_.notify_progress());
  if (!leader_lost) return;
  for (auto& [id, stream] : streams_) {
    if (stream.sink->on_leader_lost && !std::exchange(stream.told_leader_lost, true)) {
      leaderless_.push_back(id);
    }
  }
}

// In a watch, an empty key means the first key.
std::optional<std::string> WatchDispatcher::denial(const Stream& stream,
                                                   const store::WatchCreate& watch) const {
  if (is_anonymous_remote_client(stream.connection, core_.users())) {
    return cancel_reason(store::Error::anonymous_remote_client);
  }
  const std::string first = watch.key.empty() ? std::string(1, '\0') : watch.key;
  const auto error =
      core_.users().objection_to(stream.caller, security::Access::read, {first, watch.range_end});
  return error ? std::optional(cancel_reason(*error)) : std::nullopt;
}

// A caller whose login is no longer valid keeps its old revision, and so is denied.
void WatchDispatcher::refresh_caller(Stream& stream) const {
  // A watch outlives a simple token, but not its user's password.
  if (auto* const known = std::get_if<security::Recognised>(&stream.caller)) {
    if (auto current = core_.users().again(*known)) *known = *std::move(current);
  }
  if (std::holds_alternative<SimpleToken>(stream.credentials)) return;
  // A certificate does not depend on the password, and a JWT may be newer than this member's state.
  const auto caller = authenticate(stream.credentials, core_.users(), core_.now.unix_seconds);
  // rule: watch-keeps-credentials
  if (caller) stream.caller = *caller;
}

// A stream's credentials are fixed when it opens, so the client needs a new stream.
void WatchDispatcher::require_login(store::StreamId id, store::Error error) {
  Stream& stream = streams_.at(id);
  if (!stream.sink->on_unavailable || std::exchange(stream.needs_login, true)) return;
  logged_out_.emplace_back(id, error);
}

void WatchDispatcher::recheck_permissions() {
  const security::Users& users = core_.users();
  if (std::exchange(checked_revision_, users.revision()) == users.revision()) return;
  for (auto& [id, stream] : streams_) refresh_caller(stream);
  wake(watches_.end_where([&](store::StreamId id, const store::WatchCreate& watch) {
    const Stream& stream = streams_.at(id);
    auto error = users.objection_to(stream.caller);
    if (error == store::Error::auth_old_revision) error = store::Error::invalid_auth_token;
    // rule: new-login-ends-stream
    if (error && error != store::Error::permission_denied) require_login(id, *error);
    return denial(stream, watch);
  }));
}

void WatchDispatcher::deliver() {
  for (const store::StreamId id : std::exchange(leaderless_, {})) {
    const auto stream = streams_.find(id);
    if (stream != streams_.end()) std::shared_ptr(stream->second.sink)->on_leader_lost();
  }
  for (const auto& [id, error] : std::exchange(logged_out_, {})) {
    const auto stream = streams_.find(id);
    if (stream != streams_.end()) std::shared_ptr(stream->second.sink)->on_unavailable(error);
  }
  if (core_.store().has_backlog()) return;
  for (const store::StreamId id : std::exchange(ready_, {})) deliver(id);
}

void WatchDispatcher::deliver(store::StreamId id) {
  const auto found = streams_.find(id);
  if (found == streams_.end() || found->second.needs_login) return;
  Stream& stream = found->second;
  stream.queued = false;
  std::vector<store::WatchResponse> batch;
  for (std::size_t bytes = 0; bytes < core_.settings.max_watch_batch_bytes;) {
    auto response = watches_.next(id, core_.store());
    if (!response) break;
    bytes += bytes_per_response;
    for (const store::Event& event : response->events) bytes += event.bytes();
    batch.push_back(*std::move(response));
  }
  if (batch.empty()) return;
  stream.busy = true;
  std::shared_ptr(stream.sink)->on_responses(core_.header(), std::move(batch));
}

}  // namespace raft::member
