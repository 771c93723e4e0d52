#include "raft/net/request_queue.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <string>
#include <vector>

namespace raft::net::request_queue_test {
namespace {

// "+" for each request that the queue has kept, and "-" for each that it has replaced by an error.
std::string take(RequestQueue& queue) {
  std::vector<Call> items;
  queue.take(items);
  std::string kept;
  for (const Call& item : items) kept += item.request ? '+' : '-';
  return kept;
}

void push(RequestQueue& queue, std::size_t size) {
  queue.push({.bytes = std::string(size, 'x')}, [](const Result&) {}, /*blocking=*/false);
}

TEST(RequestQueue, counts_queued_and_pending_bytes_together) {
  RequestQueue queue;
  queue.set_pending({.count = 1, .bytes = PendingRequests::max_bytes - 10});
  for (const std::size_t size : {6U, 5U, 4U, 1U}) push(queue, size);
  EXPECT_EQ(take(queue), "+-+-");
  push(queue, 1);
  EXPECT_EQ(take(queue), "-") << "the requests that were taken are still pending";
  queue.set_pending({});
  push(queue, max_command_bytes + 1);
  push(queue, 1);
  EXPECT_EQ(take(queue), "-+");
}

}  // namespace
}  // namespace raft::net::request_queue_test
