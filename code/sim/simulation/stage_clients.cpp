// The stage's clients: what carries their requests to servers and the answers back. Their own
// behaviour is simulation/client.h.

#include <algorithm>
#include <utility>

#include "sim/simulation/stage.h"
#include "sim/simulation/step_scope.h"

namespace raft {

void Stage::add_clients(unsigned count, const Workload& workload) {
  for (unsigned i = 0; i < count; ++i) {
    const auto number = static_cast<std::uint32_t>(clients_.size() + 1);
    clients_.emplace_back(number, workload, random_.split());
    schedule({.due = now_ + clients_.back().thinking_time(), .client = number});
  }
}

void Stage::schedule(ClientEvent event) {
  event.order = ++client_event_count_;
  client_events_.push_back(std::move(event));
  std::push_heap(client_events_.begin(), client_events_.end());
}

// Between a client and a server, from this time on.
void Stage::carry(ClientEvent event, VirtualTime from) {
  const Treatment way = network_.model().treatment_of_clients();
  event.due = from + random_.between(way.delay_min, way.delay_max);
  const bool lost = way.loss > 0 && random_.happens(way.loss);
  if (way.duplication > 0 && random_.happens(way.duplication)) {
    ClientEvent copy = event;
    copy.due = from + random_.between(way.delay_min, way.delay_max);
    schedule(std::move(copy));
  }
  if (!lost) schedule(std::move(event));
}

void Stage::handle(const ClientEvent& event) {
  using Kind = ClientEvent::Kind;
  if (event.kind == Kind::call) return call(event);
  if (event.kind == Kind::request) return request(event);
  const Operation& operation = history_[event.operation - 1];
  if (operation.outcome != OperationOutcome::pending) return;
  Client& client = clients_[event.client - 1];
  const bool last = event.request == client.requests();
  switch (event.kind) {
    case Kind::refused: {
      if (!last) return;
      std::string rejection = "rejected by " + to_string(client.server(servers_));
      if (!event.text.empty()) rejection += ": " + event.text;
      record(std::nullopt,
             trace::Returned{event.client, event.operation, trace::Outcome::refused, rejection});
      client.pointed_to(event.leader);
      const VirtualTime when = now_ + (event.leader ? VirtualTime{0} : client.workload().pause);
      schedule({.due = when,
                .kind = Kind::retry,
                .client = event.client,
                .operation = event.operation});
      return send_request(event, when);
    }
    case Kind::retry:  // only for the trace, since the request is already scheduled
      return record(std::nullopt, trace::Invoked{.client = event.client,
                                                 .operation = event.operation,
                                                 .command = operation.command,
                                                 .again = client.server(servers_),
                                                 .after_rejection = true});
    case Kind::silence:
      if (!last) return;
      client.disappointed();
      record(std::nullopt, trace::Invoked{event.client, event.operation, operation.command,
                                          client.server(servers_)});
      return send_request(event, now_);
    case Kind::answer:
      return answer(event);
    case Kind::impatience:
      client.disappointed();
      return return_to(event.client, event.operation, OperationOutcome::unknown, "");
    case Kind::call:
    case Kind::request:
      return;
  }
}

void Stage::call(ClientEvent event) {
  if (event.client <= stopped_clients_) return;
  Client& client = clients_[event.client - 1];
  const std::uint64_t number = history_.size() + 1;
  history_.push_back(
      {.number = number, .client = event.client, .command = client.next_command(), .called = now_});
  record(std::nullopt, trace::Invoked{event.client, number, history_.back().command});
  event.operation = number;
  event.kind = ClientEvent::Kind::impatience;
  event.due = now_ + client.workload().patience;
  schedule(event);
  send_request(std::move(event), now_);
}

void Stage::send_request(ClientEvent event, VirtualTime from) {
  Client& client = clients_[event.client - 1];
  event.text = client.request(history_[event.operation - 1].command);
  // A bare `open session` leaves room for eight, so more clients would evict each other.
  if (event.text == open_session && clients_.size() - stopped_clients_ > 8) {
    event.text = open_session_with_limit();
  }
  event.request = client.requests();
  event.server = client.server(servers_);
  if (client.workload().retry > VirtualTime{0}) {
    event.kind = ClientEvent::Kind::silence;
    event.due = from + client.workload().retry;
    schedule(event);
  }
  event.kind = ClientEvent::Kind::request;
  carry(std::move(event), from);
}

// A client that has given up takes back what it has asked for: not what is still under way, if
// anything is said of that way, but what waits with a server.
void Stage::request(const ClientEvent& event) {
  Server& server = at(event.server);
  const bool given_up = history_[event.operation - 1].outcome != OperationOutcome::pending;
  const bool takes_back = server.busy() || network_.model().clients == TreatmentChange{};
  if (!server.running || (given_up && takes_back)) return;
  if (server.busy()) {
    ClientEvent later = event;
    later.due = now_ + std::chrono::milliseconds(1);
    return schedule(std::move(later));
  }
  asked_.push_back({event.operation, event.request});
  const Ticket ticket{asked_.size()};
  const Client& client = clients_[event.client - 1];
  if (const auto key = client.reads(event.text)) {
    return ask_to_read(event.server, ticket, *key, *client.workload().read_policy);
  }
  ask(event.server, ticket, Command(event.text));
}

// If another entry stands where the client's stood, the client never hears of it.
void Stage::reply(const Reply& reply) {
  if (reply.ticket.number > asked_.size()) return reply_by_hand(reply);
  const Asked& asked = asked_[reply.ticket.number - 1];
  ClientEvent event{.client = history_[asked.operation - 1].client,
                    .operation = asked.operation,
                    .request = asked.request};
  if (const auto* executed = std::get_if<Executed>(&reply.outcome)) {
    event.kind = ClientEvent::Kind::answer;
    event.text = executed->result;
  } else if (const auto* refused = std::get_if<Refused>(&reply.outcome)) {
    event.kind = ClientEvent::Kind::refused;
    // A busy leader names itself. Without network delay, an immediate retry would never end.
    const bool spins = refused->why != Refusal::not_leader &&
                       network_.model().treatment_of_clients().delay_max == VirtualTime{0};
    if (!spins) event.leader = refused->leader;
    if (refused->why == Refusal::not_leader && refused->leader) {
      event.text = "the leader is " + to_string(*refused->leader);
    }
  } else {
    return;
  }
  carry(std::move(event), now_);
}

void Stage::answer(const ClientEvent& event) {
  Client& client = clients_[event.client - 1];
  if (const auto session = opened_in(event.text)) {
    if (client.begin_session(*session)) send_request(event, now_);
    return;
  }
  client.answered(event.text);
  const bool known = !says_session_has_ended(event.text);
  return_to(event.client, event.operation, known ? OperationOutcome::ok : OperationOutcome::unknown,
            event.text);
}

void Stage::return_to(std::uint32_t client, std::uint64_t number, OperationOutcome outcome,
                      const std::string& result) {
  Operation& operation = history_[number - 1];
  operation.outcome = outcome;
  operation.returned = now_;
  operation.result = result;
  record(std::nullopt, trace::Returned{client, number,
                                       outcome == OperationOutcome::ok ? trace::Outcome::ok
                                                                       : trace::Outcome::unknown,
                                       result});
  VirtualTime next = now_ + clients_[client - 1].thinking_time();
  // Without any delay, the client would repeat operations forever at this instant.
  if (next == operation.called) next += std::chrono::milliseconds(1);
  schedule({.due = next, .client = client});
}

// ---- by hand

void Stage::read(ServerId server, const std::string& key, ReadPolicy policy) {
  by_hand();
  if (!at(server).running || at(server).busy()) return;
  record(server, trace::ReadAsked{key, policy});
  reads_.push_back({ticket_by_hand(), server, key});
  ask_to_read(server, reads_.back().ticket, key, policy);
}

void Stage::ask_to_read(ServerId id, Ticket ticket, const std::string& key, ReadPolicy policy) {
  if (violation_) return;
  ++counts_.steps;
  const StepScope scope(trace_, id, now_, setup_.record);
  at(id).driver->read(ticket, key, policy);
  step_ended(id);
}

// Of what was asked for by hand, nobody waits for anything but reads.
void Stage::reply_by_hand(const Reply& reply) {
  const auto read = std::ranges::find(reads_, reply.ticket, &HandRead::ticket);
  if (read == reads_.end()) return;
  read->reply = reply;
  const auto* executed = std::get_if<Executed>(&reply.outcome);
  record(read->server,
         trace::ReadAnswered{read->key, executed ? std::optional(executed->result) : std::nullopt});
}

}  // namespace raft
