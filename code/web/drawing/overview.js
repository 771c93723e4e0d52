/**
 * A timeline of a whole run, with one lane for each server and time to scale. Below it are a legend
 * and a list of the run's captions, which a keyboard can reach. It is drawn in real pixels, so its
 * text has the same size on every screen.
 */

import { h } from './html.js';
import { lanesOf, milestonesOf } from './lanes.js';
import { textWidth } from './measure.js';
import { termClass } from './palette.js';
import { make } from './svg.js';
import { Taken } from './taken.js';

/** @typedef {import('./lanes.js').Lane} Lane */

const [left, right] = [34, 10]; // the margins beside the lanes, in pixels
const pitch = 48; // from one lane to the next
const fontSize = 13; // as in overview.css

/** The symbols in the legend's order, by their class in overview.css. */
const meanings = {
  leader: 'leads (color: term)',
  election: 'starts an election',
  'cut-off': 'cut off from the majority',
  crashed: 'crashed',
  paused: 'paused',
  disk: 'disk fault',
};

export class Overview {
  /**
   * @param {HTMLElement} root an empty element
   * @param {import('./model.js').Model} model
   * @param {(n: number) => void} goTo called with the number of events up to the chosen moment
   */
  constructor(root, model, goTo) {
    this.lanes = lanesOf(model);
    this.duration = Math.max(model.last.time, 1000);
    this.width = 0;
    this.svg = make('svg', { role: 'img', height: this.lanes.length * pitch + 34,
      'aria-label': 'A timeline of the run, with one lane for each server' });
    this.svg.addEventListener('click', (/** @type {MouseEvent} */ { clientX }) => {
      const x = clientX - this.svg.getBoundingClientRect().left;
      const time = ((x - left) / (this.width - left - right)) * this.duration;
      goTo(Math.max(model.events.findLastIndex(({ t }) => t <= time) + 1, model.beginning));
    });
    const items = milestonesOf(model).map(({ n, t, text }) => h('li', {},
      h('button', { click: () => goTo(n) }, h('span', {}, `${Math.floor(t / 1000)} ms`), text)));
    root.classList.add('overview');
    root.append(h('h2', {}, 'The whole run ', h('small', {}, 'Select a moment to replay it.')),
      this.svg, legend(this.lanes), items.length > 0 ? h('ol', {}, items) : '');
    new ResizeObserver(() => this.#draw()).observe(this.svg);
  }

  #draw() {
    this.width = this.svg.getBoundingClientRect().width;
    if (this.width === 0) return;
    this.svg.replaceChildren(...this.lanes.map((lane, i) => this.#lane(lane, (i + 0.7) * pitch)),
      this.#axis(this.lanes.length * pitch + 8));
  }

  /** @param {number} time */
  #x(time) {
    return left + (time / this.duration) * (this.width - left - right);
  }

  /**
   * @param {Lane} lane
   * @param {number} y
   */
  #lane({ name, joined, spans, elections }, y) {
    const group = make('g', { class: 'lane', 'data-name': name, transform: `translate(0 ${y})` },
      make('text', { class: 'name', y: 5 }, name),
      make('path', { class: 'line', d: `M${this.#x(joined)} 0H${this.#x(this.duration)}` }));
    const taken = new Taken();
    /** Adds a label above the lane, unless another is in the way. */
    const label = (/** @type {string} */ text, /** @type {number} */ from, kind = '') => {
      const width = textWidth(text, fontSize, 600);
      const x = Math.min(from, this.width - width);
      if (taken.addIfFree({ left: x, right: x + width + 6, top: 0, bottom: 1 }))
        group.append(make('text', { class: `above ${kind}`, x, y: -18 }, text));
    };
    // A leader's bar goes on top, because a leader can also be cut off or paused.
    for (const { kind, label: text, from, to } of spans.filter(({ kind }) => kind !== 'leader')) {
      group.append(symbol(kind, this.#x(from), this.#x(to)));
      const isInside = kind === 'crashed' && fits(text, this.#x(to) - this.#x(from));
      if (isInside) group.append(make('text', { x: this.#x(from) + 5, y: 4.5 }, text));
      else label(text, this.#x(from), kind);
    }
    for (const { label: text, term, from, to } of spans.filter(({ kind }) => kind === 'leader')) {
      const [x1, x2] = [this.#x(from), this.#x(to)];
      const inside = [text, `term ${term}`, `${term}`].find((words) => fits(words, x2 - x1));
      group.append(symbol('leader', x1, x2, term),
        inside ? make('text', { class: 'inside', x: x1 + 5, y: 4.5 }, inside) : '');
    }
    if (joined > 0) label('joins', this.#x(joined));
    group.append(...elections.map((t) => symbol('election', this.#x(t) - 2, this.#x(t))));
    return group;
  }

  /** @param {number} y */
  #axis(y) {
    const least = (this.duration * 90) / (this.width - left - right); // 90 pixels for each label
    const power = 10 ** Math.floor(Math.log10(least));
    const step = [1, 2, 5, 10].map((factor) => factor * power).find((size) => size >= least);
    const [unit, name] = this.duration >= 1e7 ? [1e6, 's'] : [1e3, 'ms'];
    const axis = make('g', { class: 'axis', transform: `translate(0 ${y})` },
      make('path', { d: `M${left} 0H${this.#x(this.duration)}` }));
    for (let time = 0; time <= this.duration; time += step) {
      const text = `${time / unit} ${name}`;
      const x = Math.min(this.#x(time), this.width - textWidth(text, fontSize) / 2);
      axis.append(make('path', { d: `M${this.#x(time)} 0v6` }), make('text', { x, y: 21 }, text));
    }
    return axis;
  }
}

/** @type {(text: string, width: number) => boolean} whether a bar has room for the text */
const fits = (text, width) => textWidth(text, fontSize, 600) + 7 < width;

/**
 * @param {string} kind a key of `meanings`
 * @param {number} x1
 * @param {number} x2
 * @param {number} term the term whose color a leader's bar has
 * @returns {Element}
 */
function symbol(kind, x1, x2, term = 0) {
  const height = { leader: 20, election: 16 }[kind] ?? 28;
  return make('rect', { class: `${kind} ${termClass(term)}`, x: x1, y: -height / 2, height,
    width: Math.max(x2 - x1, 2), rx: kind === 'election' ? 0 : 2 });
}

/**
 * @param {Lane[]} lanes
 * @returns {HTMLElement} the symbols that these lanes use
 */
function legend(lanes) {
  /** @type {Set<string>} */
  const used = new Set(lanes.flatMap(({ spans }) => spans.map(({ kind }) => kind)));
  if (lanes.some(({ elections }) => elections.length > 0)) used.add('election');
  return h('ul', {}, Object.entries(meanings).filter(([kind]) => used.has(kind))
    .map(([kind, meaning]) => h('li', {},
      make('svg', { viewBox: '0 -15 30 30', 'aria-hidden': 'true' },
        kind === 'election' ? symbol(kind, 22, 24) : symbol(kind, 1, 29)), meaning)));
}
