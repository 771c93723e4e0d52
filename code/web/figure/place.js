/**
 * Keeps the reader's place in the history entry, and returns to it after Back, Forward or a reload.
 * The browser's own scroll position is not enough: players and folds change the page's height, and
 * the address names the figure that was stepped last, which the reader may have left long ago.
 */

/**
 * @typedef {object} Place
 * @property {number} landmark the element nearest to the top of the window, as an index
 * @property {number} top its distance from there, in pixels
 * @property {boolean[]} folds whether each is open
 * @property {any} figures see `Figures`
 *
 * @typedef {object} Figures the page's figures (page.js)
 * @property {() => any} state what they show, as JSON
 * @property {(state: any) => void} arrange opens and closes the players
 * @property {(state: any) => Promise<unknown>} load loads the open players and transcripts
 * @property {(state: any) => void} restore shows the saved moments and steps, and does not scroll
 * @property {() => unknown} openAddress for an entry that has no place yet
 */

const SAVE_DELAY = 150; // ms; browsers limit how often a page may change its history
const LANDMARKS = 'h1, h2, h3, h4, p, li, dt, tr, pre, summary, .scenario';
// These stick to the window, or their content changes with the player's state.
const UNSTEADY = '.guided > .scenario, .figure';
// Scripts add these or fill them in, so their content differs from one visit to the next.
const GENERATED = '.raft-playground, .raft-trial, .guide-viewer, .told, .asked, ' +
  '.exercise-desk > :not(form), .exercise-count, .exercise-keeping';

/** @type {(selector: string) => HTMLElement[]} those that have the same index on every visit */
const inArticle = (selector) => /** @type {HTMLElement[]} */ (
  [...document.querySelectorAll(`article :is(${selector})`)]
    .filter((element) => !element.closest(GENERATED)));

const pageLoaded = new Promise((resolve) => {
  if (document.readyState === 'complete') resolve(null);
  else addEventListener('load', resolve);
});

export class PlaceKeeper {
  #landmarks = inArticle(LANDMARKS).filter((element) => !element.closest(UNSTEADY));
  #folds = /** @type {HTMLDetailsElement[]} */ (inArticle('details'));
  /** @type {string | null} The fragment that the next save writes into the address. */
  #hash = null;
  /** @type {Place | null} The place that is being restored. It must not be overwritten. */
  #restoring = null;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;

  /** @param {Figures} figures */
  constructor(figures) {
    this.figures = figures;
  }

  start() {
    addEventListener('popstate', () => this.#arrive());
    for (const type of ['scroll', 'figurechange']) addEventListener(type, () => this.#saveSoon());
    addEventListener('toggle', () => this.#saveSoon(), { capture: true });
    addEventListener('keyup', () => this.save());
    addEventListener('click', (event) => this.#clicked(event));
    // A reader who moves on while the players load must not be pulled back.
    for (const type of ['wheel', 'pointerdown', 'keydown'])
      addEventListener(type, () => (this.#restoring = null), { capture: true, passive: true });
    this.#arrive();
  }

  /** The address's fragment, including a change that is not yet saved. */
  get hash() {
    return this.#hash ?? location.hash;
  }

  set hash(hash) {
    this.#hash = hash;
    this.#saveSoon();
  }

  save() {
    clearTimeout(this.#timer);
    if (this.#restoring) return;
    const place = this.#currentPlace();
    const isSaved = JSON.stringify(place) === JSON.stringify(history.state?.place);
    if (this.#hash || !isSaved) history.replaceState({ ...history.state, place }, '', this.#hash);
    this.#hash = null;
  }

  #saveSoon() {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.save(), SAVE_DELAY);
  }

  /**
   * Runs before the browser follows a link.
   * @param {MouseEvent} event
   */
  #clicked(event) {
    this.save();
    const link = /** @type {Element} */ (event.target).closest('a[href]');
    if (!(link instanceof HTMLAnchorElement) || event.defaultPrevented) return;
    // A link to the current address would replace this entry, and Back would skip its place.
    const opensElsewhere = event.ctrlKey || event.metaKey || event.shiftKey || event.altKey;
    if (link.href === location.href && !opensElsewhere) history.pushState(null, '');
  }

  /** @returns {Place} */
  #currentPlace() {
    let [landmark, top] = [0, Infinity];
    this.#landmarks.forEach((element, index) => {
      if (!element.checkVisibility()) return;
      const distance = element.getBoundingClientRect().top;
      if (Math.abs(distance) < Math.abs(top)) [landmark, top] = [index, distance];
    });
    const folds = this.#folds.map(({ open }) => open);
    return { landmark, top, folds, figures: this.figures.state() };
  }

  /** The browser has come to a history entry, new or old. */
  async #arrive() {
    clearTimeout(this.#timer);
    this.#hash = null;
    const place = history.state?.place ?? null;
    this.#restoring = place;
    if (!place) {
      this.figures.openAddress();
      return;
    }
    this.#show(place);
    await Promise.all([pageLoaded, this.figures.load(place.figures)]);
    await document.fonts.ready;
    await new Promise(requestAnimationFrame); // by now, the browser has done its own scrolling
    if (this.#restoring !== place) return;
    this.#show(place);
    this.#restoring = null;
    this.save(); // Sphinx's script clears the entry's state while a page loads
  }

  /** @param {Place} place */
  #show({ landmark, top, folds, figures }) {
    this.#folds.forEach((fold, index) => (fold.open = Boolean(folds[index])));
    this.figures.arrange(figures);
    const element = this.#landmarks[landmark]; // the page may have been edited since
    if (element) scrollBy({ top: element.getBoundingClientRect().top - top, behavior: 'instant' });
    this.figures.restore(figures);
  }
}
