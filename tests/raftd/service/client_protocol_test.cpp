#include "raftd/listener/client_protocol.h"

#include <gtest/gtest.h>

namespace raft::service {
namespace {

TEST(DetectProtocol, WaitsOnlyWhileTheBytesCouldBeThePreface) {
  EXPECT_EQ(detect_protocol(""), std::nullopt);
  EXPECT_EQ(detect_protocol("P"), std::nullopt);
  EXPECT_EQ(detect_protocol("PO"), ClientProtocol::http);
  EXPECT_EQ(detect_protocol("PRI * HTTP/2.0\r\n\r\nSM"), ClientProtocol::grpc);
}

}  // namespace
}  // namespace raft::service
