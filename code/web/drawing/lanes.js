/**
 * Summarizes a run for the timeline in overview.js: what each server was doing when, and the
 * captions to list. Times are in microseconds.
 */

import { connected } from './model.js';
import { stepsOf } from './steps.js';

/**
 * @typedef {import('./model.js').Model} Model
 * @typedef {'leader' | 'crashed' | 'paused' | 'cut-off' | 'disk'} SpanKind
 * @typedef {{ kind: SpanKind, label: string, term?: number, from: number, to: number }} Span
 * @typedef {{ name: string, joined: number, spans: Span[], elections: number[] }} Lane
 * @typedef {{ n: number, t: number, text: string }} Milestone `n` counts the events up to it
 */

const faults = new Set(['crashed', 'stopped', 'restarted', 'paused', 'resumed', 'disk_changed',
  'partitioned', 'healed', 'link_cut', 'link_mended']);
const announcedWithin = 10_000;

/**
 * @param {Model} model
 * @returns {Lane[]} one lane for each server that joins, in the servers' order
 */
export function lanesOf(model) {
  const end = model.last.time;
  /** @type {Map<string, Lane>} */
  const lanes = new Map();
  /** @type {Map<string, Span>} The spans that have not ended, by server and label. */
  let open = new Map();
  model.events.forEach(({ kind, server: name, role, t }, i) => {
    if (!faults.has(kind) && kind !== 'joined' && kind !== 'role_changed') return;
    const state = model.at(i + 1);
    const current = new Map();
    for (const server of state.servers.values()) {
      if (!lanes.has(server.name))
        lanes.set(server.name, { name: server.name, joined: t, spans: [], elections: [] });
      for (const condition of conditionsOf(server, state)) {
        const key = `${server.name} ${condition.label}`;
        current.set(key, open.get(key) ?? { ...condition, from: t, to: end });
        if (!open.has(key)) lanes.get(server.name).spans.push(current.get(key));
      }
    }
    for (const [key, span] of open) if (!current.has(key)) span.to = t;
    open = current;
    if (role === 'candidate') lanes.get(name).elections.push(t);
  });
  return [...model.last.servers.keys()].map((name) => lanes.get(name)).filter(Boolean);
}

/**
 * @param {any} server a Server of model.js
 * @param {any} state the State that it belongs to
 * @returns {Omit<Span, 'from' | 'to'>[]}
 */
function conditionsOf({ name, up, role, term, paused, disk }, { servers, links }) {
  if (!up) return [{ kind: 'crashed', label: 'crashed' }];
  const reached = [...servers.keys()].filter((other) =>
    other === name || (connected(links, name, other) && connected(links, other, name)));
  /** @type {Omit<Span, 'from' | 'to'>[]} */
  const found = [];
  if (reached.length <= servers.size / 2) found.push({ kind: 'cut-off', label: 'cut off' });
  if (disk.how !== 'well') found.push({ kind: 'disk', label: `disk ${disk.how}` });
  if (paused) found.push({ kind: 'paused', label: 'paused' });
  if (role === 'leader')
    found.push({ kind: 'leader', label: term > 0 ? `leads term ${term}` : 'leads', term });
  return found;
}

/**
 * @param {Model} model
 * @returns {Milestone[]} a violation, and the captions other than an introduction or a summary
 */
export function milestonesOf({ events, last }) {
  const steps = stepsOf(events);
  return steps.flatMap(({ to, t, first }, i) => {
    if (first.kind === 'violated') return [{ n: to, t, text: `${first.invariant} is violated.` }];
    if (first.kind !== 'caption' || t === 0 || t === last.time) return [];
    // A caption comes just before the fault that it announces.
    const next = steps.find(({ first: { kind } }, j) =>
      j > i && (kind === 'caption' || faults.has(kind)));
    const isAnnounced = next && next.first.kind !== 'caption' && next.t - t <= announcedWithin;
    return [{ n: isAnnounced ? next.to : to, t, text: first.text }];
  });
}
