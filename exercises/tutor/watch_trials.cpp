#include "watch_trials.h"

#include <fmt/format.h>

#include <optional>
#include <set>
#include <utility>

#include "raftd/store/store.h"
#include "raftd/store/watches.h"
#include "sim/bugs/store.h"

using namespace raft::store;

namespace {

template <class AnyWatches>
class Display {
 public:
  Display() { watch(); }

  void live(const Day& day) {
    for (const Step step : day) {
      const auto [name, what_came] = perform(step);
      note(name, what_came);
    }
    while (const auto heard = hear()) note("(at end)", *heard);
  }

  /// The first revision that it has never heard of.
  std::optional<Revision> lost() const {
    for (Revision revision = 2; revision <= store_.revision(); ++revision) {
      if (!heard_.contains(revision)) return revision;
    }
    return std::nullopt;
  }
  const std::string& story() const { return story_; }

 private:
  std::pair<std::string, std::string> perform(Step step) {
    switch (step) {
      case Step::change:
        (void)store_.execute(Put{.key = "locker"});
        watches_.applied(store_);
        return {"change", fmt::format("the store advances to revision {}", store_.revision())};
      case Step::ask:
        watches_.request_progress(connection_);
        return {"ask", "the display requests a progress notification"};
      case Step::hear:
        return {"hear", hear().value_or("no message is waiting")};
      case Step::reconnect:
        watches_.close(connection_++);
        watch();
        return {"reconnect",
                fmt::format("the display resumes its watch from revision {}", told_ + 1)};
    }
    return {};
  }

  void watch() {
    watches_.create(connection_, {.key = "locker", .start_revision = told_ + 1}, store_);
    watches_.next(connection_, store_);  // that there is a watch now
  }

  std::optional<std::string> hear() {
    const auto response = watches_.next(connection_, store_);
    if (!response) return std::nullopt;
    told_ = response->revision;
    if (response->events.empty())
      return fmt::format("the display receives a progress notification for revision {}", told_);
    std::string changes;
    for (const Event& event : response->events) {
      heard_.insert(event.kv->mod_revision);
      changes += fmt::format("{}{}", changes.empty() ? "" : ", ", event.kv->mod_revision);
    }
    return fmt::format("the display receives the change at revision {}", changes);
  }

  void note(const std::string& name, const std::string& what_came) {
    story_ += fmt::format("  {:<10} {}\n", name, what_came);
  }

  Store store_;
  AnyWatches watches_;
  StreamId connection_ = 1;
  Revision told_ = 1;
  std::set<Revision> heard_;
  std::string story_;
};

template <class AnyWatches>
Display<AnyWatches> display_on(const Day& day) {
  Display<AnyWatches> display;
  display.live(day);
  return display;
}

}  // namespace

std::string lost_on(const Day& day) {
  const auto display = display_on<Watches>(day);
  if (!display.lost()) return "";
  return fmt::format("{}The display never received the change at revision {}.", display.story(),
                     *display.lost());
}

std::string escape_on(const Day& day) {
  const auto display = display_on<SaysAllTooEarly>(day);
  if (display.lost()) return "";
  return display.story() +
         "The display received every change, so these steps don't expose the bug.";
}
