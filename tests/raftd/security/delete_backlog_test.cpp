// Authorization does not depend on how far a deferred delete has progressed.

#include <gtest/gtest.h>

#include "raftd/security/guarded.h"

namespace raft::security {
namespace {

TEST(DeferredDelete, DoesNotCountDeletedKeysAsAttachedToTheirLease) {
  Guarded guarded = Guarded::locked();
  guarded.add("app", {{.access = Access::write, .key = "mine"}});
  guarded.must("root", store::LeaseGrant{.id = 1});
  guarded.must("root", store::Put{.key = "secret", .lease = 1});
  const store::Put put{.key = "mine", .lease = 1};
  ASSERT_EQ(guarded.refusal("app", put), store::Error::permission_denied);

  ASSERT_TRUE(guarded.machine.execute(guarded.known("root"),
                                      store::DeleteRange{.key = "s", .range_end = "t"},
                                      {.max_inline_deletes = 0}));
  ASSERT_TRUE(guarded.machine.has_backlog());
  EXPECT_TRUE(guarded.machine.execute(guarded.known("app"), put, {}));
}

}  // namespace
}  // namespace raft::security
