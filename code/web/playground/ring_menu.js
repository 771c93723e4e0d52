/**
 * The menu that opens at the selected server or message.
 */

import { h } from '../drawing/html.js';
import { say } from '../drawing/svg.js';
import { ActionButtons } from './action_buttons.js';

const margin = 6; // pixels
const minWidthForPopup = 520; // in a narrower ring, a menu beside a server would cover the others
const clamp = (value, min, max) => Math.max(min, Math.min(value, max));

/** @typedef {{ x: number, y: number, width: number, height: number }} Rectangle */

/** @type {(a: Rectangle, b: Rectangle) => number} */
const overlap = (a, b) =>
  Math.max(0, Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x)) *
  Math.max(0, Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y));

/**
 * Of the places that cover the least of the obstacles, the nearest to the anchor and to the
 * preferred place. Such a place touches an obstacle, so only their edges need trying.
 * @param {Rectangle} preferred
 * @param {DOMRect[]} obstacles the anchor first
 * @param {(place: Rectangle) => Rectangle} onScreen
 * @returns {Rectangle}
 */
function freePlace(preferred, obstacles, onScreen) {
  const { width, height } = preferred;
  const xs = [preferred.x, ...obstacles.flatMap(({ left, right }) => [left - width, right])];
  const ys = [preferred.y, ...obstacles.flatMap(({ top, bottom }) => [top - height, bottom])];
  const places = xs.flatMap((x) => ys.map((y) => onScreen({ x, y, width, height })));
  /** @type {(place: Rectangle) => number} */
  const covered = (place) =>
    Math.round(obstacles.reduce((sum, obstacle) => sum + overlap(place, obstacle), 0));
  /** @type {(place: Rectangle) => number} */
  const distance = ({ x, y }) => {
    const [{ left, top, right, bottom }] = obstacles;
    const gap = Math.max(left - x - width, x - right, top - y - height, y - bottom, 0);
    return 4 * gap + Math.hypot(x - preferred.x, y - preferred.y);
  };
  return places.reduce((a, b) =>
    ((covered(a) - covered(b) || distance(a) - distance(b)) <= 0 ? a : b));
}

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

  /** Puts the menu on the screen: beside its anchor, or as a bar below a narrow ring. */
  place() {
    if (!this.isOpen) return;
    const share = parseFloat(this.box.style.getPropertyValue('--middle')) / 50; // the rest is logs
    const ringWidth = this.box.offsetWidth * share;
    const isBar = this.root.classList.toggle('is-bar', ringWidth < minWidthForPopup);
    const box = this.box.getBoundingClientRect();
    const menu = this.root.getBoundingClientRect();
    const { width, height } = menu;
    /** @type {(place: { x: number, y: number }) => Rectangle} */
    const onScreen = ({ x, y }) => ({
      x: clamp(x, box.left, box.right - width - margin),
      y: clamp(y, Math.max(box.top, margin), innerHeight - margin - height),
      width,
      height,
    });
    const { x, y } = isBar
      ? onScreen(this.#belowRing(box))
      : freePlace(onScreen(this.#besideAnchor(box, menu)), this.#obstacles(), onScreen);
    const scale = box.width / this.box.offsetWidth; // slides are zoomed
    const [left, top] = [x - box.left, y - box.top];
    Object.assign(this.root.style, { left: `${left / scale}px`, top: `${top / scale}px` });
  }

  // The menu should hide no server, and neither the selection nor its values.
  #obstacles() {
    const others = this.box.parentElement.querySelectorAll('.disc .halo, .values');
    return [this.anchor, ...others].map((element) => element.getBoundingClientRect());
  }

  #belowRing(box) {
    const { bottom } = this.box.querySelector('.servers').getBoundingClientRect();
    return { x: box.left + margin, y: bottom + 2 };
  }

  // Outside the ring, if there is room.
  #besideAnchor(box, { width, height }) {
    const anchor = this.anchor.getBoundingClientRect();
    const ring = this.box.querySelector('.links').getBoundingClientRect();
    const fitsLeft = anchor.left - width >= box.left;
    const fitsRight = anchor.right + width <= box.right;
    const prefersLeft = anchor.right < ring.left + ring.width / 2;
    const x = fitsLeft && (prefersLeft || !fitsRight) ? anchor.left - width : anchor.right;
    const centered = anchor.top + (anchor.height - height) / 2;
    return { x, y: Math.min(centered, box.bottom - margin - height) };
  }

  #enabled() {
    return [...this.root.querySelectorAll('button:enabled')];
  }

  #moveFocus(event) {
    const isBar = this.root.classList.contains('is-bar');
    const sideways = { ArrowRight: 1, ArrowLeft: -1 };
    const step = { ArrowDown: 1, ArrowUp: -1, ...(isBar && sideways) }[event.key];
    if (!step) return;
    event.preventDefault();
    const buttons = this.#enabled();
    buttons.at((buttons.indexOf(event.target) + step) % buttons.length).focus();
  }
}
