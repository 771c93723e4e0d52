#pragma once
/// @file
/// Name resolution.

#include <expected>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "raft/replica/address.h"
#include "raft/transport/event_loop.h"

namespace raft::net {

bool is_ip_address(const std::string& host);
/// Whether the host is an IP address that only this machine can reach.
bool is_loopback(const Address& address);

/// The distinct IP addresses of a name, at least one, or an error message.
using Resolved = std::expected<std::vector<Address>, std::string>;

/// Asks the system's resolver, which may block for seconds. Thread-safe.
Resolved resolve(const Address& address);

/// resolve() or a replacement. It runs on other threads, and a call can outlast the transport.
using Resolver = std::function<Resolved(const Address&)>;

/// A name lookup on a thread of its own, so that a slow name server delays neither the loop nor
/// other lookups. Create and destroy it on the loop's thread, or while the loop is not running.
class Lookup {
 public:
  /// Calls `done` later, on the loop's thread.
  Lookup(EventLoop& loop, const Resolver& resolver, const Address& address,
         std::function<void(Resolved)> done);
  /// Cancels the callback without waiting for the resolver.
  ~Lookup();
  Lookup(const Lookup&) = delete;
  Lookup& operator=(const Lookup&) = delete;

 private:
  struct State;
  std::shared_ptr<State> state_;
};

}  // namespace raft::net
