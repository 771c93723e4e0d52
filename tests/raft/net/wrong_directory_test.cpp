/// @file
/// Real replicas that are started with the wrong directory or certificate.

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>
#include <chrono>
#include <filesystem>
#include <fstream>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "raft/net/certificate_authority.h"
#include "raft/net/replica_fixture.h"

namespace raft::net::wrong_directory_test {
namespace {

namespace fs = std::filesystem;
using namespace std::chrono_literals;
using fixtures::eventually;
using testing::ElementsAre;
using testing::HasSubstr;

class MistakenReplicas : public fixtures::Replicas {
 protected:
  // Each replica serves a command, so it has met the leader and recorded its start.
  void run_cluster(ReplicaId size, const std::string& value) {
    for (ReplicaId id = 1; id <= size; ++id) start(options(id, size));
    for (ReplicaId id = 1; id <= size; ++id) ASSERT_TRUE(write(*replicas[id], value));
  }
  bool waits_only_for(ReplicaId id, ReplicaId missing) {
    return eventually([&] { return replicas[id]->status().waiting_for == std::vector{missing}; });
  }
  std::string reason_for_stop(ReplicaId id) {
    eventually([&] { return replicas[id]->status().stopped.has_value(); });
    return replicas[id]->status().stopped.value_or("it is running");
  }
  static std::string error_of(const Result& result) {
    return result ? "served" : result.error().message;
  }
};

TEST_F(MistakenReplicas, with_two_empty_directories_start_no_second_history) {
  ASSERT_NO_FATAL_FAILURE(run_cluster(3, "acknowledged"));
  replicas.clear();
  for (const ReplicaId id : {1U, 2U}) {
    ReplicaOptions unmounted = options(id, 3);
    unmounted.request_timeout = 100ms;
    unmounted.directory += "-empty";
    start(unmounted);
  }
  ASSERT_TRUE(waits_only_for(1, 3));
  EXPECT_THAT(error_of(replicas[1]->propose("lost")), HasSubstr("waiting for replica 3"));

  start(options(3, 3));
  for (const ReplicaId id : {1U, 2U}) {
    EXPECT_THAT(reason_for_stop(id), HasSubstr("replica 3 has met this replica with another"));
  }
  EXPECT_EQ(replicas[3]->status().stopped, std::nullopt);
  EXPECT_EQ(start(options(1, 3)).read(""), "acknowledged");
}

TEST_F(MistakenReplicas, with_an_old_copy_stop_and_cannot_start_again) {
  ASSERT_NO_FATAL_FAILURE(run_cluster(2, "old"));
  replicas.clear();
  ReplicaOptions copy = options(2, 2);
  copy.directory = directory / "copy";
  fs::copy(directory / "2", copy.directory, fs::copy_options::recursive);
  ASSERT_NO_FATAL_FAILURE(run_cluster(2, "acknowledged"));
  replicas.clear();

  start(options(1, 2));
  start(copy);
  const std::string verdict = copy.directory + " is an old copy: replica 1 has met this replica";
  EXPECT_THAT(reason_for_stop(2), HasSubstr(verdict));
  EXPECT_EQ(replicas[1]->status().stopped, std::nullopt);
  replicas.clear();
  EXPECT_THAT(start_error(copy), HasSubstr(verdict));

  start(options(1, 2));
  EXPECT_EQ(start(options(2, 2)).read(""), "acknowledged");
}

TEST_F(MistakenReplicas, with_the_directory_of_another_cluster_serve_nothing) {
  std::vector<ReplicaOptions> clusters;
  for (const ReplicaId number : {1U, 2U}) {
    clusters.push_back({.id = 1,
                        .members = {{1, addresses[number]}},
                        .directory = directory / std::to_string(number),
                        .heartbeat_interval = 20ms,
                        .election_timeout = 60ms,
                        .log = {}});
    ASSERT_TRUE(write(start(clusters.back()), addresses[number]));
  }
  ReplicaOptions swapped = clusters[0];
  swapped.directory = clusters[1].directory;
  swapped.request_timeout = 3 * swapped.election_timeout;  // long enough to elect itself
  Replica& replica = start(swapped);
  const auto explains = HasSubstr(swapped.directory + " belongs to a replica at " + addresses[2]);
  EXPECT_THAT(error_of(replica.propose("misplaced")), explains);
  EXPECT_THAT(error_of(replica.read("")), explains);
  for (const ReplicaOptions& right : clusters) {
    EXPECT_EQ(start(right).read(""), right.members.at(1));
  }
}

TEST_F(MistakenReplicas, with_a_clients_certificate_from_the_same_ca_are_rejected) {
  const auto now = std::chrono::floor<std::chrono::seconds>(std::chrono::system_clock::now());
  const fixtures::Identity ca = fixtures::issue("ca", now - 1h, now + 1h);
  std::ofstream(directory / "ca.crt") << ca.certificate;
  const auto with_certificate = [&](ReplicaOptions given, const std::string& host) {
    const auto own = fixtures::issue(host, now - 1h, now + 1h, &ca, "IP:" + host);
    given.tls = {directory / (host + ".crt"), directory / (host + ".key"), directory / "ca.crt"};
    std::ofstream(given.tls->certificate) << own.certificate;
    std::ofstream(given.tls->key) << own.key;
    return given;
  };
  for (auto& [id, address] : addresses) {
    address = fixtures::free_addresses(1, "127.0.0." + std::to_string(id)).at(1);
  }
  start(with_certificate(options(1, 2), "127.0.0.1"));

  const auto explained = std::make_shared<std::atomic<bool>>(false);
  ReplicaOptions client = with_certificate(options(2, 2), "127.0.0.9");
  client.log = [explained](std::string_view line) {
    if (line.contains("the certificate names no member's host")) *explained = true;
  };
  start(client);
  EXPECT_TRUE(eventually([&] { return explained->load(); }));
  EXPECT_THAT(replicas[1]->status().waiting_for, ElementsAre(2));

  ASSERT_TRUE(write(start(with_certificate(options(2, 2), "127.0.0.2")), "x"));
  start(with_certificate(options(3, 2), "127.0.0.3"));
  ASSERT_TRUE(eventually([&] { return replicas[2]->add_member(3, addresses[3]).has_value(); }));
  EXPECT_EQ(replicas[3]->read(""), "x");
}

}  // namespace
}  // namespace raft::net::wrong_directory_test
