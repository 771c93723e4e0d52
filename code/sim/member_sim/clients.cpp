#include "sim/member_sim/clients.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>
#include <variant>
#include <vector>

#include "raftd/store/encoding.h"
#include "sim/member_sim/authorization_check.h"
#include "sim/member_sim/bugs.h"
#include "sim/member_sim/request_words.h"

namespace raft::member_sim {
namespace {

using member::Response;
using store::Error;

// Far more than a retransmission or a probe of the peers takes.
constexpr Millis max_healthy_wait{2500};
// A member repeats a request this often if users or roles change while it is in flight.
constexpr std::uint64_t auth_retries = 8;

bool is_write(const member::Request& request) {
  const auto* const login = std::get_if<member::LoginRequest>(&request);
  return std::holds_alternative<member::WriteRequest>(request) ||
         std::holds_alternative<member::AuthRequest>(request) ||
         (login != nullptr && !login->token_hash.empty());
}

bool is_linearizable(const member::Request& request) {
  const auto* const read = std::get_if<member::ReadRequest>(&request);
  const auto* const inspect = std::get_if<member::InspectRequest>(&request);
  const auto* const hash = std::get_if<member::HashRequest>(&request);
  const auto* const backup = std::get_if<member::BackupRequest>(&request);
  return (read != nullptr && !read->serializable) || (backup != nullptr && !backup->local) ||
         (inspect != nullptr && inspect->linearizable) || (hash != nullptr && hash->linearizable) ||
         std::holds_alternative<member::TimeToLiveRequest>(request) ||
         std::holds_alternative<member::MemberChangeRequest>(request);
}

// These report on the member itself, even while it replays its log.
bool may_go_back(const member::Request& request) {
  const auto* const inspect = std::get_if<member::InspectRequest>(&request);
  const auto* const hash = std::get_if<member::HashRequest>(&request);
  return (inspect != nullptr && !inspect->linearizable) || (hash != nullptr && !hash->linearizable);
}

// Errors that depend on the member's situation, and not on the keys.
bool is_circumstantial(Error error) {
  return is_ambiguous(error) || error == Error::no_leader || error == Error::too_many_requests ||
         error == Error::auth_old_revision || error == Error::unfounded;
}

store::Answer answer_of(const Response& response) {
  if (!response.result) return std::unexpected(response.result.error());
  return std::get<store::Response>(*response.result);
}

}  // namespace

bool is_ambiguous(Error error) {
  return error == Error::timeout || error == Error::canceled || error == Error::stopped ||
         error == Error::response_too_large;
}

void Clients::send(Host& host, member::Request request, Then then, CallOptions options) {
  Host* server = &host;
  if (!rule_enabled("respond-after-apply") && cluster_.leader() != nullptr &&
      std::holds_alternative<member::WriteRequest>(request) && host.member) {
    server = cluster_.leader();
  }
  const std::size_t number = calls_.size();
  std::uint32_t client = 1;
  if (report_.recording) {
    const auto is_client = [&](const auto& entry) { return entry.second == client; };
    while (std::ranges::any_of(unfinished_, is_client)) ++client;
    report_.record(cluster_.now(), host.slot(),
                   trace::Invoked{client, first_operation_ + number, describe(request)});
  }
  const Model& model = history_.model();
  calls_.push_back({{&host, std::move(request), std::move(options), cluster_.now(),
                     model.position(), model.revision(), model.compacted(), host.applied_index(),
                     seen_at(host), history_.highest_position(host)},
                    std::move(then),
                    server,
                    server->incarnation});
  unfinished_[number] = client;
  cluster_.input(*server, [this, number](member::Member& member) { submit(number, member); });
}

void Clients::submit(std::size_t number, member::Member& member) {
  Pending& pending = calls_[number];
  const auto respond = [this, number](const Response& response) {
    const Pending& answered = calls_[number];
    if (answered.proposal && unfinished_.contains(number)) return finish(number, response);
    fail(Guarantee::driver_contract, answered.call, response, "from submit(), or a second time");
  };
  member::Request request = pending.call.request;
  auto* const read = std::get_if<member::ReadRequest>(&request);
  if (read != nullptr && !rule_enabled("read-index")) read->serializable = true;
  auto* const backup = std::get_if<member::BackupRequest>(&request);
  if (backup != nullptr && !rule_enabled("current-backup")) backup->local = !member.status().leader;
  const member::RequestId id =
      member.submit(std::move(request), pending.call.options.context, respond);
  pending.proposal = {member.status().origin, id};
  if (!pending.call.options.cancel_after) return;
  cluster_.after(*pending.call.options.cancel_after, [this, &pending, id] {
    if (pending.server->incarnation != pending.incarnation) return;
    cluster_.input(*pending.server, [id](member::Member& running) { running.cancel(id); });
  });
}

void Clients::poll() {
  std::vector<std::size_t> disconnected;
  for (const auto& [number, client] : unfinished_) {
    const Host& server = *calls_[number].server;
    if (!server.member || server.incarnation != calls_[number].incarnation) {
      disconnected.push_back(number);
    }
  }
  for (const std::size_t number : disconnected) {
    finish(number, {.result = std::unexpected(Error::stopped)});
  }
}

std::optional<std::string> Clients::unfinished() const {
  if (unfinished_.empty()) return std::nullopt;
  const Call& call = calls_[unfinished_.begin()->first].call;
  return fmt::format("{} has not responded to '{}', sent at {}", call.host->name,
                     describe(call.request), in_seconds(call.sent));
}

void Clients::finish(std::size_t number, const Response& response) {
  const Pending& pending = calls_[number];
  const Call& call = pending.call;
  const std::uint32_t client = unfinished_.extract(number).mapped();
  if (report_.recording) {
    const bool unknown = !response.result && is_ambiguous(response.result.error());
    report_.record(cluster_.now(), call.host->slot(),
                   trace::Returned{client, first_operation_ + number,
                                   unknown ? trace::Outcome::unknown : trace::Outcome::ok,
                                   describe(response)});
  }
  const bool is_read =
      std::holds_alternative<member::ReadRequest>(call.request) && !call.options.rejection;
  if (is_read) {
    check_read(call, response);
  } else {
    call.options.rejection ? check_rejection(call, response) : check_permission(call, response);
  }
  if (is_write(call.request)) check_write(pending, response);
  const auto* const backup =
      response.result ? std::get_if<member::Backup>(&*response.result) : nullptr;
  if (backup != nullptr && is_linearizable(call.request) &&
      (*backup)->store().revision() < call.revision) {
    fail(Guarantee::strict_serializability, call, response,
         fmt::format("but revision {} was applied before it was sent", call.revision));
  }
  if (!response.result) {
    check_error(call, response.result.error());
  } else if (!may_go_back(call.request)) {
    const bool wrong = response.header.revision < call.seen;
    check_revision(*call.host, response.header.revision, call.seen,
                   wrong ? describe(call.request) : "a request");
  }
  // No permissions can explain a read at a wrong revision, so those checks report it first.
  if (is_read) check_permission(call, response);
  if (observer) observer(call, response);
  if (pending.then) pending.then(call, response);
}

void Clients::check_revision(const Host& host, store::Revision revision, store::Revision seen,
                             std::string_view what) {
  if (revision < seen) {
    report_.fail(cluster_.now(), Guarantee::monotonic_revisions,
                 fmt::format("{} responded to '{}' with revision {}, after it had shown {}.",
                             host.name, what, revision, seen));
  } else if (host.member && revision > host.member->header().revision) {
    report_.fail(cluster_.now(), Guarantee::apply_before_response,
                 fmt::format("{} responded with revision {}, but has applied only revision {}.",
                             host.name, revision, host.member->header().revision));
  }
  seen_[host.id] = std::max(seen_[host.id], revision);
}

void Clients::check_error(const Call& call, Error error) {
  Coverage& coverage = report_.coverage;
  if (error == Error::canceled) ++coverage["requests canceled"];
  if (error == Error::no_leader) ++coverage["requests without a leader"];
  if (error == Error::too_many_requests || error == Error::response_too_large) {
    ++coverage["requests over a limit"];
  }
  if (error == Error::permission_denied) {
    ++(is_write(call.request) ? coverage["writes denied"] : coverage["reads denied"]);
  }
  const Model& model = history_.model();
  if (error == Error::auth_old_revision &&
      model.auth().revision - model.state_at(call.position).auth->revision < auth_retries) {
    report_.fail(cluster_.now(), Guarantee::availability,
                 fmt::format("{} gave up on '{}' because users or roles had changed.",
                             call.host->name, describe(call.request)));
  }
  if (error != Error::timeout) return;
  ++coverage["requests timed out"];
  // A transfer also depends on its target.
  if (std::holds_alternative<member::MoveLeaderRequest>(call.request)) return;
  // A member cannot tell whether a snapshot contains its write, and so must not repeat it.
  if (is_write(call.request) && call.host->installed_snapshot > call.applied) return;
  // Nor does it repeat a membership change whose caller has lost the permission.
  if (std::holds_alternative<member::MemberChangeRequest>(call.request) &&
      model_can_deny(model, {call.position}, call.options.context.credentials, call.request)) {
    return;
  }
  const Millis healthy = std::min(cluster_.now() - call.sent, health_.served_for(*call.host));
  if (healthy < max_healthy_wait) return;
  report_.fail(cluster_.now(), Guarantee::availability,
               fmt::format("'{}' timed out at {}, which has had a working leader for {}.",
                           describe(call.request), call.host->name, in_seconds(healthy)));
}

void Clients::check_write(const Pending& pending, const Response& response) {
  if (!pending.proposal) return;  // it never reached the member
  const Call& call = pending.call;
  const store::Answer answer = answer_of(response);
  if (!answer && is_ambiguous(answer.error())) return history_.abandoned(*pending.proposal);
  if (answer) {
    ++report_.coverage["writes acknowledged"];
  } else {
    ++report_.coverage["writes rejected"];
    history_.rejected(*pending.proposal);
  }

  const History::Outcome* const outcome = history_.outcome_of(*pending.proposal);
  if (outcome == nullptr) {
    if (!answer && (is_circumstantial(answer.error()) || is_denial(answer.error()) ||
                    answer.error() == Error::no_space || call.options.rejection)) {
      return;
    }
    return fail(Guarantee::exactly_once, call, response, "but no member has applied it");
  }
  if (call.host->member && call.host->member->status().applied_index < outcome->index) {
    return fail(Guarantee::apply_before_response, call, response, "before it had applied it");
  }
  if (answer != outcome->answer) {
    return fail(Guarantee::strict_serializability, call, response,
                "but its place in the log gives '" + describe(outcome->answer) + "'");
  }
  // The member completes a grant before it proposes it.
  const auto* const write = std::get_if<member::WriteRequest>(&call.request);
  if (write != nullptr && !std::holds_alternative<store::LeaseGrant>(write->request) &&
      store::encoded(write->request) != outcome->request) {
    fail(Guarantee::exactly_once, call, response, "but proposed another command");
  }
}

// The response's revision places the read in the order of the writes.
void Clients::check_read(const Call& call, const Response& response) {
  const auto& read = std::get<member::ReadRequest>(call.request);
  const auto* const range = std::get_if<store::Range>(&read.question);
  const store::Revision wanted = range != nullptr ? range->revision : 0;
  const store::Revision earliest = read.serializable ? call.seen : call.revision;
  const Model& model = history_.model();
  Coverage& coverage = report_.coverage;
  const auto violated = [&](std::string_view why) {
    fail(Guarantee::strict_serializability, call, response, why);
  };

  if (!response.result) {
    const Error error = response.result.error();
    if (error == Error::compacted && wanted > 0 && wanted < model.compacted()) {
      ++coverage["reads of compacted revisions"];
    } else if (!is_circumstantial(error) && !is_denial(error) &&
               (error != Error::future_revision || wanted <= earliest)) {
      violated("which fits no state since it was sent");
    }
    return;
  }
  const store::Revision revision = response.header.revision;
  if (revision > model.revision()) return violated("a revision that does not exist");
  if (!read.serializable && revision < earliest) {
    return violated(fmt::format("but revision {} was applied before it was sent", earliest));
  }
  if (!read.serializable && wanted > 0 && wanted < call.compacted) {
    return violated("but that revision was compacted before it was sent");
  }
  const store::Answer expected = model.read(read.question, revision);
  if (answer_of(response) != expected) return violated("instead of '" + describe(expected) + "'");
  ++(read.serializable ? coverage["serializable reads"] : coverage["linearizable reads"]);
  if (revision < call.revision) ++coverage["stale serializable reads"];
  if (wanted > 0 && wanted < revision) ++coverage["reads of past revisions"];
}

void Clients::check_rejection(const Call& call, const Response& response) {
  const Error expected = *call.options.rejection;
  if (!response.result && response.result.error() == expected) {
    ++report_.coverage["invalid requests"];
  } else if (response.result || !is_circumstantial(response.result.error())) {
    fail(Guarantee::strict_serializability, call, response,
         fmt::format("instead of '{}'", store::describe(expected).text));
  }
}

// Users and roles can change while the request is in flight. One of those states must fit.
void Clients::check_permission(const Call& call, const Response& response) {
  const Denial decision = response.result ? Denial() : response.result.error();
  if (decision && !is_denial(*decision)) return;
  const member::Credentials& credentials = call.options.context.credentials;
  DecisionWindow window{history_.position_at(call.applied)};
  // A restart must not bring back a permission, and a new token must work at every member.
  if (!decision && !may_go_back(call.request)) window.first_position = call.host_position;
  // A member without a leader rejects an anonymous client at once.
  const bool immediate = decision && std::holds_alternative<member::Anonymous>(credentials);
  if ((is_linearizable(call.request) && !immediate) || decision == Error::invalid_auth_token) {
    window.first_position = call.position;
  }
  if (std::holds_alternative<member::ReadRequest>(call.request)) {
    window.revision = response.header.revision;
  }
  if (model_can_decide(history_.model(), window, credentials, call.request, decision)) return;
  fail(Guarantee::authorization, call, response,
       fmt::format("which the permissions of {} do not explain", describe(credentials)));
}

void Clients::fail(Guarantee guarantee, const Call& call, const Response& response,
                   std::string_view why) {
  report_.fail(cluster_.now(), guarantee,
               fmt::format("{} responded to '{}' with '{}', {}.", call.host->name,
                           describe(call.request), describe(response), why));
}

}  // namespace raft::member_sim
