/**
 * The menu that opens at the selected server or message.
 */

import { h } from '../drawing/html.js';
import { say } from '../drawing/svg.js';
import { ActionButtons } from './action_buttons.js';

const margin = 6; // pixels
const clamp = (value, min, max) => Math.max(min, Math.min(value, max));

export class RingMenu {
  /**
   * @param {HTMLElement} box the positioned element that contains the ring
   * @param {object} callbacks
   * @param {(line: string) => void} callbacks.act
   * @param {() => void} callbacks.deselect
   */
  constructor(box, { act, deselect }) {
    this.box = box;
    this.title = h('p');
    this.buttons = new ActionButtons(act, {});
    const attributes = { class: 'ring-menu', role: 'group', 'aria-label': 'Actions', hidden: true };
    this.root = box.appendChild(h('div', attributes, this.title, this.buttons.root));
    this.root.addEventListener('keydown', (event) => this.#moveFocus(event));
    box.addEventListener('click', ({ target }) => {
      if (!(/** @type {Element} */ (target).closest('.ring-menu, .disc, .message'))) deselect();
    });
  }

  get isOpen() {
    return !this.root.hidden;
  }

  /** @typedef {{ title: string, actions: import('./action_buttons.js').Action[] }} Contents */

  /**
   * Opens the menu at the ring's selection.
   * @param {Contents | null} contents
   */
  open(contents) {
    this.anchor = this.box.querySelector('.server.selected .disc, .message.selected .reach');
    this.root.hidden = !this.anchor;
    this.update(contents);
    this.place();
    if (this.anchor === document.activeElement) this.#enabled()[0]?.focus();
  }

  /** @param {Contents | null} contents null if the selection no longer exists */
  update(contents) {
    if (!contents) return this.close();
    say(this.title, contents.title);
    this.buttons.show(contents.actions);
  }

  close() {
    if (this.root.contains(document.activeElement)) {
      /** @type {SVGElement} */ (this.anchor)?.focus({ preventScroll: true });
    }
    this.root.hidden = true;
  }

  /** Puts the menu beside its anchor, outside the ring if there is room, and on the screen. */
  place() {
    if (!this.isOpen) return;
    const box = this.box.getBoundingClientRect();
    const anchor = this.anchor.getBoundingClientRect();
    const ring = this.box.querySelector('.links').getBoundingClientRect();
    const { width, height } = this.root.getBoundingClientRect();
    const fitsLeft = anchor.left - width >= box.left;
    const fitsRight = anchor.right + width <= box.right;
    const prefersLeft = anchor.right < ring.left + ring.width / 2;
    const x = fitsLeft && (prefersLeft || !fitsRight) ? anchor.left - width : anchor.right;
    const y = anchor.top + (anchor.height - height) / 2;
    const bottom = Math.min(box.bottom, innerHeight) - margin;
    const scale = box.width / this.box.offsetWidth; // slides are zoomed
    const left = clamp(x, box.left, box.right - width - margin) - box.left;
    const top = clamp(y, Math.max(box.top, margin), bottom - height) - box.top;
    Object.assign(this.root.style, { left: `${left / scale}px`, top: `${top / scale}px` });
  }

  #enabled() {
    return [...this.root.querySelectorAll('button:enabled')];
  }

  #moveFocus(event) {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (!step) return;
    event.preventDefault();
    const buttons = this.#enabled();
    buttons.at((buttons.indexOf(event.target) + step) % buttons.length).focus();
  }
}
