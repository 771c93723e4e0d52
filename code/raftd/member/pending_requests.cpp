#include "raftd/member/pending_requests.h"

namespace raft::member {

PendingRequest& PendingRequests::add(Request request, RequestContext context, Callback callback) {
  PendingRequest& added = requests_.try_emplace(requests_.end(), ++last_id_)->second;
  added.id = last_id_;
  added.arrived_at = core_.ticks;
  added.deadline = core_.deadline_after(context.timeout);
  added.request = std::move(request);
  added.context = std::move(context);
  added.callback = std::move(callback);
  return added;
}

PendingRequest* PendingRequests::find(RequestId id) {
  const auto found = requests_.find(id);
  return found == requests_.end() ? nullptr : &found->second;
}

void PendingRequests::set_command(PendingRequest& request, Command command) {
  if (request.command.bytes().empty()) ++proposals_;
  command_bytes_ -= request.command.bytes().size();
  command_bytes_ += command.bytes().size();
  request.command = std::move(command);
}

void PendingRequests::complete(PendingRequest& request, std::expected<Result, store::Error> result,
                               std::string message) {
  if (Tracer* const tracer = core_.raft.tracer()) {
    tracer->request_finished(request.id, result.has_value());
  }
  Header header = core_.header();
  if (request.revision) header.revision = *request.revision;
  if (const auto* const response = result ? std::get_if<store::Response>(&*result) : nullptr) {
    header.revision = response->revision;
  }
  if (!request.command.bytes().empty()) {
    --proposals_;
    const bool failed = !result && (result.error() == store::Error::timeout ||
                                    result.error() == store::Error::too_many_requests);
    if (failed) ++failed_proposals_;
  }
  responses_.emplace_back(std::move(request.callback),
                          Response{header, std::move(result), std::move(message)});
  command_bytes_ -= request.command.bytes().size();
  const RequestId id = request.id;
  requests_.erase(id);
}

void PendingRequests::expire() {
  for_each([this](PendingRequest& request) {
    if (request.deadline <= core_.ticks) fail(request, store::Error::timeout);
  });
}

void PendingRequests::expire_by_clock() {
  const auto now = core_.now.monotonic;
  const auto timeout = core_.duration_of(core_.settings.request_timeout);
  for (; !arrivals_.empty() && now - arrivals_.front().first > timeout; arrivals_.pop_front()) {
    while (oldest() <= arrivals_.front().second) {
      fail(requests_.begin()->second, store::Error::timeout);
    }
  }
  if (!requests_.empty()) arrivals_.emplace_back(now, last_id_);
}

void PendingRequests::deliver() {
  for (auto& [callback, response] : std::exchange(responses_, {})) callback(std::move(response));
}

}  // namespace raft::member
