// The Watch service.

#include <rpc.grpc.pb.h>

#include <algorithm>
#include <cstddef>
#include <deque>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "raftd/rpc/backend.h"
#include "raftd/rpc/raw_message.h"
#include "raftd/rpc/response_encoder.h"
#include "raftd/rpc/services.h"
#include "raftd/rpc/stream_context.h"

namespace raft::service {
namespace {

using RawStream = grpc::ServerBidiReactor<grpc::ByteBuffer, grpc::ByteBuffer>;

store::WatchCreate watch_of(const etcdserverpb::WatchCreateRequest& request) {
  const auto filters = [&](etcdserverpb::WatchCreateRequest::FilterType type) {
    return std::ranges::find(request.filters(), type) != request.filters().end();
  };
  return {.key = request.key(),
          .range_end = request.range_end(),
          .start_revision = request.start_revision(),
          .no_put = filters(etcdserverpb::WatchCreateRequest::NOPUT),
          .no_delete = filters(etcdserverpb::WatchCreateRequest::NODELETE),
          .prev_kv = request.prev_kv(),
          .progress_notify = request.progress_notify(),
          .fragment = request.fragment(),
          .id = request.watch_id()};
}

// Reads one request at a time. Its state belongs to the loop's thread, except for the write queue.
class WatchStream final : public RawStream {
 public:
  WatchStream(Backend& backend, ClientCall& call)
      : backend_(backend), call_(call), context_(backend, call), self_(this) {
    on_loop([this](member::Member& member) {
      member::WatchSink sink{[this, &member](const member::Header& header, auto batch) {
        write(member, header, std::move(batch));
      }};
      sink.on_unavailable = [this](store::Error error) { end(resumable_status(error)); };
      // Without a leader the whole stream ends, and not a single watch.
      if (context_.take_require_leader()) {
        sink.on_leader_lost = [this] { end(status_of(store::Error::no_leader)); };
      }
      id_ = member.open_watch_stream(std::move(sink));
      if (call_.refused()) end(no_room_for_stream());
      on_stop_.emplace(backend_.streams_stop_token(),
                       [this] { end(status_of(store::Error::stopped)); });
      read_next(member);
    });
  }

 private:
  static constexpr std::size_t bytes_per_response = 200;  // besides its events
  static constexpr std::size_t small_batch_bytes = 4 << 10;
  static constexpr std::size_t quick_batch_bytes = 2 << 20;  // the time to encode it is negligible

  template <class Task>
  void on_loop(Task task) {
    backend_.runtime().post(std::move(task));
  }

  // A client that has stopped sending may still want events.
  void OnReadDone(bool ok) override {
    if (!ok) return;
    auto request = std::make_unique<etcdserverpb::WatchRequest>();
    if (!parse_message(incoming_, *request)) request.reset();
    const std::size_t bytes = incoming_.Length();
    call_.count_received(bytes);
    incoming_.Clear();
    on_loop([this, bytes, request = std::move(request),
             context = context_.next()](member::Member& member) mutable {
      request_bytes_ = copies_of_a_message * bytes;
      if (request == nullptr) end(malformed_message());
      if (reserve_memory(member)) perform(member, *request, std::move(context));
    });
  }

  void perform(member::Member& member, const etcdserverpb::WatchRequest& request,
               member::RequestContext context) {
    if (request.has_create_request()) {
      member.submit(member::CreateWatchRequest{id_, watch_of(request.create_request())},
                    std::move(context),
                    [self = self_, &member](const member::Response&) { self->read_next(member); });
      return;
    }
    if (request.has_cancel_request()) member.cancel_watch(id_, request.cancel_request().watch_id());
    if (request.has_progress_request()) member.request_watch_progress(id_);
    read_next(member);
  }

  // A client that does not read its replies is not read either.
  void read_next(const member::Member& member) {
    request_bytes_ = 0;
    paused_ = member.watch_stream_is_full(id_);
    if (!paused_ && !ended_) StartRead(&incoming_);
  }

