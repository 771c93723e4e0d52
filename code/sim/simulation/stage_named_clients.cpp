// The clients of the `request` statement, which send only what a scenario tells them to.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <variant>

#include "sim/simulation/stage.h"

namespace raft {
namespace {

struct Response {
  OperationOutcome outcome;
  std::string text;
};

Response response_for(const Reply& reply) {
  if (const auto* executed = std::get_if<Executed>(&reply.outcome)) {
    return {OperationOutcome::ok, executed->result};
  }
  if (std::holds_alternative<Replaced>(reply.outcome)) {
    return {OperationOutcome::rejected, "rejected: the leader changed"};
  }
  const auto* refused = std::get_if<Refused>(&reply.outcome);
  if (refused == nullptr) return {OperationOutcome::unknown, "unknown"};
  if (refused->why == Refusal::not_leader && refused->leader) {
    return {OperationOutcome::rejected, "rejected: the leader is " + to_string(*refused->leader)};
  }
  return {OperationOutcome::rejected, "rejected"};
}

trace::Outcome to_trace(OperationOutcome outcome) {
  if (outcome == OperationOutcome::ok) return trace::Outcome::ok;
  return outcome == OperationOutcome::rejected ? trace::Outcome::refused : trace::Outcome::unknown;
}

}  // namespace

bool Stage::request_from(const std::string& name, ServerId server, const std::string& command) {
  by_hand();
  if (!at(server).running || at(server).busy()) return false;
  NamedClient& client = named_client(name);
  if (client.ticket) end_request(client, std::nullopt, OperationOutcome::unknown, "");

  const Ticket ticket = ticket_by_hand();
  client.ticket = ticket;
  client.operation = history_.size() + 1;
  history_.push_back(
      {.number = client.operation, .client = client.number, .command = command, .called = now_});
  record(server, trace::Invoked{client.number, client.operation, command, std::nullopt, name});
  ask(server, ticket, Command(command));
  return true;
}

Stage::NamedClient& Stage::named_client(const std::string& name) {
  const auto found = std::ranges::find(named_clients_, name, &NamedClient::name);
  if (found != named_clients_.end()) return *found;
  // A client's number is its position in `clients_`, so an idle client reserves this one.
  const auto number = static_cast<std::uint32_t>(clients_.size() + 1);
  clients_.emplace_back(number, Workload{}, 0);
  return named_clients_.emplace_back(NamedClient{.name = name, .number = number});
}

void Stage::respond_to_named_clients(ServerId server) {
  for (std::size_t i = 0; i < deeds_.replies.size(); ++i) {
    const Reply& sent = deeds_.replies[i];
    const auto client =
        std::ranges::find(named_clients_, std::optional(sent.ticket), &NamedClient::ticket);
    if (client == named_clients_.end()) continue;
    Response response = response_for(sent);
    if (i < deeds_.reply_texts.size()) response.text = deeds_.reply_texts[i];
    end_request(*client, server, response.outcome, response.text);
  }
}

void Stage::end_request(NamedClient& client, std::optional<ServerId> server,
                        OperationOutcome outcome, const std::string& response) {
  client.ticket.reset();
  Operation& operation = history_[client.operation - 1];
  operation.outcome = outcome;
  operation.returned = now_;
  operation.result = response;
  record(server, trace::Returned{client.number, client.operation, to_trace(outcome), response,
                                 client.name});
}

}  // namespace raft
