/**
 * What one member tells of itself, event by event, for as long as it lives. When it is gone, the
 * feed asks again until it is back.
 *
 *     const feed = new Feed('http://127.0.0.1:2378', { tell, up, down });
 *
 * `tell` hears each event (code/web/drawing/trace.js), `up` and `down` when the member is there or
 * not.
 */

import { parseLine } from '../drawing/trace.js';
import { ask } from './session.js';

const pause = 500; // milliseconds between two attempts

export class Feed {
  constructor(url, { tell, up, down }) {
    Object.assign(this, { url, tell, up, down, ended: false });
    this.#listen();
  }

  end() {
    this.ended = true;
    this.hangUp?.abort();
  }

  async #listen() {
    while (!this.ended) {
      try {
        await this.#hear();
      } catch {
        if (!this.ended) this.down();
      }
      await new Promise((done) => setTimeout(done, pause));
    }
  }

  // Until the member hangs up; throws if it is not reached, or dies. These are server-sent events,
  // but the browser's EventSource cannot show a token.
  async #hear() {
    this.hangUp = new AbortController();
    const answer = await ask(`${this.url}/trace`, { signal: this.hangUp.signal });
    if (!answer.ok) throw new Error(answer.statusText);
    this.up();
    const text = answer.body.pipeThrough(new TextDecoderStream()).getReader();
    let rest = '';
    for (;;) {
      const { done, value } = await text.read();
      if (done) return;
      const events = (rest + value).split('\n\n');
      rest = events.pop();
      for (const event of events) this.tell(parseLine(event.slice('data: '.length)));
    }
  }
}
