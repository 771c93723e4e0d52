/// @file
/// recover_cluster() with real files and loopback sockets. tests/raft/replica_sim/ interrupts it.

#include "raft/net/recovery.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <memory>
#include <string>

#include "raft/core/checksum.h"
#include "raft/net/fixtures.h"
#include "raft/net/replica.h"
#include "raft/storage/disk.h"
#include "raft/storage/segment.h"
#include "raft/transport/peer_transport.h"

namespace raft::net::recovery_test {
namespace {

namespace fs = std::filesystem;
using namespace std::chrono_literals;
using testing::HasSubstr;

// Appends each command that is new, so a retry is harmless.
class Text : public StateMachine {
  std::string apply(std::string_view command) override {
    return text_.contains(command) ? text_ : text_ += command;
  }
  std::string query(std::string_view) const override { return text_; }
  std::string snapshot() const override { return text_; }
  bool restore(std::string_view bytes) override { return text_ = bytes, true; }

  std::string text_;
};

std::map<std::string, std::string> contents(const std::string& directory) {
  std::map<std::string, std::string> files;
  for (const fs::directory_entry& entry : fs::recursive_directory_iterator(directory)) {
    std::string& bytes = files[entry.path()];
    if (entry.is_directory()) continue;
    bytes.resize(entry.file_size());
    std::ifstream(entry.path(), std::ios::binary).read(bytes.data(), std::ssize(bytes));
  }
  return files;
}

void overwrite(const std::string& file, std::uint64_t offset, const std::string& bytes) {
  std::fstream stream(file, std::ios::in | std::ios::out | std::ios::binary);
  stream.seekp(static_cast<std::streamoff>(offset)) << bytes;
}

std::string outcome(const auto& result) { return result ? "done" : result.error(); }

class Recovery : public testing::Test {
 protected:
  Recovery() {
    EventLoop loop;
    PeerTransport transport(loop, {}, {});
    for (ReplicaId id = 1; id <= 3; ++id) {
      addresses[id] = "127.0.0.1:" + std::to_string(transport.listen("127.0.0.1:0").value());
    }
  }

  ReplicaOptions options(const std::string& cluster, ReplicaId id, bool join = false) {
    return {.id = id,
            .members = {{id, addresses[id]}},
            .directory = directory / (cluster + std::to_string(id)),
            .join = join,
            .cluster_name = cluster,
            .heartbeat_interval = 10ms,
            .election_timeout = 100ms,
            .request_timeout = 30s,
            .entries_per_snapshot = 4,
            .log = {}};
  }
  Replica& start(const ReplicaOptions& given) {
    replicas.erase(given.id);
    machines[given.id] = {};
    return *(replicas[given.id] = Replica::start(given, machines[given.id]).value());
  }
  static void write(Replica& replica, std::string_view commands) {
    for (const char command : commands) {
      ASSERT_TRUE(fixtures::eventually([&] { return replica.propose({command}).has_value(); }));
    }
  }
  void add(Replica& at, ReplicaId id) {
    ASSERT_TRUE(fixtures::eventually([&] { return at.add_member(id, addresses[id]).has_value(); }));
  }
  // Leaves a stopped replica with a snapshot, and entries after it, in `source`.
  void create_source() {
    write(start(options("old", 1)), "abcde");
    replicas.clear();
  }
  std::string error_of(const ReplicaOptions& given) {
    return outcome(recover_cluster(source, given));
  }

