// The checksum is the standard's (RFC 3720, appendix B.4).

#include "raft/core/checksum.h"

#include <gtest/gtest.h>

#include <string>

namespace raft {
namespace {

class TheChecksum : public testing::TestWithParam<decltype(&crc32c)> {};

TEST_P(TheChecksum, IsTheStandards) {
  const auto checksum = GetParam();
  std::string rising;
  for (char byte = 0; byte < 32; ++byte) rising.push_back(byte);
  const std::string falling(rising.rbegin(), rising.rend());
  EXPECT_EQ(checksum("123456789", 0), 0xe3069283u);
  EXPECT_EQ(checksum(std::string(32, '\0'), 0), 0x8a9136aau);
  EXPECT_EQ(checksum(std::string(32, '\xff'), 0), 0x62a8ab43u);
  EXPECT_EQ(checksum(rising, 0), 0x46dd794eu);
  EXPECT_EQ(checksum(falling, 0), 0x113fdb5cu);
}

TEST_P(TheChecksum, GoesOnFromPartToPart) {
  const auto checksum = GetParam();
  const std::string text = "it may be cut anywhere, and is the same";
  for (std::size_t cut = 0; cut <= text.size(); ++cut) {
    EXPECT_EQ(checksum(text.substr(cut), checksum(text.substr(0, cut), 0)), checksum(text, 0));
  }
}

INSTANTIATE_TEST_SUITE_P(ByTheProcessor, TheChecksum, testing::Values(&crc32c));
INSTANTIATE_TEST_SUITE_P(ByTable, TheChecksum, testing::Values(&crc32c_by_table));

}  // namespace
}  // namespace raft
