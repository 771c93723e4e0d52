// A guarded store in a snapshot, and out of it again.

#include "raftd/security/guarded_image.h"

#include <gtest/gtest.h>

#include "raftd/security/guarded.h"
#include "raftd/security/words.h"

namespace raft::security {
namespace {

static_assert(SnapshotableMachine<GuardedStore> && ReadableMachine<GuardedStore>);

Guarded in_use() {
  Guarded guarded = Guarded::locked();
  guarded.add("alice", {{.access = Access::read_write, .key = "a", .range_end = "b"}});
  guarded.must("alice", store::Put{.key = "a", .value = "1"});
  guarded.must("alice", KeepSession{.token_hash = "x", .until = 400});
  return guarded;
}

std::string all_of(ImageOf<GuardedStore> image, std::uint64_t most) {
  std::string all;
  for (std::string piece = image.next(most); !piece.empty(); piece = image.next(most)) {
    EXPECT_LE(piece.size(), most);
    all += piece;
  }
  EXPECT_EQ(image.size(), 0u);
  return all;
}

TEST(AGuardedStoresImage, HasUsersAndKeysHoweverItIsCut) {
  for (const GuardedStore& machine : {GuardedStore{}, in_use().machine}) {
    for (const std::uint64_t most : {1u, 50u, 1u << 20}) {
      const std::string bytes = all_of(ImageOf<GuardedStore>(machine), most);
      EXPECT_EQ(bytes.size(), ImageOf<GuardedStore>(machine).size());
      RestoringOf<GuardedStore> restoring;
      for (std::size_t at = 0; at < bytes.size(); at += most) {
        restoring.add(std::string_view(bytes).substr(at, most));
      }
      EXPECT_EQ(restoring.finish(), machine);
    }
  }
}

TEST(AGuardedStoresImage, IsKnownToBeDamaged) {
  const std::string bytes = all_of(ImageOf<GuardedStore>(in_use().machine), 1000);
  for (std::size_t size = 1; size < bytes.size(); size += 7) {
    RestoringOf<GuardedStore> restoring;
    restoring.add(std::string_view(bytes).substr(0, size));
    EXPECT_FALSE(restoring.finish()) << size;
  }
  EXPECT_EQ(RestoringOf<GuardedStore>().finish(), GuardedStore{}) << "a new server has none";
}

TEST(AGuardedStore, TakesAnyBytesForACommand) {
  GuardedStore machine;
  const std::string command = signed_by(Recognised{"alice", 3}, encoded(AddRole{"r"}));
  for (std::size_t size = 0; size < command.size(); ++size) {
    const auto answer = store::answer_in(machine.apply(command.substr(0, size)));
    ASSERT_TRUE(answer);
    EXPECT_EQ(Guarded::error_of(*answer), store::Error::no_command) << size;
  }
  EXPECT_EQ(machine, GuardedStore{});
}

TEST(WhatIsSaidOfACommand, HasNoSecrets) {
  const Caller root_user = Recognised{"root", 3};
  const auto words = [&](const UsersRequest& request) {
    return command_in_words(signed_by(root_user, encoded(request)));
  };
  EXPECT_EQ(words(AddUser{.name = "alice", .password_hash = "hash"}), "root: new user alice");
  EXPECT_EQ(words(ChangePassword{.name = "alice", .password_hash = "hash"}),
            "root: new password for alice");
  EXPECT_EQ(words(KeepSession{.token_hash = "token"}), "root: log in");
  EXPECT_EQ(command_in_words(signed_by(
                Nobody{}, store::encoded(store::Request(store::Put{.key = "k", .value = "v"})))),
            "k=v");
}

}  // namespace
}  // namespace raft::security
