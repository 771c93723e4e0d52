// Requests, questions and answers as bytes; and bytes that are none.

#include "raftd/store/encoding.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>

#include "raft/core/random.h"
#include "raftd/store/client.h"

namespace raft::store {
namespace {

using testing::HasSubstr;

std::vector<Request> one_of_each() {
  const Txn txn{.compare = {{.target = CompareTarget::value, .key = "a", .value = "1"}},
                .success = {{Range{.key = "a", .limit = 3, .keys_only = true}}, {Txn{}}},
                .failure = {{Put{.key = "a", .value = "1", .lease = 7, .prev_kv = true}},
                            {DeleteRange{.key = "a", .range_end = "b"}}}};
  return {Put{.key = std::string("a\0b", 3), .value = "1", .ignore_lease = true},
          DeleteRange{.key = "a", .prev_kv = true},
          txn,
          Compact{.revision = 5},
          LeaseGrant{.id = 7, .ttl = -1},
          LeaseRevoke{.id = 7},
          LeaseCheckpoint{.remaining = {{.id = 7, .ttl = 3}}},
          RaiseAlarm{{.member = 1, .type = AlarmType::corrupt}},
          ClearAlarm{}};
}

TEST(ARequest, ComesBackFromItsBytes) {
  std::set<std::string> different;
  for (const Request& request : one_of_each()) {
    EXPECT_EQ(request_in(encoded(request)), request);
    different.insert(encoded(request));
  }
  EXPECT_EQ(different.size(), std::variant_size_v<Request>);
}

TEST(AQuestion, ComesBackFromItsBytes) {
  for (const Question& question : {Question(Range{.key = "a", .revision = 7}), Question(Txn{})}) {
    EXPECT_EQ(question_in(encoded(question)), question);
  }
}

TEST(AnAnswer, ComesBackFromItsBytes) {
  const KeyValue kv{.key = "a", .create_revision = 2, .mod_revision = 2, .version = 1};
  const Response inner{.revision = 2, .body = PutResponse{.prev_kv = kv}};
  for (const Answer& answer :
       {Answer(inner), Answer(std::unexpected(Error::no_space)), Answer(Response{}),
        Answer(Response{.revision = 3, .body = RangeResponse{.kvs = {kv, kv}, .more = true}}),
        Answer(Response{.body = TxnResponse{.succeeded = true, .responses = {inner, inner}}})}) {
    EXPECT_EQ(answer_in(encoded(answer)).value(), answer);
  }
}

TEST(BytesThatAreNoRequest, AreRefusedWithASentence) {
  EXPECT_THAT(request_in("").error(), HasSubstr("these bytes are not a request"));
  EXPECT_THAT(request_in(encoded(Compact{}) + "xy").error(), HasSubstr("2 bytes too many"));
}

TEST(BytesThatAreNoRequest, AreRefusedWhereverTheyEnd) {
  for (const Request& request : one_of_each()) {
    const std::string bytes = encoded(request);
    for (std::size_t size = 0; size < bytes.size(); ++size) {
      EXPECT_FALSE(request_in(bytes.substr(0, size)));
    }
  }
}

// Whatever is taken for a request has these bytes and no others, so no two members can differ on
// it.
TEST(DamagedBytes, AreRefusedOrAreAnotherRequest) {
  Random random(1);
  for (const Request& request : one_of_each()) {
    for (int i = 0; i < 3000; ++i) {
      std::string bytes = encoded(request);
      bytes[random.between(0, bytes.size() - 1)] = static_cast<char>(random.next());
      const auto read = request_in(bytes);
      ASSERT_TRUE(!read || encoded(*read) == bytes);
    }
  }
}

TEST(ALengthThatIsALie, AllocatesNothing) {
  std::string bytes = encoded(LeaseCheckpoint{});
  for (std::size_t i = 1; i < bytes.size(); ++i) bytes[i] = '\xff';
  EXPECT_FALSE(request_in(bytes));
}

TEST(AStore, AnswersBytesThatAreNoRequestAndChangesNothing) {
  Client client;
  client.put("a");
  const Store before = client.store;
  EXPECT_EQ(answer_in(client.store.apply("what?"))->error(), Error::no_command);
  EXPECT_EQ(answer_in(client.store.get("what?"))->error(), Error::no_command);
  EXPECT_EQ(client.store, before);
}

TEST(AnError, HasTheTextAndTheCodeByWhichClientsKnowIt) {
  EXPECT_EQ(describe(Error::compacted).text,
            "etcdserver: mvcc: required revision has been compacted");
  EXPECT_EQ(describe(Error::compacted).code, StatusCode::out_of_range);
  std::set<std::string_view> texts;
  for (int i = 0; i <= static_cast<int>(last_of(Error{})); ++i) {
    texts.insert(describe(static_cast<Error>(i)).text);
  }
  EXPECT_EQ(texts.size(), static_cast<std::size_t>(last_of(Error{})) + 1);
}

}  // namespace
}  // namespace raft::store
