// No known bug reaches these checks, so they get a faulty log directly.

#include "sim/member_sim/history.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <optional>
#include <string>

#include "raftd/store/encoding.h"

namespace raft::member_sim {
namespace {

class TheHistory : public testing::Test {
 protected:
  static std::string command(std::uint64_t id, const store::Request& request) {
    return security::command_prefix({1, id}, security::Nobody{}) + store::encoded(request);
  }
  std::optional<Guarantee> apply(std::uint64_t index, std::uint64_t id,
                                 const store::Request& request = store::Put{"k", "v"}) {
    history.applied(host, {index}, command(id, request), {});
    return report.failure ? std::optional(report.failure->guarantee) : std::nullopt;
  }

  Report report;
  History history{{}, report};
  Host host;
};

TEST_F(TheHistory, RejectsAProposalThatIsAppliedTwice) {
  EXPECT_EQ(apply(2, 1), std::nullopt);
  EXPECT_EQ(apply(2, 1), std::nullopt);  // by another member
  EXPECT_EQ(apply(3, 1), Guarantee::exactly_once);
}

TEST_F(TheHistory, RejectsAWriteThatIsAppliedAfterADefiniteError) {
  history.rejected({1, 1});
  EXPECT_EQ(apply(2, 1), Guarantee::exactly_once);
}

TEST_F(TheHistory, RejectsDifferentCommandsAtOneIndex) {
  apply(2, 1);
  EXPECT_EQ(apply(2, 2), Guarantee::identical_state);
}

TEST_F(TheHistory, RejectsACorruptionAlarm) {
  EXPECT_EQ(apply(2, 1, store::RaiseAlarm{{5, store::AlarmType::corrupt}}),
            Guarantee::identical_state);
}

TEST_F(TheHistory, AcceptsOnlyBackupsOfAPrefixOfTheLog) {
  apply(2, 1, store::Put{"k", "first"});
  apply(3, 2, store::Put{"k", "second"});
  security::GuardedStore backup;
  backup.apply(command(1, store::Put{"k", "first"}));
  EXPECT_EQ(history.prefix_with(backup).value().revision(), 2);
  backup.apply(command(2, store::Put{"k", "other"}));
  EXPECT_FALSE(history.prefix_with(backup));
}

}  // namespace
}  // namespace raft::member_sim
