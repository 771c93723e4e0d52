#include "raftd/member/peer_admission.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "analysis/text/readable.h"

namespace raft::member {
namespace {

using coordination::Admission;

// The dialer recognizes these two texts, so they are part of the protocol. The first begins with
// etcd's words, which people search for.
constexpr const char* already_bootstrapped =
    "the member has already been bootstrapped with another data directory, which holds its votes "
    "and log. Start it with that directory (--data-dir), or remove the member from the cluster and "
    "add a new one";
constexpr const char* met_with_later_directory =
    "it has met this member with a later state of its data directory";

Configuration initial_configuration(const Settings& settings) {
  if (!settings.founder) return {};
  Configuration initial{.roster = settings.book.roster()};
  for (const AddressBook::Entry& founder : settings.book.members())
    initial.voters.add(founder.seat);
  return initial;
}

}  // namespace

PeerAdmission::PeerAdmission(Core& core, Cluster& cluster, const coordination::LocalServer& server)
    : core_(core),
      cluster_(cluster),
      admission_(server, core.raft.log(), {.slot = core.settings.me, .id = core.id},
                 initial_configuration(core.settings), core.settings.admission) {}

std::expected<void, std::string> PeerAdmission::admit(
    const AddressBook::Entry& peer, const coordination::Announcement& announcement) {
  const auto admitted = admission_.admit({.slot = peer.seat, .id = peer.id}, announcement);
  if (admitted) {
    cluster_.introduce(peer);
    return {};
  }
  using enum Admission::Rejection::Kind;
  switch (admitted.error().kind) {
    case peer_replaced:
      return std::unexpected(already_bootstrapped);
    case peer_outdated:
      return std::unexpected(met_with_later_directory);
    case self_refused:
      return std::unexpected(
          "it was started with an empty, old or foreign data directory, and is stopping");
    case two_histories:
      return std::unexpected(fmt::format(
          "it has another history, in which {} ran with another data directory. Both keep their "
          "logs. Choose one history, and replace the members that have the other",
          name_of(admitted.error().member.id)));
    case disk_error:
      break;
  }
  return std::unexpected(admitted.error().error);
}

coordination::Announcement PeerAdmission::announcement_for(std::uint64_t peer) const {
  const AddressBook::Entry* const entry = cluster_.book().find(peer);
  return admission_.announcement_for(
      {.slot = entry != nullptr ? entry->seat : ServerId{}, .id = peer});
}

void PeerAdmission::rejected_by(std::uint64_t peer, std::string_view reason) {
  using enum Admission::Rejection::Kind;
  if (reason == already_bootstrapped) admission_.rejected_by(peer, peer_replaced);
  if (reason == met_with_later_directory) admission_.rejected_by(peer, peer_outdated);
}

void PeerAdmission::tick() {
  if (!admission_.should_report_founders()) return;
  core_.log(LogLevel::warning,
            describe_missing_founders().value_or("") +
                ". A new cluster forms once all members of --initial-cluster have connected to "
                "each other. If the cluster is not new, this member's data directory is missing");
}

void PeerAdmission::end_turn() {
  std::erase_if(core_.out.raft_messages,
                [this](const Message& message) { return !admission_.may_send(message); });
  if (admission_.take_changed()) core_.out.announce = true;
  if (const auto error = admission_.take_error()) {
    core_.log(LogLevel::error, "cannot vote or replicate until this start is recorded: " + *error);
  }
}

std::optional<std::string> PeerAdmission::describe_missing_founders() const {
  if (!admission_.awaits_founders()) return std::nullopt;
  std::vector<std::string> names;
  for (const std::uint64_t id : admission_.missing_founders()) names.push_back(name_of(id));
  std::ranges::sort(names);
  return fmt::format("{}: waiting for {}", store::describe(store::Error::unfounded).text,
                     fmt::join(names, ", "));
}

std::optional<std::string> PeerAdmission::describe_refusal() const {
  const auto& refusal = admission_.refusal();
  if (!refusal) return std::nullopt;
  if (!refusal->outdated) {
    return fmt::format("{}. If the directory is the right one, stop and replace {}",
                       already_bootstrapped, name_of(refusal->peer));
  }
  return fmt::format(
      "the data directory is an old copy: {} has met this member with a later state of it. Start "
      "the member with the directory that holds its votes and log (--data-dir), or remove the "
      "member from the cluster and add a new one",
      name_of(refusal->peer));
}

std::string PeerAdmission::name_of(std::uint64_t id) const {
  const AddressBook::Entry* const entry = cluster_.book().find(id);
  if (entry == nullptr || entry->name.empty()) return fmt::format("member {:x}", id);
  return readable(entry->name);
}

}  // namespace raft::member
