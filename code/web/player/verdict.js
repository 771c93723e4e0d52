/** How a run failed, from its trace and from the diagnosis that the program put in the page. */

import { byId, h } from '../drawing/html.js';

/**
 * @typedef {object} Failure
 * @property {'violation' | 'stall' | 'expectation' | 'crash'} kind
 * @property {number} event
 * @property {string} label for the button
 * @property {string} text
 * @property {string} advice what to check, or the facts behind the text
 */

/**
 * @param {import('../drawing/model.js').Model} model
 * @param {Failure | null} [diagnosed]
 * @returns {Failure | null}
 */
export function failureOf({ events, last: { violation } }, diagnosed) {
  if (violation) {
    return {
      kind: 'violation',
      event: violation.seq,
      label: `${violation.invariant} violated`,
      text: `${violation.invariant} is violated.`,
      advice: violation.facts.join(' '),
    };
  }
  if (diagnosed) return diagnosed;
  const unmet = events.find(({ met }) => met === false);
  if (!unmet) return null;
  return {
    kind: 'expectation',
    event: unmet.seq,
    label: 'Expectation not met',
    text: `Expected: ${unmet.text}.`,
    advice: `Found: ${unmet.found}`,
  };
}

/** @param {Failure} failure */
export function showVerdict({ kind, label }) {
  const short = { violation: 'violated', stall: 'stalled' }[kind] ?? 'failed';
  byId('verdict').hidden = false;
  byId('verdict').append(
    h('span', { class: 'wide' }, label),
    h('span', { class: 'narrow' }, `✗ ${short}`),
  );
}
