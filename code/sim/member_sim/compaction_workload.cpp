// The checks of automatic compaction. The other workloads write the history that it discards.

#include <algorithm>
#include <cstddef>
#include <memory>
#include <vector>

#include "sim/member_sim/workloads.h"

namespace raft::member_sim {
namespace {

// In a healthy cluster, this covers the compactor's polls and the commit of its proposal.
constexpr Millis compaction_delay{1500};

class CompactionWorkload final : public Workload {
 public:
  explicit CompactionWorkload(World& world)
      : Workload(world),
        settings_(world.plan.cluster.member.auto_compaction),
        checked_(world.model().auto_compactions().size()) {}

  void perform(Action, Dice&) override {}

  void poll() override {
    const std::vector<Model::AutoCompaction>& all = world_.model().auto_compactions();
    for (; checked_ < all.size(); ++checked_) check_retention(all[checked_]);
    if (settings_.period > Millis(0)) {
      // One period of retention, up to one until the next compaction, and one sampling interval.
      check_progress(2 * settings_.period + settings_.period / 10, 0);
    } else if (settings_.revisions > 0) {
      check_progress(settings_.revision_interval, settings_.revisions);
      check_progress(Millis(0), settings_.revisions + settings_.max_excess_revisions);
    }
  }

 private:
  void check_retention(const Model::AutoCompaction& compaction) {
    if (settings_.period > Millis(0)) {
      world_.count("periodic compactions");
      const Millis age = compaction.at - world_.model().written_at(compaction.revision);
      if (age >= world_.at_least(settings_.period)) return;
      world_.fail(Guarantee::history_retention,
                  "The leader compacted to revision {}, which was only {} old.",
                  compaction.revision, in_seconds(age));
      return;
    }
    world_.count("compactions by revision");
    const store::Revision kept = compaction.latest - compaction.revision;
    if (settings_.revisions > 0 && kept >= settings_.revisions) return;
    world_.fail(Guarantee::history_retention, "The leader compacted to revision {} of {}.",
                compaction.revision, compaction.latest);
  }

  // A revision must be compacted `delay` after `kept` more revisions have followed it.
  void check_progress(Millis delay, store::Revision kept) {
    const Model& model = world_.model();
    const store::Revision oldest = std::max<store::Revision>(model.compacted(), 1);
    const store::Revision trigger = oldest + 1 + kept;
    if (trigger > model.revision()) return;
    const Millis waited =
        std::min(world_.now() - model.written_at(trigger), world_.health.stable_for());
    if (waited <= world_.at_most(delay) + compaction_delay) return;
    world_.fail(Guarantee::bounded_history,
                "The leader still keeps revision {}, {} after revision {} was written.", oldest,
                in_seconds(waited), trigger);
  }

  const member::AutoCompaction& settings_;
  std::size_t checked_;
};

}  // namespace

std::unique_ptr<Workload> compaction_workload(World& world) {
  return std::make_unique<CompactionWorkload>(world);
}

}  // namespace raft::member_sim
