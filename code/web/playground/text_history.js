/**
 * Undo and redo for the Scenario editor. A browser forgets its own history whenever a script sets
 * a field's text, which the playground does after every action.
 */

/**
 * @typedef {object} Version
 * @property {string} text
 * @property {any} origin what its run needs besides the text (rehearsal.js), or null
 */

const maxVersions = 500;

export class TextHistory {
  /** @type {Version[]} */
  #past = [];
  /** @type {Version[]} */
  #future = [];
  /** @type {string | null} */
  #group = null;

  /**
   * @param {Version} version the one that is being replaced
   * @param {string | null} group consecutive changes of one group are undone together
   */
  record(version, group) {
    this.#future = [];
    if (group === null || group !== this.#group) this.#past.push(version);
    if (this.#past.length > maxVersions) this.#past.shift();
    this.#group = group;
  }

  endGroup() {
    this.#group = null;
  }

  /**
   * @param {-1 | 1} by -1 to undo, 1 to redo
   * @param {Version} current
   * @returns {Version | undefined}
   */
  step(by, current) {
    const [from, to] = by < 0 ? [this.#past, this.#future] : [this.#future, this.#past];
    if (from.length > 0) to.push(current);
    this.endGroup();
    return from.pop();
  }
}
