#include <gmock/gmock.h>

#include <string>
#include <vector>

#include "raftd/member/test_cluster.h"

namespace raft::member {
namespace {

constexpr auto remote_refusal = store::Error::anonymous_remote_client;

RequestContext over(ClientConnection connection, const Credentials& credentials = {}) {
  return {.credentials = credentials, .connection = connection};
}

TEST(ARemoteClient, IsRefusedEveryRequestWhileAuthenticationIsOff) {
  TestCluster cluster;
  const LogIndex before = cluster.leader()->member->status().last_index;
  const std::vector<Request> requests = {WriteRequest{store::Put{"key"}},
                                         ReadRequest{store::Range{"key"}, /*serializable=*/true},
                                         AuthRequest{security::AddUser{"root", "hash"}},
                                         KeepAliveRequest{1},
                                         TimeToLiveRequest{1},
                                         MemberChangeRequest{},
                                         MoveLeaderRequest{},
                                         CreateWatchRequest{},
                                         HashRequest{},
                                         BackupRequest{},
                                         InspectRequest{Privilege::any_user}};
  for (const Request& request : requests) {
    for (const Credentials& claim : std::vector<Credentials>{Anonymous{}, SimpleToken{"x"}}) {
      const RequestContext context = over({.remote = true}, claim);
      EXPECT_EQ(error_of(cluster.call(cluster.follower(), request, context)), remote_refusal)
          << "request " << request.index();
    }
  }
  EXPECT_EQ(cluster.leader()->member->status().last_index, before);
}

TEST(ARemoteClient, IsServedWithACertificateOrOnAnInsecurePort) {
  TestCluster cluster;
  for (const RequestContext& context : {over({.remote = true, .has_certificate = true}),
                                        over({.remote = true, .insecure = true})}) {
    EXPECT_TRUE(cluster.call(cluster.follower(), WriteRequest{store::Put{"key"}}, context).result);
  }
}

TEST(ARemoteClient, IsServedByAMemberThatHasNotYetAppliedTheEnablingOfAuthentication) {
  security::GuardedStore state = state_with_alice();
  prepare(state, security::UsersRequest(security::DisableAuth{}));
  TestCluster cluster({}, &state);
  Host& follower = cluster.follower();
  ASSERT_TRUE(cluster.call(*cluster.leader(), AuthRequest{security::EnableAuth{}}).result);
  ASSERT_FALSE(follower.member->state().users().enabled());
  const security::Recognised root{"root", cluster.leader()->member->state().users().revision()};
  const RequestContext logged_in = over({.remote = true}, SignedToken{root});
  EXPECT_TRUE(cluster.call(follower, WriteRequest{store::Put{"key"}}, logged_in).result);
}

TEST(ARemoteClient, LosesItsWatchWhenAuthenticationIsTurnedOff) {
  const security::GuardedStore state = state_with_alice();
  TestCluster cluster({}, &state);
  Host& host = cluster.follower();
  std::string cancel_reason;
  store::StreamId stream = 0;
  stream = host.member->open_watch_stream(
      {[&](const Header&, const std::vector<store::WatchResponse>& responses) {
        for (const store::WatchResponse& response : responses) {
          cancel_reason += response.cancel_reason;
          EXPECT_TRUE(response.events.empty());
        }
        host.member->acknowledge_watch(stream);
      }});
  const SignedToken root{security::Recognised{"root", state.users().revision()}};
  ASSERT_TRUE(
      cluster.call(host, CreateWatchRequest{stream, {"key"}}, over({.remote = true}, root)).result);
  ASSERT_TRUE(cluster.call(host, AuthRequest{security::DisableAuth{}}, as_root).result);
  ASSERT_TRUE(cluster.put(host, "key").result);
  cluster.run_for(Millis(100));
  EXPECT_THAT(cancel_reason, testing::HasSubstr(std::string(describe(remote_refusal).text)));
}

}  // namespace
}  // namespace raft::member
