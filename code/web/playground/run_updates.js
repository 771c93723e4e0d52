/**
 * Keeps the playback, the timeline and the diagram up to date when the run changes or grows.
 */

import { Scene } from '../drawing/scene.js';
import { storyOf } from '../drawing/story.js';
import { everyoneIn } from '../drawing/trace.js';
import { Playback } from '../player/playback.js';
import { Bookings } from './bookings.js';
import { prefersStill } from './frame.js';
import { Narrator } from './narrator.js';
import { shortRun, stageAtEnd } from './stages.js';
import { cameSoFar } from './unfinished.js';

/** @typedef {any} Playground as in playground.js, with the parts that wiring.js adds */

const atRecipient = 0.9; // how far along its link a message waits for the user to deliver it

/**
 * The run is another, or longer.
 * @param {Playground} playground
 */
export function changed(playground) {
  const { rehearsal } = playground;
  const { model } = rehearsal;
  if (!model) return;
  playground.endStage = playground.past = null;
  if (playground.live && model === playground.known) return grows(playground);
  const isLonger = model === playground.known && rehearsal.n > playground.playback.n;
  if (model !== playground.known) {
    playground.narrator = new Narrator(model);
    playground.bookings = new Bookings(model);
  }
  playground.live = false;
  playground.known = model;
  playground.names = everyoneIn(model);
  tellAnew(playground);
  if (playground.choice?.kind === 'message' && !model.last.flights.has(playground.choice.id)) {
    playground.choice = null;
  }
  const glides = isLonger && rehearsal.atEnd && !playground.clock.running && !playground.isManual;
  if (glides) playground.playback.glideTo(rehearsal.n);
  else playground.playback.goTo(rehearsal.n);
}

/**
 * The story of the run, and what is drawn from the whole of it.
 * @param {Playground} playground
 */
export function tellAnew(playground) {
  const { model } = playground.rehearsal;
  const story = storyOf(model);
  playground.playback ??= new Playback(story, model.events, {
    changed: () => moved(playground),
    still: () => prefersStill.matches,
  });
  const waits = () => playground.clock.waits;
  Object.assign(playground.playback, { story, events: model.events, waits });
  playground.scene = new Scene(model, story, {
    underWay: (flight) =>
      playground.isManual && !playground.live
        ? atRecipient
        : cameSoFar(flight, stageAtEnd(playground)),
    now: () => stageAtEnd(playground)?.time,
  });
  playground.toldUntil = model.length;
  playground.timeline.load(model, story);
  if (playground.live && playground.isSimple) return;
  playground.diagram.load(model, playground.names);
  playground.log.load(model, (event) => event.quiet === true);
}

/**
 * While time goes on, the ring follows each frame, and the rest a few times a second, or as often
 * as it takes a tenth of the time.
 * @param {Playground} playground
 */
function grows(playground) {
  const { model, length } = playground.rehearsal;
  const now = performance.now();
  if (model.last.servers.size > playground.names.length) playground.names = everyoneIn(model);
  const isDue = length > playground.toldUntil && now > (playground.tellAt ?? 0);
  if (isDue && !isTooLongToRedraw(playground)) {
    tellAnew(playground);
    const took = performance.now() - now;
    playground.tellAt = now + Math.max(300, 10 * took);
  }
  Object.assign(playground.playback, { n: length, told: playground.playback.story.length });
  playground.draw();
}

/**
 * The first screen has only the timeline to redraw, which is cheap.
 * @param {Playground} playground
 */
function isTooLongToRedraw(playground) {
  return playground.rehearsal.length >= shortRun * (playground.isSimple ? 10 : 1);
}

/** @param {Playground} playground */
function moved(playground) {
  const { playback, rehearsal } = playground;
  if (playback.n !== rehearsal.n) rehearsal.n = playback.n;
  playground.draw();
}
