/**
 * The legend for the picture of the cluster.
 */

import { h } from '../drawing/html.js';

/**
 * @param {string} text
 * @param {string} meaning
 * @param {boolean} [committed]
 * @returns {HTMLElement}
 */
function item(text, meaning, committed = false) {
  return h('span', {}, h('b', { class: committed ? 'is-committed' : '' }, text), ` ${meaning}`);
}

/** @returns {HTMLElement} */
export function legend() {
  return h(
    'p',
    { class: 'log-legend' },
    item('1:command', 'entry from term 1'),
    item('1:no-op', 'empty entry'),
    item('filled', 'committed', true),
    h('span', { class: 'ring-legend is-timer' }, 'election timer'),
    h('span', { class: 'ring-legend' }, 'heartbeat'),
  );
}
