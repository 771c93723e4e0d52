/**
 * The reader's scenarios or log drawings, for the menu "Earlier versions". Each is stored as soon
 * as it is typed or acted on, so nothing that later replaces the text or closes the page has to
 * save it.
 *
 * A draft is updated in place only while it grows or is edited line by line. Each has its own key
 * in localStorage, so tabs cannot overwrite each other's.
 */

import { h } from '../drawing/html.js';
import { shortened } from '../drawing/words.js';
import { difference } from '../exercise/text_difference.js';

/**
 * @typedef {object} Content
 * @property {string} text
 * @property {string | null} [bug] of a scenario
 * @property {number | null} [described] of a scenario, as in share.js
 * @property {string} [term] the last term of a log drawing
 */
/** @typedef {Content & { key: string, time: number, isTyped: boolean }} Draft */

// Counted separately, so that clicking around never pushes out a typed scenario.
const limits = { typed: 100, clicked: 20 };
const dateFormat = new Intl.DateTimeFormat('en-GB',
  { day: 'numeric', month: 'short', hour: '2-digit', minute: '2-digit' });

/** @type {Map<string, Draft>} those that the storage did not accept */
const unsaved = new Map();
addEventListener('beforeunload', (event) => {
  if ([...unsaved.values()].some(({ isTyped }) => isTyped)) event.preventDefault();
});

export class Drafts {
  /** @type {Draft | null} */
  current = null;
  /** @type {Draft[]} */
  #listed = [];

  /**
   * @param {string} prefix of the drafts' keys in localStorage
   * @param {(draft: Draft) => void} open
   */
  constructor(prefix, open) {
    this.prefix = prefix;
    const list = () => this.#list();
    const change = () => {
      const draft = this.#listed[this.menu.selectedIndex - 1];
      this.menu.selectedIndex = 0;
      if (draft) open(draft);
    };
    const attributes = { class: 'drafts', 'aria-label': 'Earlier versions' };
    this.menu = /** @type {HTMLSelectElement} */ (
      h('select', { ...attributes, focus: list, pointerdown: list, change }, heading()));
  }

  /**
   * @param {string} before the editor's text before this input
   * @param {Content} content
   */
  typed(before, content) {
    const { removed } = difference(before, content.text);
    const replacesMuch = removed.trim().includes('\n') || removed.length > before.length / 2;
    if (!this.isIn(before) || (replacesMuch && removed.length > 1)) this.close();
    this.#save(content, true);
  }

  /**
   * After an undo or redo. Most bring back a stored draft, and copies would push out older ones.
   * @param {string} before
   * @param {Content} content
   */
  restored(before, content) {
    if (allDrafts(this.prefix).some((draft) => isSame(draft, content))) this.close();
    else this.typed(before, content);
  }

  /** The next change starts a new draft. */
  close() {
    this.current = null;
  }

  /** @param {Content} run after an action */
  acted({ text, bug, described }) {
    if (!this.isIn(text) || this.current.bug !== bug) this.close();
    this.#save({ text, bug, described }, this.current?.isTyped ?? false);
  }

  /** @param {string} text @returns {boolean} whether it starts with the whole current draft */
  isIn(text) {
    return this.current !== null && text.startsWith(this.current.text);
  }

  /** @param {Content} content @param {boolean} isTyped */
  #save(content, isTyped) {
    const isNew = this.current === null;
    const key = this.current?.key ??
      this.prefix + crypto.getRandomValues(new Uint32Array(2)).join('-');
    this.current = { ...content, key, time: Date.now(), isTyped };
    try {
      localStorage.setItem(key, JSON.stringify(this.current));
      unsaved.delete(key);
      if (isNew) removeOldest(this.prefix, isTyped);
    } catch {
      unsaved.set(key, this.current);
    }
  }

  #list() {
    this.#listed = allDrafts(this.prefix).filter((draft, i, all) =>
      draft.text.trim() && all.findIndex((other) => isSame(other, draft)) === i);
    const options = this.#listed.map((draft) => h('option', { title: draft.text }, labelOf(draft)));
    const none = h('option', { disabled: '' }, 'You have not changed anything yet');
    this.menu.replaceChildren(heading(), ...(options.length > 0 ? options : [none]));
  }
}

/** @type {(a: Content, b: Content) => boolean} */
const isSame = (a, b) => a.text === b.text && a.bug === b.bug && a.term === b.term;

const heading = () => h('option', {}, 'Earlier versions…');

/** @type {(draft: Draft) => string} */
function labelOf({ text, time, isTyped }) {
  const lines = text.trimEnd().split('\n');
  const size = lines.length === 1 ? '1 line' : `${lines.length} lines`;
  return `${dateFormat.format(time)}, ${isTyped ? 'typed' : 'played'}, ${size}: ` +
    `… ${shortened(lines.at(-1), 32)}`;
}

/** @param {string} prefix @returns {Draft[]} the newest first */
function allDrafts(prefix) {
  const stored = storedKeys(prefix).filter((key) => !unsaved.has(key)).flatMap((key) => {
    try {
      const draft = JSON.parse(localStorage.getItem(key));
      return typeof draft.text === 'string' && Number.isFinite(draft.time) ? [draft] : [];
    } catch {
      return []; // one corrupt draft must not hide the others
    }
  });
  return [...unsaved.values(), ...stored].sort((a, b) => b.time - a.time);
}

/** @param {string} prefix @returns {string[]} */
function storedKeys(prefix) {
  try {
    return Object.keys(localStorage).filter((key) => key.startsWith(prefix));
  } catch {
    return []; // storage is disabled
  }
}

/** @param {string} prefix @param {boolean} isTyped */
function removeOldest(prefix, isTyped) {
  const drafts = allDrafts(prefix).filter((draft) => draft.isTyped === isTyped);
  const limit = isTyped ? limits.typed : limits.clicked;
  for (const { key } of drafts.slice(limit)) localStorage.removeItem(key);
}
