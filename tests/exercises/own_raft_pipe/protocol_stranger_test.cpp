/// @file
/// The protocol's adapter with a scripted program.

#include "protocol_stranger.h"

#include <gmock/gmock.h>

#include <memory>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

namespace raft {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

class Protocol : public testing::Test {
 protected:
  std::unique_ptr<Stranger> start() {
    const auto exchange = [this](const std::string& line) {
      inputs_.push_back(line);
      return std::exchange(next_reply_, "{}");
    };
    const auto fail = [](const std::string& report) { throw std::runtime_error(report); };
    auto server = make_protocol_stranger(std::make_shared<Connection>(Transport{exchange, fail}),
                                         {.me = {1}}, {});
    server->step(Tick{});
    inputs_.clear();
    return server;
  }

  Output reply(Stranger& server, std::string line) {
    next_reply_ = std::move(line);
    return server.step(HeartbeatTimeout{});
  }

  std::vector<std::string> inputs_;
  std::string next_reply_ = "{}";
};

TEST_F(Protocol, only_the_tick_that_was_asked_for_reaches_the_program) {
  const auto server = start();
  next_reply_ = R"({"wakeAt": 5})";
  server->step(HeartbeatTimeout{});
  inputs_.clear();
  for (int i = 0; i < 20; ++i) server->step(Tick{});
  EXPECT_THAT(inputs_, ElementsAre(R"({"type":"wake","server":1,"now":5})"));
}

TEST_F(Protocol, a_copy_and_its_original_each_replay_their_own_inputs) {
  const auto original = start();
  original->step(ElectionTimeout{});
  inputs_.clear();
  const auto copy = original->clone();
  EXPECT_THAT(inputs_, IsEmpty());

  copy->step(HeartbeatTimeout{});
  EXPECT_THAT(std::exchange(inputs_, {}),
              ElementsAre(HasSubstr("start"), HasSubstr("election"), HasSubstr("heartbeat")));
  original->read({7});
  original->read({8});
  EXPECT_THAT(inputs_, ElementsAre(HasSubstr("start"), HasSubstr("election"),
                                   HasSubstr(R"("id":1)"), HasSubstr(R"("id":2)")));
}

TEST_F(Protocol, saving_what_is_already_saved_writes_nothing) {
  const auto server = start();
  const auto save = [&](const std::string& entries) {
    next_reply_ = R"({"save": {"currentTerm": 2, "log": {"from": 1, "entries": )" + entries + "}}}";
    return server->step(HeartbeatTimeout{}).save;
  };
  EXPECT_EQ(save(R"([{"term": 1}])"), (Save{TermAndVote{Term{2}}, LogIndex{1}}));
  EXPECT_EQ(save(R"([{"term": 1}])"), Save{});
  EXPECT_EQ(save(R"([{"term": 1}, {"term": 2}])"), Save{.log_from = LogIndex{2}});
}

TEST_F(Protocol, a_snapshot_keeps_the_later_entries_only_if_the_log_has_its_last_entry) {
  for (const auto& [term, last_index] : {std::pair(1U, 3U), std::pair(2U, 2U)}) {
    const auto server = start();
    next_reply_ =
        R"({"save": {"log": {"from": 1, "entries": [{"term":1},{"term":1},{"term":1}]}}})";
    server->step(HeartbeatTimeout{});
    next_reply_ = R"({"save": {"snapshot": true}})";
    server->snapshot_arrived({2}, {2}, {.last = {.term = {term}, .index = {2}}});
    EXPECT_EQ(server->state().log.start(), LogIndex{2});
    EXPECT_EQ(server->state().log.last_index(), LogIndex{last_index});
  }
}

TEST_F(Protocol, a_read_gets_a_small_id_whatever_its_ticket) {
  const auto server = start();
  const Ticket ticket{~std::uint64_t{0}};
  next_reply_ = R"({"reads": [{"id": 1, "readIndex": 4}]})";
  EXPECT_THAT(server->read(ticket).reads, ElementsAre(Answered{ticket, ReadAt{{4}}}));
  next_reply_ = R"({"reads": [{"id": 2, "readIndex": 4}]})";
  EXPECT_THROW(server->step(HeartbeatTimeout{}), std::runtime_error);
}

TEST_F(Protocol, a_cached_result_leaves_the_store_unchanged) {
  const auto server = start();
  KeyValueStore store;
  EXPECT_EQ(server->execute({3, 7, "add x 1"}, store), "1");
  next_reply_ = R"({"cachedResult": "1"})";
  EXPECT_EQ(server->execute({3, 7, "add x 1"}, store), "1");
  EXPECT_EQ(store.get("x"), "1");
}

TEST_F(Protocol, an_empty_result_skips_a_command_unless_the_first_command_had_one) {
  for (const bool always_written : {false, true}) {
    const auto server = start();
    KeyValueStore store;
    if (always_written) next_reply_ = R"({"cachedResult": ""})";
    EXPECT_EQ(server->execute({3, 7, "add x 1"}, store), "1");
    next_reply_ = R"({"cachedResult": ""})";
    EXPECT_EQ(server->execute({3, 6, "add x 1"}, store), always_written ? "2" : "");
  }
}

TEST_F(Protocol, wake_at_0_means_at_once_unless_the_program_writes_zeros_for_unset_fields) {
  for (const auto& [first, now] : {std::pair(R"({"wakeAt": 5})", R"("now":2)"),
                                   std::pair(R"({"wakeAt": 5, "answer": ""})", R"("now":5)")}) {
    const auto server = start();
    reply(*server, first);
    reply(*server, R"({"wakeAt": 0})");
    inputs_.clear();
    for (int i = 0; i < 9; ++i) server->step(Tick{});
    EXPECT_THAT(inputs_, ElementsAre(HasSubstr(now)));
  }
}

TEST_F(Protocol, read_index_0_is_a_rejection_except_from_a_leader) {
  const auto server = start();
  next_reply_ = R"({"reads": [{"id": 1, "readIndex": 0}]})";
  EXPECT_THAT(server->read({7}).reads,
              ElementsAre(Answered{{7}, Refused{Refusal::not_leader, {}}}));
  next_reply_ = R"({"state": {"role": "leader"}, "reads": [{"id": 2, "readIndex": 0}]})";
  EXPECT_THAT(server->read({8}).reads, ElementsAre(Answered{{8}, ReadAt{}}));
}

TEST_F(Protocol, a_vote_omitted_in_a_new_term_is_cleared_only_if_that_can_be_what_it_means) {
  const auto vote_after = [&](const char* first, const char* last) {
    const auto server = start();
    reply(*server, first);
    reply(*server, R"({"state": {"currentTerm": 1, "votedFor": 2}})");
    reply(*server, last);
    return server->state().term_and_vote.voted_for;
  };
  const char* const new_term = R"({"state": {"currentTerm": 2}})";
  EXPECT_EQ(vote_after("{}", new_term), std::nullopt);
  EXPECT_EQ(vote_after(R"({"state": {"votedFor": null}})", new_term), ServerId{2});
  EXPECT_EQ(vote_after("{}", R"({"state": {"currentTerm": 1}})"), ServerId{2});
  EXPECT_EQ(vote_after("{}", R"({"state": {"currentTerm": 2}, "messages": [
                {"type": "RequestVoteReply", "to": 2, "term": 2, "voteGranted": true}]})"),
            ServerId{2});
  EXPECT_EQ(vote_after("{}", R"({"state": {"votedFor": -1}})"), std::nullopt);
}

