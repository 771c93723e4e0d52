/**
 * A card with the values of the selected server or message (values.js).
 */

import { h } from '../drawing/html.js';
import { say } from '../drawing/svg.js';

/** @typedef {import('./values.js').Values} Values */

export class ValuesCard {
  /** @param {() => void} showCode */
  constructor(showCode) {
    this.title = h('strong');
    this.body = h('div', { class: 'values-body' });
    const button = h('button', { class: 'show-code', click: showCode }, 'Show code');
    const attributes = { class: 'values', role: 'group', 'aria-label': 'Values', hidden: true };
    this.root = h('div', attributes, h('div', {}, this.title, button), this.body);
  }

  /** @param {Values | null} values null hides the card */
  show(values) {
    const key = JSON.stringify(values);
    if (key === this.key) return;
    this.key = key;
    this.root.hidden = !values;
    if (!values) return;
    say(this.title, values.title);
    const fields = Object.entries(values.fields)
      .map(([name, value]) => h('span', {}, `${name} `, h('b', {}, String(value))));
    this.body.replaceChildren(h('div', {}, fields));
    if (values.followers.length > 0) this.body.append(progressTable(values.followers));
  }
}

/** @type {(followers: Values['followers']) => HTMLElement} */
function progressTable(followers) {
  const names = followers.map(([name]) => h('th', { scope: 'col' }, name));
  const row = (field) => h('tr', {},
    h('th', { scope: 'row' }, `${field}_index`),
    followers.map(([, progress]) => h('td', {}, String(progress[field]))));
  return h('table', {}, h('tr', {}, h('td'), names), row('next'), row('match'));
}
