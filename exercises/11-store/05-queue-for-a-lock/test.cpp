#include "frame.h"
#include "store.h"

namespace plain {
namespace {

// Leases 1 to 4 exist. A has the lock under lease 1, and C and then B wait, under leases 3 and 2.
Store with_two_waiters() {
  Store store;
  for (int i = 0; i < 4; ++i) store.apply("grant 10");
  for (const char* command : {"queue 1 lock=A", "queue 3 lock=C", "queue 2 lock=B"}) {
    store.apply(command);
  }
  return store;
}

// Releases the lock until it stays free, and returns the holders, such as "A C B".
std::string holders(Store store) {
  std::vector<std::string> names;
  while (store.items.contains("lock") && names.size() < 9) {
    names.push_back(store.find("lock").value);
    store.apply("del lock");
  }
  return join(names);
}

TEST(AFreeLock, is_taken_at_once) {
  Store store;
  store.apply("grant 10");
  ASSERT_EQ(store.apply("queue 1 lock=A"), "ok at revision 1");
  store.apply("expire 1 0");
  ASSERT_EQ(store.get("lock"), "nothing at revision 0") << "The key belongs to lease 1.";
}

TEST(Waiters, get_the_lock_in_order) {
  Store store = with_two_waiters();
  store.apply("door=shut");
  ASSERT_EQ(store.apply("queue 2 door=B"), "queued");
  ASSERT_EQ(store.apply("queue 4 lock=D"), "queued");
  ASSERT_EQ(holders(store), "A C B D");
  ASSERT_EQ(store.apply("del door"), "ok at revision 3");
  ASSERT_EQ(store.get("door"), "B at revision 4");
}

TEST(AHandover, is_visible_to_watches) {
  Store store = with_two_waiters();
  store.apply("if lock 1 del lock");
  ASSERT_EQ(store.next_change("lock", 1).value_or("no event"), "lock deleted at revision 2");
  ASSERT_EQ(store.next_change("lock", 2).value_or("no event"), "lock=C at revision 3");
}

TEST(AnExpiredHolder, passes_the_lock_on) {
  Store store = with_two_waiters();
  store.apply("expire 1 0");
  ASSERT_EQ(store.get("lock"), "C at revision 3");
  store.apply("expire 3 0");
  ASSERT_EQ(store.get("lock"), "B at revision 5");
}

TEST(AnExpiredWaiter, never_gets_the_lock) {
  Store store = with_two_waiters();
  store.apply("expire 3 7");  // fails, because the count of renewals is wrong
  ASSERT_EQ(holders(store), "A C B");
  store.apply("expire 3 0");
  ASSERT_EQ(holders(store), "A B")
      << "C crashed while it waited. Its lease has ended, so nothing would ever release its lock.";

  store = with_two_waiters();
  store.apply("lease 3 lock=C");  // C takes the key while it is also in the queue
  store.apply("expire 3 0");
  ASSERT_EQ(holders(store), "B") << "The expiry of C's lease handed the lock back to C.";

  store = with_two_waiters();
  for (const char* command : {"door=shut", "queue 3 door=C", "expire 3 0", "del door"}) {
    store.apply(command);
  }
  ASSERT_TRUE(!store.items.contains("door") && holders(store) == "A B")
      << "C waited for two keys when its lease ended, and stayed in one of the queues.";
}

TEST(ARepeatedRequest, keeps_one_place) {
  Store store = with_two_waiters();
  store.apply("x=1");
  ASSERT_EQ(store.apply("queue 3 lock=C"), "queued");
  ASSERT_EQ(store.apply("queue 3 lock=other"), "queued");
  ASSERT_EQ(store.apply("queue 1 lock=A"), "ok at revision 1");
  ASSERT_EQ(holders(store), "A C B");
}

TEST(ABadRequest, joins_no_queue) {
  Store store = with_two_waiters();
  ASSERT_EQ(store.apply("queue 9 lock=E"), "no such lease");
  for (const char* command : {"queue", "queue lock=D", "queue 4 lock", "queue 4 lock=D E",
                              "queue 4 lock=D:", "queue 4 lock:=D", "queue 9 lock=D:"}) {
    ASSERT_TRUE(store.apply(command).starts_with("error: "))
        << '"' << command << "\" should return an error.";
  }
  ASSERT_EQ(holders(store), "A C B");
}

TEST(ASnapshot, includes_the_queues) {
  const std::string snapshot = with_two_waiters().snapshot();
  Store behind;  // has a waiter that the snapshot doesn't
  for (const char* command : {"grant 10", "lock=Y", "queue 1 lock=Z"}) behind.apply(command);
  Reader in{snapshot};
  behind.restore(in);
  ASSERT_EQ(holders(behind), "A C B")
      << "A server that installs a snapshot must hand over the lock as the others do.";
}

}  // namespace
}  // namespace plain
