#pragma once
/// @file
/// Passwords, and what is kept of them: a hash by bcrypt, which is slow by design. Who has stolen
/// the hashes tries a few dozen passwords a second with each processor, and not a few billion.
///
/// It is slow here, too, so a thread of its own does it, one password after the other. That also
/// bounds how fast anybody can guess at this member, and no guessing keeps it from its work.

#include <condition_variable>
#include <deque>
#include <functional>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <utility>

#include "raftd/base/tasks.h"

namespace raft::service {

/// Whether bcrypt looks at all of it: it has 1 to 72 bytes, and no zero byte.
bool usable(const std::string& password);
/// @param cost  4 to 31; one more takes twice as long. 10: about 60 ms
/// @return none, if the password is not usable
std::optional<std::string> password_hash(const std::string& password, unsigned cost);
/// @param hash  may be anything. Where it is none, no password fits, and that takes as long
bool fits(const std::string& password, const std::string& hash);

/// For use from any thread.
class PasswordThread {
 public:
  /// The work for one call. The thread calls either `run` or `discard`, once.
  struct Job {
    std::function<bool()> abandoned;  ///< whether the client has given up; must not block
    Task run;
    Task discard;
  };

  explicit PasswordThread(unsigned cost);
  /// Ends when nobody waits any more.
  ~PasswordThread();

  unsigned cost() const { return cost_; }
  /// Queues the job. Returns false, without calling it, if the queue is full.
  [[nodiscard]] bool add(Job job);
  /// The same for work that is never abandoned.
  [[nodiscard]] bool add(Task task) { return add(Job{[] { return false; }, std::move(task), {}}); }

 private:
  void work();
  std::optional<Job> next_job();

  unsigned cost_;
  std::mutex mutex_;  // guards the next two
  std::deque<Job> waiting_;
  bool stopping_ = false;
  std::condition_variable changed_;
  std::thread thread_;
};

}  // namespace raft::service
