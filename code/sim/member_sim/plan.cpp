#include "sim/member_sim/plan.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "sim/campaign/dice.h"

namespace raft::member_sim {
namespace {

// A plan has only some of the actions, because one action can hide the bugs of another (Groce et
// al., "Swarm Testing", 2012).
struct Frequency {
  Action action;
  unsigned percent_of_plans;
  unsigned per_minute;  // on average, in a plan that has it
};

constexpr auto frequencies = std::to_array<Frequency>({
    {Action::put, 100, 300},
    {Action::delete_keys, 80, 50},
    {Action::read, 90, 200},
    {Action::transaction, 80, 150},
    {Action::compact, 70, 40},
    {Action::hash, 40, 20},
    {Action::disarm, 100, 10},
    {Action::change_roles, 60, 60},
    {Action::invalid_request, 30, 30},
    {Action::watch, 80, 30},
    {Action::reconnect_watch, 60, 25},
    {Action::cancel_watch, 50, 10},
    {Action::request_progress, 70, 50},
    {Action::grant_lease, 70, 30},
    {Action::regrant_lease, 25, 25},
    {Action::renew_lease, 40, 30},
    {Action::revoke_lease, 50, 20},
    {Action::query_lease, 50, 30},
    {Action::lock, 40, 30},
    {Action::observe, 30, 8},
    {Action::log_in, 90, 12},
    {Action::change_permissions, 80, 60},
    {Action::change_users, 50, 90},
    {Action::inspect, 50, 60},
    {Action::limited_request, 80, 200},
    {Action::add_member, 35, 7},
    {Action::remove_member, 35, 7},
    {Action::change_member, 30, 10},
    {Action::interrupt_change, 25, 8},
    {Action::move_leader, 30, 10},
    {Action::rotate_leaders, 6, 1},
    {Action::erase_disk, 15, 4},
    {Action::fail_disk, 15, 8},
    {Action::crash, 55, 12},
    {Action::shut_down, 25, 6},
    {Action::blackout, 15, 4},
    {Action::pause, 45, 20},
    {Action::partition, 45, 8},
    {Action::cut_link, 35, 12},
    {Action::degrade_network, 55, 10},
    {Action::slow_disk, 35, 10},
    {Action::slow_jobs, 20, 8},
    {Action::change_clock, 40, 15},
});

void vary_raft(Dice& dice, member::Settings& settings) {
  Setup& raft = settings.raft;
  if (dice.chance(30)) {
    settings.tick = Millis(50);
    settings.request_timeout = 100;
    raft.timing = {.election_timeout_min = 14, .election_timeout_max = 28, .heartbeat_interval = 3};
  }
  raft.entries_per_snapshot = one_of<std::uint64_t>(dice, {0, 3, 10, 10, 30, 100});
  raft.entries_kept = one_of<std::uint32_t>(dice, {0, 2, 10, 50});
  raft.bytes_per_piece = one_of<std::uint32_t>(dice, {256, 4096, 65'536});
  raft.entries_per_message = one_of<std::uint32_t>(dice, {1, 4, 1024, 1024});
  if (dice.chance(10)) raft.limits.entries_uncommitted = dice.number(3, 10);
  settings.log.segment_size = one_of<std::uint64_t>(dice, {2048, 8192, 16'384});
}

void vary_member(Dice& dice, member::Settings& settings) {
  settings.progress_interval = dice.number(3, 40);
  settings.hash_interval = dice.chance(50) ? dice.number(5, 40) : 0;
  settings.token_ttl = std::chrono::seconds(dice.number(2, 4));
  settings.checkpoint_interval = std::chrono::seconds(one_of(dice, {1, 2, 60}));
  settings.max_inline_deletes = one_of<std::size_t>(dice, {1, 1, 2, 10'000});
  settings.max_inline_reads = one_of<std::size_t>(dice, {1, 4, 10'000});
  if (dice.chance(10)) settings.quota_bytes = dice.number(1000, 4000);
  if (dice.chance(10)) settings.max_response_bytes = dice.number(400, 800);
  if (dice.chance(5)) settings.max_pending_bytes = dice.number(100, 1000);
  settings.max_request_bytes = 16'384;
  settings.max_leases_per_poll = one_of<std::size_t>(dice, {1, 1000, 1000});
  settings.max_watch_batch_bytes = one_of<std::size_t>(dice, {1, 100, 500, 1 << 20});
  if (dice.chance(20)) settings.watch_buffers = {dice.number(1, 1000), dice.number(1, 2000)};
}

void vary_auto_compaction(Dice& dice, member::AutoCompaction& settings) {
  if (dice.chance(20)) {
    settings.period = Millis(dice.number(200, 3000));
  } else if (dice.chance(25)) {
    settings.revisions = static_cast<std::int64_t>(dice.number(1, 10));
    settings.revision_interval = Millis(one_of(dice, {300, 2000, 300'000}));
    settings.max_excess_revisions = one_of<std::int64_t>(dice, {1, 5, 100'000});
  }
}

std::string describe_auto_compaction(const member::AutoCompaction& settings) {
  if (settings.period > Millis(0)) {
    return fmt::format("  automatic compaction keeps {}\n", in_seconds(settings.period));
  }
  if (settings.revisions == 0) return "";
  return fmt::format("  automatic compaction keeps {} revisions; runs every {} or {} revisions\n",
                     settings.revisions, in_seconds(settings.revision_interval),
                     settings.max_excess_revisions);
}

void add_steps(Dice& dice, Plan& plan) {
  const auto length = static_cast<std::uint64_t>(plan.length.count());
  const auto add = [&](Action action, std::uint64_t at) {
    plan.steps.push_back({Millis(at), action, dice.number(0, ~std::uint64_t{0})});
  };
  // Races need operations that are close together, so many of them join a burst.
  std::vector<std::uint64_t> bursts(length / 1000 + 1);
  for (std::uint64_t& at : bursts) at = dice.number(0, length - 50);
  const unsigned in_bursts = one_of(dice, {0u, 50u, 80u});
  for (const auto& [action, percent_of_plans, per_minute] : frequencies) {
    const bool needs_auth = action == Action::change_roles ||
                            (action >= Action::log_in && action <= Action::limited_request);
    if (!dice.chance(percent_of_plans) || (needs_auth && !plan.auth)) continue;
    for (auto count = dice.number(1, 1 + length * per_minute / 30'000); count > 0; --count) {
      const std::uint64_t burst = bursts[dice.number(0, bursts.size() - 1)];
      add(action, dice.chance(in_bursts) ? burst + dice.number(0, 40) : dice.number(0, length));
    }
  }
  if (dice.chance(15)) {
    const std::uint64_t backup = dice.number(length / 5, length / 2);
    add(Action::backup, backup);
    add(Action::restore, backup + dice.number(500, length / 3));
  }
  std::ranges::stable_sort(plan.steps, {}, &Step::at);
}

}  // namespace

Plan generate_plan(std::uint64_t seed) {
  Dice dice(stirred(seed));
  Plan plan{.seed = seed, .cluster = {.seed = seed}};
  plan.cluster.members = one_of(dice, {1u, 2u, 3u, 3u, 3u, 3u, 3u, 4u, 5u, 5u});
  plan.cluster.max_latency = Millis(one_of(dice, {1, 5, 15}));
  plan.cluster.max_sync_latency = Millis(one_of(dice, {1, 3, 10}));
  plan.cluster.max_turn_delay = Millis(one_of(dice, {0, 1, 4}));
  vary_raft(dice, plan.cluster.member);
  vary_member(dice, plan.cluster.member);
  if (dice.chance(35)) {
    plan.cluster.member.max_slots = plan.cluster.members + one_of(dice, {0u, 1u, 1u});
  }
  plan.keys = static_cast<unsigned>(dice.number(2, 10));
  plan.auth = dice.chance(30);
  plan.max_drift = one_of<std::uint64_t>(dice, {0, 20, 100});
  plan.length = std::chrono::seconds(one_of(dice, {5, 8, 12, 12, 18, 28}));
  add_steps(dice, plan);
  vary_auto_compaction(dice, plan.cluster.member.auto_compaction);
  if (dice.chance(40)) plan.cluster.member.max_apply_cost = one_of<std::uint64_t>(dice, {1, 1, 8});
  return plan;
}

std::string describe_settings(const Plan& plan) {
  const member::Settings& member = plan.cluster.member;
  const std::uint64_t entries = member.raft.entries_per_snapshot;
  return fmt::format(
      "  members: {}; slots: {}; authentication: {}; entries between snapshots: {}\n"
      "  quota: {} bytes; response limit: {} bytes; token TTL: {} s\n"
      "  watch batches: {} bytes; watch buffers: {} bytes per stream, {} in total\n"
      "  inline deletes: {} keys; inline reads: {} keys; apply cost: {}; faults end by {}\n{}",
      plan.cluster.members, member.max_slots, plan.auth ? "on" : "off",
      entries == 0 ? "unlimited" : std::to_string(entries), member.quota_bytes,
      member.max_response_bytes, member.token_ttl.count(), member.max_watch_batch_bytes,
      member.watch_buffers.per_stream, member.watch_buffers.total, member.max_inline_deletes,
      member.max_inline_reads, member.max_apply_cost, in_seconds(plan.length),
      describe_auto_compaction(member.auto_compaction));
}

}  // namespace raft::member_sim
