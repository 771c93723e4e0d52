#include "raft/replica/certificate_names.h"

#include <gtest/gtest.h>

namespace raft::net {
namespace {

TEST(ACertificate, NamesMachinesByNameAndByNumber) {
  EXPECT_TRUE(is_named({"localhost", "10.0.0.1"}, "10.0.0.1"));
  EXPECT_TRUE(is_named({"a.example.com"}, "A.Example.COM"));
  EXPECT_FALSE(is_named({"a.example.com"}, "b.example.com"));
  EXPECT_FALSE(is_named({}, "a"));
  EXPECT_FALSE(is_named({""}, ""));
}

TEST(ACertificate, NamesAnAbsoluteNameWithOrWithoutItsFinalDot) {
  for (const char* const name : {"a.example.com", "a.example.com.", "*.example.com"}) {
    EXPECT_TRUE(is_named({name}, "a.example.com.")) << name;
  }
  EXPECT_FALSE(is_named({"a.example.com"}, "a.example.com.."));
  EXPECT_FALSE(is_named({"10.0.0.1"}, "10.0.0.1."));
  EXPECT_FALSE(is_named({""}, "."));
}

TEST(ACertificate, NamesANumberHoweverItIsWritten) {
  EXPECT_TRUE(is_named({"::1"}, "[::1]"));
  EXPECT_TRUE(is_named({"::1"}, "[0:0:0:0:0:0:0:1]"));
  EXPECT_FALSE(is_named({"::1"}, "[::2]"));
}

TEST(ACertificate, DoesNotNameAHostNameInBrackets) {
  EXPECT_FALSE(is_named({"a.example.com"}, "[a.example.com]"));
  EXPECT_FALSE(is_named({"*.example.com"}, "[a.example.com]"));
}

TEST(ACertificate, NamesWithAStarWhatIsRightBelow) {
  EXPECT_TRUE(is_named({"*.example.com"}, "a.example.com"));
  EXPECT_FALSE(is_named({"*.example.com"}, "example.com"));
  EXPECT_FALSE(is_named({"*.example.com"}, ".example.com"));
  EXPECT_FALSE(is_named({"*.example.com"}, "a.b.example.com"));
  EXPECT_FALSE(is_named({"*.com"}, "example.com"));
  EXPECT_FALSE(is_named({"*.0.0.1"}, "10.0.0.1"));
}

}  // namespace
}  // namespace raft::net
