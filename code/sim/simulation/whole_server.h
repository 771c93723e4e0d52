#pragma once
/// @file
/// The driver that is none: a whole server (server/server.h), as it runs in a process, on a disk of
/// bytes. It goes on while its disk is at work, and what it promises waits for the disk.

#include <algorithm>
#include <cstdint>
#include <expected>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <tuple>
#include <utility>
#include <variant>
#include <vector>

#include "raft/server/server.h"
#include "raft/storage/manifest.h"
#include "raft/storage/recovery.h"
#include "raft/storage/simulated_disk.h"
#include "raft/storage/snapshot_recovery.h"
#include "sim/simulation/disk_habit.h"
#include "sim/simulation/driver.h"
#include "sim/simulation/host.h"
#include "sim/simulation/hosted_node.h"
#include "sim/simulation/server_notes.h"
#include "sim/simulation/simulated_files.h"

namespace raft {

/// A state machine that is not deterministic.
template <class Machine>
concept LooksAtClock = requires(const Machine& machine, VirtualTime now) {
  machine.look_at_clock(now);
};

/// The server of any node.
template <class Machine>
class WholeServer final : public Driver {
 public:
  /// @param make   makes the node
  /// @param habit  what comes between the server and its disk; lives for ever
  /// @param on_start  if not null, called with the state machine after every start
  WholeServer(MakeHost make, const DiskHabit* habit, void (*on_start)(const Machine&) = nullptr)
      : make_(std::move(make)), habit_(habit), on_start_(on_start) {}
  std::unique_ptr<Driver> clone() const override { return std::make_unique<WholeServer>(*this); }

  // ---- what happens

  std::expected<void, std::string> start(const Setup& setup) override {
    const bool has_number = setup.member != MemberId{};
    settings_ = {
        .owner = {.cluster = 1, .member = has_number ? setup.member.value : setup.me.value},
        .segment_size = segment_size,
        .salt = setup.seed};
    const std::vector<Memory> possible = may_remember();
    if (habit_) habit_->start(disk_, settings_);
    auto started = OneServer::start(NotedNode(make_(setup)), setup, disk_, settings_);
    forgotten_.clear();
    if (!started) {
      const std::string why = in_a_line(started.error());
      if (!lied_ && !model_.rotten && model_.fails != DiskTask::read) {
        forgotten_ = {promised(setup.me, possible.front()),
                      "After the crash, it cannot restart: " + why};
      }
      if (model_.fails == DiskTask::read) fail_no_more();
      return std::unexpected(why);
    }
    if (model_.fails == DiskTask::read) fail_no_more();
    disk_.keep_files();
    if (server_) found_.emplace(started->node());
    server_ = *std::move(started);
    if (on_start_) on_start_(server_->machine());
    look_for_gaps(possible);
    return {};
  }

  void crash(Random& random) override {
    if (model_.tears) {
      disk_.crash(random);
    } else {
      disk_.crash();
    }
    disk_due_.reset();
    out_ = {};
  }

  void step(const Input& input) override {
    server_->node().notes.input_begins();
    server_->handle(input);
    if (!notes().stepped() && !server_->stopped()) server_->node().notes.turned_away();
    proceed();
  }

  bool tick() override {
    static const Input tick = Tick{};
    // After a start it may be a tick that sets the log going.
    server_->node().notes.input_begins(server_->log().ready() && !LooksAtClock<Machine>);
    server_->handle(tick);
    if (!notes().any_untold()) return false;
    proceed();
    return true;
  }

  void request(Ticket ticket, const Command& command) override {
    server_->node().notes.input_begins();
    server_->request(ticket, command);
    proceed();
  }

  void read(Ticket ticket, const std::string& key, ReadPolicy policy) override {
    server_->node().notes.input_begins();
    server_->read(ticket, key, policy);
    proceed();
  }

  bool make_snapshot() override {
    if (!server_->make_snapshot()) return false;
    proceed();
    return true;
  }

  void set_disk(const DiskModel& model, VirtualTime) override {
    if (!model.rotten) disk_.mend();
    lied_ |= model.lies;
    model_ = model;
    disk_.trouble = {.lies = model.lies, .full = model.full};
    if (model.fails) disk_.trouble.next_to_fail = kind_of_work(*model.fails);
  }
  std::optional<std::string> rot(Random& random) override {
    const auto rotten = disk_.rot(".wal", random);
    if (!rotten) return std::nullopt;
    model_.rotten = true;
    return "a bit flips in byte " + std::to_string(rotten->bit / 8) + " of " + rotten->file;
  }
  void back_up() override { disk_.back_up(); }
  std::expected<std::string, std::string> damage_files(const FileFault& fault) override {
    auto names = apply_fault(fault, disk_);
    model_.rotten |= names.has_value();
    return names;
  }

  std::optional<std::string> rot_snapshot(Random& random) override {
    const Snapshot* snapshot = view().snapshot;
    if (!snapshot || snapshot->size == 0) return std::nullopt;
    const storage::Read byte =
        storage::read_piece(*snapshot, random.between(0, snapshot->size - 1), 1);
    if (!disk_.size(byte.file)) return std::nullopt;
    disk_.rot({byte.file, 8 * byte.offset + random.between(0, 7)});
    model_.rotten = true;
    return "a bit flips in byte " + std::to_string(byte.offset) + " of " + byte.file;
  }

