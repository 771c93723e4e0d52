#pragma once
/// @file
/// What a statement of a scenario does, as data. scenario/director.h performs it.

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "analysis/invariants/invariant.h"
#include "analysis/trace/event.h"
#include "raft/core/log.h"
#include "raft/core/server_set.h"
#include "raft/node/input.h"
#include "sim/scenario/condition.h"
#include "sim/scenario/forged.h"
#include "sim/simulation/catalogue.h"
#include "sim/simulation/client.h"
#include "sim/simulation/disk_model.h"
#include "sim/simulation/file_fault.h"
#include "sim/simulation/message_filter.h"
#include "sim/simulation/network_model.h"
#include "sim/simulation/stage.h"

namespace raft {

/// What a statement does.
namespace action {

// The beginning: these build the stage, and come first.
/// There are S1 to Sn, 1 to 64 servers.
struct Servers {
  unsigned count = 3;
  friend bool operator==(const Servers&, const Servers&) = default;
};
/// All servers run this node; never null once it is read.
struct UseNode {
  const NodeType* node = nullptr;
  friend bool operator==(const UseNode&, const UseNode&) = default;
};
struct Seed {
  std::uint64_t seed = 1;
  friend bool operator==(const Seed&, const Seed&) = default;
};
struct Title {
  std::string text = {};
  friend bool operator==(const Title&, const Title&) = default;
};
/// Whether a broken invariant ends the run, and which ones do.
struct CheckInvariants {
  bool invariants = true;
  InvariantSet watched = InvariantSet::all();
  friend bool operator==(const CheckInvariants&, const CheckInvariants&) = default;
};
/// What time must bring; a demand that is not met ends the run.
struct DemandLiveness {
  LivenessDemands demanded = LivenessDemands::all();
  friend bool operator==(const DemandLiveness&, const DemandLiveness&) = default;
};
/// The range of the election timeout and the interval of heartbeats, in ticks (milliseconds).
struct SetTiming {
  std::optional<std::uint32_t> election_min = {};
  std::optional<std::uint32_t> election_max = {};
  std::optional<std::uint32_t> heartbeat = {};
  friend bool operator==(const SetTiming&, const SetTiming&) = default;
};
/// How many entries an AppendEntries may carry.
struct SetBatch {
  std::uint32_t entries = 1;
  friend bool operator==(const SetBatch&, const SetBatch&) = default;
};
/// How much a leader lets pile up.
struct SetLimits {
  std::optional<std::uint32_t> under_way = {};    ///< messages with entries, to one follower
  std::optional<std::uint32_t> uncommitted = {};  ///< entries
  std::optional<std::uint32_t> bytes = {};        ///< of entries, in one message
  std::optional<std::uint32_t> uncommitted_bytes = {};
  friend bool operator==(const SetLimits&, const SetLimits&) = default;
};
/// When servers make snapshots, how much of their logs they keep, and how they give them to others.
struct SetSnapshots {
  std::optional<std::uint32_t> every = {};  ///< so many entries are executed from one to the next
  std::optional<std::uint32_t> keep = {};  ///< entries before a snapshot's end that stay in the log
  std::optional<std::uint32_t> pieces = {};  ///< bytes that one message carries
  std::optional<std::uint32_t> every_bytes = {};  ///< Setup::bytes_per_snapshot
  std::optional<std::uint32_t> keep_bytes = {};   ///< Setup::bytes_kept
  std::optional<std::uint32_t> pin_bytes = {};    ///< Setup::bytes_pinned
  friend bool operator==(const SetSnapshots&, const SetSnapshots&) = default;
};
/// Gives one server, or all, a value for a field of Setup.
struct SetValue : SetupValue {};

// The world: at the beginning or later. What is not said stays as it is.
struct ChangeNetwork {
  TreatmentChange change = {};
  MessageFilter of = {};  ///< these messages only
  bool clients = false;   ///< no message, but what goes between clients and servers
  void change_model(NetworkModel& model) const {
    clients ? change.change(model.clients) : model.change(of, change);
  }
  friend bool operator==(const ChangeNetwork&, const ChangeNetwork&) = default;
};
/// How the disk of one server or of all behaves.
struct ChangeDisk {
  std::optional<ServerId> server = {};  ///< none: every server
  bool well = false;                    ///< first of all, forget all troubles
  std::optional<VirtualTime> sync_min = {};
  std::optional<VirtualTime> sync_max = {};
  std::optional<std::uint32_t> stuck_after = {};  ///< so many operations more
  bool lies = false;
  bool tears = false;
  bool full = false;
  std::optional<DiskTask> fails = {};
  bool rots = false;  ///< now: a bit flips of the log that it has synced
  bool of_snapshot = false;  ///< with `rots`: the bit is in the snapshot instead
  bool backs_up = false;                     ///< now: a copy of its files is kept
  std::optional<FileFault> file_fault = {};  ///< now: files are lost or rolled back
  /// Whether it does something at once, apart from changing how the disk behaves.
  bool acts_now() const { return rots || backs_up || file_fault; }
  /// Whether only a disk of bytes can do what is said here.
  bool needs_bytes() const {
    return full || acts_now() || fails.value_or(DiskTask::sync) != DiskTask::sync;
  }
  /// Makes the disk behave as is said here.
  void change(DiskModel& model) const;
  friend bool operator==(const ChangeDisk&, const ChangeDisk&) = default;
};

// By hand.
/// The server's election timer runs out now.
struct TimeOut {
  ServerId server = {};
  friend bool operator==(const TimeOut&, const TimeOut&) = default;
};
/// The leader sends its heartbeats now.
struct Heartbeat {
  ServerId server = {};
  friend bool operator==(const Heartbeat&, const Heartbeat&) = default;
};
/// The server is asked to append the command to its log.
struct ProposeCommand {
  ServerId server = {};
  std::string command = {};
  friend bool operator==(const ProposeCommand&, const ProposeCommand&) = default;
};
/// The server is asked what the key is, without an entry in the log.
struct ReadKey {
  ServerId server = {};
  std::string key = {};
  ReadPolicy policy = ReadPolicy::verified;
  friend bool operator==(const ReadKey&, const ReadKey&) = default;
};
/// The leader is asked to hand its office over.
struct Transfer {
  ServerId from = {};
  ServerId to = {};
  friend bool operator==(const Transfer&, const Transfer&) = default;
};
/// The server makes a snapshot of its state, and cuts its log.
struct Compact {
  ServerId server = {};
  friend bool operator==(const Compact&, const Compact&) = default;
};
/// Messages that are on their way arrive now.
struct Deliver {
  MessageFilter filter = {};
  std::optional<Ordinal> which = {};  ///< none: all that match
  friend bool operator==(const Deliver&, const Deliver&) = default;
};
/// Messages arrive until nothing is on its way but held ones.
struct DeliverAll {
  std::optional<ServerSet> among = {};  ///< only what these say to each other
  friend bool operator==(const DeliverAll&, const DeliverAll&) = default;
};
/// Messages that are on their way are lost.
struct Drop {
  MessageFilter filter = {};
  std::optional<Ordinal> which = {};  ///< none: all that match
  friend bool operator==(const Drop&, const Drop&) = default;
};
/// Messages that are on their way get a second copy.
struct Duplicate {
  MessageFilter filter = {};
  std::optional<Ordinal> which = {};  ///< none: all that match
  friend bool operator==(const Duplicate&, const Duplicate&) = default;
};
/// Messages wait on their way until they are released or delivered by hand.
struct Hold {
  MessageFilter filter = {};
  std::optional<Ordinal> which = {};  ///< none: all that match, those to come as well
  friend bool operator==(const Hold&, const Hold&) = default;
};
/// Messages that wait go on.
struct Release {
  MessageFilter filter = {};
  std::optional<Ordinal> which = {};  ///< one that is held by itself
  friend bool operator==(const Release&, const Release&) = default;
};
/// A message that its sender never sent. What is not said is what an honest sender would say now.
struct Forge {
  ServerId from = {};
  ServerId to = {};
  std::optional<Term> term = {};
  SaidOfMessage said = {};
  friend bool operator==(const Forge&, const Forge&) = default;
};

// By time.
/// Time passes.
struct RunFor {
  VirtualTime time{0};
  friend bool operator==(const RunFor&, const RunFor&) = default;
};
/// Time passes until the condition holds, or `within` is over: then it was waited for in vain.
struct RunUntil {
  Condition condition = {};
  std::string text = {};  ///< the condition as it was written; "": as to_text() writes it
  VirtualTime within{std::chrono::seconds(10)};
  /// However it was written.
  friend bool operator==(const RunUntil& a, const RunUntil& b) {
    return a.condition == b.condition && a.within == b.within;
  }
};

/// A client offers the command to whoever leads, and again if that came to nothing, until it is
/// applied.
struct Agree {
  std::string command = {};
  std::optional<std::uint32_t> servers = {};  ///< by so many; none: by every running member
  VirtualTime within{std::chrono::seconds(10)};
  friend bool operator==(const Agree&, const Agree&) = default;
};

// Faults.
/// The servers stop at once; what is not on their disks is lost.
struct Crash {
  ServerSet servers = {};
  friend bool operator==(const Crash&, const Crash&) = default;
};
/// Stopped servers run again, with what their disks hold.
struct Restart {
  ServerSet servers = {};
  friend bool operator==(const Restart&, const Restart&) = default;
};
/// The servers do nothing, and keep their memory.
struct Pause {
  ServerSet servers = {};
  friend bool operator==(const Pause&, const Pause&) = default;
};
/// Paused servers go on.
struct Resume {
  ServerSet servers = {};
  friend bool operator==(const Resume&, const Resume&) = default;
};
/// The server's clock runs at `permille` thousandths of the right speed.
struct SetClock {
  ServerId server = {};
  std::uint32_t permille = 1000;
  friend bool operator==(const SetClock&, const SetClock&) = default;
};
/// Messages on this link are lost from now on.
struct Cut {
  ServerId from = {};
  ServerId to = {};
  bool both_ways = false;
  friend bool operator==(const Cut&, const Cut&) = default;
};
/// Only servers of the same group reach each other from now on.
struct Partition {
  std::vector<ServerSet> groups = {};
  friend bool operator==(const Partition&, const Partition&) = default;
};
/// Every link of each of these servers is cut, both ways.
struct Isolate {
  ServerSet servers = {};
  friend bool operator==(const Isolate&, const Isolate&) = default;
};
/// Every link works again, or every link of this server.
struct Heal {
  std::optional<ServerId> server = {};
  friend bool operator==(const Heal&, const Heal&) = default;
};
/// This link works again.
struct HealLink {
  ServerId from = {};
  ServerId to = {};
  bool both_ways = false;
  friend bool operator==(const HealLink&, const HealLink&) = default;
};

// The cast.
/// A server with an empty disk, which waits to be added.
struct Join {
  ServerId server = {};
  friend bool operator==(const Join&, const Join&) = default;
};
/// The server is to become a voter, or a learner.
struct Add {
  ServerId server = {};
  std::optional<ServerId> via = {};  ///< whom to ask; none: the leader
  bool as_learner = false;
  friend bool operator==(const Add&, const Add&) = default;
};
/// The server is to be no member any more.
struct Remove {
  ServerId server = {};
  std::optional<ServerId> via = {};
  friend bool operator==(const Remove&, const Remove&) = default;
};
/// These are to be the voters, and no others. Who else is a learner stays one.
struct SetVoters {
  ServerSet voters = {};
  std::optional<ServerId> via = {};
  friend bool operator==(const SetVoters&, const SetVoters&) = default;
};
/// So many clients more work as `workload` says, while time passes.
struct Clients {
  unsigned count = 1;
  Workload workload = {};
  friend bool operator==(const Clients&, const Clients&) = default;
};
/// The client with this name sends one command to the server, and waits for the response.
struct ClientRequest {
  std::string client = {};
  ServerId server = {};
  std::string command = {};
  friend bool operator==(const ClientRequest&, const ClientRequest&) = default;
};
/// The clients finish what they have begun.
struct StopClients {
  friend bool operator==(const StopClients&, const StopClients&) = default;
};

/// From now on the name means this server.
struct Call {
  std::string name = {};
  ServerId server = {};
  friend bool operator==(const Call&, const Call&) = default;
};

// Blocks (scenario/blocks.h): no scenario that was read has them any more.
/// What follows, up to its `end`, is performed so many times.
struct Repeat {
  std::uint64_t times = 1;
  std::string counter = {};  ///< "" if there is none
  friend bool operator==(const Repeat&, const Repeat&) = default;
};
struct End {
  friend bool operator==(const End&, const End&) = default;
};

// The telling.
/// A caption in the telling of the run.
struct Note {
  std::string text = {};
  friend bool operator==(const Note&, const Note&) = default;
};
/// The condition is demanded here.
struct Expect {
  Condition condition = {};
  std::string text = {};  ///< the condition as it was written; "": as to_text() writes it
  /// However it was written.
  friend bool operator==(const Expect& a, const Expect& b) { return a.condition == b.condition; }
};

}  // namespace action

using Action = std::variant<
    action::Servers, action::UseNode, action::Seed, action::Title, action::CheckInvariants,
    action::DemandLiveness, action::SetTiming, action::SetBatch, action::SetLimits,
    action::SetSnapshots, action::SetValue, action::ChangeNetwork, action::ChangeDisk,
    action::TimeOut, action::Heartbeat, action::ProposeCommand, action::ReadKey, action::Transfer,
    action::Compact, action::Deliver, action::DeliverAll, action::Drop, action::Duplicate,
    action::Hold, action::Release, action::Forge, action::RunFor, action::RunUntil, action::Agree,
    action::Crash, action::Restart, action::Pause, action::Resume, action::SetClock, action::Cut,
    action::Partition, action::Isolate, action::Heal, action::HealLink, action::Join, action::Add,
    action::Remove, action::SetVoters, action::Clients, action::StopClients, action::Call,
    action::Repeat, action::End, action::Note, action::Expect, action::ClientRequest>;

/// Whether the statement says how the stage begins (servers, node, seed, title, invariants,
/// liveness, timing, batch, limits, snapshots, set), and so cannot be performed on a stage that
/// stands.
bool begins_stage(const Action& action);
/// Writes what such a statement says into `setup`; of another statement nothing.
void begin_with(const Action& action, StageSetup& setup);
/// What begins a stage like this, in the order in which it is usually said: servers, node and seed,
/// and of the rest what is not as usual.
std::vector<Action> beginning_of(const StageSetup& setup);

}  // namespace raft
