/** The bar below the code, which finds the previous or next step in which a selected line ran. */

import { h } from '../drawing/html.js';

/**
 * @typedef {import('../step_panel/recording.js').Line} Line
 * @typedef {import('../step_panel/recording.js').Step} Step
 */

export class LineSearch {
  /** @type {Line | null} */
  line = null;
  /** @type {Step[]} */
  #matches = [];
  #current = -1;

  /**
   * @param {import('../step_panel/recording.js').Recording} recording
   * @param {(step: Step) => void} goTo
   */
  constructor(recording, goTo) {
    this.recording = recording;
    this.goTo = goTo;
    this.status = h('span', { role: 'status' });
    this.previous = h('button',
      { title: 'Previous step that ran this line (,)', click: () => this.find(-1) }, '‹ Previous');
    this.next = h('button',
      { title: 'Next step that ran this line (.)', click: () => this.find(1) }, 'Next ›');
    this.root = h('div', { class: 'tools line-search' }, this.status, this.previous, this.next);
    this.select(null);
  }

  /** @param {Line | null} line */
  select(line) {
    this.line = line;
    this.#matches = line ? this.recording.stepsThatRan(line) : [];
    const { length } = this.#matches;
    this.status.textContent = line
      ? `${line.file.name}:${line.number} ran in ${length} ${length === 1 ? 'step' : 'steps'}`
      : 'Shaded lines ran. Click a value to see where it came from, or a line to see when it ran.';
    this.previous.hidden = this.next.hidden = !line;
    this.#enable();
  }

  /** @param {Step | null} step the step from which to search */
  startAt(step) {
    // A silent step lies between two of the recording's steps.
    this.#current = step ? step.index - (step.events.length > 0 ? 0 : 0.5) : -1;
    this.root.hidden = !step && !this.line;
    this.#enable();
  }

  /** @param {1 | -1} direction */
  find(direction) {
    const step = this.#neighbor(direction);
    if (step) this.goTo(step);
  }

  /**
   * @param {1 | -1} direction
   * @returns {Step | undefined}
   */
  #neighbor(direction) {
    return direction > 0
      ? this.#matches.find(({ index }) => index > this.#current)
      : this.#matches.findLast(({ index }) => index < this.#current);
  }

  #enable() {
    this.previous.disabled = !this.#neighbor(-1);
    this.next.disabled = !this.#neighbor(1);
  }
}
