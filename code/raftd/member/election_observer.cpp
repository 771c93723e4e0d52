#include "raftd/member/election_observer.h"

#include <utility>
#include <variant>
#include <vector>

#include "raftd/member/queue.h"

namespace raft::member {

ElectionObserver::ElectionObserver(Member& member, std::string election, RequestContext context,
                                   Sink sink)
    : member_(member),
      election_(std::move(election)),
      context_(std::move(context)),
      sink_(std::move(sink)) {}

std::shared_ptr<ElectionObserver> ElectionObserver::start(Member& member, std::string election,
                                                          RequestContext context, Sink sink) {
  context.timeout.reset();
  std::shared_ptr<ElectionObserver> self(
      new ElectionObserver(member, std::move(election), std::move(context), std::move(sink)));
  self->restart();
  self->context_.require_leader = false;
  return self;
}

// After a compaction only the current leader can be reported. After a lost permission this fails.
void ElectionObserver::restart() {
  close_stream();
  changes_.clear();
  watch_canceled_ = false;
  read_leader(0);
}

// The watch keeps checking the client's permission, so reads of past revisions need not.
void ElectionObserver::read_leader(store::Revision revision) {
  const bool past = revision != 0;
  member_.submit(ReadRequest{first_in(election_, revision), /*serializable=*/past},
                 past ? RequestContext{Internal{}} : context_,
                 [self = shared_from_this(), revision](const Response& response) {
                   if (!self->stopped_) self->leader_read(revision, response);
                 });
}

void ElectionObserver::leader_read(store::Revision revision, const Response& response) {
  if (!response.result) {
    if (response.result.error() == store::Error::compacted) return restart();
    stop();
    return sink_.on_error(response.result.error());
  }
  Header header = response.header;
  if (revision == 0) {
    watch_start_ = header.revision + 1;
  } else {
    header.revision = revision;
  }
  const auto& body = std::get<store::Response>(*response.result).body;
  const auto& keys = std::get<store::RangeResponse>(body).kvs;
  const auto leader = keys.empty() ? std::nullopt : std::optional(keys.front());
  if (std::exchange(leader_, leader) == leader || !leader) return next();
  sink_.on_leader(header, **leader);
}

void ElectionObserver::next() {
  if (stopped_) return;
  if (watch_start_) return watch_from(*std::exchange(watch_start_, std::nullopt));
  while (!changes_.empty()) {
    const Shared<store::KeyValue> change = std::move(changes_.front());
    changes_.pop_front();
    // Changes behind the leader do not affect who leads.
    if (!leader_ || change->key == (*leader_)->key) return read_leader(change->mod_revision);
  }
  if (watch_canceled_) return restart();
  member_.acknowledge_watch(*stream_);
}

void ElectionObserver::watch_from(store::Revision revision) {
  const auto on_responses = [self = shared_from_this()](
                                const Header&, const std::vector<store::WatchResponse>& batch) {
    for (const store::WatchResponse& response : batch) {
      self->watch_canceled_ = self->watch_canceled_ || response.canceled;
      for (const store::Event& event : response.events) self->changes_.push_back(event.kv);
    }
    self->next();
  };
  WatchSink sink{on_responses};
  if (sink_.on_unavailable) {
    sink.on_unavailable = [self = shared_from_this()](store::Error error) {
      self->stop();
      self->sink_.on_unavailable(error);
    };
  }
  stream_ = member_.open_watch_stream(std::move(sink));
  const store::Range all = all_in(election_);
  const store::WatchCreate watch{all.key, all.range_end, revision};
  member_.submit(CreateWatchRequest{*stream_, watch}, context_, [](const Response&) {});
}

void ElectionObserver::stop() {
  stopped_ = true;
  close_stream();
}

void ElectionObserver::close_stream() {
  if (stream_) member_.close_watch_stream(*std::exchange(stream_, std::nullopt));
}

}  // namespace raft::member
