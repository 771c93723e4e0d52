/// @file
/// Replica with real threads, files and loopback sockets.

#include "raft/net/replica.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>
#include <filesystem>
#include <fstream>
#include <future>
#include <memory>
#include <string>
#include <thread>
#include <type_traits>
#include <vector>

#include "raft/directory/replica_directory.h"
#include "raft/net/fixtures.h"
#include "raft/net/replica_fixture.h"

namespace raft::net::replica_test {
namespace {

using namespace std::chrono_literals;
using fixtures::free_addresses;
using fixtures::Register;
using fixtures::Replicas;
using testing::HasSubstr;

TEST_F(Replicas, grow_and_shrink_over_tls) {
  const auto certificate = fixtures::make_certificate(directory / "tls", "IP:127.0.0.1");
  for (const ReplicaId id : {1U, 2U, 3U}) {
    ReplicaOptions secure = options(id, 1);
    secure.tls = certificate;
    start(secure);
  }
  ASSERT_TRUE(write(*replicas[1], "before"));
  for (const ReplicaId id : {2U, 3U}) {
    ASSERT_TRUE(fixtures::eventually(
        [&] { return replicas[id - 1]->add_member(id, addresses[id]).has_value(); }));
  }
  EXPECT_EQ(replicas[3]->read(""), "before");
  EXPECT_EQ(replicas[3]->status().members, addresses);
  ASSERT_TRUE(fixtures::eventually(
      [&] { return replicas[3]->remove_member(1) || !replicas[3]->status().members.contains(1); }));
  replicas.erase(1);
  ASSERT_TRUE(write(*replicas[2], "after"));
  EXPECT_EQ(replicas[3]->read(""), "after");
}

TEST_F(Replicas, recover_their_state_and_their_initial_members) {
  ASSERT_TRUE(write(start(options(1, 1)), "0"));
  Replica& replica = start(options(1, 3));  // before any snapshot has recorded the members
  ASSERT_EQ(replica.status().members.size(), 1U);
  for (int i = 1; i <= 10; ++i) ASSERT_TRUE(write(replica, std::to_string(i)));
  EXPECT_EQ(start(options(1, 3)).read(""), "10");
}

TEST_F(Replicas, forward_and_store_a_command_of_the_largest_size) {
  const std::string command(max_command_bytes, 'x');
  for (const ReplicaId id : {1U, 2U}) {
    ReplicaOptions patient = options(id, 1);
    patient.election_timeout = 1s;
    start(patient);
  }
  ASSERT_TRUE(
      fixtures::eventually([&] { return replicas[1]->add_member(2, addresses[2]).has_value(); }));
  ASSERT_TRUE(write(*replicas[2], command));
  EXPECT_TRUE(start(options(2, 1)).read("") == command);
}

TEST_F(Replicas, reject_peers_with_other_initial_members) {
  std::atomic<bool> explained = false;
  ReplicaOptions first = options(1, 2);
  first.log = [&](std::string_view line) {
    if (line.contains("different initial members")) explained = true;
  };
  start(first);
  start(options(2, 3));
  EXPECT_TRUE(fixtures::eventually([&] { return explained.load(); }));
  replicas.clear();
}

TEST_F(Replicas, explain_why_they_cannot_start) {
  const auto error_with = [&](const auto& change) {
    ReplicaOptions changed = options(1, 3);
    change(changed);
    return start_error(changed);
  };
  EXPECT_THAT(error_with([](auto& o) { o.id = 7; }), HasSubstr("no address for"));
  EXPECT_THAT(error_with([](auto& o) { o.members[2] = "host"; }), HasSubstr("replica 2: invalid"));
  EXPECT_THAT(error_with([](auto& o) { o.election_timeout = 20ms; }), HasSubstr("three times"));
  EXPECT_THAT(error_with([](auto& o) { o.heartbeat_interval = 0ms; }), HasSubstr("from 1 ms"));
  EXPECT_THAT(error_with([](auto& o) { o.tls = {"missing.crt"}; }), HasSubstr("missing.crt: "));

  start(options(1, 3));
  EXPECT_THAT(start_error(options(1, 3)), HasSubstr("another process uses the directory"));
  EXPECT_THAT(error_with([&](auto& o) { o.directory = directory / "other"; }),
              HasSubstr("cannot listen on"));
  replicas.clear();
  EXPECT_THAT(error_with([](auto& o) { o.id = 2; }), HasSubstr("belongs to replica 1"));
  EXPECT_THAT(error_with([](auto& o) { o.cluster_name = "x"; }), HasSubstr("another cluster"));
  std::ofstream(directory / "1/replica", std::ios::app) << 'x';
  EXPECT_THAT(start_error(options(1, 3)), HasSubstr("corrupt"));
  std::filesystem::remove(directory / "1/replica");
  EXPECT_THAT(start_error(options(1, 3)), HasSubstr("no file 'replica'"));
}

TEST_F(Replicas, do_not_start_with_a_lost_or_older_log) {
  namespace fs = std::filesystem;
  const std::string log = directory / "1/log";
  ASSERT_TRUE(write(start(options(1, 1)), "old"));
  replicas.clear();
  fs::copy(log, directory / "older");
  ASSERT_TRUE(write(start(options(1, 1)), "new"));
  replicas.clear();
  fs::rename(log, directory / "latest");

  const auto expect_lost = [&] {
    EXPECT_THAT(start_error(options(1, 1)), HasSubstr("1/log: this directory is missing"));
    EXPECT_TRUE(fs::create_directories(log + "/lost+found"));
    EXPECT_THAT(start_error(options(1, 1)), HasSubstr("the manifest are missing"));
    fs::remove_all(log);
  };
  expect_lost();
  fs::rename(directory / "older", log);
  EXPECT_THAT(start_error(options(1, 1)), HasSubstr("is older than 'inventory'"));
  fs::remove_all(log);
  fs::rename(directory / "1/replica", directory / "replica");
  EXPECT_THAT(start_error(options(1, 1)), HasSubstr("no file 'replica'"));
  fs::rename(directory / "replica", directory / "1/replica");

  // Release 5fd52e7f wrote no inventory.
  ASSERT_TRUE(fs::remove(directory / "1/inventory"));
  expect_lost();
  fs::rename(directory / "latest", log);
  EXPECT_EQ(start(options(1, 1)).read(""), "new");
}

TEST_F(Replicas, do_not_start_with_lost_or_older_incarnations) {
  namespace fs = std::filesystem;
  const std::string file = directory / "1/incarnations";
  start(options(1, 2));
  fs::copy(file, directory / "older");
  ASSERT_TRUE(write(start(options(2, 2)), "x"));
  replicas.clear();
  fs::rename(file, directory / "latest");
  EXPECT_THAT(start_error(options(1, 2)), HasSubstr("1/incarnations: this file is missing"));
  fs::rename(directory / "older", file);
  EXPECT_THAT(start_error(options(1, 2)), HasSubstr("is older than 'inventory'"));

  fs::rename(directory / "latest", file);
  for (const char* name : {"1/replica", "1/inventory", "1/log"}) fs::remove_all(directory / name);
  EXPECT_THAT(start_error(options(1, 2)), HasSubstr("the directory has been used"));
}

TEST_F(Replicas, stop_if_a_peer_has_met_them_with_another_directory) {
  for (const ReplicaId id : {1U, 2U, 3U}) start(options(id, 3));
  for (const ReplicaId id : {1U, 2U, 3U}) ASSERT_TRUE(write(*replicas[id], "old"));
  replicas.erase(3);
  ASSERT_TRUE(write(*replicas[1], "acknowledged"));
  replicas.clear();

  start(options(3, 3));
  for (const bool join : {false, true}) {
    ReplicaOptions wrong = options(2, 3);
    wrong.directory = directory / (join ? "joined" : "founded");
    wrong.join = join;
    const Result result = start(wrong).propose("lost");
    ASSERT_FALSE(result);
    EXPECT_TRUE(result.error().permanent);
    EXPECT_THAT(replicas[2]->status().stopped.value_or(""),
                HasSubstr("replica 3 has met this replica with another directory than " +
                          wrong.directory + ". Start it with the one that has its votes"));
  }
  EXPECT_EQ(start(options(2, 3)).read(""), "acknowledged");
}

TEST_F(Replicas, keep_both_histories_if_all_founders_have_started_over) {
  const auto rebuilt = [&](ReplicaId id) {
    ReplicaOptions elsewhere = options(id, 3);
    elsewhere.directory += "-rebuilt";
    return elsewhere;
  };
  for (const ReplicaId id : {1U, 2U, 3U}) start(options(id, 3));
  for (const ReplicaId id : {1U, 2U, 3U}) ASSERT_TRUE(write(*replicas[id], "first history"));
  replicas.clear();
  for (const ReplicaId id : {1U, 2U, 3U}) start(rebuilt(id));
  for (const ReplicaId id : {1U, 2U, 3U}) ASSERT_TRUE(write(*replicas[id], "second history"));

  const auto explained = std::make_shared<std::atomic<bool>>(false);
  ReplicaOptions forgotten = options(1, 3);
  forgotten.log = [explained](std::string_view line) {
    if (line.contains("replica 3: it has another history, in which replica 1")) *explained = true;
  };
  start(forgotten);
  EXPECT_TRUE(fixtures::eventually([&] { return explained->load(); }));
  EXPECT_EQ(replicas[3]->read(""), "second history");
  for (const auto& [id, replica] : replicas) EXPECT_EQ(replica->status().stopped, std::nullopt);
  replicas.clear();

  start(options(2, 3));
  EXPECT_EQ(start(options(1, 3)).read(""), "first history");
}

TEST_F(Replicas, accept_a_late_first_start_and_a_move) {
  start(options(1, 3));
  start(options(2, 3));
  ASSERT_TRUE(fixtures::eventually(
      [&] { return replicas[1]->status().waiting_for == std::vector<ReplicaId>{3}; }));
  ASSERT_TRUE(write(start(options(3, 3)), "early"));

  ReplicaOptions moved = options(2, 3);
  moved.members[2] = free_addresses(1)[1];
  moved.directory = directory / "moved";
  replicas.erase(2);
  std::filesystem::rename(directory / "2", moved.directory);
  start(moved);
  ASSERT_TRUE(fixtures::eventually(
      [&] { return replicas[1]->add_member(2, moved.members[2]).has_value(); }));
  EXPECT_TRUE(write(*replicas[2], "late"));
}

TEST_F(Replicas, admit_no_strangers_beyond_loopback_unless_insecure) {
  ReplicaOptions exposed = options(1, 1);
  for (const char* address : {"0.0.0.0:0", "[::]:0", "[::ffff:0.0.0.0]:0", "0:0"}) {
    exposed.listen_address = address;
    EXPECT_THAT(start_error(exposed), HasSubstr("Set tls with a trusted_ca")) << address;
  }
  const auto certificate = fixtures::make_certificate(directory / "tls", "IP:127.0.0.1");
  exposed.tls = {.certificate = certificate.certificate, .key = certificate.key};
  EXPECT_THAT(start_error(exposed), HasSubstr("Set tls.trusted_ca"));
  EXPECT_FALSE(std::filesystem::exists(exposed.directory));

  // No machine has this address, so these get past the check and open no port.
  exposed.listen_address = "192.0.2.1:0";
  exposed.tls = certificate;
  EXPECT_THAT(start_error(exposed), HasSubstr("cannot listen on"));
  exposed.tls.reset();
  exposed.insecure = true;
  EXPECT_THAT(start_error(exposed), HasSubstr("cannot listen on"));

  exposed.insecure = false;
  exposed.listen_address = "localhost:0";
  EXPECT_EQ(start_error(exposed), "started");
}

TEST_F(Replicas, start_after_an_interrupted_first_start) {
  ASSERT_TRUE(ReplicaDirectory::open({.id = 7, .directory = directory / "1"}, {}));
  ASSERT_TRUE(std::filesystem::remove(directory / "1/replica"));
  std::filesystem::create_directory(directory / "1/log/lost+found");
  EXPECT_TRUE(write(start(options(1, 1)), "x"));
}

TEST_F(Replicas, complete_every_request_when_they_stop) {
  Replica& replica = start(options(1, 3));
  Result pending = "not completed";
  replica.propose("x", [&](Result result) { pending = std::move(result); });
  replica.stop();
  const Result expected = std::unexpected(
      Error{Error::Kind::rejected, "the replica has stopped", true, Error::Cause::stopped});
  ASSERT_EQ(pending, expected);
  EXPECT_EQ(replica.propose("y"), expected);
  EXPECT_TRUE(replica.status().stopped);
}

// The retry that replica.h shows, with a counter.
void send(Replica& replica, std::atomic<int>& attempts, int retries = 3) {
  ++attempts;
  replica.propose("x", [=, &replica, &attempts](Result result) {
    if (result || result.error().kind == Error::Kind::unknown) return;
    if (!result.error().permanent && retries > 0) send(replica, attempts, retries - 1);
  });
}

TEST_F(Replicas, mark_the_rejections_that_a_retry_cannot_overcome) {
  ReplicaOptions hasty = options(1, 3);
  hasty.request_timeout = 2ms;
  Replica& replica = start(hasty);
  EXPECT_FALSE(replica.propose("without a leader").error().permanent);
  EXPECT_TRUE(replica.propose(std::string(max_command_bytes + 1, 'x')).error().permanent);
  std::atomic<int> attempts = 0;
  send(replica, attempts);
  EXPECT_TRUE(fixtures::eventually([&] { return attempts == 4; }));
  replica.stop();
  send(replica, attempts);
  EXPECT_EQ(attempts, 5);
}

TEST_F(Replicas, hand_over_the_leadership_when_they_stop) {
  std::atomic<bool> named = false;
  ReplicaOptions first = options(1, 1);
  first.election_timeout = 1s;
  first.log = [&](std::string_view line) { named = named || line.starts_with("replica 1: "); };
  start(first);
  for (const ReplicaId id : {2U, 3U}) {
    ReplicaOptions joining = options(id, 1);
    joining.election_timeout = 1h;  // so that only a transfer can make it the leader
    start(joining);
    ASSERT_TRUE(fixtures::eventually(
        [&] { return replicas[1]->add_member(id, addresses[id]).has_value(); }));
  }
  ASSERT_TRUE(write(*replicas[2], "before"));
  replicas.erase(1);
  EXPECT_EQ(replicas[3]->propose("after"), "after");
  EXPECT_TRUE(named);
}

TEST_F(Replicas, time_out_a_read_while_they_apply_a_backlog) {
  // Without a way back into the event loop, it would apply all of its log before the timeout.
  struct Slow : Register {
    std::atomic<bool> hurry = false;
    std::string apply(std::string_view /*command*/) override {
      if (!hurry) std::this_thread::sleep_for(50ms);
      return "";
    }
  } slow;
  ReplicaOptions alone = options(1, 1);
  alone.entries_per_snapshot = 0;
  Replica& filled = start(alone);
  for (int i = 0; i < 1000; ++i) filled.propose("x", [](const Result&) {});
  ASSERT_TRUE(write(filled, "last"));
  replicas.clear();

  alone.request_timeout = 200ms;
  const auto replica = Replica::start(alone, slow).value();
  ASSERT_TRUE(fixtures::eventually([&] { return replica->status().applied_index > 1; }));
  EXPECT_THAT(replica->read("").error().message, HasSubstr("applying earlier commands"));
  EXPECT_LT(replica->status().applied_index, 1000U);
  slow.hurry = true;
}

TEST_F(Replicas, reject_a_blocking_call_from_a_callback) {
  Replica& replica = start(options(1, 1));
  std::promise<Result> nested;
  replica.read("", [&](const Result&) { nested.set_value(replica.propose("x")); });
  const Error error = nested.get_future().get().error();
  EXPECT_THAT(error.message, HasSubstr("deadlock"));
  EXPECT_TRUE(error.permanent);
  replica.stop();
}

}  // namespace
}  // namespace raft::net::replica_test
