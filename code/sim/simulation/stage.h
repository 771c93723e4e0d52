#pragma once
/// @file
/// The stage: a whole cluster in one thread, under virtual time, from one seed. It hosts servers of
/// any node type (simulation/driver.h), carries the messages, crashes and pauses servers, cuts
/// links, plays the clients, checks the invariants after every step, and writes down what happened
/// as a trace.
///
/// It moves in two ways. *By hand*: deliver(), drop(), time_out(), propose() do one thing, and
/// nothing else moves. *By time*: run_for() and run_until() let clocks tick and messages arrive
/// when they are due. Both can be mixed; clocks tick only while the stage runs by time.
///
/// A stage is a regular value: a copy is a second world in the same state, with the same future.

#include <array>
#include <chrono>
#include <cstdint>
#include <expected>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "analysis/invariants/invariants.h"
#include "analysis/invariants/violation.h"
#include "analysis/linearizability/history.h"
#include "analysis/trace/event.h"
#include "analysis/trace/vector_clock.h"
#include "raft/core/random.h"
#include "raft/core/server_set.h"
#include "sim/simulation/catalogue.h"
#include "sim/simulation/client.h"
#include "sim/simulation/cloned.h"
#include "sim/simulation/disk_model.h"
#include "sim/simulation/driver.h"
#include "sim/simulation/liveness.h"
#include "sim/simulation/network.h"
#include "sim/simulation/sent_messages.h"
#include "sim/simulation/stage_setup.h"

namespace raft {

/// What happened so far, in numbers.
struct StageCounts {
  std::uint64_t messages_sent = 0;
  std::uint64_t messages_delivered = 0;
  std::uint64_t messages_lost = 0;
  std::uint64_t messages_duplicated = 0;
  std::uint64_t messages_refused = 0;  ///< by the gate
  std::uint64_t elections_begun = 0;   ///< candidacies
  std::uint64_t elections_won = 0;
  std::uint64_t crashes = 0;
  std::uint64_t steps = 0;  ///< inputs handled by all nodes

  friend bool operator==(const StageCounts&, const StageCounts&) = default;
};

/// A read that was asked for by hand.
struct HandRead {
  Ticket ticket = {};
  ServerId server = {};
  std::string key = {};
  std::optional<Reply> reply = {};  ///< none yet, or never
};

/// A cluster on the stage. Not for use from two threads at once.
class Stage {
 public:
  explicit Stage(const StageSetup& setup);

  // ---- by hand

