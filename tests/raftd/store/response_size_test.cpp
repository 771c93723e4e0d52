// Response limits are exact, and never affect the state.

#include "raftd/store/response_size.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <string>
#include <utility>
#include <variant>

#include "raftd/store/client.h"
#include "raftd/store/drawing.h"

namespace raft::store {
namespace {

const Answer too_large = std::unexpected(Error::response_too_large);

Response without_keys(Response response) {
  if (auto* range = std::get_if<RangeResponse>(&response.body)) *range = {};
  if (auto* put = std::get_if<PutResponse>(&response.body)) put->prev_kv.reset();
  if (auto* deleted = std::get_if<DeleteRangeResponse>(&response.body)) deleted->prev_kvs.clear();
  if (auto* txn = std::get_if<TxnResponse>(&response.body)) {
    for (Response& part : txn->responses) part = without_keys(part);
  }
  return response;
}

void expect_outcome(Store store, const Request& request, const ExecuteOptions& options,
                    const Answer& answer, const Store& after) {
  EXPECT_EQ(store.execute(request, options), answer);
  EXPECT_EQ(store, after);
}

TEST(ResponseLimit, IsExactAndDoesNotAffectTheStateInRandomHistories) {
  Drawing draw(1);
  Store store;
  for (int step = 0; step < 1'500 && !HasFailure(); ++step) {
    const Request request = draw.request(store.revision());
    const Store before = store;
    const Answer answer = store.execute(request);
    expect_outcome(before, request, {.max_response_bytes = 0, .want_response = false},
                   answer ? without_keys(*answer) : answer, store);
    const bool is_txn = std::holds_alternative<Txn>(request);
    if (!answer || !(is_txn || std::holds_alternative<Put>(request) ||
                     std::holds_alternative<DeleteRange>(request))) {
      continue;
    }
    const std::uint64_t bytes = response_bytes(*answer);
    expect_outcome(before, request, {.max_response_bytes = bytes}, answer, store);
    expect_outcome(before, request, {.max_response_bytes = bytes - 1}, too_large, store);
    expect_outcome(before, request, {.max_response_bytes = bytes / 2}, too_large, store);
    if (is_txn) continue;
    EXPECT_FALSE(before.response_would_exceed(request, bytes));
    EXPECT_TRUE(before.response_would_exceed(request, bytes - 1));
  }
}

TEST(ResponseLimit, IsExactForRandomReadsAndIsPredicted) {
  Drawing draw(2);
  Store store;
  for (int step = 0; step < 1'500 && !HasFailure(); ++step) {
    const Request request = draw.happens(80) ? Request(draw.put()) : draw.request(store.revision());
    if (!store.execute(request)) continue;
    const Txn txn{.success = {{draw.range(store.revision())}, {draw.range(store.revision())}}};
    const Answer answer = store.read(txn);
    if (!answer) continue;
    const std::uint64_t bytes = response_bytes(*answer);
    EXPECT_EQ(store.read(txn, bytes), answer);
    EXPECT_EQ(store.read(txn, bytes - 1), too_large);
    EXPECT_EQ(store.read(txn, bytes / 3), too_large);
    EXPECT_FALSE(store.response_would_exceed(txn, bytes));
    EXPECT_TRUE(store.response_would_exceed(txn, bytes - 1));
  }
}

TEST(ResponseLimit, UsesSubtreeSizesThatFollowOverwritesDeletesAndCompactions) {
  Drawing draw(3);
  Store store;
  const auto key = [&] { return std::to_string(draw.up_to(2'000)); };
  for (int step = 1; step <= 6'000; ++step) {
    const std::string value(static_cast<std::size_t>(draw.up_to(50)), 'v');
    ASSERT_TRUE(store.execute(draw.happens(70) ? Request(Put{.key = key(), .value = value})
                                               : Request(DeleteRange{.key = key()})));
    if (step % 100 != 0) continue;
    ASSERT_TRUE(store.execute(Compact{.revision = store.revision()}));
    const Range range{.key = key(), .range_end = to_the_last};
    ASSERT_EQ(response_header_bytes + store.keys().live_bytes({range.key, range.range_end}),
              response_bytes(store.read(range).value()));
  }
}

TEST(ExecutingAnRvalue, MovesThePutsValueIntoTheStore) {
  Store store;
  Request request = Txn{.success = {{Put{.key = "a", .value = std::string(100, 'v')}}}};
  const void* const bytes = std::get<Put>(std::get<Txn>(request).success[0].request).value.data();
  ASSERT_TRUE(store.execute(std::move(request), {}));
  EXPECT_EQ(static_cast<const void*>((*store.keys().find("a"))->value.data()), bytes);
}

}  // namespace
}  // namespace raft::store
