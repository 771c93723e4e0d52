/** One tab's work on one exercise. It never overwrites a text that this tab has not shown. */

import { joined, progressOf, saveProgress } from './progress.js';

/**
 * @typedef {{mine?: string, passing?: string, solved?: string, hints?: number,
 *   backups?: string[]}} Facts
 */

export class Draft {
  #name;
  #changed;
  /** @type {Facts} What the storage has rejected. It lasts until the page is closed. */
  #unsaved = {};
  /** @type {string | undefined} The stored text that this tab's edits started from. */
  #base;

  /** @param {string} name @param {() => void} changed called after each attempt to save */
  constructor(name, changed) {
    this.#name = name;
    this.#changed = changed;
    this.#base = progressOf(name).mine;
  }

  /** @returns {Facts} the stored facts, with this tab's unsaved ones */
  get facts() {
    const stored = progressOf(this.#name);
    const isReplaced = 'mine' in this.#unsaved && stored.mine === this.#base;
    const others = isReplaced ? { ...stored, mine: undefined } : stored;
    return joined(this.#unsaved, { ...others, passing: this.#unsaved.passing ?? stored.passing });
  }

  /** Whether closing the page would lose more than the count of hints. */
  get hasUnsavedWork() {
    return ['mine', 'solved', 'backups'].some((name) => name in this.#unsaved);
  }

  /** @param {Facts} facts */
  save(facts) {
    this.#unsaved = { ...this.#unsaved, ...facts };
    if (saveProgress(this.#name, this.facts)) {
      this.#base = this.#unsaved.mine ?? this.#base;
      this.#unsaved = {};
    }
    this.#changed();
  }

  /** Adopts another tab's text, unless this tab's is unsaved. @returns {boolean} whether it did */
  follow() {
    const { mine } = progressOf(this.#name);
    if ('mine' in this.#unsaved || mine === this.#base) return false;
    this.#base = mine;
    return true;
  }

  /** Exchanges the current text with a backup. @param {string} text */
  restore(text) {
    const { mine = '', backups = [] } = this.facts;
    this.save({ mine: text, backups: [mine, ...backups] });
  }

  /** @param {string} text */
  addBackup(text) {
    this.save({ backups: [text, ...(this.facts.backups ?? [])] });
  }

  /** @param {string} text */
  deleteBackup(text) {
    this.#remove(({ backups = [], ...others }) => {
      const left = backups.filter((one) => one !== text);
      return left.length > 0 ? { ...others, backups: left } : others;
    });
  }

  forgetHints() {
    if (this.facts.hints) this.#remove((facts) => ({ ...facts, hints: undefined }));
  }

  /** `save` can only add facts. @param {(facts: Facts) => Facts} without */
  #remove(without) {
    this.#unsaved = without(this.#unsaved);
    saveProgress(this.#name, without(progressOf(this.#name)));
    this.#changed();
  }
}
