#pragma once
/// @file
/// Tells the plain Raft's hosts which run, server and time they are being called for, so that they
/// can record their steps (plain_host/step_recorder.h).

#include "analysis/trace/event.h"

namespace raft {

/// Whether traces of the plain Raft include the code that ran. That slows a run down, so a program
/// sets this only if it will show the code. Set it before starting any run or thread.
inline bool record_steps = false;

/// Lives while the simulator calls one server. Scopes nest, and each thread has its own.
class StepScope {
 public:
  /// The call in progress.
  struct Context {
    Trace* trace;  ///< null outside a scope, and without `record_steps`
    ServerId server;
    VirtualTime now;
    bool recording;  ///< if false, the context serves only to report a crash
  };
  static inline thread_local constinit Context current{};

  StepScope(Trace& trace, ServerId server, VirtualTime now, bool recording) {
    if (!record_steps) return;
    outer_ = current;
    current = {&trace, server, now, recording};
  }
  StepScope(const StepScope&) = delete;
  StepScope& operator=(const StepScope&) = delete;
  ~StepScope() {
    if (record_steps) current = outer_;
  }

 private:
  Context outer_{};
};

}  // namespace raft
