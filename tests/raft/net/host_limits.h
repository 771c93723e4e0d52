#pragma once
/// @file
/// Takes resources away from the test's process for a while, and forks it.

#include <gtest/gtest.h>
#include <pthread.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <csignal>
#include <cstddef>
#include <fstream>
#include <functional>

// The sanitizers abort if they lack descriptors or memory themselves.
#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__) || !defined(__GLIBC__)
#define RAFT_CAN_LIMIT_RESOURCES 0
#elif __has_feature(address_sanitizer) || __has_feature(thread_sanitizer)
#define RAFT_CAN_LIMIT_RESOURCES 0
#else
#define RAFT_CAN_LIMIT_RESOURCES 1
#endif

namespace raft::net::fixtures {

#if RAFT_CAN_LIMIT_RESOURCES

/// Lowers a limit of setrlimit() until it is destroyed.
class LoweredLimit {
 public:
  LoweredLimit(int resource, rlim_t value) : resource_(resource) {
    ::getrlimit(resource, &saved_);
    const rlimit lowered{.rlim_cur = value, .rlim_max = saved_.rlim_max};
    EXPECT_EQ(::setrlimit(resource, &lowered), 0);
  }
  ~LoweredLimit() { ::setrlimit(resource_, &saved_); }
  LoweredLimit(const LoweredLimit&) = delete;
  LoweredLimit& operator=(const LoweredLimit&) = delete;

 private:
  int resource_;
  rlimit saved_ = {};
};

/// No new descriptor is available, even if an old one is closed.
struct NoDescriptors : LoweredLimit {
  NoDescriptors() : LoweredLimit(RLIMIT_NOFILE, STDERR_FILENO + 1) {}
};

/// The address space can grow by only 16 MiB.
struct LittleMemory : LoweredLimit {
  LittleMemory() : LoweredLimit(RLIMIT_AS, address_space() + (rlim_t{16} << 20)) {}

  static rlim_t address_space() {
    rlim_t pages = 0;
    std::ifstream("/proc/self/statm") >> pages;
    return pages * static_cast<rlim_t>(::getpagesize());
  }
};

/// No thread can start, because its stack would not fit in the address space.
class NoThreads {
 public:
  NoThreads() {
    ::pthread_getattr_default_np(&attributes_);
    ::pthread_attr_getstacksize(&attributes_, &saved_);
    set_stack_size(std::size_t{1} << 60);
  }
  ~NoThreads() {
    set_stack_size(saved_);
    ::pthread_attr_destroy(&attributes_);
  }
  NoThreads(const NoThreads&) = delete;
  NoThreads& operator=(const NoThreads&) = delete;

 private:
  void set_stack_size(std::size_t bytes) {
    ::pthread_attr_setstacksize(&attributes_, bytes);
    EXPECT_EQ(::pthread_setattr_default_np(&attributes_), 0);
  }

  pthread_attr_t attributes_ = {};
  std::size_t saved_ = 0;
};

#endif

/// A forked child that keeps the descriptors that it has inherited, until this is destroyed.
class Worker {
 public:
  Worker() : child_(::fork()) {
    if (child_ != 0) return;
    ::alarm(120);  // in case the test crashes
    while (true) ::pause();
  }
  ~Worker() {
    if (child_ < 0) return;
    ::kill(child_, SIGKILL);
    ::waitpid(child_, nullptr, 0);
  }
  Worker(const Worker&) = delete;
  Worker& operator=(const Worker&) = delete;

 private:
  pid_t child_;
};

/// Whether a forked child gets through `work` without crashing or hanging.
inline bool runs_in_child(const std::function<void()>& work) {
  const pid_t child = ::fork();
  if (child == 0) {
    ::alarm(30);
    work();
    ::_exit(0);
  }
  int status = -1;
  return child > 0 && ::waitpid(child, &status, 0) == child && status == 0;
}

}  // namespace raft::net::fixtures
