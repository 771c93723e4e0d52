#include "sim/member_sim/history.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <tuple>
#include <variant>

#include "raftd/security/words.h"
#include "raftd/store/encoding.h"
#include "sim/member_sim/authorization_check.h"

namespace raft::member_sim {

void History::applied(const Host& host, LogIndex index, std::string_view command, Millis now) {
  const auto fail = [&](Guarantee guarantee, std::string_view why) {
    report_.fail(now, guarantee,
                 fmt::format("{} applied '{}' at index {}, {}.", host.name,
                             security::command_in_words(command), index.value, why));
  };
  highest_applied_[host.id] = std::max(highest_applied_[host.id], index);
  if (!commands_.empty() && index <= commands_.rbegin()->first) {
    const auto known = commands_.find(index);
    if (known != commands_.end() && known->second.command == command) return;
    return fail(Guarantee::identical_state, "where another member applied something else");
  }
  const std::string& kept =
      commands_.try_emplace(index, std::string(command), model_.position() + 1)
          .first->second.command;
  const std::string_view request = security::signed_in(kept).request;
  store::Answer answer = model_.apply(command, now);
  const bool outdated = !answer && answer.error() == store::Error::auth_old_revision;
  const bool unauthorized = outdated || (!answer && is_denial(answer.error()));
  if (!answer && host.member &&
      (host.member->header().revision != model_.revision() ||
       host.member->state().users().revision() != model_.auth().revision)) {
    fail(unauthorized ? Guarantee::authorization : Guarantee::exactly_once,
         fmt::format("instead of rejecting it with '{}'", store::describe(answer.error()).text));
  }
  if (outdated) ++report_.coverage["writes retried after an auth change"];
  // The member may have been behind on users and roles, so it may propose the command again.
  if (unauthorized) return;
  if (answer) check_request(request, now);

  const security::ProposalId id = security::proposal_id_of(command).value();
  const Proposal proposal{id.origin, id.request};
  if (answer && rejected_.contains(proposal)) {
    fail(Guarantee::exactly_once, "although its client had received a definite error");
  }
  if (abandoned_.contains(proposal)) ++report_.coverage["ambiguous writes applied"];
  const auto [first, is_new] = outcomes_.try_emplace(proposal, index, request, std::move(answer));
  if (!is_new) {
    fail(Guarantee::exactly_once, fmt::format("and also at index {}", first->second.index.value));
  }
}

void History::check_request(std::string_view bytes, Millis now) {
  const auto request = store::request_in(bytes);
  if (!request) return;
  if (std::holds_alternative<store::Compact>(*request)) {
    ++report_.coverage["compactions"];
  } else if (std::holds_alternative<store::LeaseCheckpoint>(*request)) {
    ++report_.coverage["lease checkpoints"];
  } else if (const auto* const raise = std::get_if<store::RaiseAlarm>(&*request)) {
    if (raise->alarm.type == store::AlarmType::corrupt) {
      report_.fail(now, Guarantee::identical_state, "A member raised the CORRUPT alarm.");
    }
    ++report_.coverage["NOSPACE alarms"];
  }
}

std::size_t History::position_at(LogIndex index) const {
  const auto next = commands_.upper_bound(index);
  return next == commands_.begin() ? initial_.position() : std::prev(next)->second.position;
}

std::size_t History::highest_position(const Host& host) const {
  const auto found = highest_applied_.find(host.id);
  return position_at(
      std::max(host.applied_index(), found != highest_applied_.end() ? found->second : LogIndex{}));
}

const History::Outcome* History::outcome_of(const Proposal& proposal) const {
  const auto found = outcomes_.find(proposal);
  return found == outcomes_.end() ? nullptr : &found->second;
}

void History::abandoned(const Proposal& proposal) {
  ++report_.coverage["ambiguous writes"];
  if (outcomes_.contains(proposal)) ++report_.coverage["ambiguous writes applied"];
  abandoned_.insert(proposal);
}

std::optional<Model> History::prefix_with(const security::GuardedStore& state) const {
  Model model = initial_;
  for (auto next = commands_.begin(); model.difference(state); ++next) {
    if (next == commands_.end()) return std::nullopt;
    std::ignore = model.apply(next->second.command, {});
  }
  return model;
}

}  // namespace raft::member_sim
