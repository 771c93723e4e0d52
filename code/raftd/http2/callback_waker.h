#pragma once
/// @file
/// Keeps an idle member responsive with gRPC before 1.71.
///
/// There, the threads that read the sockets wait for an event for a second, and after a timeout
/// they sleep for 100 ms (CallbackAlternativeCQ in gRPC's src/cpp/common/completion_queue_cc.cc). A
/// call every half second keeps one of them from timing out.

#include <grpcpp/channel.h>

#include <memory>
#include <thread>

namespace raft::service {

/// Returns a thread that calls gRPC's health service, or none if this gRPC does not need it. Stop
/// the thread before the server shuts down.
/// @param channel  an in-process channel to the server
std::jthread start_callback_waker(std::shared_ptr<grpc::Channel> channel);

}  // namespace raft::service
