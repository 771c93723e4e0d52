#include "raftd/http2/callback_waker.h"

#include <grpcpp/generic/generic_stub.h>
#include <grpcpp/grpcpp.h>

#include <chrono>
#include <future>
#include <stop_token>
#include <utility>

#include "raftd/base/sleep.h"

namespace raft::service {
namespace {

#if GRPC_CPP_VERSION_MINOR < 71
constexpr bool callback_threads_sleep = true;
#else
constexpr bool callback_threads_sleep = false;
#endif

void call_health_service(grpc::GenericStub& stub) {
  grpc::ClientContext context;
  const grpc::Slice empty;
  const grpc::ByteBuffer request(&empty, 1);
  grpc::ByteBuffer response;
  const auto done = std::make_shared<std::promise<void>>();
  const std::future<void> finished = done->get_future();
  stub.UnaryCall(&context, "/grpc.health.v1.Health/Check", {}, &request, &response,
                 [done](const grpc::Status&) { done->set_value(); });
  finished.wait();
}

}  // namespace

std::jthread start_callback_waker(std::shared_ptr<grpc::Channel> channel) {
  if (!callback_threads_sleep) return {};
  return std::jthread([target = std::move(channel)](const std::stop_token& stop) {
    grpc::GenericStub stub(target);
    while (!stop.stop_requested()) {
      call_health_service(stub);
      sleep_unless_stopped(stop, std::chrono::milliseconds(500));
    }
  });
}

}  // namespace raft::service
