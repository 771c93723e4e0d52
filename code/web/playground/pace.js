/**
 * How fast simulated time passes: slowly enough to follow a message, and faster between messages,
 * so that an election timeout takes only a few seconds.
 */

import { isHeartbeat } from '../drawing/trace.js';

const paceWith = { messages: 11_000, heartbeats: 22_000, nothing: 65_000 };

/**
 * @param {any} state the cluster, as in drawing/model.js
 * @param {any} stage the simulator's state, as in module.js
 * @returns {number} simulated microseconds per second
 */
export function paceOf({ flights, servers }, stage) {
  const moving = stage.flights
    .filter(({ held }) => !held)
    .map(({ msg }) => flights.get(msg).sent)
    .filter(({ to }) => !servers.get(to)?.paused);
  if (moving.length === 0) return paceWith.nothing;
  const isRoutine = (sent) => sent.quiet || isHeartbeat(sent) || !servers.get(sent.to)?.up;
  return moving.every(isRoutine) ? paceWith.heartbeats : paceWith.messages;
}
