#include "sim/member_sim/simulated_cluster.h"

#include <fmt/format.h>

#include <algorithm>
#include <memory>
#include <string>
#include <vector>

#include "raft/core/ensure.h"
#include "raft/storage/manifest.h"
#include "raft/storage/snapshot_file.h"
#include "raft/wire/datagram.h"
#include "raftd/security/guarded_image.h"

namespace raft::member_sim {
namespace {

// No input causes nearly this much work in a store of a simulation's size.
constexpr unsigned max_turns_without_input = 2000;
// After a disk error, the service manager starts the member again.
constexpr Millis restart_delay{300};

// Whether it returns on the connection that its query came from.
bool is_reply(const Packet& packet) {
  const auto* const message = std::get_if<member::PeerMessage>(&packet);
  return message != nullptr && std::holds_alternative<member::MembershipNews>(*message);
}

// Writes the files that a restore creates.
void write_first_snapshot(const security::GuardedStore& state, Host& host) {
  const member::AddressBook& book = host.settings.book;
  Configuration members{.roster = book.roster()};
  for (const member::AddressBook::Entry& entry : book.members()) members.voters.add(entry.seat);
  const storage::LogOwner owner{book.cluster(), host.id};
  ImageOf<security::GuardedStore> image(state);
  const Snapshot snapshot{.last = {.term = {1}, .index = {1}},
                          .members_since = {1},
                          .members = encode(members),
                          .size = image.size()};
  storage::SnapshotWriter writer(owner, snapshot, storage::unfinished_snapshot);
  std::vector<storage::DiskWork> works;
  writer.begin(works);
  while (image.size() > 0) writer.add(image.next(1 << 20), works);
  writer.finish(works);
  storage::create_manifest({.owner = owner, .snapshot = snapshot.last.index}, works);
  works.emplace_back(storage::SyncDirectory{});
  for (storage::DiskWork& work : works) {
    host.disk.ask(storage::DiskOperations{{.work = std::move(work)}});
    ensure(!host.disk.perform_next()->error, "a new disk that works");
  }
}

}  // namespace

class SimulatedCluster::HostTracer final : public member::Tracer {
 public:
  HostTracer(SimulatedCluster& cluster, Host& host) : cluster_(cluster), host_(host) {}

  bool listened_to() const override { return true; }
  Occurrences* begin_step() override { return &occurrences_; }

  void end_step(std::uint64_t) override {
    if (const MessageId id = std::exchange(host_.arriving, 0)) {
      cluster_.record(host_, trace::Delivered{id});
    }
    Report& report = cluster_.findings();
    for (const Occurrence& occurrence : occurrences_) {
      if (const auto* installed = std::get_if<trace::SnapshotInstalled>(&occurrence)) {
        host_.installed_snapshot = installed->snapshot.last.index;
        ++report.coverage["snapshots installed"];
      } else if (const auto* changed = std::get_if<trace::RoleChanged>(&occurrence)) {
        if (changed->role == RoleName::leader) ++report.coverage["leader changes"];
      } else if (std::holds_alternative<trace::SnapshotTaken>(occurrence)) {
        ++report.coverage["snapshots taken"];
      }
      if (!report.recording) continue;
      std::visit([this](const auto& what) { cluster_.record(host_, what); }, occurrence);
    }
    occurrences_.clear();
  }

  void refused(bool other_holder) override {
    if (const MessageId id = std::exchange(host_.arriving, 0)) {
      cluster_.record(host_, trace::Refused{id, other_holder});
    }
  }

  void add(trace::What what) override {
    const auto* const applied = std::get_if<trace::Applied>(&what);
    if (cluster_.findings().recording) cluster_.record(host_, what);
    if (applied != nullptr && cluster_.hooks.applied) {
      cluster_.hooks.applied(host_, applied->index, applied->command);
    }
  }

