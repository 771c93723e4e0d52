#include "raft/replica/reads.h"

#include <utility>
#include <variant>

namespace raft::net {

void Reads::add(RequestId id) {
  added_.push_back(id);
  ++waiting_;
}

void Reads::ask() {
  if (added_.empty()) return;
  const Ticket ticket{added_.front()};
  asked_.emplace(ticket.number, std::exchange(added_, {}));
  replica_.server.handle(Read{ReadPolicy::verified, ticket});
}

void Reads::answered(const Answered& answered) {
  const auto batch = asked_.extract(answered.ticket.number);
  if (batch.empty()) return;
  waiting_ -= batch.mapped().size();
  for (const RequestId id : batch.mapped()) {
    PendingRequest* const request = pending_.find_in_flight(id);
    if (request == nullptr) continue;
    if (std::holds_alternative<ReadAt>(answered.answer)) {
      request->state = PendingRequest::State::readable;
      readable_.push_back(id);
    } else {
      pending_.retry(id, "no leader");
    }
  }
}

// Nothing else removes the reads that time out behind a call that hangs.
void Reads::tick() {
  while (!readable_.empty() && find_readable(readable_.front()) == nullptr) readable_.pop_front();
}

// The queries are copies, because a request can time out while its query runs.
void Reads::take_queries(std::size_t count, std::vector<Query>& queries) {
  std::size_t bytes = 0;
  for (; !readable_.empty() && queries.size() < count && bytes < max_command_bytes;
       readable_.pop_front()) {
    const PendingRequest* const request = find_readable(readable_.front());
    if (request == nullptr) continue;
    queries.push_back({readable_.front(), request->request.bytes});
    bytes += request->request.bytes.size();
  }
}

void Reads::finish_queries(const std::vector<Query>& queries, std::vector<Result>& answers) {
  for (std::size_t i = 0; i < answers.size(); ++i) {
    const RequestId id = queries[i].id;
    if (find_readable(id) != nullptr) pending_.finish(id, std::move(answers[i]));
  }
  for (std::size_t i = queries.size(); i > answers.size(); --i) {
    readable_.push_front(queries[i - 1].id);
  }
}

PendingRequest* Reads::find_readable(RequestId id) {
  PendingRequest* const request = pending_.find(id);
  const bool is_readable = request != nullptr && request->state == PendingRequest::State::readable;
  return is_readable ? request : nullptr;
}

}  // namespace raft::net
