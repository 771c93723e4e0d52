#pragma once
/// @file
/// The order in which a graceful stop ends the work of clients.

namespace raft::service {

class Backend;
class GrpcListener;
class HttpInterface;

/// Closes the client ports, lets the requests in flight finish, and ends all other calls with
/// UNAVAILABLE. Blocks for up to about five seconds. Destroy the listeners next, which sends
/// GOAWAY.
void drain_clients(Backend& backend, GrpcListener& listener, HttpInterface& http);

}  // namespace raft::service
