/**
 * Finds the event that set off each event's step. A heartbeat has none, because a trace has no
 * event for the tick that sends it.
 */

import { stepsOf } from './steps.js';

/** @typedef {import('./model.js').Model} Model */

// A scenario's `propose` has no event of its own, so its step starts with `appended`.
const inputs = ['delivered', 'timed_out', 'invoked', 'read_asked', 'joined', 'restarted',
  'appended'];
const awaitsDisk = ['sent', 'committed', 'applied'];
const faults = ['disk_changed', 'clock_rate'];

/**
 * @param {Model} model
 * @param {{ events: number[] }[]} recorded the steps of the run's recording, which are exact
 * @returns {Int32Array} by event number; an event without a known trigger has its own number
 */
export function triggersOf(model, recorded) {
  const { events } = model;
  const triggers = Int32Array.from({ length: events.length + 1 }, (_, n) => n);
  for (const { events: [first, ...rest] } of recorded)
    if (inputs.includes(events[first - 1].kind)) for (const n of rest) triggers[n] = first;
  if (recorded.length > 0) return triggers;
  for (const { from, to } of stepsOf(events)) {
    const group = events.slice(from, to);
    group.forEach((event, i) => {
      if (followsFromFirst(event, group, model)) triggers[from + 1 + i] = from + 1;
    });
  }
  return triggers;
}

/**
 * @param {any} event
 * @param {any[]} group a server's events at one time, which may include those of a tick
 * @param {Model} model
 * @returns {boolean}
 */
function followsFromFirst(event, group, { flights }) {
  const [first] = group;
  if (event.copy_of || faults.includes(event.kind)) return false;
  if (first.kind === 'saved') return awaitsDisk.includes(event.kind) && event.entries?.length !== 0;
  if (!inputs.includes(first.kind)) return false;
  if (event.type !== 'AppendEntries') return true;
  // Either the leader has news for everyone, or it responds to one follower.
  const requests = group.filter(({ type, copy_of }) => type === event.type && !copy_of);
  if (requests.find(({ to }) => to === event.to) !== event) return false;
  if (group.some(({ kind }) => kind === 'appended' || kind === 'role_changed')) return true;
  return requests.length === 1 && flights.get(first.msg)?.sent.from === event.to;
}
