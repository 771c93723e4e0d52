/** The buttons that choose a pane on a narrow screen, where editor.css hides the others. */

import { h } from '../../../code/web/drawing/html.js';
import { button } from './controls.js';

/** @typedef {'Task' | 'Protocol' | 'Code' | 'Result'} PaneName */

export class PaneTabs {
  root = h('div', { class: 'own-tabs', role: 'group', 'aria-label': 'Panes' });
  /** @type {Map<PaneName, {pane: HTMLElement, tab: HTMLElement}>} */
  #entries = new Map();

  /** @param {PaneName} name @param {HTMLElement[]} children @returns {HTMLElement} the pane */
  add(name, ...children) {
    const pane = h('div', { class: 'own-pane', 'data-pane': name }, children);
    const tab = button(name, () => this.show(name), { 'data-tab': name });
    this.#entries.set(name, { pane, tab });
    this.root.append(tab);
    return pane;
  }

  /** @param {PaneName} chosen */
  show(chosen) {
    const focused = document.activeElement;
    for (const [name, { pane, tab }] of this.#entries) {
      pane.classList.toggle('own-chosen', name === chosen);
      tab.ariaPressed = String(name === chosen);
    }
    if (focused?.getClientRects().length === 0) this.#entries.get(chosen)?.tab.focus();
  }
}
