#pragma once
/// @file
/// Simulated machines with their disks, clocks and network, and the faults of each. A subclass
/// supplies the program that the machines run. The same settings and calls always give the same
/// run.

#include <fmt/format.h>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "raft/core/random.h"
#include "sim/campaign/dice.h"
#include "sim/member_sim/machine.h"
#include "sim/member_sim/report.h"

namespace raft::member_sim {

/// A cluster without faults.
struct ClusterSettings {
  std::uint64_t seed = 1;
  unsigned members = 3;  ///< at most 9
  /// The cluster fills in each member's identity and seed.
  member::Settings member = default_member_settings();
  Millis min_latency{1};  ///< of a message, which can overtake others
  Millis max_latency{5};
  Millis max_sync_latency{3};
  Millis max_turn_delay{1};  ///< from an input until proceed(); inputs in between are batched
  /// Of each link in each direction, in bytes per second. Messages then arrive in order and in
  /// parts, as over TCP. 0: no limit.
  std::uint64_t bandwidth = 0;

  /// Ticks of 100 ms, an election timeout of 0.6 to 1.2 s and a request timeout of 5 s.
  static member::Settings default_member_settings();
};

/// What happens to messages, in percent.
struct NetworkFaults {
  unsigned lost = 0;
  unsigned duplicated = 0;
  unsigned delayed = 0;
  Millis max_delay{0};  ///< of delayed messages and of duplicates
};

/// Not thread-safe. Call crash() only from the scheduler or from outside, never from a program's
/// callback.
class Environment {
 public:
  Environment(ClusterSettings settings, Report& report, Millis start)
      : settings_(std::move(settings)), report_(report), scheduler_(start) {}
  virtual ~Environment() = default;
  Environment(const Environment&) = delete;
  Environment& operator=(const Environment&) = delete;

  Millis now() const { return scheduler_.now(); }
  void after(Millis delay, Scheduler::Task task) { scheduler_.after(delay, std::move(task)); }
  /// Runs until that time, or until a guarantee is violated.
  void run_to(Millis time);
  /// Describes what the current step of the plan does.
  template <class... Arguments>
  void note(fmt::format_string<Arguments...> text, Arguments&&... arguments) {
    if (!report_.recording) return;
    report_.record_step(now(), fmt::format(text, std::forward<Arguments>(arguments)...));
  }

  /// Every machine that has ever run.
  const std::vector<Machine*>& machines() const { return machines_; }
  /// The running machine that leads in the highest term, or null.
  virtual Machine* leader() = 0;
  /// A running machine, if there is any.
  Machine& any_machine(Dice& dice);
  /// The leader with this probability, if there is one, and otherwise any_machine().
  Machine& leader_or_any(Dice& dice, unsigned percent);

  /// Does nothing if the program is running or was removed.
  void start(Machine& machine);
  /// Asks the program to prepare for its end, as SIGTERM does.
  virtual void shut_down(Machine& machine) = 0;
  /// Kills the program. A power failure also loses any part of what its disk has not synced.
  void crash(Machine& machine, bool power_failure);
  /// Makes the machine listen at another URL, which restarts its program.
  void move(Machine& machine, std::string url);
  /// Kills the program, and exchanges its directory with `other`. From then on, it is no failure
  /// of the run if one machine rejects another.
  void swap_directory(Machine& machine, Directory& other);
  void pause(Machine& machine, Millis duration);
  /// Each sync takes `latency`, but ends with the fault at the latest.
  void slow_disk(Machine& machine, Millis latency, Millis duration);
  /// Background jobs do not finish during this time.
  void slow_jobs(Machine& machine, Millis duration);
  /// See HostClock::set().
  void set_clock(Machine& machine, std::int64_t rate, std::int64_t skew_seconds);
  /// Drops messages in one direction.
  void cut(const Machine& from, const Machine& to, Millis duration);
  /// Replaces the network's faults.
  void degrade(const NetworkFaults& faults, Millis duration);

  /// The time since which no fault has affected messages between these machines. It may be in the
  /// future.
  Millis connected_since(const Machine& a, const Machine& b) const;
  /// The size of all messages so far, if links have a bandwidth.
  std::uint64_t bytes_sent() const { return bytes_sent_; }

