/**
 * What stands above the picture: the author's caption, and below it the time and what has just
 * happened. All captions stand in the same place, and one of them is seen: so the place is as high
 * as the longest needs, and nothing moves when the next one comes.
 */

import { h } from '../drawing/html.js';
import { isCaption } from './stops.js';

export class Captions {
  /**
   * @param {import('../drawing/model.js').Model} model
   * @param {{ n: number, text: string }[]} steps those of a guided run, in order
   */
  constructor({ header, events }, steps) {
    const said = events.flatMap((event, i) =>
      isCaption(event) ? [{ n: i + 1, line: lineOf(event) }] : [],
    );
    // At its own moment a step has its own heading, unless it has just violated an invariant.
    const violations = said.filter(({ n }) => events[n - 1].kind === 'violated');
    const added = steps
      .filter((step, i) => step.n !== steps[i - 1]?.n) // it only explains the previous one
      .filter((step, i, own) =>
        !violations.some(({ n }) => (own[i - 1]?.n ?? 0) < n && n <= step.n))
      .map(({ n, text }) => ({ n, line: h('p', {}, text.replace(/[.,:;]?(?<![!?])$/, '.')) }));
    const title = { n: 0, line: h('p', {}, header.title ?? '') };
    this.all = [title, ...said, ...added].sort((a, b) => a.n - b.n);
    this.clock = h('span', { class: 'figure-clock', 'aria-live': 'off' });
    this.words = h('span', { class: 'figure-told' });
    this.now = h('p', { class: 'figure-now' }, this.clock, this.words);
    this.root = h(
      'div',
      { class: 'figure-words' },
      h('div', { class: 'figure-captions' }, ...this.all.map(({ line }) => line)),
      this.now,
    );
  }

  show(n, time, words, playing) {
    const current = this.all.findLast((caption) => caption.n <= n);
    for (const caption of this.all) caption.line.classList.toggle('is-on', caption === current);
    this.clock.textContent = time;
    if (this.words.textContent !== words) this.words.textContent = words;
    this.root.setAttribute('aria-live', playing ? 'off' : 'polite');
  }
}

function lineOf(event) {
  if (event.kind === 'caption') return h('p', {}, event.text);
  const broken = h('strong', {}, `${event.invariant} is violated. `);
  return h('p', { class: 'is-broken' }, broken, event.facts.join(' '));
}
