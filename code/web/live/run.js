/**
 * One run out of what several members tell at the same time. Each event waits a moment, so that
 * what came before it elsewhere can arrive; then it stands in its place in the model.
 *
 *     const run = new Run(names);
 *     run.hear(event);              // from any member, whenever it comes
 *     run.settle(now);              // the messages that have left since the last time
 *     run.model                     // code/web/drawing/model.js
 *
 * Heartbeats without news do not stand in the model, or a cluster at rest would fill it.
 */

import { Model } from '../drawing/model.js';
import { byNumber } from '../drawing/trace.js';

const patience = 150; // milliseconds that an event waits

/** More events than a page can draw and keep. */
export const most = 20000;

export class Run {
  constructor(names) {
    this.model = new Model({ servers: names, terms: true });
    this.waiting = [];
    this.begin = null; // the time of the first event, in microseconds
    this.last = 0;
  }

  get full() {
    return this.model.length > most;
  }

  hear(event) {
    event.heard = performance.now();
    this.waiting.push(event);
  }

  /** A member that says nothing any more: somebody else has to say it. */
  gone(server, words) {
    if (this.model.last.servers.get(server)?.up === false) return;
    const t = (this.begin ?? 0) + this.last;
    this.hear({ kind: 'crashed', server, t, words, note: 'gone', look: 'fault', opens: true });
  }

  /** Takes in what has waited long enough, in the order in which it happened. */
  settle(now) {
    const old = this.waiting.filter(({ heard }) => heard <= now - patience);
    if (old.length === 0) return [];
    // What came a moment later from elsewhere may have happened before.
    const until = old.reduce((latest, { t }) => Math.max(latest, t), 0);
    const ready = this.waiting.filter(({ t }) => t <= until);
    this.waiting = this.waiting.filter(({ t }) => t > until);
    ready.sort((a, b) => a.t - b.t || byNumber(a.server, b.server));
    this.begin ??= ready[0].t;
    // A message is worth its arrow if anything came of it.
    const loud = new Set(ready.filter((event) => !event.quiet).map(({ msg }) => msg));
    for (const event of ready) {
      if ((event.quiet && !loud.has(event.msg)) || this.#isInVain(event)) continue;
      event.quiet = false;
      this.#take(event);
    }
    return ready.filter(({ kind }) => kind === 'sent');
  }

  // A leader goes on sending to a member that is gone, ten times a second.
  #isInVain({ kind, to }) {
    return kind === 'sent' && this.model.last.servers.get(to)?.up === false;
  }

  #take(event) {
    event.t = Math.max(event.t - this.begin, this.last);
    event.seq = this.model.length + 1;
    this.last = event.t;
    this.model.append(event);
  }
}