  /// The server's election timer runs out now. A leader, a stopped or a paused server ignores it.
  void time_out(ServerId server);
  /// The leader sends its heartbeats now.
  void heartbeat(ServerId server);
  /// Asks the server to append a command to its log.
  Answer propose(ServerId server, const std::string& command);
  /// The same, but no time passes. A command given by hand takes a millisecond during which no
  /// clock ticks, so a loop that retries must use this.
  Answer propose_now(ServerId server, const std::string& command);
  /// Sends a command from the client with this name, which gives up on its previous request. The
  /// request and its response take no time, and are part of history(). Returns false, and sends
  /// nothing, if the server is down, paused or blocked on its disk.
  bool request_from(const std::string& name, ServerId server, const std::string& command);
  /// Asks the server for what this key is, without an entry in the log. It answers now, later, or
  /// never: reads() says what. Only for a node that answers reads.
  void read(ServerId server, const std::string& key, ReadPolicy policy);
  /// Asks the server to make these the members, and no others.
  Answer reconfigure(ServerId server, ServerSet voters, ServerSet learners = {});
  /// Asks the server, which leads, to hand its office over.
  Answer transfer_leadership(ServerId server, ServerId to);
  /// The server makes a snapshot of what it has executed, and cuts its log when that is durable.
  /// False if it cannot now: see Server::make_snapshot().
  bool make_snapshot(ServerId server);
  /// Delivers the matching messages that are on their way now, in order of arrival; what they cause
  /// stays on its way. An empty filter leaves out the held ones. Returns how many there were.
  std::size_t deliver(const MessageFilter& filter = {});
  /// Delivers until nothing is on its way but held messages, or `most` have been delivered.
  std::size_t deliver_all(std::size_t most = 100'000);
  /// The same for messages from one of these servers to another of them; others stay on their way.
  std::size_t deliver_all_among(ServerSet servers, std::size_t most = 100'000);
  /// Loses the matching messages that are on their way now. Returns how many there were.
  std::size_t drop(const MessageFilter& filter = {});
  /// Makes a second copy of each matching message on its way. Returns how many there were.
  std::size_t duplicate(const MessageFilter& filter = {});
  /// Delivers, loses, doubles or holds this one message, held or not. False, and nothing happens,
  /// if it is not on its way.
  bool deliver_one(MessageId id);
  bool drop_one(MessageId id);
  bool duplicate_one(MessageId id);
  bool hold_one(MessageId id);
  /// Undoes hold_one(id). False if this message was not held by itself.
  bool release_one(MessageId id);
  /// From now on such messages wait on the way, until they are released or delivered by hand.
  void hold(const MessageFilter& filter);
  /// Undoes hold(filter); an empty filter undoes every hold.
  void release(const MessageFilter& filter = {});
  /// Puts a message on the way that its sender never sent: a Byzantine fault.
  void forge(const Message& message);

  // ---- by time

  /// Lets this much virtual time pass, or less if an invariant breaks.
  void run_for(VirtualTime time);
  /// Lets time pass until `done` says so after some event, an invariant breaks, or `limit` has
  /// passed. Returns what `done` says at the end. A quiet tick (Driver::tick()) is no event.
  bool run_until(const std::function<bool(const Stage&)>& done, VirtualTime limit);

  // ---- faults

  /// The server stops at once. What its disk has not synced is lost, and its memory.
  void crash(ServerId server);
  /// A stopped server starts again with what its disk holds, or refuses to: why_stopped().
  void restart(ServerId server);
  /// A paused server does nothing, and notices nothing of it; what arrives meanwhile waits for it.
  void pause(ServerId server);
  /// What waited for a paused server reaches it now.
  void resume(ServerId server);
  /// The server's clock runs at `permille` thousandths of the right speed, at least 1.
  void set_clock_rate(ServerId server, std::uint32_t permille);
  /// The disk behaves like this from now on; `how` says so in the trace.
  void set_disk(ServerId server, const DiskModel& model, const std::string& how);
  /// A bit flips of the log that the server's disk has synced, and the trace says which. False, and
  /// nothing happens, if it has synced nothing yet, or holds values and not bytes.
  bool rot_disk(ServerId server);
  /// A bit flips in the state of the server's snapshot file. False if it has no such file.
  bool rot_snapshot(ServerId server);
  /// Keeps a copy of the files on the server's disk.
  void back_up_disk(ServerId server);
  /// Deletes or rolls back files of a stopped server; `how` is for the trace. Or why it cannot.
  std::expected<void, std::string> damage_files(ServerId server, const FileFault& fault,
                                                const std::string& how);
  void set_network(const NetworkModel& model) { network_.set_model(model); }
  const NetworkModel& network_model() const { return network_.model(); }
  const DiskModel& disk_model(ServerId server) const { return at(server).driver->disk_model(); }
  /// Messages from `from` to `to` are lost from now on, those on their way included.
  void cut(ServerId from, ServerId to);
  void partition(const std::vector<ServerSet>& groups);
  /// Takes back the cut of one link, in one direction; nothing happens if it works.
  void mend(ServerId from, ServerId to);
  /// Takes back every cut.
  void heal();

  // ---- the cast

  /// A new server with an empty disk, of no configuration; it waits to be added by a leader. If the
  /// seat has had a holder, can_join() must say yes.
  void join(ServerId server);
  /// Whether there is no such server yet; or it has stopped, and servers here know one holder of a
  /// seat from another (server/door.h).
  bool can_join(ServerId server) const {
    return !servers_.contains(server) || (!at(server).running && setup_.node->reuses_ids());
  }
  /// Adds clients that work as `workload` says, from now on, while the stage runs by time.
  void add_clients(unsigned count, const Workload& workload);
  /// The clients finish what they have begun and then stop.
  /// Clients that are added later work as usual.
  void stop_clients() { stopped_clients_ = clients_.size(); }

  // ---- the telling

  /// Writes a caption into the trace.
  void caption(const std::string& text);
  /// Writes into the trace what was expected, and what was found if it was not met.
  void expectation(const std::string& text, bool met, const std::string& found);

  // ---- looking

  VirtualTime now() const { return now_; }
  ServerSet servers() const { return servers_; }
  bool running(ServerId server) const { return at(server).running; }
  /// Why the server has stopped by itself, or has not started; "" if it runs, or was crashed.
  const std::string& why_stopped(ServerId server) const { return at(server).why_stopped; }
  bool paused(ServerId server) const { return at(server).paused; }
  std::uint32_t clock_rate(ServerId server) const { return at(server).clock_rate; }
  /// Whether whatever one says to the other now arrives within this time, as things are.
  bool reaches(ServerId from, ServerId to, VirtualTime within) const {
    return network_.reaches(from, to, within);
  }
  /// The server has said and executed nothing yet of its last step: its disk is not done.
  bool waits_for_disk(ServerId server) const {
    return at(server).running && at(server).driver->waits_for_disk();
  }
  /// The server's state, or, if it is stopped, its state when it stopped.
  View view(ServerId server) const { return at(server).driver->view(); }
  /// The part of the view that is quick to get; until the server's next step.
  const StateSummary& summary(ServerId server) const { return at(server).driver->summary(); }
  const KeyValueStore& store(ServerId server) const { return at(server).driver->store(); }
  /// Up to where the store has executed the log. The node counts that as soon as it asks for it;
  /// the store has it when the disk is done.
  LogIndex applied(ServerId server) const { return at(server).driver->applied(); }
  /// What a restart would load now. The disk must not be corrupt; see Driver::on_disk().
  Saved disk(ServerId server) const {
    const auto saved = driver(server).on_disk();
    ensure(saved.has_value(), "a disk that can be read");
    return *saved;
  }
  /// The server itself, with its node and its disk.
  const Driver& driver(ServerId server) const { return *at(server).driver; }
  const Setup& setup_of(ServerId server) const { return at(server).setup; }
  const Invariants& invariants() const { return invariants_; }
  /// The running leader of the latest term, if there is one.
  std::optional<ServerId> leader() const;
  /// The messages on their way that match, in order of arrival; see Network::in_flight().
  std::vector<const Flight*> in_flight(const MessageFilter& filter = {}, bool held = true) const {
    return network_.in_flight(filter, held);
  }
  /// The one of them that `which` names, for deliver_one() and its like; none if there are too few.
  std::optional<MessageId> find_message(const MessageFilter& filter, Ordinal which,
                                        bool held = true) const;
  bool is_held(const Flight& flight) const { return network_.is_held(flight); }
  const std::optional<Violation>& violation() const { return violation_; }
  const Trace& trace() const { return trace_; }
  const StageCounts& counts() const { return counts_; }
  /// What the servers have sent, if `tally` is set; each caption is a mark in it. Copies that the
  /// network makes are not sent by a server, nor is what is forged.
  const SentMessages& sent() const { return sent_; }
  const History& history() const { return history_; }
  /// Those that were asked for by hand, in their order.
  const std::vector<HandRead>& reads() const { return reads_; }
  const StageSetup& setup() const { return setup_; }
  /// The bounds of all servers' timers: see widest_timing().
  const Timing& timing() const { return timing_; }
  /// The fingerprint of all nodes' states.
  std::uint64_t digest() const;

 private:
  struct Server {
    Setup setup;
    Cloned<Driver> driver;
    VectorClock clock;
    Configuration members;
    std::vector<Flight> inbox;  // what arrived while the server was paused or waited for its disk
    VirtualTime next_tick{0};
    std::uint32_t clock_rate = 1000;
    bool running = false;
    bool paused = false;
    std::string why_stopped = {};
    // A snapshot up to here takes the place of its state, or will when it is durable.
    std::optional<LogIndex> new_state;
    // What the driver says of its disk, as all servers are asked for it at each event.
    bool waits = false;
    std::optional<VirtualTime> disk_due;
    void look_at_disk() {
      waits = driver->waits();
      disk_due = driver->disk_due();
    }
    bool busy() const { return paused || waits; }
    // It will do nothing before somebody does something to its disk.
    bool stuck() const { return waits && !disk_due; }
  };

  // What a client or a server does for a client at a moment to come.
  struct ClientEvent {
    enum class Kind : std::uint8_t { call, request, refused, answer, silence, impatience, retry };
    VirtualTime due{0};
    std::uint64_t order = 0;
    Kind kind = Kind::call;
    std::uint32_t client = 0;
    std::uint64_t operation = 0;
    std::uint64_t request = 0;  // the client's request with this number
    ServerId server = {};
    std::optional<ServerId> leader = {};
    std::string text = {};  // of the request or of the answer
    friend bool operator<(const ClientEvent& a, const ClientEvent& b) {
      return a.due != b.due ? a.due > b.due : a.order > b.order;
    }
  };

  Server& at(ServerId server) { return cast_[server.value - 1u]; }
  const Server& at(ServerId server) const { return cast_[server.value - 1u]; }

  void by_hand();
  // Of what is asked by hand; a client's ticket is its place in `asked_`, from 1.
  Ticket ticket_by_hand() { return {~++asked_by_hand_}; }
  void step(ServerId id, const Input& input);
  Answer ask_by_hand(ServerId id, auto question);
  void ask(ServerId id, Ticket ticket, const Command& command);
  void ask_to_read(ServerId id, Ticket ticket, const std::string& key, ReadPolicy policy);
  void step_ended(ServerId id);
  void work(ServerId id);
  void disk_ended(ServerId id);
  void note(std::optional<ServerId> id, const std::optional<Violation>& violation);
  void report_occurrences(ServerId id);
  void judge(ServerId id);
  void judge_new_state(ServerId id);
  void judge_start(ServerId id);
  void judge_liveness();
  void carry_out(ServerId id);
  void send(ServerId id, const Message& message);
  void arrive(Flight flight);
  void receive(ServerId id, const Flight& flight);
  void empty_inbox(ServerId id);
  void leave_seat(ServerId id);
  Roster newcomers_to(const Configuration& members, ServerSet servers) const;
  void enter(ServerId id);  // it joins, and has told nothing of itself yet
  std::expected<void, std::string> start(ServerId id);
  void stop(ServerId id);
  void has_stopped(ServerId id, const std::string& why, bool at_start);
  void record(std::optional<ServerId> server, trace::What what);
  VirtualTime period(const Server& server) const;

  VirtualTime next_event_time();
  ServerSet ticking() const;
  bool tick(ServerId id);
  bool tick_before(VirtualTime horizon);
  void run_next_event();
  void begin_running();

  void schedule(ClientEvent event);
  void handle(const ClientEvent& event);
  void call(ClientEvent event);
  void send_request(ClientEvent event, VirtualTime from);
  void carry(ClientEvent event, VirtualTime from);
  void request(const ClientEvent& event);
  void answer(const ClientEvent& event);
  void return_to(std::uint32_t client, std::uint64_t operation, OperationOutcome outcome,
                 const std::string& result);
  void reply(const Reply& reply);
  void reply_by_hand(const Reply& reply);

  struct NamedClient {
    std::string name;
    std::uint32_t number = 0;
    std::uint64_t operation = 0;        // its latest
    std::optional<Ticket> ticket = {};  // while it waits for a response
  };
  NamedClient& named_client(const std::string& name);
  void respond_to_named_clients(ServerId server);
  void end_request(NamedClient& client, std::optional<ServerId> server, OperationOutcome outcome,
                   const std::string& response);

  StageSetup setup_;
  Timing timing_;
  Random random_;
  VirtualTime now_{0};
  ServerSet servers_;
  std::vector<Server> cast_;
  Network network_;
  Invariants invariants_;
  std::optional<Liveness> liveness_;  // if any of it is demanded
  std::optional<Violation> violation_;
  Trace trace_;
  StageCounts counts_;
  SentMessages sent_;
  std::uint64_t asked_by_hand_ = 0;
  std::uint64_t seats_given_again_ = 0;
  std::vector<HandRead> reads_;
  Deeds deeds_;  // of one server after another; empty between them

  std::vector<Client> clients_;
  std::vector<NamedClient> named_clients_;
  std::vector<ClientEvent> client_events_;  // a heap
  std::uint64_t client_event_count_ = 0;
  std::size_t stopped_clients_ = 0;  // the first so many
  History history_;
  // A request that a server has heard.
  struct Asked {
    std::uint64_t operation;
    std::uint64_t request;
  };
  std::vector<Asked> asked_;
};

}  // namespace raft
