#pragma once
/// @file
/// Timers and non-blocking TCP sockets on an event loop, without Asio's headers.
///
/// Use these classes on the loop's thread, or while the loop is not running. Callbacks run on that
/// thread, never from within the call that registered them and never after the object is destroyed.
/// A callback may destroy its own object.

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/transport/event_loop.h"
#include "raft/transport/resolver.h"

namespace raft::net {

class Timer {
 public:
  explicit Timer(EventLoop& loop);
  ~Timer();
  Timer(const Timer&) = delete;
  Timer& operator=(const Timer&) = delete;

  /// Calls `expired` once after `delay`, and cancels the previous callback.
  void start(std::chrono::steady_clock::duration delay, std::function<void()> expired);
  void cancel();

 private:
  struct Impl;
  std::shared_ptr<Impl> impl_;
};

class Socket {
 public:
  explicit Socket(EventLoop& loop);
  /// Closes the connection.
  ~Socket();
  Socket(const Socket&) = delete;
  Socket& operator=(const Socket&) = delete;

  /// Connects to an IP address. `done` receives an error message on failure.
  void connect(const Address& address, std::function<void(std::optional<std::string>)> done);
  /// Calls `on_data` for each chunk that arrives, and `on_end` with the reason why the stream
  /// ended.
  void read(std::function<void(std::string_view)> on_data, std::function<void(std::string)> on_end);
  /// Writes without blocking and returns the number of bytes taken. A broken connection discards
  /// the bytes, and read() reports the error.
  std::size_t write(std::string_view bytes);
  /// Calls `ready` once when write() can take more.
  void when_writable(std::function<void()> ready);

  /// The other end's address, or an empty one if the connection is already gone.
  Address remote_address() const;
  int descriptor() const;

 private:
  friend class Listener;
  struct Impl;
  std::shared_ptr<Impl> impl_;
};

class Listener {
 public:
  /// Throws if the loop cannot get its file descriptors.
  Listener(EventLoop& loop, std::function<void(std::unique_ptr<Socket>)> on_accept);
  ~Listener();
  Listener(const Listener&) = delete;
  Listener& operator=(const Listener&) = delete;

  /// Listens on those of a name's IP addresses that belong to this machine. They all have the same
  /// port. Returns that port, which the system chooses if it is 0.
  std::expected<std::uint16_t, std::string> listen(const std::vector<Address>& ips);

 private:
  struct Port;

  EventLoop& loop_;
  std::function<void(std::unique_ptr<Socket>)> on_accept_;
  std::vector<std::shared_ptr<Port>> ports_;
};

}  // namespace raft::net
