// GoogleTest cases that pass, skip and are disabled.
#include <gtest/gtest.h>

TEST(Sample, Passes) { EXPECT_EQ(1 + 1, 2); }
TEST(Sample, Skips) { GTEST_SKIP() << "cannot mount"; }
TEST(Sample, DISABLED_Never) { FAIL(); }
