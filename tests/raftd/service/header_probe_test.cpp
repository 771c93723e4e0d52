#include "raftd/listener/header_probe.h"

#include <gmock/gmock.h>
#include <grpcpp/grpcpp.h>

#include "raftd/listener/grpc_listener.h"
#include "raftd/rpc/absent_services.h"

namespace raft::service {
namespace {

TEST(HeaderProbe, KnowsTheAffectedVersions) {
  EXPECT_TRUE(allows_endless_headers("1.30.2"));
  EXPECT_TRUE(allows_endless_headers("1.56.1"));
  EXPECT_FALSE(allows_endless_headers("1.56.2"));
  EXPECT_FALSE(allows_endless_headers("1.100.0-dev"));
}

// Only raftd links the guard, so this program runs without it.
TEST(HeaderProbe, WarnsAboutAnAffectedLibraryWithoutTheGuard) {
  AbsentServices services;
  testing::internal::CaptureStderr();
  const auto listener = GrpcListener::start({}, {}, services);
  const std::string log = testing::internal::GetCapturedStderr();
  ASSERT_TRUE(listener.has_value());
  EXPECT_EQ(log.contains("header guard is not active"), allows_endless_headers(grpc::Version()));
}

}  // namespace
}  // namespace raft::service
