#pragma once
// Chapter 10: the operator's requests.

#include "live_cluster.h"

namespace chapter_tests {

SECTION(10, "A fourth server");

// A status may have more parts than the book's.
inline void expect_status(Database& database, const std::string& expected, ServerId id = 1) {
  const std::string status = database.ask("status", id);
  bool matches = has(status, "changing") == has(expected, "changing");
  for (Reader in{expected}; in.more();) {
    if (!has(status, std::string(in.word(",")))) matches = false;
  }
  if (!matches) fail(database.describe("status", id), expected, status);
}

TEST(the_status_shows_the_voters) {
  Database database;
  expect_status(database, "S1 is the leader in term 1, voters { 1 2 3 }");
  database.raft(1).change_voters({1, 2, 3, 4});
  expect_status(database, "S1 is the leader in term 1, voters { 1 2 3 }, changing");
}

TEST(the_status_shows_a_change_until_it_is_committed) {
  Database database;
  database.down = {2, 3};
  database.raft(1).change_voters({1, 2});
  expect_status(database, "S1 is the leader in term 1, voters { 1 2 }, changing");
  database.restart(1);
  expect_status(database, "S1 has no leader in term 1, voters { 1 2 }");
}

PROGRAM_TEST(a_fourth_server_starts_without_voters) {
  LiveCluster cluster;
  cluster.start(4);
  cluster.await("status", "S4 has no leader in term 0");
  cluster.await("status", "voters { }");
}

SECTION(10, "Two new requests");

TEST(an_operator_transfers_the_leadership) {
  Database database;
  database.expect_response("transfer 2", "rejected: the leader is S1", 3);
  for (const char* bad : {"transfer 7", "transfer", "transfer 2 3"}) {
    database.expect_response(bad, "error:");
  }
  database.expect_response("transfer 2", "started");
  expect("S2's role after \"transfer 2\"", role_of(database.raft(2)), "leader");
  database.down = {3};
  database.expect_response("transfer 3", "started", 2);
  const std::string response = database.ask("x=1", 2);
  expect_prefix("S2's response to a command during its transfer", response, "rejected:");
  expect("whether S2 redirects that client to itself", has(response, "the leader is S2"), false);
}

TEST(an_operator_replaces_a_server) {
  Database database;
  database.start(make_server(4, {}));
  database.expect_response("voters", "error:");
  expect("the response to \"voters 1 2 4\"", database.await(database.send("voters 1 2 4"), 500),
         "started");
  database.tick(120);
  expect_status(database, "S4 follows S1 in term 1, voters { 1 2 4 }", 4);
}

TEST(an_operator_learns_that_a_change_was_abandoned) {
  Database database;
  database.down = {2};
  database.tick(310);
  const ClientId first = database.send("voters 1 2");
  database.tick(change_timeout() - 500);
  expect("the response to \"voters 1 2\" while S2 is down", database.responses[first],
         "no response");
  const ClientId retry = database.send("voters 1 2");
  database.expect_response("voters 1 3", "rejected:");
  database.tick(510);
  expect_prefix("the response after the leader gives up", database.responses[first], "error:");
  expect_prefix("the response to a retry", database.responses[retry], "error:");
  database.expect_response("voters 1 3", "started");
}

TEST(an_operator_learns_that_the_leader_stepped_down_during_a_change) {
  Database database;
  database.down = {2, 3};
  const ClientId client = database.send("voters 1 2 3 4");
  database.ask_as("S2", encode(Message{2, 1, 2, append_after(1, 1)}));
  expect_prefix("the response to \"voters 1 2 3 4\"", database.responses[client], "unknown:");
}

}  // namespace chapter_tests
