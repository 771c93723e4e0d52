/**
 * A guided run (docs/figures.md): numbered steps, and a figure that stays in view and shows the
 * step that is being read. It shows that step's frame or, once the reader has opened the player,
 * its moment. On a slide, nothing scrolls, and the slide handles the keys.
 */

import { returnKeysAfterPointer } from '../drawing/focus.js';
import { GuideViewer } from './guide_viewer.js';

/** @type {Record<string, number>} */
const KEYS = { ArrowLeft: -1, ArrowRight: 1, 'Shift Space': -1, Space: 1 };

/** @type {WeakMap<Element, Guide>} */
const guides = new WeakMap();

/**
 * @param {Element} root an element with the class "guided"
 * @returns {Guide}
 */
export function guideOf(root) {
  if (!guides.has(root)) guides.set(root, new Guide(root));
  return guides.get(root);
}

/** @param {Element} element */
function isOnScreen(element) {
  const { top, bottom } = element.getBoundingClientRect();
  return bottom > 0 && top < innerHeight;
}

class Guide {
  /** @param {Element} root */
  constructor(root) {
    /** @type {(selector: string) => HTMLElement[]} */
    const all = (selector) => /** @type {HTMLElement[]} */ ([...root.querySelectorAll(selector)]);
    this.root = root;
    this.steps = all('.guide-steps > ol > li');
    /** The steps, and the paragraphs and predictions between them, which keep the last frame. */
    this.stops = all('.guide-steps > ol > li, .guide-steps > :not(ol)');
    /** The player's moment for each step. A frame from another run has none. */
    this.moments = this.steps.map((step) =>
      step.querySelector('a.moment')?.getAttribute('data-moment') ??
        step.querySelector('.guide-frame')?.getAttribute('data-event'));
    this.player = all('.figure')[0];
    const [viewer] = all('.guide-viewer');
    this.viewer = viewer && new GuideViewer(viewer, all('.guide-frame'), this);
    /** @type {any} The Figure of figure.js, once it is loaded. */
    this.figure = null;
    /** Positions in `stops` and in `steps`. */
    [this.stop, this.step] = [0, 0];
    /** The stop that was at the reading line after the last scroll. */
    this.lastRead = 0;
    /** The window's width after the last scroll, and whether the run was at its middle. */
    [this.width, this.isBeingRead] = [innerWidth, false];
    this.isOnPage = !root.closest('.slide');
    this.#mark(0);
    if (this.isOnPage) this.#followReader();
  }

