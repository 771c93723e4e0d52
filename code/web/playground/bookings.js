/**
 * What each customer has asked for and been told. A leader answers a booking when it applies the
 * entry, so a leader without a majority leaves its customer waiting.
 */

/**
 * @typedef {object} Booking
 * @property {number} n the event that appended it
 * @property {string} customer
 * @property {string} seat
 * @property {string} server
 * @property {number} index
 * @property {{ n: number, result?: string, failure?: string } | null} outcome null while waiting
 */

export class Bookings {
  /** @param {import('../drawing/model.js').Model} model a run, which may still grow */
  constructor(model) {
    this.model = model;
    this.read = 0;
    this.handlesMessage = false;
    /** @type {Booking[]} */
    this.all = [];
  }

  /**
   * @param {number} n
   * @returns {Booking[]} as they stand after the first n events
   */
  upTo(n) {
    for (; this.read < n; ++this.read) this.#add(this.model.events[this.read]);
    return this.all
      .filter((booking) => booking.n <= n)
      .map((booking) => (booking.outcome?.n > n ? { ...booking, outcome: null } : booking));
  }

  /** @param {any} event */
  #add(event) {
    const { seq: n, kind, server } = event;
    if (event.opens) this.handlesMessage = kind === 'delivered';
    for (const booking of this.all) {
      const outcome = !booking.outcome && booking.server === server && outcomeOf(booking, event);
      if (outcome) booking.outcome = { n, ...outcome };
    }
    if (kind !== 'appended' || this.handlesMessage) return;
    if (this.model.at(n).servers.get(server).role !== 'leader') return;
    for (const { command, index } of event.entries) {
      const [, seat, customer] = /^book (\S+) (\S+)$/.exec(command ?? '') ?? [];
      if (seat) this.all.push({ n, customer, seat, server, index, outcome: null });
    }
  }
}

/** @type {(booking: Booking, event: any) => { result?: string, failure?: string } | null} */
function outcomeOf({ index }, event) {
  const { kind } = event;
  if (kind === 'applied' && event.index === index) return { result: event.result };
  if (kind === 'truncated' && event.first <= index) return { failure: 'deleted it' };
  if (kind === 'snapshot_installed') return { failure: 'replaced its log' };
  return kind === 'crashed' || kind === 'stopped' ? { failure: kind } : null;
}
