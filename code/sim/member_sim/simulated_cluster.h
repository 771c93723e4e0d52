#pragma once
/// @file
/// Runs real members (member/member.h) in a simulated environment.

#include <cstdint>
#include <deque>
#include <expected>
#include <functional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "raft/core/move_only_function.h"
#include "sim/member_sim/environment.h"
#include "sim/member_sim/host.h"

namespace raft::member_sim {

/// Anything that one member sends to another.
using Packet = std::variant<Message, member::PeerMessage>;

/// Not thread-safe.
class SimulatedCluster : public Environment {
 public:
  /// Optional observers.
  struct Hooks {
    std::function<void(const Host&, LogIndex, std::string_view command)> applied = {};
    /// A leader has appended a configuration with other voters.
    std::function<void(const Host&, ServerSet old_voters)> voters_changed = {};
    /// Called before a member that has failed is stopped.
    std::function<void(Host&)> turn_ended = {};
    std::function<void(const Host&)> shutting_down = {};
    std::vector<std::function<void(const member::PeerMessage&)>> received = {};
    /// Returns how many copies of a packet to send.
    std::function<unsigned(const Host& from, const Host& to, const Packet&)> copies = {};
  };
  using Input = MoveOnlyFunction<void(member::Member&)>;

  /// @param state  if not null, the members start from it, as after `raftd snapshot restore`
  SimulatedCluster(const ClusterSettings& settings, Report& report, Millis start = {},
                   const security::GuardedStore* state = nullptr);

  Hooks hooks;

  /// Every host that has ever run. References stay valid.
  std::deque<Host>& hosts() { return hosts_; }
  /// Null if that member has not joined.
  Host* find(std::uint64_t id);
  Host* leader() final;
  /// Every machine here is a host.
  static Host& host_of(Machine& machine) { return static_cast<Host&>(machine); }

  /// Calls the member now, or when its pause ends. Drops the call if the member is down by then.
  void input(Host& host, Input call);
  /// Asks `via` to admit a member that has been added, and if it agrees, starts a host for it.
  /// `done` is not called if `via` crashes.
  void join(Host& via, std::uint64_t id, std::function<void()> done);
  void shut_down(Machine& machine) final;
  /// The next write or sync within this time fails, which stops the member until it is restarted.
  void fail_disk(Host& host, bool sync, Millis duration);
  /// The member ends for good, because it may not start without its log.
  void erase_disk(Host& host);

 private:
  class HostTracer;

  bool boot(Machine& machine) final;
  void kill(Machine& machine) final { host_of(machine).member.reset(); }
  void tick(Machine& machine) final { host_of(machine).member->tick(); }
  void disk_completed(Machine& machine, const storage::DiskCompletion& completion) final;
  void take_turn(Machine& machine) final;
  coordination::Announcement announcement_for(Machine& from, const Machine& to) final;
  std::expected<void, std::string> check_peer(Machine& from, const Handshake& sent,
                                              Machine& to) final;
  void rejected_by(Machine& machine, const Machine& peer, const std::string& reason) final;
  void receiving(Machine& machine, const Machine& from) final {
    feed(host_of(machine)).receiving(from.id);
  }
  void sending(Machine& machine, const Machine& to) final {
    host_of(machine).member->sending(to.id);
  }

  Host& add_host(const member::AddressBook& book, ServerId slot, bool founder);
  // The host's member, which is about to get an input.
  static member::Member& feed(Host& host);
  void handle_outputs(Host& host, member::Outputs& out);
  void run_job(Host& host, member::Job job);
  void update_routes(Host& host);
  void send(Host& from, std::uint64_t to_id, Packet packet);
  void receive(const Host& from, Host& to, Packet packet, MessageId traced);

  std::deque<Host> hosts_;
};

}  // namespace raft::member_sim
