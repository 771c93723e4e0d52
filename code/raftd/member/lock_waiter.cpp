#include "raftd/member/lock_waiter.h"

#include <algorithm>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace raft::member {

LockWaiter::LockWaiter(Member& member, Place place, RequestContext context, Done done)
    : member_(member),
      place_(std::move(place)),
      context_(std::move(context)),
      done_(std::move(done)) {}

std::shared_ptr<LockWaiter> LockWaiter::start(Member& member, Place place, RequestContext context,
                                              Done done) {
  // A step that is abandoned halfway could leave a key in the queue, so the client's deadline
  // takes effect through cancel().
  context.timeout.reset();
  std::shared_ptr<LockWaiter> self(
      new LockWaiter(member, std::move(place), std::move(context), std::move(done)));
  if (self->place_.lease != 0) {
    self->enqueue();
  } else {
    self->request(WriteRequest{store::LeaseGrant{.ttl = 60}}, self->context_,
                  [waiter = self.get()](const Header&, const store::Response& granted) {
                    waiter->place_.lease = std::get<store::LeaseGrantResponse>(granted.body).id;
                    waiter->enqueue();
                  });
  }
  self->context_.require_leader = false;
  return self;
}

void LockWaiter::request(Request request, RequestContext context, Step then) {
  member_.submit(std::move(request), std::move(context),
                 [self = shared_from_this(), then = std::move(then)](const Response& done) mutable {
                   if (!done.result) return self->leave(done.result.error());
                   then(done.header, std::get<store::Response>(*done.result));
                 });
}

void LockWaiter::enqueue() {
  request(WriteRequest{taking(place_)}, context_,
          [this](const Header&, const store::Response&) { check(); });
}

// Keys ahead of ours can only go away. Once none is left, the lock is ours until our key goes.
void LockWaiter::check() {
  const store::Txn both{
      .success = {{store::Range{.key = place_.key()}}, {predecessor_in(place_.queue, created_)}}};
  // The first read checks the client's permission. Its token may expire while it waits.
  const RequestContext context = created_ == 0 ? context_ : RequestContext{Internal{}};
  const auto decide = [this](const Header& header, const store::Response& response) {
    const auto& ranges = std::get<store::TxnResponse>(response.body).responses;
    const auto& mine = std::get<store::RangeResponse>(ranges[0].body).kvs;
    const auto& ahead = std::get<store::RangeResponse>(ranges[1].body).kvs;
    if (mine.empty()) return done_(LockResult{header, place_});
    const store::Revision created = mine.front()->create_revision;
    if (std::exchange(created_, created) != created) return check();
    if (canceled_) return leave(store::Error::canceled);
    if (ahead.empty()) return done_(LockResult{header, place_, created_});
    if (!may_wait_) return leave(store::Error::stopped);
    wait_for(ahead.front()->key, header.revision);
  };
  request(ReadRequest{both, /*serializable=*/true}, context, decide);
}

void LockWaiter::wait_for(const std::string& predecessor, store::Revision after) {
  const auto on_responses = [self = shared_from_this()](
                                const Header&, const std::vector<store::WatchResponse>& batch) {
    const auto is_news = [](const auto& one) { return one.canceled || !one.events.empty(); };
    if (std::ranges::none_of(batch, is_news)) {
      return self->member_.acknowledge_watch(*self->stream_);
    }
    self->stop_watching();
    self->check();
  };
  stream_ = member_.open_watch_stream({on_responses});
  for (const std::string& key : {predecessor, place_.key()}) {
    const store::WatchCreate deletion{.key = key, .start_revision = after + 1, .no_put = true};
    member_.submit(CreateWatchRequest{*stream_, deletion}, {Internal{}}, [](const Response&) {});
  }
}

void LockWaiter::stop_watching() {
  if (stream_) member_.close_watch_stream(*std::exchange(stream_, std::nullopt));
}

// Unless it is watching, a request is in flight, and check() will see the flag.
void LockWaiter::cancel() {
  canceled_ = true;
  if (stream_) leave(store::Error::canceled);
}

void LockWaiter::stop_waiting() {
  may_wait_ = false;
  if (stream_) leave(store::Error::stopped);
}

void LockWaiter::leave(store::Error error) {
  auto self = shared_from_this();
  stop_watching();
  if (created_ == 0) return done_(std::unexpected(error));
  const store::Txn remove = if_kept(place_.key(), created_, {store::DeleteRange{place_.key()}});
  member_.submit(WriteRequest{remove}, {Internal{}},
                 [self, error](const Response&) { self->done_(std::unexpected(error)); });
}

}  // namespace raft::member