  // A small batch for an idle stream is acknowledged at once. With many streams, waking the loop
  // after each write would cost as much as the writes.
  void write(member::Member& member, const member::Header& header,
             std::vector<store::WatchResponse> batch) {
    batch_bytes_ = batch.size() * bytes_per_response;
    for (const store::WatchResponse& response : batch) {
      for (const store::Event& event : response.events) batch_bytes_ += event.bytes();
    }
    if (!reserve_memory(member)) return;
    std::unique_lock lock(mutex_);
    for (store::WatchResponse& response : batch) queue_.emplace_back(header, std::move(response));
    const bool was_idle = !std::exchange(writing_, true);
    const bool acknowledge_now = was_idle && batch_bytes_ <= small_batch_bytes;
    report_drained_ = !acknowledge_now;
    lock.unlock();
    if (was_idle && batch_bytes_ > quick_batch_bytes) {
      backend_.encode_in_background([this] { write_next(); });
    } else if (was_idle) {
      backend_.writes().post([this] { write_next(); });
    }
    if (acknowledge_now) acknowledge(member);
  }

  void acknowledge(member::Member& member) {
    batch_bytes_ = 0;
    if (!reserve_memory(member)) return;
    member.acknowledge_watch(id_);
    if (paused_) read_next(member);
  }

  // On any thread, while `writing_` is set.
  void write_next() {
    std::unique_lock lock(mutex_);
    if (queue_.empty()) {
      writing_ = false;
      const auto status = final_status_;
      if (std::exchange(report_drained_, false) && !status) {
        on_loop([this](member::Member& member) { acknowledge(member); });
      }
      lock.unlock();
      if (status) call_.finish(*this, *status);
      return;
    }
    const auto [header, response] = std::move(queue_.front());
    queue_.pop_front();
    lock.unlock();
    outgoing_ = encode_response(header, response);
    call_.count_sent(outgoing_.Length());
    StartWrite(&outgoing_);
  }

  void OnWriteDone(bool ok) override {
    outgoing_.Clear();
    if (!ok) {
      on_loop([this](member::Member&) { end(grpc::Status::CANCELLED); });
      const std::lock_guard lock(mutex_);
      queue_.clear();
      report_drained_ = false;
    }
    write_next();
  }

  // Ends the stream if the connection may not have so much. Small changes skip the shared lock.
  bool reserve_memory(const member::Member& member) {
    if (ended_) return false;
    constexpr std::size_t unit = 4 << 10;
    const std::size_t bytes = member.watch_stream_bytes(id_) + request_bytes_ + batch_bytes_;
    if (std::exchange(held_, bytes / unit * unit) == bytes / unit * unit) return true;
    if (!call_.hold(held_)) end(no_room_for_stream());
    return !ended_;
  }

  void end(const grpc::Status& status) {
    if (std::exchange(ended_, true)) return;
    std::unique_lock lock(mutex_);
    final_status_ = status;
    if (writing_) return;
    lock.unlock();
    call_.finish(*this, status);
  }

  void OnCancel() override {
    on_loop([this](member::Member&) { end(grpc::Status::CANCELLED); });
  }

  void OnDone() override {
    on_loop([this](member::Member& member) {
      member.close_watch_stream(id_);
      self_.reset();
    });
  }

  Backend& backend_;
  ClientCall& call_;  // valid until the stream has ended
  StreamContext context_;
  std::shared_ptr<WatchStream> self_;  // a pending request may outlive the call
  store::StreamId id_ = 0;
  StopCallback on_stop_;

  grpc::ByteBuffer incoming_;
  std::size_t request_bytes_ = 0;
  bool paused_ = false;

  std::size_t batch_bytes_ = 0;  // not yet acknowledged
  std::size_t held_ = 0;
  bool ended_ = false;

  grpc::ByteBuffer outgoing_;  // belongs to the thread that writes
  std::mutex mutex_;           // guards the rest
  std::deque<std::pair<member::Header, store::WatchResponse>> queue_;
  bool writing_ = false;
  bool report_drained_ = false;
  std::optional<grpc::Status> final_status_;
};

class WatchService final
    : public etcdserverpb::Watch::WithRawCallbackMethod_Watch<etcdserverpb::Watch::Service> {
 public:
  explicit WatchService(Backend& backend) : backend_(backend) {}

 private:
  RawStream* Watch(CallContext* context) override {
    return new WatchStream(backend_, counted(context, nullptr));
  }

  Backend& backend_;
};

}  // namespace

std::unique_ptr<grpc::Service> make_watch_service(Backend& backend) {
  return std::make_unique<WatchService>(backend);
}

}  // namespace raft::service