  fixtures::TemporaryDirectory directory;
  const std::string source = directory / "old1";
  const std::string segment = source + "/log/" + storage::segment_name(1);
  Members addresses;
  std::map<ReplicaId, Text> machines;
  std::map<ReplicaId, std::unique_ptr<Replica>> replicas;
};

TEST_F(Recovery, turns_a_survivor_into_a_cluster_that_can_grow) {
  write(start(options("old", 1)), "ab");
  start(options("old", 2, true));
  add(*replicas[1], 2);
  write(*replicas[2], "cdefg");
  replicas.clear();
  const auto before = contents(directory / "old2");

  const ReplicaOptions survivor = options("new", 2);
  ASSERT_EQ(outcome(recover_cluster(directory / "old2", survivor)), "done");
  EXPECT_EQ(start(survivor).read(""), "abcdefg");
  EXPECT_EQ(replicas[2]->status().members, survivor.members);

  std::atomic<bool> rejected = false;
  ReplicaOptions former = options("old", 1);
  former.log = [&](std::string_view line) {
    if (line.contains("another cluster")) rejected = true;
  };
  start(former);
  EXPECT_TRUE(fixtures::eventually([&] { return rejected.load(); }));

  start(options("new", 1, true));  // the former member's ID is free again
  add(*replicas[2], 1);
  write(*replicas[1], "h");
  EXPECT_EQ(replicas[1]->read(""), "abcdefgh");
  EXPECT_TRUE(contents(directory / "old2") == before);
}

TEST_F(Recovery, keeps_two_recoveries_under_one_name_apart) {
  write(start(options("old", 1)), "a");
  start(options("old", 2, true));
  add(*replicas[1], 2);
  replicas.clear();

  ASSERT_EQ(error_of(options("new", 1)), "done");
  start(options("new", 1));
  start(options("new", 3, true));
  add(*replicas[1], 3);
  write(*replicas[3], "bc");
  replicas.clear();

  std::atomic<bool> explained = false;
  ReplicaOptions second = options("new", 2);
  second.membership_timeout = 500ms;
  second.log = [&](std::string_view line) {
    if (line.contains("cannot reach replica 3: it has another history")) explained = true;
  };
  ASSERT_EQ(outcome(recover_cluster(directory / "old2", second)), "done");
  write(start(second), "xyz");
  start(options("new", 3, true));
  EXPECT_TRUE(fixtures::eventually([&] {
    EXPECT_FALSE(replicas[2]->add_member(3, addresses[3]));
    return explained.load();
  }));
  EXPECT_EQ(replicas[2]->read(""), "axyz");
  replicas.erase(2);
  start(options("new", 1));
  EXPECT_EQ(replicas[3]->read(""), "abc");
}

TEST_F(Recovery, leaves_no_directory_that_ignores_join) {
  create_source();
  ASSERT_EQ(error_of(options("new", 1)), "done");
  Text machine;
  EXPECT_THAT(outcome(Replica::start(options("new", 1, true), machine)), HasSubstr("cannot join"));
  EXPECT_EQ(start(options("new", 1)).read(""), "abcde");

  start(options("new", 2, true));
  add(*replicas[1], 2);
  EXPECT_EQ(start(options("new", 1, true)).read(""), "abcde");  // it has a cluster by now
}

TEST_F(Recovery, reports_where_the_log_ends_and_takes_a_new_address) {
  write(start(options("old", 1)), "abcde");
  const ReplicaStatus last = replicas[1]->status();
  replicas.clear();
  ReplicaOptions moved = options("new", 1);
  moved.members = {{1, addresses[3]}, {2, addresses[2]}};
  EXPECT_EQ(recover_cluster(source, moved), (RecoveredLog{last.term, last.applied_index}));
  EXPECT_EQ(start(moved).status().members, (Members{{1, addresses[3]}}));
}

TEST_F(Recovery, skips_a_torn_tail_without_repairing_it) {
  ReplicaOptions old = options("old", 1);
  old.entries_per_snapshot = 0;
  write(start(old), "ab");
  replicas.clear();
  const auto before_the_batch = contents(source);
  ASSERT_EQ(start(old).read(""), "ab");
  ASSERT_TRUE(replicas[1]->propose(std::string(2000, 'x')));
  replicas.clear();
  const std::size_t torn = contents(source)[segment].find("xxxx") / storage::sector_size + 1;
  overwrite(segment, torn * storage::sector_size, std::string(storage::sector_size, '\0'));
  for (const std::string& file : {source + "/inventory", source + "/log/manifest"}) {
    overwrite(file, 0, before_the_batch.at(file));
  }
  const auto before = contents(source);
  ASSERT_EQ(error_of(options("new", 1)), "done");
  EXPECT_EQ(start(options("new", 1)).read(""), "ab");
  EXPECT_TRUE(contents(source) == before);
}

TEST_F(Recovery, can_be_repeated_until_the_replica_has_run) {
  create_source();
  const ReplicaOptions survivor = options("new", 1);
  fs::create_directories(survivor.directory + "/log/lost+found");
  EXPECT_EQ(error_of(survivor), "done");
  EXPECT_EQ(error_of(survivor), "done");

  fs::rename(survivor.directory + "/replica", survivor.directory + "/recovering");
  EXPECT_THAT(outcome(Replica::start(survivor, machines[1])), HasSubstr("did not finish"));
  EXPECT_EQ(error_of(survivor), "done");

  write(start(survivor), "f");
  replicas.clear();
  EXPECT_THAT(error_of(survivor), HasSubstr("not empty"));
  EXPECT_EQ(start(survivor).read(""), "abcdef");
}

TEST_F(Recovery, rejects_bad_arguments_and_only_leaves_markers) {
  create_source();
  fs::create_directory_symlink(source, directory / "link");
  fs::create_directories(directory / "notes/log");
  std::ofstream(directory / "notes/log/manifest") << "the user's own";
  const auto before = contents(directory / "");
  const auto error_with = [&](const auto& change) {
    ReplicaOptions changed = options("new", 1);
    change(changed);
    return error_of(changed);
  };
  EXPECT_THAT(error_with([](auto& o) { o.cluster_name = "old"; }), HasSubstr("old cluster's name"));
  EXPECT_THAT(error_with([](auto& o) { o.cluster_name = ""; }), HasSubstr("set cluster_name"));
  ASSERT_EQ(crc32c("new-701-qFXc"), crc32c("old"));
  EXPECT_THAT(error_with([](auto& o) { o.cluster_name = "new-701-qFXc"; }),
              HasSubstr("same checksum"));
  EXPECT_THAT(error_with([](auto& o) { o.members = {}; }), HasSubstr("no address for"));
  EXPECT_THAT(error_with([](auto& o) { o.members[1] = "host"; }), HasSubstr("replica 1: invalid"));
  EXPECT_THAT(error_with([](auto& o) { o.directory = ""; }), HasSubstr("must not be empty"));
  EXPECT_THAT(error_of(options("new", 2)), HasSubstr("belongs to replica 1"));
  for (const char* const inside :
       {"old1", "old1/", "old1/new", "link/log/new", "notes/../old1/a"}) {
    EXPECT_THAT(error_with([&](auto& o) { o.directory = directory / inside; }),
                HasSubstr("a new one outside"));
  }
  for (const char* const used : {"notes", "notes/log", "."}) {
    EXPECT_THAT(error_with([&](auto& o) { o.directory = directory / used; }),
                HasSubstr("not empty"));
  }
  EXPECT_THAT(outcome(recover_cluster(directory / "typo", options("new", 1))),
              HasSubstr("cannot open"));
  EXPECT_THAT(outcome(recover_cluster(directory / "notes/log", options("new", 1))),
              HasSubstr("no replica has run here"));
  auto after = contents(directory / "");
  std::erase_if(after, [](const auto& file) {
    return file.first.contains("recovering") || file.first.ends_with("/new1") ||
           file.first.ends_with("/new2");
  });
  EXPECT_TRUE(after == before);
  EXPECT_EQ(error_of(options("new", 1)), "done");
}

TEST_F(Recovery, that_was_rejected_prevents_a_first_start) {
  create_source();
  fs::create_directories(directory / "notes/old");
  for (const char* const target : {"new", "new2/", "notes", "old1/new"}) {
    ReplicaOptions survivor = options("new", 1);
    survivor.directory = directory / target;
    EXPECT_FALSE(
        recover_cluster(source + (survivor.directory.contains("old1") ? "" : "-typo"), survivor));
    EXPECT_THAT(outcome(Replica::start(survivor, machines[1])), HasSubstr("call it again"))
        << target;
  }
}

TEST_F(Recovery, that_is_abandoned_names_the_marker_to_delete) {
  const ReplicaOptions survivor = options("new", 1);
  fs::create_directories(survivor.directory + "/notes");
  EXPECT_THAT(error_of(survivor), HasSubstr("not empty"));
  const std::string marker = survivor.directory + ".recovering";
  EXPECT_THAT(outcome(Replica::start(survivor, machines[1])), HasSubstr("delete " + marker));
  fs::remove(marker);
  EXPECT_EQ(start(survivor).read(""), "");
}

TEST_F(Recovery, that_cannot_write_a_marker_warns_against_a_start) {
  create_source();
  ReplicaOptions survivor = options("new", 1);
  survivor.directory = directory / "unmounted/new";
  EXPECT_THAT(error_of(survivor), HasSubstr("Do not start a replica"));
}

TEST_F(Recovery, rejects_a_running_empty_or_corrupt_survivor) {
  const ReplicaOptions survivor = options("new", 1);
  start(options("old", 1, true));
  EXPECT_THAT(error_of(survivor), HasSubstr("stop it first"));
  replicas.clear();
  EXPECT_THAT(error_of(survivor), HasSubstr("the log is empty"));

  fs::remove_all(source);
  create_source();
  overwrite(segment, storage::sector_size + 40, "garbage");
  EXPECT_THAT(error_of(survivor), testing::AllOf(HasSubstr(storage::segment_name(1)),
                                                 HasSubstr("from another survivor")));
  fs::remove_all(source + "/log");
  EXPECT_THAT(error_of(survivor), HasSubstr("this directory is missing"));
  EXPECT_THAT(error_of(survivor), testing::Not(HasSubstr("Nothing was changed")));
  EXPECT_THAT(outcome(Replica::start(survivor, machines[1])), HasSubstr("call it again"));
}

}  // namespace
}  // namespace raft::net::recovery_test
