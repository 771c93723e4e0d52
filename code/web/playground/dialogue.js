/**
 * Shows the latest bookings (bookings.js) under the logs, each as a request and its response.
 */

import { h } from '../drawing/html.js';

/** @typedef {import('./bookings.js').Booking} Booking */

const maxRows = 3;
const responses = { ok: 'Confirmed.', taken: 'That seat is taken.' };

export class Dialogue {
  constructor() {
    this.root = h('div', { class: 'dialogue', role: 'list', 'aria-label': 'Bookings' });
  }

  /** @param {Booking[]} bookings */
  show(bookings) {
    const shown = bookings.slice(-maxRows);
    // A customer who is still waiting stays in view while others are served.
    const waiting = bookings.findLast(({ outcome }) => !outcome);
    if (waiting && !shown.includes(waiting)) shown[0] = waiting;
    const key = JSON.stringify(shown);
    if (key === this.key) return;
    this.key = key;
    this.root.hidden = shown.length === 0;
    this.root.replaceChildren(...shown.map((booking) =>
      h('div', { role: 'listitem' }, request(booking), response(booking))));
  }
}

/** @type {(booking: Booking) => HTMLElement} */
const request = ({ customer, server, seat }) =>
  h('span', {}, h('b', {}, customer), ` to ${server}: Seat ${seat}, please.`);

/** @type {(booking: Booking) => HTMLElement} */
function response({ customer, server, outcome }) {
  if (!outcome) return h('span', { class: 'is-waiting' }, `${customer} is waiting…`);
  const { result, failure } = outcome;
  if (failure) return h('span', { class: 'is-failed' }, `No reply: ${server} ${failure}.`);
  const look = { class: result === 'ok' ? 'is-confirmed' : 'is-failed' };
  return h('span', look, `${responses[result] ?? ''} `, h('samp', {}, result));
}
