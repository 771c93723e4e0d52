#include "sim/explorer/bare_actor.h"

#include <utility>

namespace raft {
namespace {

std::uint64_t digest_of_disk(const Saved& disk, const Relabelling& names) {
  RelabelledDigest digest(names);
  digest.add(disk.term_and_vote), digest.add(disk.log);
  return digest.value();
}

std::shared_ptr<const Saved> written(const std::shared_ptr<const Saved>& disk, const Save& save,
                                     const Log& log) {
  if (!save.needed()) return disk;
  Saved now = *disk;
  now.perform(save, log);
  return std::make_shared<const Saved>(std::move(now));
}

}  // namespace

BareActor::BareActor(std::shared_ptr<const Host> host, std::shared_ptr<const Saved> disk)
    : Actor(host->view()), host_(std::move(host)), disk_(std::move(disk)) {
  look_ = host_->digest(Relabelling::seen_by(id()));
}

Actor::Next BareActor::take(const Input& input, Wake& wake) const {
  std::shared_ptr<Host> host = host_->clone();
  host->step(input, wake.effects, wake.occurrences);
  if (in_vain(input, wake.effects.answer_to({}))) return nullptr;

  auto disk = written(disk_, wake.effects.save, *host->view().log);
  auto after = std::make_shared<const BareActor>(std::move(host), std::move(disk));
  std::swap(wake.messages, wake.effects.messages);
  const bool quiet = wake.messages.empty() && wake.occurrences.empty();
  if (quiet && after->look(false) == look(false) &&
      after->digest(wake.own_names(), true) == digest(wake.own_names(), true)) {
    return nullptr;
  }
  const View seen = after->view();
  wake.violation = wake.invariants().check(summary_of(seen), wake.occurrences, seen.log);
  return after;
}

Actor::Next BareActor::restart(const NodeType& node, const Setup& setup, unsigned,
                               Wake& wake) const {
  std::shared_ptr<Host> host = node.make(setup);
  // A disk that nobody can have written stops its server: that is no state to go on from.
  if (!host->restore(*disk_, wake.effects, wake.occurrences)) return nullptr;
  auto after = std::make_shared<const BareActor>(std::move(host), disk_);
  wake.violation = wake.invariants().check_restart(after->view());
  const bool same = after->digest(wake.own_names(), false) == digest(wake.own_names(), false);
  return same ? nullptr : after;
}

std::uint64_t BareActor::look(bool with_disk) const {
  return with_disk ? stirred(look_ + digest_of_disk(*disk_, Relabelling::seen_by(id()))) : look_;
}

std::uint64_t BareActor::digest(const Permutation& permutation, bool with_disk) const {
  const std::uint64_t host = host_digests_.get(
      permutation, [&](const Relabelling& names) { return host_->digest(names); });
  if (!with_disk) return host;
  const std::uint64_t disk = disk_digests_.get(
      permutation, [&](const Relabelling& names) { return digest_of_disk(*disk_, names); });
  return stirred(host * 3 + disk);
}

}  // namespace raft