  void work(VirtualTime now, Random& random) override {
    // Only a wrong one does.
    if constexpr (LooksAtClock<Machine>) server_->machine().look_at_clock(now);
    do {
      const bool any_at_once = ask();
      if (!end_operations(now, random) && !any_at_once) return;
      proceed();
    } while (!server_->stopped());
    fail_no_more();
    disk_.kill();
    disk_due_.reset();
  }

  bool go_on() override {
    if (!server_->begins_snapshot()) return false;
    proceed();
    return true;
  }

  // ---- what came of it

  std::optional<std::span<const Occurrence>> next_happened() override {
    const ServerNotes::Step* step = server_->node().notes.next_untold();
    return step ? std::optional(std::span<const Occurrence>(step->happened)) : std::nullopt;
  }
  std::vector<std::string> forgotten() const override { return forgotten_; }
  Answer answer_to(Ticket ticket) const override {
    for (const Answered& one : notes().answers()) {
      if (one.ticket == ticket) return one.answer;
    }
    return {};
  }
  bool refused_message() const override { return notes().refused_message(); }
  bool turned_away() const override { return notes().message_turned_away(); }

  std::optional<DurableStep> next_durable() override {
    const auto& steps = notes().steps();
    const storage::WriteAheadLog& log = server_->log();
    if (steps.empty() || !log.ready() || steps.front().save > log.durable()) return std::nullopt;
    durable_ = server_->node().notes.take_first();
    told_ = std::exchange(found_, std::nullopt);
    return DurableStep{durable_.after, durable_.happened, durable_.saves,
                       steps.empty() ? &log_of(server_->node()) : nullptr,
                       told_ ? std::optional(view_of(*told_)) : std::nullopt};
  }

  void perform(Deeds& deeds) override {
    std::swap(deeds.messages, out_.messages);
    std::swap(deeds.replies, out_.replies);
    std::swap(deeds.executed, server_->node().notes.executed());
  }

  std::optional<std::string> stopped() const override {
    const auto& error = server_->stopped();
    return error ? std::optional(error->text) : std::nullopt;
  }

  // ---- looking

  bool waits() const override { return false; }
  bool waits_for_disk() const override { return !notes().steps().empty(); }
  std::optional<VirtualTime> disk_due() const override {
    return model_.stands_still() ? std::nullopt : disk_due_;
  }
  const DiskModel& disk_model() const override { return model_; }
  std::expected<Saved, std::string> on_disk() const override {
    storage::SimulatedDisk disk = disk_;
    disk.crash();
    if (habit_) habit_->start(disk, settings_);
    auto found = storage::recover(disk, settings_);
    if (!found) return std::unexpected(in_a_line(found.error()));
    const auto snapshot = storage::recover_snapshot(disk, settings_.owner, [](auto) {});
    if (!snapshot) return std::unexpected(in_a_line(snapshot.error()));
    found->saved.snapshot = snapshot->snapshot;
    return std::move(found->saved);
  }
  View view() const override { return view_of(server_->node()); }
  const StateSummary& summary() const override { return notes().summary(); }
  const KeyValueStore& store() const override { return server_->machine().machine(); }
  LogIndex applied() const override { return server_->executed(); }
  std::unique_ptr<Host> host() const override { return server_->node().host().clone(); }
  std::uint64_t digest() const override { return server_->node().host().digest(); }
  std::uint64_t digest(const Relabelling& names, bool with_disk) const override {
    RelabelledDigest digest(names);
    digest.add(*server_);
    if (with_disk) digest.add(disk_), digest.add(memory_of(durable_.after));
    return digest.value();
  }
  std::span<const storage::DiskOperation> asked_of_disk() const override { return disk_.waiting(); }

 private:
  using OneServer = Server<NotedNode, Machine>;

  // So small that a run of a few hundred commands comes to know segments that begin and end.
  static constexpr std::uint64_t segment_size = 32 * storage::sector_size;

  // What a server must not forget, but for the entries before the last.
  struct Memory {
    TermAndVote term_and_vote = {};
    LogPosition last = {};
    auto fields() const { return std::tie(term_and_vote, last); }
    friend bool operator==(const Memory&, const Memory&) = default;
  };
  static Memory memory_of(const StateSummary& state) { return {state.term_and_vote, state.last}; }
  static std::string text_of(const Memory& memory) {
    const auto& [term, vote] = memory.term_and_vote;
    const auto& [last_term, last_index] = memory.last;
    const std::string log_text = last_index == LogIndex{}
                                     ? "an empty log"
                                     : "a log ending at index " + to_string(last_index) +
                                           " (term " + to_string(last_term) + ")";
    return "term " + to_string(term) + (vote ? " with a vote for " + to_string(*vote) : "") +
           " and " + log_text;
  }
  static std::string promised(ServerId me, const Memory& memory) {
    return to_string(me) + " had persisted " + text_of(memory) + ".";
  }
  // What the disk may give back: what was durable last, which comes first, or a later state that
  // was on its way there.
  std::vector<Memory> may_remember() const {
    std::vector<Memory> possible{memory_of(durable_.after)};
    if (!server_) return possible;
    for (const auto& step : notes().steps()) possible.push_back(memory_of(step.after));
    return possible;
  }
  void look_for_gaps(const std::vector<Memory>& possible) {
    const Memory found = memory_of(summary_of(server_->node()));
    if (lied_ || std::ranges::count(possible, found) > 0) return;
    forgotten_ = {promised(view().server, possible.front()),
                  "After the restart, it has " + text_of(found) + "."};
  }

