#include "sim/campaign/draw.h"

#include "sim/campaign/beginning.h"
#include "sim/campaign/cost_drills.h"
#include "sim/campaign/damaged_message.h"
#include "sim/campaign/demands.h"
#include "sim/campaign/drills.h"
#include "sim/campaign/recovery.h"
#include "sim/campaign/trouble.h"

namespace raft {
namespace {

// Not the stage's own stream: what is drawn must not depend on how much chance the stage has used.
Dice dice_of(std::uint64_t seed) { return Dice(Random(seed ^ 0xca3b'a16e).split()); }

Scene scene_of(const NodeType& node, std::uint64_t seed, const LineWatch& watch) {
  Dice dice = dice_of(seed);
  DrawnBeginning beginning = draw_beginning(dice, node, seed);
  if (damages_a_message(node, seed)) beginning.lines.push_back(ends_life);
  Scene scene{.script = Script(node, std::move(beginning.lines), watch),
              .dice = dice,
              .network = std::move(beginning.network)};
  if (beginning.by_lease) scene.script.keep_time();
  scene.script.say(beginning.clients);
  return scene;
}

// Mostly some quiet time in between, so that there is something to lose.
void make_troubles(Scene& scene, Tally& tally) {
  scene.script.say(scene.network);
  scene.wait(100, 600);
  for (auto left = scene.dice.number(4, 12); left > 0 && !scene.script.over(); --left) {
    const std::size_t kind = draw_trouble(scene);
    ++tally.troubles[kind];
    troubles()[kind].make(scene);
    scene.wait(10, scene.dice.chance(30) ? 50 : 350);
    mend_some(scene);
    if (scene.dice.chance(30)) scene.wait(10, 200);
  }
}

void make_rounds(Scene& scene, DrawnRun& run, Tally& drawn) {
  for (auto rounds = scene.dice.number(3, 6); rounds > 0 && !scene.script.over(); --rounds) {
    make_troubles(scene, drawn);
    run.demands_from = scene.script.lines().size();
    demand_recovery(scene, drawn);
  }
  demand_agreement(scene);
}

void make_drills(Scene& scene, DrawnRun& run) {
  const auto kinds = drills_of(*scene.stage().setup().node);
  for (int left = 2; left > 0 && !kinds.empty() && !scene.script.over(); --left) {
    run.demands_from = scene.script.lines().size();
    make_drill(scene, kinds[scene.dice.number(0, kinds.size() - 1)]);
  }
  const auto costs = cost_drills_of(*scene.stage().setup().node);
  if (costs.empty() || scene.script.over()) return;
  run.demands_from = scene.script.lines().size();
  make_drill(scene, costs[scene.dice.number(0, costs.size() - 1)]);
}

}  // namespace

DrawnRun draw_run(const NodeType& node, std::uint64_t seed, const LineWatch& watch) {
  Scene scene = scene_of(node, seed, watch);
  DrawnRun run{.seed = seed};
  Tally drawn;
  drawn.troubles.resize(troubles().size());
  const bool damaged = damages_a_message(node, seed);
  if (damaged) {
    live_with_damaged_message(scene);
  } else {
    make_rounds(scene, run, drawn);
    make_drills(scene, run);
  }
  run.lines = scene.script.lines();
  // What the clients saw may be so entangled that the search for an order was ended at its limit.
  // That is no failure, and no pass either: it is counted.
  const auto& failure = scene.script.failure();
  const bool undecided = failure && failure->undecided;
  const bool beyond_mending = damaged && failure && failure->invariant;
  if (!undecided && !beyond_mending) run.failure = failure;
  run.tally = tally_of(scene.stage());
  run.tally.undecided = undecided ? 1 : 0;
  run.tally.lines = run.lines.size();
  run.tally.add(drawn);
  return run;
}

}  // namespace raft