 protected:
  /// The fate of one copy of a message.
  struct Transit {
    Millis delay{0};
    bool lost = false;
    std::size_t bytes = 0;
  };
  using Routes = std::map<std::uint64_t, std::vector<std::string>>;

  /// Starts the program from the machine's disk, or fails the run and returns false.
  virtual bool boot(Machine& machine) = 0;
  virtual void kill(Machine& machine) = 0;
  virtual void tick(Machine& machine) = 0;
  virtual void disk_completed(Machine& machine, const storage::DiskCompletion& completion) = 0;
  /// Lets the program act on its inputs, and carries out its outputs.
  virtual void take_turn(Machine& machine) = 0;
  virtual coordination::Announcement announcement_for(Machine& from, const Machine& to) = 0;
  /// Returns the reason for which `to` rejects the connection.
  virtual std::expected<void, std::string> check_peer(Machine& from, const Handshake& sent,
                                                      Machine& to) = 0;
  virtual void rejected_by(Machine& machine, const Machine& peer, const std::string& reason) = 0;
  /// Part of a message has arrived from an admitted peer, over a link with a bandwidth.
  virtual void receiving(Machine& /*machine*/, const Machine& /*from*/) {}
  /// Called before each tick while messages wait for such a link.
  virtual void sending(Machine& /*machine*/, const Machine& /*to*/) {}

  /// The machine must not move afterwards.
  void add(Machine& machine) { machines_.push_back(&machine); }
  /// Runs `call` now, or when the machine's pause ends, and then schedules a turn. Drops the call
  /// if that incarnation has ended by then.
  void post(Machine& machine, std::uint64_t incarnation, Scheduler::Task call);
  void schedule_turn(Machine& machine);
  void ask_disk(Machine& machine, const storage::DiskOperations& operations);
  void stop(Machine& machine);

  void set_routes(Machine& machine, Routes routes);
  /// What the network does with a message of which so many copies are sent.
  std::vector<Transit> draw_transits(unsigned copies, std::size_t bytes = 0);
  /// Posts `receive` at `to`, unless the message is lost. `traced` is 0 if it is not in the trace.
  void transmit(Machine& from, Machine& to, Transit transit, MessageId traced,
                Scheduler::Task receive);

  /// For boot(). Gives a new directory its number.
  coordination::Admission::Settings admission_settings(Machine& machine);
  /// What a message carries. Clear Machine::announced when the program's announcement changes.
  SentAnnouncement announce(Machine& from, const Machine& to);
  /// Whether `to` accepts a message that carries `sent`.
  bool admit(Machine& from, SentAnnouncement sent, Machine& to);
  /// The program has found that it has the wrong directory.
  void stop_refused(Machine& machine, const std::string& reason);
  bool directories_swapped() const { return directories_swapped_; }

  Millis between(Millis low, Millis high) { return random().between(low, high); }
  void record(const Machine& machine, trace::What what);

  const ClusterSettings& settings() const { return settings_; }
  Report& findings() { return report_; }

 private:
  // One direction of a connection with a bandwidth.
  struct Link {
    std::chrono::microseconds busy_until{0};
    Millis last_arrival{0};
  };

  Millis occupy_link(Machine& from, Machine& to, const Transit& transit);
  void report_busy_links(Machine& machine);
  void dial_peers(Machine& machine);
  void schedule_tick(Machine& machine);
  void drive_disk(Machine& machine);
  void lose(const Machine& to, MessageId traced, trace::LossReason reason);
  Millis cut_until(const Machine& from, const Machine& to) const;
  Random& random();
  bool chance(unsigned percent) { return random().between(0, 99) < percent; }

  ClusterSettings settings_;
  Report& report_;
  Random random_;
  Millis seeded_at_{-1};
  std::vector<Machine*> machines_;
  Scheduler scheduler_;
  std::map<std::pair<std::uint64_t, std::uint64_t>, Millis> cuts_;  // until when, by member IDs
  std::map<std::pair<std::uint64_t, std::uint64_t>, Link> links_;   // by member IDs
  std::uint64_t bytes_sent_ = 0;
  NetworkFaults faults_;
  Millis faults_until_{0};
  Millis network_sound_since_{0};
  std::uint32_t last_number_ = 0;  // of a directory or a start
  bool directories_swapped_ = false;
};

}  // namespace raft::member_sim
