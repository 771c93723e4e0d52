#include "raftd/tracing/recorder.h"

#include <gmock/gmock.h>

#include <vector>

#include "raftd/security/caller.h"
#include "raftd/store/encoding.h"

namespace raft::service::recorder_test {
namespace {

constexpr ServerId me{1};

class AListener : public testing::Test {
 protected:
  AListener() {
    recorder.add(
        [this](const std::vector<Recorded>& told) {
          heard.insert(heard.end(), told.begin(), told.end());
          return listens;
        },
        {trace::Joined{}});
  }
  // A step that votes, and is durable with this save.
  void vote(std::uint64_t save) {
    recorder.begin_step()->push_back(trace::Voted{{3}, me});
    recorder.end_step(save);
  }

  Recorder recorder{me};
  std::vector<Recorded> heard;
  bool listens = true;
};

TEST_F(AListener, HearsOfAStepWhenItIsDurable) {
  vote(7);
  recorder.tell(6);
  EXPECT_EQ(heard.size(), 1u) << "how things stood, and no more";
  recorder.tell(7);
  ASSERT_EQ(heard.size(), 2u);
  EXPECT_TRUE(std::holds_alternative<trace::Voted>(heard[1].event.what));
}

TEST_F(AListener, HearsThatAMessageCameBeforeWhatItBrought) {
  const Stamp stamp{.id = 65, .sent = HybridClock::Time(0)};
  recorder.arrived({.from = {2}, .to = me, .term = {3}, .body = RequestVote{}}, stamp);
  vote(1);
  recorder.tell(1);
  ASSERT_EQ(heard.size(), 3u);
  EXPECT_EQ(std::get<trace::Delivered>(heard[1].event.what).id, 65u);
  EXPECT_EQ(heard[1].event.at, heard[2].event.at) << "they are one step";
}

TEST_F(AListener, ReadsCommandsAsText) {
  const store::Request put = store::Put{.key = "x", .value = "1"};
  const Command command(security::signed_by(security::Nobody{}, store::encoded(put)));
  recorder.begin_step()->push_back(trace::Appended{{1}, {Entry{.term = {3}, .command = command}}});
  recorder.end_step(0);
  recorder.tell(0);
  const auto& appended = std::get<trace::Appended>(heard.back().event.what);
  EXPECT_EQ(appended.entries.front().command.bytes(), "x=1");
}

TEST_F(AListener, CostsNothingWhenItHasLeft) {
  listens = false;
  vote(1);
  recorder.tell(1);
  EXPECT_FALSE(recorder.listened_to());
  EXPECT_EQ(recorder.begin_step(), nullptr);
}

TEST(AHybridClock, IsLaterThanWhatItHasHeardAndStaysBesideTheMachine) {
  using Time = HybridClock::Time;
  HybridClock clock;
  EXPECT_EQ(clock.tick(Time(1000)), Time(1000));
  EXPECT_EQ(clock.tick(Time(900)), Time(1001)) << "the machine's time went back";
  clock.learn(Time(5000), Time(1100));
  EXPECT_EQ(clock.tick(Time(1100)), Time(5001));
  EXPECT_EQ(clock.tick(Time(9000)), Time(9000));
  clock.learn(std::chrono::hours(24 * 365), Time(9000));
  EXPECT_EQ(clock.tick(Time(9001)), Time(9001)) << "a machine that is a year ahead is wrong";
}

}  // namespace
}  // namespace raft::service::recorder_test
