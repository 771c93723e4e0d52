#include "raftd/http/live_feed.h"

#include <cstddef>
#include <mutex>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "analysis/rendering/annotated.h"

namespace raft::service {
namespace {

// Some seconds of a member that is busy.
constexpr std::size_t most_bytes_unread = 4 << 20;

// The messages that have arrived were sent elsewhere. They come first, so that there are words for
// their arrival, and are left out again.
std::string lines_of(const std::vector<Recorded>& happened) {
  Trace trace;
  const auto add = [&](TraceEvent event) {
    event.sequence = trace.events.size() + 1;
    trace.events.push_back(std::move(event));
  };
  for (const Recorded& one : happened) {
    if (one.arrived) {
      add({.at = one.event.at, .server = one.arrived->message.from, .what = *one.arrived});
    }
  }
  const std::size_t from = trace.events.size();
  for (const Recorded& one : happened) add(one.event);
  return annotated(trace, {.from = from, .header = false});
}

std::string server_sent_events(std::string_view lines) {
  std::string events;
  for (std::size_t end = 0; (end = lines.find('\n')) != lines.npos; lines.remove_prefix(end + 1)) {
    events.append("data: ").append(lines.substr(0, end)).append("\n\n");
  }
  return events;
}

// What one client hears. It lives as long as the listener, or until what it said last is taken.
class Feed : public std::enable_shared_from_this<Feed> {
 public:
  explicit Feed(std::shared_ptr<HttpAnswer> answer) : answer_(std::move(answer)) {}

  bool say(const std::string& lines) {
    {
      const std::lock_guard lock(mutex_);
      if (gone_ || waiting_.size() + lines.size() > most_bytes_unread) return false;
      waiting_ += lines;
      if (std::exchange(busy_, true)) return true;
    }
    tell_next();
    return true;
  }

 private:
  void tell_next() {
    std::string next;
    {
      const std::lock_guard lock(mutex_);
      busy_ = !waiting_.empty() && !gone_;
      if (!busy_) return;
      std::swap(next, waiting_);
    }
    answer_->tell(std::move(next), [self = shared_from_this()](bool taken) {
      if (!taken) self->leave();
      self->tell_next();
    });
  }
  void leave() {
    const std::lock_guard lock(mutex_);
    gone_ = true;
  }

  std::shared_ptr<HttpAnswer> answer_;
  std::mutex mutex_;  // for what follows
  std::string waiting_;
  bool busy_ = false;  // something is on its way
  bool gone_ = false;
};

}  // namespace

Recorder::Listener live_feed(std::shared_ptr<HttpAnswer> answer) {
  answer->tell_events();
  const auto feed = std::make_shared<Feed>(std::move(answer));
  return [feed](const std::vector<Recorded>& happened) {
    return feed->say(server_sent_events(lines_of(happened)));
  };
}

}  // namespace raft::service
