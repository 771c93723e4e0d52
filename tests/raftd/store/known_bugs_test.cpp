// The real bugs of code/sim/bugs/store.h, each on a course of events that the right store passes.

#include <gtest/gtest.h>

#include <string>

#include "sim/bugs/store.h"

namespace raft::store {
namespace {

// A client that notes what it hears, and up to where it has been told everything.
template <class AnyStore, class AnyWatches>
struct Display {
  AnyStore store = {};
  AnyWatches watches;
  StreamId connection = 1;
  Revision told_all = 1;
  std::string heard = {};  // as "a@2 -a@3"

  void change(const Request& request) {
    ASSERT_TRUE(store.execute(request));
    watches.applied(store);
  }
  void watch(Revision from) {
    watches.create(connection, {.key = "a", .start_revision = from}, store);
    watches.next(connection, store);  // that it was created
  }
  void hear_one() {
    const auto response = watches.next(connection, store);
    ASSERT_TRUE(response);
    if (response->canceled)
      heard += " forgotten before " + std::to_string(response->compact_revision);
    for (const Event& event : response->events) {
      heard += (heard.empty() ? "" : " ") + std::string(event.kv->deleted() ? "-" : "") +
               event.kv->key + "@" + std::to_string(event.kv->mod_revision);
    }
    told_all = response->revision;
  }
  void reconnect() {
    watches.close(connection++);
    watch(told_all + 1);
  }
};

template <class AnyWatches>
std::string heard_by_one_who_asks_and_is_cut_off() {
  Display<Store, AnyWatches> display;
  display.watch(2);
  display.change(Put{.key = "a", .value = "1"});
  display.watches.request_progress(display.connection);
  display.hear_one();
  display.reconnect();
  display.change(Put{.key = "a", .value = "2"});
  display.hear_one();
  return display.heard;
}

TEST(KnownBugs, WhoIsToldTooEarlyThatThisWasAllMissesAChange) {
  EXPECT_EQ(heard_by_one_who_asks_and_is_cut_off<Watches>(), "a@2 a@3");
  EXPECT_EQ(heard_by_one_who_asks_and_is_cut_off<SaysAllTooEarly>(), "a@3");
}

template <class AnyWatches>
std::string heard_by_one_who_is_slow() {
  Display<Store, AnyWatches> display;
  display.watch(2);
  for (const char* value : {"1", "2", "3"}) display.change(Put{.key = "a", .value = value});
  display.change(Compact{.revision = 4});
  display.hear_one();
  return display.heard;
}

TEST(KnownBugs, WhoIsTooSlowIsNotToldThatSomethingIsForgotten) {
  EXPECT_EQ(heard_by_one_who_is_slow<Watches>(), " forgotten before 4");
  EXPECT_EQ(heard_by_one_who_is_slow<SkipsForgotten>(), "a@4");
}

template <class AnyStore>
std::string heard_from_the_compaction_on() {
  Display<AnyStore, Watches> display;
  display.change(Put{.key = "a", .value = "1"});
  display.change(DeleteRange{.key = "a"});
  display.change(Put{.key = "a", .value = "2"});
  display.change(Compact{.revision = 3});
  display.watch(3);
  display.hear_one();
  return display.heard;
}

TEST(KnownBugs, ADeletionAtTheRevisionOfTheCompactionIsMissed) {
  EXPECT_EQ(heard_from_the_compaction_on<Store>(), "-a@3 a@4");
  EXPECT_EQ(heard_from_the_compaction_on<ForgetsDeletion>(), "a@4");
}

}  // namespace
}  // namespace raft::store
