/**
 * The legend for the log entries in the picture of the cluster.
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
    item('1:command', 'log entry from term 1'),
    item('1:-', 'empty entry (no-op)'),
    item('filled', 'committed', true),
  );
}