  const ServerNotes& notes() const { return server_->node().notes; }

  void proceed() {
    server_->proceed(out_, [this](LogIndex index, const Entry& entry, const std::string& result) {
      server_->node().notes.executed().push_back({index, entry.command, result});
    });
  }

  // Where and what, without the remedy.
  static std::string in_a_line(const storage::Unrecoverable& found) {
    const std::string text = to_string(found);
    return text.substr(0, text.find('\n'));
  }
  static bool is_sync(const storage::DiskWork& work) {
    return std::holds_alternative<storage::Sync>(work) ||
           std::holds_alternative<storage::SyncDirectory>(work);
  }
  static std::size_t kind_of_work(DiskTask task) {
    switch (task) {
      case DiskTask::sync:
        return storage::kind_of_work<storage::Sync>();
      case DiskTask::write:
        return storage::kind_of_work<storage::Write>();
      case DiskTask::read:
        return storage::kind_of_work<storage::Read>();
    }
    return {};
  }
  void fail_no_more() {
    model_.fails.reset();
    disk_.trouble.next_to_fail.reset();
  }
  VirtualTime duration(const storage::DiskWork& work, Random& random) const {
    if (!is_sync(work) || model_.lies) return VirtualTime{0};
    return random.between(model_.sync_min, model_.sync_max);
  }

  // Whether the server has heard of any that it has ended, as a habit wants it.
  bool ask() {
    if (out_.disk.empty()) return false;
    storage::DiskOperations operations = std::exchange(out_.disk, {});
    if (!habit_) {
      disk_.ask(operations);
      return false;
    }
    std::vector<std::uint64_t> wanted;
    for (const storage::DiskOperation& one : operations) wanted.push_back(one.number);
    habit_->ask(operations);
    disk_.ask(operations);
    for (const storage::DiskOperation& one : operations) std::erase(wanted, one.number);
    for (const std::uint64_t number : wanted) server_->completed({.number = number});
    return !wanted.empty();
  }

  // Performs the next operation, and tells the server, unless a habit keeps it from that.
  void end_next() {
    const auto again = habit_ ? std::optional(*disk_.next()) : std::nullopt;
    const storage::DiskCompletion ended = *disk_.perform_next();
    if (again && ended.error && habit_->tries_again(again->work, *ended.error)) {
      return disk_.ask({&*again, 1});
    }
    if (ended.number != 0) server_->completed(ended);
  }

  // Whether any has ended. One is under way at a time, in the order in which they were asked for.
  bool end_operations(VirtualTime now, Random& random) {
    bool any = end_manifest_operations();
    while (!model_.stands_still() && !disk_.idle()) {
      if (!disk_due_) disk_due_ = now + duration(disk_.next()->work, random);
      if (*disk_due_ > now) break;
      disk_due_.reset();
      model_.ended_one();
      end_next();
      end_manifest_operations();
      any = true;
    }
    return any;
  }

  // Operations on the manifest take no time and do not count for `stuck after`, so that a scenario
  // can reason about one write and one sync per batch. Its writes reach the platter at once, which
  // is the most that a crash can keep of them. Returns whether the server has stopped.
  bool end_manifest_operations() {
    if (disk_.idle() || !touches_manifest(disk_.next()->work)) return false;
    while (!disk_.idle() && touches_manifest(disk_.next()->work)) end_next();
    disk_.write_back(storage::manifest_file);
    return server_->stopped().has_value();
  }

  MakeHost make_;
  const DiskHabit* habit_;
  void (*on_start_)(const Machine&);
  storage::SimulatedDisk disk_;
  DiskModel model_;
  storage::LogSettings settings_;
  std::optional<OneServer> server_;  // there from the first start on
  typename OneServer::Outputs out_;
  ServerNotes::Step durable_;  // the last one that was handed out
  // The node as it was when the server began again: until that is durable, and when it is told.
  std::optional<HostedNode> found_, told_;
  bool lied_ = false;  // the disk, ever
  std::vector<std::string> forgotten_;
  std::optional<VirtualTime> disk_due_;  // of the operation under way
};

/// A whole server with this state machine.
template <class Machine>
std::unique_ptr<Driver> make_whole_server(MakeHost make, const DiskHabit* habit) {
  return std::make_unique<WholeServer<Machine>>(std::move(make), habit);
}

}  // namespace raft