  /** @param {any} figure the player, which will stop at each step */
  attach(figure) {
    this.figure = figure;
    const events = this.moments.map((moment) => parseInt(moment, 10));
    const hasOwnOpening = !this.player.matches('.has-still:not([data-at])');
    if (events[this.step] && (this.step > 0 || !hasOwnOpening)) figure.show(events[this.step]);
    figure.stopAt(events.filter(Boolean), (/** @type {number} */ n) => {
      const step = Math.max(events.findIndex(Boolean), events.findLastIndex((event) => event <= n));
      if (events[step] === events[this.step] || this.player.hidden) return;
      this.#mark(this.stops.indexOf(this.steps[step]));
      if (this.isOnPage && this.#isBeside) this.#scrollToStop();
    });
  }

  /**
   * @param {number} by 1 for the next stop, or -1 for the previous one
   * @returns {boolean} whether there is such a stop
   */
  move(by) {
    if (!this.stops[this.stop + by]) return false;
    this.#goTo(this.stop + by);
    return true;
  }

  /** @param {number} step counted from 0 */
  goToStep(step) {
    this.#goTo(this.stops.indexOf(this.steps[step]));
  }

  /**
   * Marks the stop that was being read before a reload or Back. The page has already scrolled
   * there, but another stop may be at the reading line.
   * @param {number} stop
   */
  restore(stop) {
    if (this.stops[stop]) this.#mark(stop);
    this.lastRead = this.#stopAtLine();
  }

  /** The player has closed. On a phone, it was above the first step. */
  returnToStep() {
    const hadFocus = this.root.contains(document.activeElement);
    this.#scrollToStop();
    if (hadFocus && !this.#isBeside) this.viewer.open.focus({ preventScroll: true });
  }

  /** @param {number} stop */
  #goTo(stop) {
    this.#select(stop);
    this.viewer?.announce(this.stops[stop].innerText);
    if (this.isOnPage) this.#scrollToStop();
  }

  #followReader() {
    addEventListener('scroll', () => this.#scrolled(), { passive: true });
    addEventListener('resize', () => this.#resized());
    addEventListener('keydown', (event) => this.#onKey(event));
    // At another width, the figure may be too tall for the place where it was pinned.
    new ResizeObserver(() => this.#unpinIfCut()).observe(this.player.parentElement);
    this.viewer?.addCopyOf(this.root.querySelector('.figure-switch button'));
    for (const part of this.root.querySelectorAll('.guide-viewer, .guide-steps'))
      returnKeysAfterPointer(part);
    this.#scrolled();
    this.stops.forEach((element, stop) => {
      element.addEventListener('click', () => this.#select(stop));
      element.addEventListener('focusin', () => {
        if (stop !== this.stop && element.querySelector(':focus-visible')) this.#goTo(stop);
      });
    });
  }

  /** When the screen rotates, the text reflows, and another stop would be at the reading line. */
  #resized() {
    if (innerWidth === this.width) return; // a phone's toolbar changes only the height
    this.width = innerWidth;
    if (!this.isBeingRead) return;
    this.player.parentElement.style.removeProperty('--pinned');
    if (this.player.hidden || this.#isBeside) this.#scrollToStop();
    else this.player.scrollIntoView({ block: 'center', behavior: 'instant' });
    this.lastRead = this.#stopAtLine();
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    const key = event.key === ' ' ? 'Space' : event.key;
    const by = KEYS[event.shiftKey ? `Shift ${key}` : key];
    if (!by || event.altKey || event.ctrlKey || event.metaKey) return;
    const focused = /** @type {Element} */ (event.target);
    if (focused.closest('input, textarea, select, pre, .figure, .trial')) return;
    if (document.querySelector('dialog[open]')) return;
    if (!isOnScreen(this.root)) return;
    if (key === 'Space' && !this.#takesSpace(focused, by)) return;
    event.preventDefault();
    this.move(by);
  }

  /**
   * Space would scroll past several steps. It still scrolls to the run and away from it.
   * @param {Element} focused
   * @param {number} by
   */
  #takesSpace(focused, by) {
    if (focused.closest('button:not([aria-disabled="true"]), summary')) return false;
    return Boolean(this.stops[this.stop + by]) && isOnScreen(this.stops[this.stop]);
  }

  #scrolled() {
    this.#resized(); // a browser may report the scroll of a rotation first
    const { top, bottom } = this.root.getBoundingClientRect();
    this.isBeingRead = top < innerHeight / 2 && bottom > innerHeight / 2;
    // A link has led away, perhaps to the code of this very step.
    if (!isOnScreen(this.root)) return;
    const stop = this.#stopAtLine();
    if (stop === this.lastRead) return;
    this.lastRead = stop;
    if (this.player.hidden || this.#isBeside) this.#select(stop);
  }

  /** Whether the steps are beside the figure, rather than below it. */
  get #isBeside() {
    return getComputedStyle(this.root).display === 'grid';
  }

  /** Where the room for the steps begins, in pixels from the top of the window. */
  get #textTop() {
    const sticky = this.#isBeside ? this.player.parentElement : this.viewer?.root.parentElement;
    if (!sticky) return 0;
    const top = parseFloat(getComputedStyle(sticky).top) || 0;
    return this.#isBeside ? top : top + sticky.offsetHeight;
  }

  #stopAtLine() {
    const top = this.#textTop;
    const line = top + Math.min(0.4 * (innerHeight - top), this.#isBeside ? 200 : 120);
    return Math.max(0, this.stops.findLastIndex((stop) => stop.getBoundingClientRect().top < line));
  }

  #scrollToStop() {
    // A figure that is in view sticks where it is, so that Next stays under the pointer.
    const figure = this.player.parentElement;
    const place = figure.getBoundingClientRect();
    if (place.top > this.#textTop && place.bottom < innerHeight)
      figure.style.setProperty('--pinned', `${(100 * place.top) / innerHeight}vh`);
    const { top } = this.stops[this.stop].getBoundingClientRect();
    scrollBy({ top: top - this.#textTop - (this.#isBeside ? 64 : 12), behavior: 'instant' });
    this.lastRead = this.#stopAtLine();
  }

  #unpinIfCut() {
    const figure = this.player.parentElement;
    const top = parseFloat(getComputedStyle(figure).top);
    if (top + figure.offsetHeight > innerHeight) figure.style.removeProperty('--pinned');
  }

  /** @param {number} stop */
  #select(stop) {
    this.#mark(stop);
    // Scrolling must not close a cluster that the reader has taken over.
    if (this.player.classList.contains('is-tried')) return;
    const moment = this.moments[this.step];
    if (moment) this.figure?.showMoment(moment);
    else globalThis.raftStillOf(this.player)?.showPlayer(false);
  }

  /** @param {number} stop */
  #mark(stop) {
    this.stops[this.stop].removeAttribute('aria-current');
    this.stops[stop].setAttribute('aria-current', 'step');
    this.stop = stop;
    this.step = Math.max(0, this.steps.findLastIndex((step) => this.stops.indexOf(step) <= stop));
    this.root.classList.toggle('is-other-run', !this.moments[this.step]);
    this.viewer?.show(this.step);
  }
}