TEST_F(Protocol, a_save_without_a_vote_keeps_the_saved_one_only_if_the_state_has_it) {
  const auto server = start();
  reply(*server, R"({"state": {"votedFor": 2}, "save": {"currentTerm": 1, "votedFor": 2}})");
  EXPECT_EQ(reply(*server, R"({"save": {"currentTerm": 0, "votedFor": 0}})").save, Save{});
  EXPECT_EQ(reply(*server, R"({"save": {"currentTerm": 2}})").save.term_and_vote,
            (TermAndVote{Term{2}, ServerId{2}}));
  EXPECT_EQ(reply(*server, R"({"state": {"votedFor": 3}, "save": {"currentTerm": 3}})")
                .save.term_and_vote,
            TermAndVote{Term{3}});
}

TEST_F(Protocol, an_omitted_catching_up_is_empty_only_if_the_program_omits_empty_lists) {
  const std::string leads =
      R"({"state": {"role": "leader", "currentTerm": 1, "votedFor": 1, "commitIndex": 1)";
  const std::string with = leads + R"(, "catchingUp": [4]}})", without = leads + "}}";
  const std::string no_vote = R"({"state": {"votedFor": null}})";
  const auto cleared = [&](const std::vector<std::string>& replies) {
    const auto server = start();
    for (const std::string& line : replies) reply(*server, line);
    return server->state().catching_up.empty();
  };
  EXPECT_TRUE(cleared({with, without}));
  EXPECT_TRUE(cleared({no_vote, with, with, without}));
  EXPECT_FALSE(cleared({no_vote, with, without}));
  EXPECT_FALSE(cleared({with, with, R"({"state": {"commitIndex": 1}})"}));
  EXPECT_FALSE(cleared({R"({"state": {"catchingUp": []}})", with, with, without}));
}

TEST_F(Protocol, a_leader_that_steps_down_no_longer_names_itself) {
  const auto server = start();
  reply(*server, R"({"state": {"role": "leader", "currentTerm": 1, "leader": 1}})");
  reply(*server, R"({"state": {"role": "follower", "currentTerm": 1}})");
  EXPECT_EQ(server->state().leader, std::nullopt);
}

TEST_F(Protocol, an_omitted_answer_to_a_proposal_follows_from_the_role_and_the_log) {
  const auto server = start();
  const Command commands[] = {Command("x=1")};
  EXPECT_EQ(server->step(Propose{.commands = commands}).answer,
            (Answer{Refused{Refusal::not_leader, {}}}));
  next_reply_ = R"({"state": {"role": "leader"},
                    "save": {"log": {"from": 1, "entries": [{"term": 1, "command": "x=1"}]}}})";
  EXPECT_EQ(server->step(Propose{.commands = commands}).answer, (Answer{Accepted{{1}, {1}}}));
}

TEST_F(Protocol, the_transfer_flag_of_a_vote_request_is_delivered) {
  const auto server = start();
  const Output output = reply(*server, R"({"state": {"currentTerm": 1},
      "messages": [{"type": "RequestVote", "to": 2, "term": 1, "transfer": true}]})");
  server->step(output.messages.at(0));
  EXPECT_THAT(inputs_.back(), HasSubstr(R"("lastLogIndex":0,"lastLogTerm":0,"transfer":true})"));
}

}  // namespace
}  // namespace raft
