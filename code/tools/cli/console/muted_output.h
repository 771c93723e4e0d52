#pragma once
/// @file
/// Hides a reader's debug prints while a failing run is repeated in order to shrink it.

#include <fcntl.h>
#include <unistd.h>

#include <cstdio>

namespace raft {

/// Discards what any thread writes to `stream`, for as long as this object lives.
class MutedOutput {
 public:
  explicit MutedOutput(std::FILE* stream) : stream_(stream), original_(::dup(fileno(stream))) {
    if (original_ >= 0) redirect(::open("/dev/null", O_WRONLY));
  }
  MutedOutput(const MutedOutput&) = delete;
  MutedOutput& operator=(const MutedOutput&) = delete;
  ~MutedOutput() { redirect(original_); }

 private:
  void redirect(int descriptor) {
    if (descriptor < 0) return;
    static_cast<void>(std::fflush(stream_));
    ::dup2(descriptor, fileno(stream_));
    ::close(descriptor);
  }

  std::FILE* stream_;
  int original_;
};

}  // namespace raft
