/**
 * The moment at which a figure's player opens. A moment is a number of events. A caption comes
 * before the events that it describes, and its scene lasts until the next caption or violation.
 */

import { stepsOf } from '../drawing/steps.js';
import { isCaption } from './stops.js';

/** @typedef {import('../drawing/model.js').Model} Model */

const longWait = 100_000; // microseconds

/** For each kind of repair, the faults that it undoes. */
const repairs = {
  restarted: ['crashed'],
  resumed: ['paused'],
  link_mended: ['link_cut'],
  healed: ['link_cut', 'partitioned'],
  disk_repaired: ['disk_changed'],
};

/**
 * If moment `n` is a caption, returns the end of its scene, at which the caption has come true.
 * Otherwise returns `n`. The caption must still be true then, so a scene also ends before one of
 * its faults is repaired, and before a long wait, after which a timeout may change everything.
 * @param {Model} model
 * @param {number} n
 * @returns {number}
 */
export function sceneEnd({ events }, n) {
  if (events[n - 1]?.kind !== 'caption') return n;
  const seen = new Set();
  let end = n;
  for (const event of events.slice(n).filter(({ quiet }) => !quiet)) {
    const { seq, t, how } = event;
    const kind = event.kind === 'disk_changed' && how === 'well' ? 'disk_repaired' : event.kind;
    if (end > n && t - events[end - 1].t > longWait) break;
    if (isCaption({ kind }) || repairs[kind]?.some((fault) => seen.has(fault))) break;
    if (kind === 'expectation') continue;
    seen.add(kind);
    end = seq;
  }
  return stepsOf(events).find(({ to }) => to >= end).to;
}

/**
 * Where a player opens if the author has chosen no moment: after the first scene, which usually
 * follows the routine election. Later scenes could give away how the run ends.
 * @param {Model} model
 * @returns {number}
 */
export function defaultMoment(model) {
  const { events } = model;
  const caption = events.findIndex(({ kind }) => kind === 'caption') + 1;
  const end = sceneEnd(model, caption);
  const isOver = events.slice(end).every(({ kind, quiet }) =>
    quiet || kind === 'expectation' || isCaption({ kind }));
  // A run with one scene opens on its first step, so that there is something left to play.
  const earliest = isOver ? caption + 1 : end;
  const isSetup = ({ first }) => isOver && first.kind === 'disk_changed';
  const step = stepsOf(events)
    .find((each) => each.to >= earliest && !isSetup(each) && !isBlank(model.at(each.to)));
  return step?.to ?? model.beginning;
}

/** @type {(state: { servers: Map<string, any> }) => boolean} */
const isBlank = ({ servers }) =>
  [...servers.values()].every(({ term, log }) => term === 0 && log.length === 0);
