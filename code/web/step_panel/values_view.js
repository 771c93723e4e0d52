/** The rows of values above a step's code. In a replay, each value links to its origin. */

import { h } from '../drawing/html.js';
import { milliseconds, sentence } from '../drawing/words.js';
import { sourceLines } from './deciding_line.js';
import { crashedLine } from './recording.js';
import { itemsOf, logChange } from './value_parts.js';

/**
 * @typedef {import('./origins.js').Origin} Origin
 * @typedef {import('./recording.js').Step} Step
 * @typedef {import('./recording.js').Value} Value
 * @typedef {HTMLElement | string} Content
 * @typedef {{ origins: import('./origins.js').Origins, follow: (origin: Origin) => void }} Links
 */

/** @type {(name: string, items: Content[]) => HTMLElement | null} */
export const valuesRow = (name, items) =>
  items.length > 0 ? h('div', { class: 'step-values' }, name, h('div', {}, items)) : null;

export class ValuesView {
  /** @param {Links} [links] */
  constructor(links) {
    this.links = links;
  }

  /**
   * @param {Step} step
   * @returns {HTMLElement[]}
   */
  rows(step) {
    /** @type {(length: number) => HTMLElement[]} */
    const variables = (length) => step.variables.filter((value) => value.length === length)
      .map((value) => this.variable(step, value, this.#writer(step, value)));
    return [
      valuesRow('input', this.#input(step)),
      valuesRow('changed', variables(3)),
      valuesRow(crashedLine(step) ? 'before' : 'unchanged', variables(2)),
      valuesRow('sent', sentTexts(step).map((text) => h('span', { class: 'step-words' }, text))),
    ].filter(Boolean);
  }

  /**
   * A variable with its change marked. In a map, each item has its own mark and link.
   * @param {import('./origins.js').Position} position
   * @param {Value} variable
   * @param {Origin | null} [writer] the origin of its new value
   * @returns {HTMLElement}
   */
  variable(position, variable, writer) {
    const [name, before, after = before] = variable;
    /** @type {(from: string, to: string, key?: string) => Content[]} */
    const change = (from, to, key) => {
      const old = this.#link(from, this.links?.origins.ofVariable(position, variable, key));
      if (from === to) return [old];
      const edit = name === 'log' && logChange(from, to);
      const now = h('strong', {}, '→ ', this.#link(edit || to, writer));
      return edit ? [old, ' ', h('mark', {}, now)] : [h('mark', {}, old, ' ', now)];
    };
    const [old, now] = [before, after].map(itemsOf);
    const hasSameKeys = old.size > 0 && [...old.keys()].join() === [...now.keys()].join();
    const items = () => [...old].flatMap(([key, item], i) =>
      [`${i > 0 ? ', ' : ''}${key}: `, ...change(item, now.get(key), key)]);
    return named(name, hasSameKeys ? ['{', ...items(), '}'] : change(before, after));
  }

  /**
   * @param {Step} step
   * @param {Value} variable
   * @returns {Origin | null} the step itself, if it has a line that changed the variable
   */
  #writer(step, [name, , after]) {
    const isWritten = this.links && after !== undefined && sourceLines(step, name).length > 0;
    return isWritten ? { step, name } : null;
  }

  /**
   * @param {Step} step
   * @returns {HTMLElement[]}
   */
  #input(step) {
    const origin = this.links?.origins.ofInput(step);
    const fields = step.fields.map(([name, value]) => named(name, [this.#link(value, origin)]));
    if (!origin) return fields;
    const sender = `from ${origin.step.server}'s step at ${milliseconds(origin.step.time)} ms`;
    return [...fields, h('span', { class: 'step-words' }, '← ', this.#link(sender, origin))];
  }

  /**
   * @param {string} text
   * @param {Origin | null} [origin]
   * @returns {Content}
   */
  #link(text, origin) {
    if (!origin) return text;
    const { time, heading } = origin.step;
    const title = `${origin.event ? 'Sent' : 'Set'} when ${heading}, at ${milliseconds(time)} ms`;
    /** @type {(event: Event) => void} */
    const click = (event) => {
      event.preventDefault();
      this.links.follow(origin);
    };
    const n = origin.event ?? origin.step.events[0];
    return h('a', { href: n ? `#${n}&on=e${n}` : '#', title, click }, text);
  }
}

/** @type {(name: string, value: Content[]) => HTMLElement} */
const named = (name, value) => h('span', {}, `${name} `, h('b', {}, value));

/**
 * @param {Step} step
 * @returns {string[]} each distinct message once, with its receivers
 */
function sentTexts({ sent }) {
  /** @type {Map<string, string[]>} */
  const receivers = new Map();
  for (const event of sent) {
    const text = /-> S\d+ (.*)/.exec(sentence(event))?.[1] ?? event.type;
    receivers.set(text, [...(receivers.get(text) ?? []), event.to]);
  }
  return [...receivers].map(([text, names]) => `to ${names.join(', ')}: ${text}`);
}
