// Thousands of drawn requests, answered by the store and by its naive twin. In between the store is
// put into a snapshot and taken out again, and clients watch, fall behind and come back.

#include <gtest/gtest.h>

#include <string>

#include "raftd/store/client.h"
#include "raftd/store/drawing.h"
#include "raftd/store/store_image.h"
#include "raftd/store/twin.h"
#include "raftd/store/watches.h"

namespace raft::store {
namespace {

// A client that watches, and knows what it is to hear next: the changes from `next` on.
struct Listener {
  WatchCreate wanted = {};
  Revision next = 0;
  std::size_t heard = 0;
  Revision compacted = 0;  // when the watch was created
};

bool concerns(const KeyValue& change, const WatchCreate& wanted) {
  return Twin::in(change.key, wanted.key, wanted.range_end) &&
         !(change.deleted() ? wanted.no_delete : wanted.no_put);
}

class Campaign {
 public:
  Campaign(std::uint64_t seed, bool buffers) : draw_(seed), buffers_(buffers) {}

  void run(int steps) {
    for (int i = 0; i < steps && !testing::Test::HasFailure(); ++i) step();
    for (StreamId stream = 0; stream < listeners_.size(); ++stream) listen(stream, true);
    EXPECT_GT(heard_, static_cast<std::size_t>(steps / 5)) << "the clients have heard something";
  }

 private:
  void step() {
    Request request = draw_.request(twin_.now());
    if (buffers_ && draw_.happens(5)) request = Compact{.revision = twin_.now() - draw_.up_to(2)};
    const Answer expected = twin_.execute(request);
    if (const auto* compact = std::get_if<Compact>(&request); compact && expected && buffers_) {
      watches_.before_compaction(client_.store, compact->revision);
    }
    ASSERT_EQ(client_.ask(request), expected);
    watches_.applied(client_.store);
    const Range range = draw_.range(twin_.now());
    ASSERT_EQ(client_.look(range), twin_.read(range));
    if (draw_.happens(2)) restore();
    const auto stream = static_cast<StreamId>(draw_.up_to(7));
    if (draw_.happens(10)) connect(stream);
    if (draw_.happens(50)) listen(stream, false);
  }

  void restore() {
    ImageOf<Store> image(client_.store);
    RestoringOf<Store> restoring;
    while (image.size() > 0) restoring.add(image.next(777));
    const std::optional<Store> restored = restoring.finish();
    ASSERT_TRUE(restored);
    ASSERT_EQ(*restored, client_.store);
    ASSERT_EQ(restored->hash(), client_.store.hash());
    client_.store = *restored;
  }

  void connect(StreamId stream) {
    watches_.close(stream);
    Listener& listener = listeners_[stream];
    listener = {.wanted = draw_.watch(twin_.now()), .compacted = twin_.compacted()};
    watches_.create(stream, listener.wanted, client_.store);
    const bool created = !watches_.next(stream, client_.store)->canceled;
    const Revision start = listener.wanted.start_revision;
    listener.next = !created ? 0 : start == 0 ? twin_.now() + 1 : start;
  }

  // Hears one response, or all that there are; then nothing must be missing.
  void listen(StreamId stream, bool all) {
    Listener& listener = listeners_[stream];
    if (listener.next == 0) return;
    while (const auto response = watches_.next(stream, client_.store)) {
      if (response->canceled) {
        ASSERT_LT(listener.next, oldest_for(listener));
        ASSERT_EQ(response->compact_revision, twin_.compacted());
        listener.next = 0;
        return;
      }
      ASSERT_EQ(text(response->events), text(expected(listener, response->revision)));
      listener.next = std::max(listener.next, response->revision + 1);
      heard_ += response->events.size();
      if (!all) return;
    }
    ASSERT_TRUE(expected(listener, twin_.now()).empty()) << "something was not told";
  }

  // With before_compaction(), compactions after a watch's creation do not affect it.
  Revision oldest_for(const Listener& listener) const {
    return buffers_ ? listener.compacted : twin_.compacted();
  }

  std::vector<Event> expected(const Listener& listener, Revision last) const {
    std::vector<Event> events;
    for (const KeyValue& change : twin_.changes()) {
      if (change.mod_revision < listener.next || change.mod_revision > last) continue;
      if (!concerns(change, listener.wanted)) continue;
      events.push_back({.kv = change});
      if (!listener.wanted.prev_kv || change.mod_revision - 1 < oldest_for(listener)) continue;
      const Twin::State& before = twin_.at(change.mod_revision - 1);
      if (before.contains(change.key)) events.back().prev_kv = before.at(change.key);
    }
    return events;
  }

  static std::string text(const std::vector<Event>& events) {
    const auto text = [](const KeyValue& kv) {
      return kv.key + "=" + kv.value + "@" + std::to_string(kv.mod_revision) + " ";
    };
    std::string all;
    for (const Event& event : events) {
      all += text(*event.kv) + (event.prev_kv ? "was " + text(**event.prev_kv) : "");
    }
    return all;
  }

  Drawing draw_;
  bool buffers_;
  Twin twin_;
  Client client_;
  Watches watches_{100};
  std::vector<Listener> listeners_ = std::vector<Listener>(8);
  std::size_t heard_ = 0;
};

TEST(TheStore, DoesWhatItsNaiveTwinDoes) {
  for (std::uint64_t seed = 1; seed <= 8 && !HasFailure(); ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    Campaign(seed, false).run(1'000);
  }
}

TEST(BeforeCompaction, LetsEveryWatchSurviveRandomCompactions) {
  for (std::uint64_t seed = 11; seed <= 14 && !HasFailure(); ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    Campaign(seed, true).run(1'000);
  }
}

}  // namespace
}  // namespace raft::store
