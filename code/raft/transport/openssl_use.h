#pragma once
/// @file
/// Keeps a replica's thread out of OpenSSL while the process exits.

#include <unistd.h>

#include <atomic>
#include <cstdlib>
#include <thread>

namespace raft::net {

// OpenSSL frees its global state when the process exits. A replica can still be running then, if it
// is a global variable or the program calls exit(). Its thread therefore holds an OpenSslUse around
// each use of OpenSSL, and does nothing if that is false.
class OpenSslUse {
 public:
  OpenSslUse() { ++users_; }
  ~OpenSslUse() { --users_; }
  OpenSslUse(const OpenSslUse&) = delete;
  OpenSslUse& operator=(const OpenSslUse&) = delete;

  explicit operator bool() const { return !exiting_; }

  // Call this after OpenSSL has registered its own exit handler, so that ours runs first.
  static void end_at_exit() {
    static const pid_t process = ::getpid();
    [[maybe_unused]] static const int registered = std::atexit([] {
      if (::getpid() != process) return;  // a forked child has no thread to wait for
      exiting_ = true;
      while (users_ > 0) std::this_thread::yield();
    });
  }

 private:
  static inline std::atomic<int> users_ = 0;
  static inline std::atomic<bool> exiting_ = false;
};

}  // namespace raft::net
