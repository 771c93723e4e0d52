// Gives OldServer and Server the same inputs, and compares them after each proceed().
//
// Disk operations, messages, the applied index and the state must be equal, in the same order.
// Results must be equal as a set. A refusal or a "begun" may come earlier from the new server.

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <stdexcept>
#include <string>
#include <vector>

#include "raft/background/key_value_image.h"
#include "raft/background/key_value_store.h"
#include "raft/node/raft.h"
#include "raft/server/old_server.h"
#include "raft/server/server.h"
#include "raft/storage/simulated_disk.h"

namespace raft {
namespace {

std::map<std::string, std::uint64_t> coverage;

class Comparison {
 public:
  explicit Comparison(std::uint64_t seed)
      : seed_(seed), random_(seed), members_(random_.between(1, 5)) {
    setup_ = {.voters = ServerSet::first(static_cast<std::uint8_t>(members_.size())),
              .timing = {10, 20, 3},
              .entries_per_message = static_cast<std::uint32_t>(random_.between(1, 8)),
              .bytes_per_piece = static_cast<std::uint32_t>(random_.between(8, 64)),
              .entries_per_snapshot = chance(20) ? 0 : random_.between(3, 30),
              .entries_kept = static_cast<std::uint32_t>(random_.between(0, 4)),
              .limits = {.entries_uncommitted = 20},
              .bytes_per_snapshot = random_.between(200, 4000),
              .parallel_write = chance(60)};
    for (std::size_t i = 0; i < members_.size(); ++i) start(i);
    for (step_ = 0; step_ < 20'000; ++step_) step();
  }

 private:
  using Old = OldServer<Raft, KeyValueStore>;
  using New = Server<Raft, KeyValueStore>;
  struct Member {
    storage::SimulatedDisk disk;
    std::optional<Old> before;
    std::optional<New> after;
    std::vector<Reply> early;  // the new server has given them, and the old one has not yet
    bool slow_disk = false;
    bool isolated = false;
  };

  bool chance(std::uint64_t percent) { return random_.between(0, 99) < percent; }
  std::size_t any_member() { return random_.between(0, members_.size() - 1); }
  ServerId any_id() { return {static_cast<std::uint8_t>(any_member() + 1)}; }
  void require(bool holds, const char* what) const {
    if (holds) return;
    throw std::logic_error("seed " + std::to_string(seed_) + ", step " + std::to_string(step_) +
                           ": the servers differ in " + what);
  }
  static void both(Member& member, auto call) {
    call(*member.before);
    call(*member.after);
  }

  void start(std::size_t i) {
    Member& member = members_[i];
    Setup setup = setup_;
    setup.me = {static_cast<std::uint8_t>(i + 1)};
    setup.seed = random_.next();
    const storage::LogSettings log{{1, i + 1}, 16 * storage::sector_size, random_.next()};
    auto before = Old::start(setup, member.disk, log);
    auto after = New::start(setup, member.disk, log);
    require(before.has_value() == after.has_value(), "whether they start");
    if (!before) {
      require(to_string(before.error()) == to_string(after.error()), "why they do not start");
      ++coverage["starts refused"];
      member.disk.mend();
      return start(i);
    }
    member.before.emplace(*std::move(before));
    member.after.emplace(*std::move(after));
    member.early.clear();
    proceed(member);
  }

  void step() {
    std::size_t i = any_member();
    const std::uint64_t kind = random_.between(0, 999);
    if (kind < 350) {
      if (network_.empty()) return;
      const auto place = chance(80) ? 0 : random_.between(0, network_.size() - 1);
      const Message message = network_[place];
      if (!chance(3)) network_.erase(network_.begin() + static_cast<std::ptrdiff_t>(place));
      i = message.to.value - 1u;
      if (chance(3) || members_[i].isolated) return;
      both(members_[i], [&](auto& server) { server.handle(message); });
    } else if (kind < 800) {
      if (members_[i].slow_disk && chance(90)) return;
      for (auto count = random_.between(1, 6); count > 0; --count) {
        const auto done = members_[i].disk.perform_next();
        if (done) both(members_[i], [&](auto& server) { server.completed(*done); });
      }
    } else if (kind < 995) {
      give_input(members_[i], kind);
    } else {
      cause_trouble(i);
    }
    if (members_[i].before->stopped()) {
      require(members_[i].before->stopped() == members_[i].after->stopped(), "why they stop");
      ++coverage["disk failures"];
      members_[i].disk.trouble = {};
      members_[i].disk.crash(random_);
      start(i);
    } else if (chance(70)) {
      proceed(members_[i]);
    }
  }

  void give_input(Member& member, std::uint64_t kind) {
    const Ticket ticket{++tickets_};
    const std::string key = "k" + std::to_string(random_.between(0, 20));
    if (kind < 880) return both(member, [](auto& server) { server.handle(Tick{}); });
    if (kind < 960) {
      return both(member, [&](auto& one) { one.request(ticket, Command("add " + key + " 1")); });
    }
    if (kind < 990) {
      const auto policy = static_cast<ReadPolicy>(random_.between(0, 2));
      return both(member, [&](auto& server) { server.read(ticket, key, policy); });
    }
    if (kind < 992) {
      return require(member.before->make_snapshot() == member.after->make_snapshot(), "snapshots");
    }
    if (kind < 993) {
      const TransferLeadership transfer{any_id(), ticket};
      return both(member, [&](auto& server) { server.handle(transfer); });
    }
    const Reconfigure change{chance(50) ? setup_.voters : setup_.voters.without(any_id()), ticket};
    both(member, [&](auto& server) { server.handle(change); });
  }

  void cause_trouble(std::size_t i) {
    Member& member = members_[i];
    const std::uint64_t kind = random_.between(0, 99);
    if (kind < 15) {
      ++coverage["crashes"];
      chance(70) ? member.disk.crash(random_) : member.disk.kill();
      start(i);
    } else if (kind < 45) {
      member.isolated = chance(30);
    } else if (kind < 65) {
      member.slow_disk = chance(30);
    } else if (kind < 68) {
      member.disk.trouble.next_to_fail = storage::kind_of_work<storage::Sync>();
    } else if (kind < 80) {
      const Snapshot& snapshot = member.before->node().snapshot;
      const storage::Read byte = storage::read_piece(snapshot, 0, 1);
      if (snapshot.size == 0 || !member.disk.size(byte.file)) return;
      member.disk.rot({byte.file, 8 * byte.offset});
    } else {
      ++coverage["copies"];
      member.after.emplace(New(*member.after));
    }
  }

  void proceed(Member& member) {
    Old::Outputs before;
    New::Outputs after;
    const LogIndex start = member.before->executed();
    member.before->proceed(before);
    member.after->proceed(after);
    ++coverage["proceeds compared"];
    require(before.disk == after.disk, "disk operations");
    require(before.messages == after.messages, "messages");
    require(member.before->executed() == member.after->executed(), "the applied index");
    require(member.before->machine() == member.after->machine(), "the state");
    require(member.before->begins_snapshot() == member.after->begins_snapshot(), "pending work");
    const auto corrupt = member.before->take_corrupt_snapshot();
    require(corrupt == member.after->take_corrupt_snapshot(), "corrupt snapshots");
    compare_replies(member, before.replies, after.replies);

    coverage["corrupt snapshots"] += corrupt.has_value();
    const LogIndex snapshot = member.before->node().log.start();
    coverage["snapshots installed"] += start < snapshot && member.before->executed() >= snapshot;
    coverage["disk operations"] += before.disk.size();
    coverage["messages"] += before.messages.size();
    member.disk.ask(before.disk);
    if (!member.isolated && network_.size() < 200) {
      network_.insert(network_.end(), before.messages.begin(), before.messages.end());
    }
  }

  void compare_replies(Member& member, const std::vector<Reply>& before,
                       const std::vector<Reply>& after) {
    static const char* const names[] = {"results",       "refusals",        "replaced commands",
                                        "changes begun", "transfers begun", "unknown outcomes"};
    member.early.insert(member.early.end(), after.begin(), after.end());
    for (const Reply& reply : before) {
      ++coverage[names[reply.outcome.index()]];
      require(std::erase(member.early, reply) == 1, "a reply that the new one lacks");
    }
    for (const Reply& reply : after) {
      if (std::ranges::count(member.early, reply) == 0) continue;
      ++coverage["answers that came earlier"];
      require(std::holds_alternative<Refused>(reply.outcome) ||
                  std::holds_alternative<ChangeBegun>(reply.outcome) ||
                  std::holds_alternative<TransferBegun>(reply.outcome),
              "a result that the old one lacks");
    }
    if (member.disk.idle() && before.empty() && member.before->log().ready() &&
        member.before->idle()) {
      require(member.early.empty(), "an answer that the old one never gave");
    }
  }

  std::uint64_t seed_;
  std::uint64_t step_ = 0;
  Random random_;
  std::vector<Member> members_;
  Setup setup_;
  std::vector<Message> network_;
  std::uint64_t tickets_ = 0;
};

// Each repetition (--gtest_repeat) takes the next seeds.
TEST(OldAndNewServer, behave_alike) {
  static std::uint64_t seed = 0;
  for (int runs = 0; runs < 50; ++runs) Comparison{++seed};
  for (const char* what : {"results", "crashes", "snapshots installed", "corrupt snapshots"}) {
    EXPECT_GT(coverage[what], 0u) << what;
  }
}

}  // namespace
}  // namespace raft
