// The encoder must produce the same bytes as protobuf does from the translated messages.

#include "raftd/rpc/response_encoder.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <string>
#include <vector>

#include "raft/core/random.h"
#include "raftd/rpc/translation.h"

namespace raft::service::response_encoder_test {
namespace {

class Generator {
 public:
  explicit Generator(std::uint64_t seed) : random_(seed) {}

  bool flag() { return random_.happens(500'000); }
  // Zero, every length of varint, and negative numbers.
  std::int64_t number() {
    return flag() ? static_cast<std::int64_t>(random_.next() >> random_.between(0, 63)) : 0;
  }
  // Large values are shared instead of copied, and many small ones fill more than one chunk.
  std::string bytes() {
    const std::uint64_t size = flag() ? random_.between(0, 3) : random_.between(3000, 5000);
    return std::string(size, static_cast<char>(random_.next()));
  }
  Shared<store::KeyValue> key_value() {
    return store::KeyValue{bytes(), number(), number(), number(), bytes(), number()};
  }
  std::vector<Shared<store::KeyValue>> key_values() {
    std::vector<Shared<store::KeyValue>> all(random_.between(0, random_.happens(50'000) ? 200 : 3));
    for (auto& one : all) one = key_value();
    return all;
  }
  store::Response response(std::uint64_t kind, int depth = 0) {
    if (kind == 0) return {number(), store::RangeResponse{key_values(), flag(), number()}};
    if (kind == 1)
      return {number(), flag() ? store::PutResponse{key_value()} : store::PutResponse{}};
    if (kind == 2) return {number(), store::DeleteRangeResponse{number(), key_values()}};
    store::TxnResponse txn{flag()};
    while (depth < 3 && flag()) txn.responses.push_back(response(random_.between(0, 3), depth + 1));
    return {number(), txn};
  }
  member::Header header(store::Revision revision) {
    return {random_.next(), random_.next(), revision, random_.between(0, 200)};
  }

 private:
  Random random_;
};

std::string flatten(const grpc::ByteBuffer& buffer) {
  std::vector<grpc::Slice> slices;
  EXPECT_TRUE(buffer.Dump(&slices).ok());
  std::string bytes;
  for (const grpc::Slice& slice : slices) bytes.append(slice.begin(), slice.end());
  return bytes;
}

std::string serialize(auto message, const member::Header& header) {
  message.mutable_header()->set_cluster_id(header.cluster_id);
  message.mutable_header()->set_member_id(header.member_id);
  message.mutable_header()->set_revision(header.revision);
  message.mutable_header()->set_raft_term(header.raft_term);
  return message.SerializeAsString();
}

template <class Message>
void compare_with_protobuf(std::uint64_t kind) {
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    Generator generator(seed);
    const store::Response response = generator.response(kind);
    const member::Header header = generator.header(response.revision);
    Message message;
    translate(response, message);
    ASSERT_TRUE(flatten(encode_response(header, response)) == serialize(message, header)) << seed;
  }
}

TEST(ResponseEncoder, MatchesProtobufForKeyValueResponses) {
  compare_with_protobuf<etcdserverpb::RangeResponse>(0);
  compare_with_protobuf<etcdserverpb::PutResponse>(1);
  compare_with_protobuf<etcdserverpb::DeleteRangeResponse>(2);
  compare_with_protobuf<etcdserverpb::TxnResponse>(3);
}

TEST(ResponseEncoder, MatchesProtobufForWatchResponses) {
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    Generator random(seed);
    store::WatchResponse response{random.number(),
                                  random.number(),
                                  random.flag(),
                                  random.flag(),
                                  random.flag(),
                                  random.number(),
                                  random.flag() ? "a reason" : ""};
    etcdserverpb::WatchResponse message;
    message.set_watch_id(response.id);
    message.set_created(response.created);
    message.set_canceled(response.canceled);
    message.set_fragment(response.fragment);
    message.set_compact_revision(response.compact_revision);
    message.set_cancel_reason(response.cancel_reason);
    for (const auto& kv : random.key_values()) {
      store::Event& event = response.events.emplace_back(kv);
      if (random.flag()) event.prev_kv = random.key_value();
      translate(event, *message.add_events());
    }
    member::Header header = random.header(response.revision);
    const std::string expected = serialize(message, header);
    header.revision = 7;
    ASSERT_TRUE(flatten(encode_response(header, response)) == expected) << seed;
  }
}

TEST(ResponseEncoder, SharesALargeValueAndKeepsItAlive) {
  grpc::ByteBuffer buffer;
  const void* value = nullptr;
  {
    const Shared<store::KeyValue> kv = store::KeyValue{.value = std::string(100'000, 'v')};
    value = kv->value.data();
    const store::Response response{2, store::RangeResponse{{kv}}};
    EXPECT_FALSE(is_quick_to_encode(response));
    buffer = encode_response({}, response);
  }
  std::vector<grpc::Slice> slices;
  ASSERT_TRUE(buffer.Dump(&slices).ok());
  ASSERT_GE(slices.size(), 2U);
  EXPECT_EQ(static_cast<const void*>(slices[1].begin()), value);
  EXPECT_TRUE(flatten(buffer).ends_with(std::string(100'000, 'v')));
  EXPECT_TRUE(is_quick_to_encode({2, store::PutResponse{}}));
}

}  // namespace
}  // namespace raft::service::response_encoder_test
