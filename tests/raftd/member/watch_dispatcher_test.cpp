#include <gmock/gmock.h>

#include <array>
#include <cstdint>
#include <list>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "raftd/member/test_cluster.h"

namespace raft::member {
namespace {

using security::Access;
using security::UsersRequest;
using testing::HasSubstr;

class AWatch : public testing::Test {
 protected:
  struct Received {
    store::StreamId stream = 0;
    std::set<std::string> keys = {};
    std::string cancel_reason = {};
    std::vector<store::Error> ended = {};  // by on_unavailable
  };

  const Received& watch(const store::WatchCreate& request, const RequestContext& context) {
    const Received& received = open_stream();
    cluster.call(host, CreateWatchRequest{received.stream, request}, context);
    return received;
  }
  const Received& open_stream() {
    Received& received = streams.emplace_back();
    const auto receive = [&](const Header&, const std::vector<store::WatchResponse>& responses) {
      for (const store::WatchResponse& response : responses) {
        received.cancel_reason += response.cancel_reason;
        for (const store::Event& event : response.events) received.keys.insert(event.kv->key);
      }
      host.member->acknowledge_watch(received.stream);
    };
    const auto end = [&](store::Error error) { received.ended.push_back(error); };
    received.stream = host.member->open_watch_stream({receive, {}, end});
    return received;
  }
  void change(const UsersRequest& request) {
    ASSERT_TRUE(cluster.call(host, AuthRequest{request}, as_root).result);
  }
  void put(const std::vector<std::string>& keys) {
    store::Txn txn;
    for (const std::string& key : keys) txn.success.push_back({store::Put{key}});
    ASSERT_TRUE(cluster.call(host, WriteRequest{txn}, as_root).result);
    cluster.run_for(Millis(5));
  }

  const security::GuardedStore state = state_with_alice();
  TestCluster cluster{{.members = 1}, &state};
  Host& host = cluster.hosts().front();
  std::list<Received> streams;
};

// One key, some keys, or all keys from one on.
std::pair<std::string, std::string> random_range(Random& random) {
  const std::array<std::string, 4> bounds{"a", "b", "c", "d"};
  const std::uint64_t first = random.between(0, 3);
  const std::uint64_t end = random.between(first, 5);
  if (end == first) return {bounds.at(first), ""};
  return {bounds.at(first), end > 3 ? std::string(1, '\0') : bounds.at(end)};
}

TEST_F(AWatch, ReceivesEveryKeyOfItsRangeOrNone) {
  const std::vector<std::string> keys{"a", "a/", "b", "b/", "c", "c/", "d", "d/"};
  Random random(1);
  int permitted_watches = 0;
  for (int round = 0; round < 150; ++round) {
    const auto [first, end] = random_range(random);
    const security::Permission granted{static_cast<Access>(random.between(0, 2)), first, end};
    const auto [key, range_end] = random_range(random);
    change(security::GrantPermission{"alice", granted});
    const Received& received = watch({key, range_end}, as_alice);
    put(keys);

    std::set<std::string> expected;
    bool permitted = granted.access != Access::write;
    for (const std::string& written : keys) {
      if (!store::KeyRange(key, range_end).contains(written)) continue;
      expected.insert(written);
      permitted = permitted && granted.keys().contains(written);
    }
    EXPECT_EQ(received.keys, permitted ? expected : std::set<std::string>()) << "round " << round;
    EXPECT_EQ(received.cancel_reason.empty(), permitted) << "round " << round;
    permitted_watches += permitted ? 1 : 0;
    host.member->close_watch_stream(received.stream);
    change(security::RevokePermission{"alice", first, end});
  }
  EXPECT_GT(permitted_watches, 10);
}

TEST_F(AWatch, EndsWhenItsUserLosesThePermission) {
  change(security::GrantPermission{"alice", {Access::read, "a", "z"}});
  const Received& received = watch({"a", "z"}, as_alice);
  change(security::AddRole{"unrelated"});
  put({"before"});
  change(security::RevokeRole{"alice", "alice"});
  put({"later"});
  EXPECT_EQ(received.keys, std::set<std::string>{"before"});
  EXPECT_THAT(received.cancel_reason, HasSubstr("code = PermissionDenied"));
}

TEST_F(AWatch, SurvivesAPasswordChangeOnlyWithACertificate) {
  const security::Recognised login{"root", state.users().revision()};
  const Received& with_certificate = watch({"a"}, as_root);
  const Received& with_token = watch({"a"}, {SignedToken{login}});
  change(security::ChangePassword{"root", "other hash"});
  put({"a"});
  EXPECT_EQ(with_certificate.keys, std::set<std::string>{"a"});
  EXPECT_EQ(with_certificate.cancel_reason, "");
  EXPECT_TRUE(with_token.keys.empty());
  EXPECT_EQ(with_token.cancel_reason, "");
  EXPECT_EQ(with_token.ended, std::vector{store::Error::invalid_auth_token});
}

TEST_F(AWatch, EndsItsStreamOnceIfAuthenticationIsEnabled) {
  change(security::DisableAuth{});
  const Received& open = watch({"a"}, {});
  const Received& late = open_stream();
  change(security::EnableAuth{});
  cluster.call(host, CreateWatchRequest{late.stream, {"a"}});
  change(security::AddRole{"unrelated"});
  put({"a"});
  for (const Received* const received : {&open, &late}) {
    EXPECT_EQ(received->ended, std::vector{store::Error::user_empty});
    EXPECT_EQ(received->cancel_reason, "");
    EXPECT_TRUE(received->keys.empty());
  }
}

TEST_F(AWatch, SurvivesAPasswordChangeThatPrecedesItsLogin) {
  // The client logged in at a member that had already applied the change.
  const security::Recognised login{"root", state.users().revision() + 1};
  const Received& received = watch({"a"}, {SignedToken{login}});
  change(security::ChangePassword{"root", "other hash"});
  put({"a"});
  EXPECT_EQ(received.keys, std::set<std::string>{"a"});
}

TEST_F(AWatch, IsRejectedWithoutValidCredentials) {
  const Received& anonymous = watch({"a"}, {});
  const Received& unknown = watch({"a"}, {SimpleToken{"unknown"}});
  put({"a"});
  EXPECT_THAT(anonymous.cancel_reason, HasSubstr("user name is empty"));
  EXPECT_THAT(unknown.cancel_reason, HasSubstr("invalid auth token"));
  EXPECT_TRUE(anonymous.keys.empty() && unknown.keys.empty());
}

}  // namespace
}  // namespace raft::member
