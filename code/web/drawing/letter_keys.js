/**
 * Keys that are a single character can be switched off (WCAG 2.1.4): for somebody who dictates,
 * every spoken word would press half a dozen of them.
 */

import { h } from './html.js';

export class LetterKeys {
  #box = h('input', { type: 'checkbox', checked: '', style: 'min-height: 0' });

  /** The switch, for the sheet of keys. */
  root = h('p', {}, h('label', {}, this.#box, ' Enable single-key shortcuts'));

  ignores({ key }) {
    return !this.#box.checked && /^\S$/.test(key);
  }
}
