#include "raft/net/request_queue.h"

#include <utility>

namespace raft::net {

bool RequestQueue::push(Request request, Callback done, bool blocking) {
  std::unique_lock lock(mutex_);
  const Usage others = pending_ + queued_;
  const std::size_t size = request.bytes.size();
  std::optional<Error> error = closed_ ? closed_ : check_limits(others, request);
  if (error && (closed_ || blocking || others.count >= 2 * PendingRequests::max_count)) {
    lock.unlock();
    done(std::unexpected(*std::move(error)));
    return false;
  }
  if (error) {
    calls_.emplace_back(std::unexpected(*std::move(error)), std::move(done), blocking);
  } else {
    calls_.emplace_back(std::move(request), std::move(done), blocking);
    queued_.bytes += size;
  }
  return ++queued_.count == 1;
}

void RequestQueue::take(std::vector<Call>& calls) {
  const std::lock_guard lock(mutex_);
  calls.swap(calls_);
  pending_ = pending_ + std::exchange(queued_, {});
}

bool RequestQueue::empty() {
  const std::lock_guard lock(mutex_);
  return calls_.empty();
}

void RequestQueue::set_pending(Usage pending) {
  const std::lock_guard lock(mutex_);
  pending_ = pending;
}

void RequestQueue::close(const Error& error) {
  const std::lock_guard lock(mutex_);
  closed_ = error;
}

}  // namespace raft::net
