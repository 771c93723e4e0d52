#pragma once
/// @file
/// Servers that consist only of an Admission, and whose announcements a test delivers by hand.

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <expected>
#include <initializer_list>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "raft/coordination/admission.h"
#include "raft/core/random.h"
#include "raft/replica/replica_membership.h"

namespace raft::net::admission_fixture {

using coordination::Admission;
using coordination::Announcement;
using coordination::DirectoryRecords;
using Kind = Admission::Rejection::Kind;
using Ids = std::initializer_list<ReplicaId>;

inline Configuration configuration_of(Ids ids) {
  Members members;
  for (const ReplicaId id : ids) members[id] = "host:" + std::to_string(id);
  return to_configuration(members).value();
}

/// Everything that survives a restart. Copy it to take a backup.
struct Directory {
  DirectoryRecords records = {};
  Configuration initial = {};
  Configuration latest = {};
  Term term = {};
  Log log = {};

  /// Enters the term, and appends entries up to the index.
  void grow_to(std::uint64_t new_term, std::uint64_t index) {
    term = {new_term};
    while (log.last_index().value < index) log.append(Entry{.term = term});
  }
  void remove_member(ReplicaId id) { latest.voters = latest.voters.without(slot_of(id)); }
};

class FakeServer final : public coordination::LocalServer {
 public:
  const Timing& timing() const override { return timing_; }
  std::uint64_t ticks() const override { return now; }
  Term term() const override { return directory.term; }
  bool leads() const override { return is_leader; }
  LogIndex last_index() const override { return directory.log.last_index(); }
  const Configuration& configuration() const override { return directory.latest; }

  Directory directory;
  std::optional<Admission> admission;
  std::uint64_t now = 0;
  bool is_leader = false;
  bool disk_fails = false;
  int writes = 0;

 private:
  // Admission uses none of these.
  ServerId slot() const override { return {}; }
  Term applied_term() const override { return {}; }
  bool knows_leader() const override { return false; }
  LogIndex commit_index() const override { return {}; }
  LogIndex match_index(ServerId /*follower*/) const override { return {}; }
  LogIndex configuration_index() const override { return {}; }
  bool configuration_settled() const override { return true; }
  bool reconfigure(const Reconfigure& /*change*/) override { return false; }
  bool transferring() const override { return false; }
  void transfer_leadership(ServerId /*to*/) override {}
  std::optional<ServerId> find_peer(std::uint64_t /*member*/) const override { return {}; }
  void ping(std::uint64_t /*round*/) override {}

  Timing timing_{10, 20, 2};
};

inline Message message_from(ReplicaId id, std::uint64_t term, Message::Body body) {
  return {.from = slot_of(id), .term = {term}, .body = std::move(body), .from_member = {id}};
}

/// 1, 2 and 3 are the founders, and any other server joins.
class Admissions : public testing::Test {
 protected:
  Admission& admission(ReplicaId id) { return servers.at(id).admission.value(); }
  Directory& directory(ReplicaId id) { return servers.at(id).directory; }

  Directory empty_directory(ReplicaId id) {
    const Configuration initial = id <= 3 ? configuration_of({1, 2, 3}) : Configuration{};
    Directory empty{.initial = initial, .latest = initial};
    empty.records.numbers.set(member_of(id), random_.next());
    if (id <= 3) empty.records.numbers.set(coordination::Incarnations::origin, 5);
    return empty;
  }
  void start(ReplicaId id, Directory given) {
    FakeServer& server = servers[id];
    server.directory = std::move(given);
    const auto store = [&server](const DirectoryRecords& next) -> std::expected<void, std::string> {
      if (server.disk_fails) return std::unexpected("no space left");
      server.directory.records = next;
      ++server.writes;
      return {};
    };
    const auto start_id = static_cast<std::uint32_t>(random_.next());
    server.admission.emplace(server, server.directory.log, member_of(id), server.directory.initial,
                             Admission::Settings{server.directory.records, start_id, store});
  }
  void start_empty(Ids ids) {
    for (const ReplicaId id : ids) start(id, empty_directory(id));
  }
  void restart(ReplicaId id) { start(id, directory(id)); }

  Announcement announcement(ReplicaId from, ReplicaId to) {
    return admission(from).announcement_for(member_of(to));
  }
  /// The kind of the receiver's rejection, or nothing if it admits the sender.
  std::optional<Kind> deliver(ReplicaId from, ReplicaId to, const Announcement& sent) {
    const auto admitted = admission(to).admit(member_of(from), sent);
    if (admitted) return std::nullopt;
    return admitted.error().kind;
  }
  std::optional<Kind> announce(ReplicaId from, ReplicaId to) {
    return deliver(from, to, announcement(from, to));
  }
  /// The servers admit each other, until they have nothing new to announce.
  void connect(Ids ids) {
    for (bool changed = true; std::exchange(changed, false);) {
      for (const ReplicaId from : ids) {
        for (const ReplicaId to : ids) {
          ASSERT_TRUE(from == to || !announce(from, to)) << to << " rejects " << from;
        }
      }
      for (const ReplicaId id : ids) changed = admission(id).take_changed() || changed;
    }
  }
  bool may_vote(ReplicaId id) {
    directory(id).term = std::max(directory(id).term, Term{1});
    return admission(id).may_send(message_from(id, directory(id).term.value, RequestVoteReply{}));
  }
  /// The servers connect and vote, so that they all know each other's current start.
  void take_part(Ids ids) {
    connect(ids);
    for (const ReplicaId id : ids) ASSERT_TRUE(may_vote(id)) << id;
    connect(ids);
  }
  void found_cluster() {
    start_empty({1, 2, 3});
    take_part({1, 2, 3});
  }

  std::map<ReplicaId, FakeServer> servers;

 private:
  Random random_{1};
};

}  // namespace raft::net::admission_fixture
