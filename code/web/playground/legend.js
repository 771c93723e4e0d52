/**
 * The legend for the picture of the cluster: one line below it, and a dialog with every symbol.
 */

import { h } from '../drawing/html.js';
import { signs } from '../player/signs.js';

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
    h('span', { class: 'snapshot-legend' }, h('b', {}, 'boxed'), ' in the snapshot'),
    h('span', {}, '▾ next_index'),
    h('span', {}, h('b', { class: 'is-compared' }, 'framed'), ' being compared'),
    h('span', { class: 'ring-legend is-timer' }, 'election timer'),
    h('span', { class: 'ring-legend' }, 'heartbeat'),
  );
}

/** @returns {HTMLElement[]} a button, and the dialog that it opens */
export function fullLegend() {
  const dialog = /** @type {HTMLDialogElement} */ (h(
    'dialog',
    { class: 'legend-sheet', 'aria-label': 'Legend' },
    h('form', { method: 'dialog' }, h('button', { title: 'Close (Esc)' }, 'Close')),
    h('h2', {}, 'Legend'),
    signs(),
  ));
  dialog.addEventListener('keydown', (event) => event.stopPropagation()); // no shortcuts behind it
  const click = () => dialog.showModal();
  return [h('button', { class: 'link legend-button', click }, 'Legend'), dialog];
}
