/**
 * Draws one frame of a playground: the cluster, its controls and the panes.
 */

import { say } from './commentary.js';
import { currentCaption } from './expiry.js';
import { menuFor, quickActions } from './main_actions.js';
import { pastStage, shortRun, stages } from './stages.js';
import { justLost, timersOf } from './unfinished.js';
import { valuesOf } from './values.js';

/** @typedef {any} Playground as in playground.js, with the parts that wiring.js adds */

export const prefersStill = matchMedia('(prefers-reduced-motion: reduce)');
const nothing = () => false;
const statesLogs = /^expect (log S\d+|S\d+ log) /m;

/** @param {Playground} playground */
export function draw(playground) {
  const { rehearsal, playback, scene, choice, clock } = playground;
  const { n, told } = playback;
  const { model } = rehearsal;
  const state = model.at(n);
  const { end, here } = stages(playground);
  const moment = scene.moment(n, told, playground.diagram.layout.y);
  const unborn = n <= rehearsal.beginning ? { ...state, event: null } : state;
  playground.ring.draw(unborn, {
    model: here ? timersOf(here) : model,
    names: playground.names,
    last: model.last,
    logs: playground.hasLogs,
    time: moment.time,
    progress: (flight) => scene.progress(flight, told),
    waits: (id) =>
      (playground.isManual && !playground.moves) ||
      (here ?? end).flights.some(({ msg, held }) => msg === id && held),
    falling: falling(playground, end),
    selected: choice,
    marksCompared: true,
    // A scenario that states whole logs, like one from the log checker, is about all their entries.
    wholeLogs: statesLogs.test(rehearsal.script.text) && currentCaption(rehearsal) !== '',
  });
  if (!playground.isSimple) {
    playground.diagram.show({ n, y: moment.y, lit: null, selected: choice, hides: nothing });
    playground.log.show({ n, lit: null });
  }
  playground.values.show(valuesOf(choice, state, model));
  playground.dialogue.show(playground.bookings.upTo(n));
  playground.timeline.show(told, n);
  playground.settings.show(rehearsal.about, (here ?? end).network, rehearsal);
  playground.lamps.show(state, end.violation, rehearsal.about.checked);
  drawMainActions(playground, state, here ?? end);
  if (!playground.live) playground.challenges.show(rehearsal.text);
  say(playground, state, moment);
  // While time goes on, what stands beside the stage need not follow each frame.
  const now = performance.now();
  if (clock.running && !playground.settling && now - (playground.besideAt ?? 0) < 250) return;
  playground.besideAt = now;
  drawBeside(playground, state, here, end);
}

/**
 * @param {Playground} playground
 * @param {any} end
 */
function falling(playground, end) {
  const { rehearsal, playback } = playground;
  if (playground.live) return justLost(rehearsal.model, end.time);
  if (playground.isManual && rehearsal.atEnd) return [];
  return playground.scene.falling(playback.n, playback.told, prefersStill.matches);
}

/**
 * @param {Playground} playground
 * @param {any} state
 * @param {any} stage
 */
function drawMainActions(playground, state, stage) {
  playground.situation = {
    state,
    stage,
    text: playground.rehearsal.text,
    hasLogs: playground.hasLogs,
    manual: playground.isManual,
    challenge: playground.challenges.current,
  };
  const { quick, menu, choice, situation } = playground;
  quick.show(quickActions(situation));
  if (menu.isOpen) menu.update(menuFor(choice, situation));
}

/**
 * @param {Playground} playground
 * @param {any} state
 * @param {any} here
 * @param {any} end
 */
function drawBeside(playground, state, here, end) {
  const { rehearsal, playback } = playground;
  playground.editor.show({
    text: rehearsal.text,
    origin: rehearsal.origin,
    beats: rehearsal.beats,
    line: rehearsal.line,
    mistakes: rehearsal.mistakes,
  });
  playground.branches.show();
  playground.source.show(rehearsal, playground.choice);
  // Of a glide to the end, what can be done there is said at once.
  const soon = playback.glide?.n === rehearsal.length;
  const moment = soon ? rehearsal.model.last : state;
  const canReplay = playback.playing && !playground.isSimple && rehearsal.length <= shortRun;
  const stage = here ?? (canReplay ? pastStage(playground) : end);
  playground.acts.show(moment, stage, playground.choice, playground.error);
  if (playback.n !== playground.followed && !playground.isSimple) follow(playground, playback.n);
}

/**
 * @param {Playground} playground
 * @param {number} n
 */
function follow(playground, n) {
  playground.followed = n;
  if (!playground.diagram.inSight) playground.diagram.follow();
  playground.log.follow();
}