 private:
  SimulatedCluster& cluster_;
  Host& host_;
  Occurrences occurrences_;
};

SimulatedCluster::SimulatedCluster(const ClusterSettings& settings, Report& report, Millis start,
                                   const security::GuardedStore* state)
    : Environment(settings, report, start) {
  std::string members;
  for (unsigned i = 1; i <= settings.members; ++i) {
    members += fmt::format("S{0}=http://founder-{0}:2380,", i);
  }
  const auto book = member::AddressBook::parse(members, std::to_string(settings.seed));
  ensure(book.has_value() && settings.members <= 9, "from 1 to 9 members");
  for (const member::AddressBook::Entry& entry : book->members()) {
    Host& host = add_host(*book, entry.seat, /*founder=*/true);
    if (state != nullptr) write_first_snapshot(*state, host);
    this->start(host);
  }
}

Host& SimulatedCluster::add_host(const member::AddressBook& book, ServerId slot, bool founder) {
  Host& host = hosts_.emplace_back();
  host.name = to_string(slot);
  host.id = book.id_of(slot);
  host.server = slot;
  host.url = book.find(slot)->peer_urls.at(0);
  host.settings = settings().member;
  host.settings.book = book;
  host.settings.me = slot;
  host.settings.founder = founder;
  host.tracer = std::make_unique<HostTracer>(*this, host);
  add(host);
  return host;
}

Host* SimulatedCluster::find(std::uint64_t id) {
  const auto found = std::ranges::find(hosts_, id, &Host::id);
  return found == hosts_.end() ? nullptr : &*found;
}

Host* SimulatedCluster::leader() {
  Host* best = nullptr;
  for (Host& host : hosts_) {
    if (!host.leads()) continue;
    if (best == nullptr || host.member->status().term > best->member->status().term) best = &host;
  }
  return best;
}

void SimulatedCluster::join(Host& via, std::uint64_t id, std::function<void()> done) {
  const member::MemberChange change{
      .kind = member::MemberChange::Kind::start,
      .member = {.name = fmt::format("{:x}", id), .first_start = id, .id = id}};
  auto admitted = [this, &via, id, done = std::move(done)](const member::Response& response) {
    const member::AddressBook& book = via.member->book();
    if (response.result && book.find(id) != nullptr && find(id) == nullptr) {
      ++findings().coverage["members joined"];
      const member::AddressBook told(book.cluster(), book.roster());
      start(add_host(told, book.find(id)->seat, /*founder=*/false));
    }
    done();
  };
  input(via, [change, admitted = std::move(admitted)](member::Member& member) {
    member.submit(member::MemberChangeRequest{change}, {member::Internal{}}, admitted);
  });
}

// ---- the driver loop

bool SimulatedCluster::boot(Machine& machine) {
  Host& host = host_of(machine);
  host.settings.seed = stirred(host.id) + host.incarnation;
  host.settings.admission = admission_settings(host);
  auto member = member::Member::start(host.settings, host.disk);
  if (!member) {
    findings().fail(now(), Guarantee::recovery,
                    fmt::format("{} cannot start: {}", host.name, member.error()));
    return false;
  }
  host.member = *std::move(member);
  host.member->set_tracer(host.tracer.get());
  if (!findings().recording) return true;
  const View view = host.member->view();
  if (host.incarnation != 0) {
    record(host, trace::Restarted{view.term_and_vote, view.log->last_index(),
                                  view.snapshot->last.index, view.log->start()});
  } else {
    record(host, trace::Joined{});
    if (view.log->start() != LogIndex{}) record(host, trace::SnapshotInstalled{*view.snapshot});
  }
  return true;
}

void SimulatedCluster::shut_down(Machine& machine) {
  if (hooks.shutting_down) hooks.shutting_down(host_of(machine));
  input(host_of(machine), [](member::Member& member) {
    member.resign();
    member.stop_serving();
  });
}

void SimulatedCluster::fail_disk(Host& host, bool sync, Millis duration) {
  host.disk.trouble.next_to_fail =
      sync ? storage::kind_of_work<storage::Sync>() : storage::kind_of_work<storage::Write>();
  after(duration, [&host] { host.disk.trouble.next_to_fail.reset(); });
}

void SimulatedCluster::erase_disk(Host& host) {
  crash(host, /*power_failure=*/false);
  host.disk = {};
  host.removed = true;
}

void SimulatedCluster::disk_completed(Machine& machine, const storage::DiskCompletion& completion) {
  feed(host_of(machine)).disk_completed(completion);
}

member::Member& SimulatedCluster::feed(Host& host) {
  host.turns_without_input = 0;
  return *host.member;
}

void SimulatedCluster::input(Host& host, Input call) {
  post(host, host.incarnation, [&host, call = std::move(call)]() mutable { call(feed(host)); });
}

void SimulatedCluster::take_turn(Machine& machine) {
  Host& host = host_of(machine);
  member::Member& member = *host.member;
  const ServerSet voters = member.configuration().voters;
  handle_outputs(host, member.proceed(host.clock.read(now())));
  if (voters != member.configuration().voters && host.leads() && hooks.voters_changed) {
    hooks.voters_changed(host, voters);
  }
  if (member.state().has_backlog()) ++findings().coverage["turns with a delete backlog"];
  member.deliver();
  if (const auto failure = member.failure(); failure && failure->wrong_directory) {
    return stop_refused(host, failure->reason);
  }
  if (hooks.turn_ended) hooks.turn_ended(host);

  if (const auto failure = member.failure()) {
    member.stop_serving();
    member.deliver();
    host.removed = failure->permanent;
    if (!host.removed) {
      ++findings().coverage["disk errors"];
      after(restart_delay, [this, &host] { start(host); });
    }
    record(host, trace::Stopped{failure->reason});
    return stop(host);
  }
  if (!member.has_work()) {
    host.turns_without_input = 0;
  } else if (++host.turns_without_input <= max_turns_without_input) {
    schedule_turn(host);
  } else {
    findings().fail(now(), Guarantee::driver_contract,
                    fmt::format("{} still has work after {} turns without input.", host.name,
                                max_turns_without_input));
  }
}

void SimulatedCluster::handle_outputs(Host& host, member::Outputs& out) {
  ask_disk(host, out.disk);
  if (std::exchange(out.peers_changed, false)) update_routes(host);
  if (std::exchange(out.announce, false)) host.announced.clear();
  for (Message& message : out.raft_messages) {
    const std::uint64_t to = message.to_member.value;
    send(host, to, std::move(message));
  }
  for (auto& [to, message] : out.peer_messages) send(host, to, std::move(message));
  for (member::Job& job : out.jobs) run_job(host, std::move(job));
  out.disk.clear();
  out.raft_messages.clear();
  out.peer_messages.clear();
  out.jobs.clear();
  out.log.clear();
}

// The job runs at the last moment, so that it notices if its view of the store has changed.
void SimulatedCluster::run_job(Host& host, member::Job job) {
  ++findings().coverage["background jobs"];
  const Millis delay = std::max(between({}, Millis(20)), host.slow_jobs_until - now());
  after(delay, [this, &host, incarnation = host.incarnation, job = std::move(job)]() mutable {
    post(host, incarnation, [&host, job = std::move(job)]() mutable {
      feed(host);
      job.run();
      job.finish();
    });
  });
}

// ---- messages

void SimulatedCluster::update_routes(Host& host) {
  Routes routes;
  for (const member::AddressBook::Entry& entry : host.member->book().members()) {
    if (entry.id == host.id) {
      host.greeting = entry;
    } else {
      routes[entry.id] = host.member->urls_of(entry);
    }
  }
  set_routes(host, std::move(routes));
}

coordination::Announcement SimulatedCluster::announcement_for(Machine& from, const Machine& to) {
  return host_of(from).member->announcement_for(to.id);
}

std::expected<void, std::string> SimulatedCluster::check_peer(Machine& from, const Handshake& sent,
                                                              Machine& to) {
  return feed(host_of(to)).admit(host_of(from).greeting, sent.announcement);
}

void SimulatedCluster::rejected_by(Machine& machine, const Machine& peer,
                                   const std::string& reason) {
  feed(host_of(machine)).rejected_by(peer.id, reason);
}

void SimulatedCluster::send(Host& from, std::uint64_t to_id, Packet packet) {
  Host* const to = find(to_id);
  if (to == nullptr) return;
  auto* const message = std::get_if<member::PeerMessage>(&packet);
  if (!is_reply(packet) && !from.has_route_to(*to)) {
    ++findings().coverage["messages without a route"];
    return;
  }
  std::string bytes;
  if (message != nullptr) {
    member::encode_peer_message(*message, bytes);
    auto decoded = member::decode_peer_message(bytes);
    if (!decoded) {
      return findings().fail(now(), Guarantee::driver_contract,
                             from.name + " sent a peer message that cannot be decoded.");
    }
    *message = *std::move(decoded);
  } else if (settings().bandwidth != 0) {
    bytes = wire::encode({.message = std::get<Message>(packet)});
  }

  const unsigned copies = hooks.copies ? hooks.copies(from, *to, packet) : 1;
  for (const Transit transit : draw_transits(copies, bytes.size())) {
    MessageId traced = 0;
    if (message == nullptr && findings().recording) {
      traced = ++findings().last_message;
      record(from, trace::Sent{traced, std::get<Message>(packet)});
    }
    auto arrive = [this, &from, sent = announce(from, *to), to, traced, packet]() mutable {
      if (!is_reply(packet) && !admit(from, sent, *to)) return;
      receive(from, *to, std::move(packet), traced);
    };
    transmit(from, *to, transit, traced, std::move(arrive));
  }
}

void SimulatedCluster::receive(const Host& from, Host& to, Packet packet, MessageId traced) {
  ++findings().coverage["messages delivered"];
  member::Member& member = feed(to);
  if (auto* const message = std::get_if<member::PeerMessage>(&packet)) {
    for (const auto& observer : hooks.received) observer(*message);
    return member.receive(from.id, std::move(*message));
  }
  to.arriving = traced;
  member.receive(std::get<Message>(packet));
  to.arriving = 0;
}

}  // namespace raft::member_sim
