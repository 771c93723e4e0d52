/**
 * The code of a figure that has a recording: a button that shows the step panel in place of the
 * diagram, and the lines to highlight in the page's listings. Other figures use acting.js.
 */

import { h } from '../drawing/html.js';
import { light, listedLines, listingOf } from '../step_panel/listings.js';
import { StepPanel } from '../step_panel/step_panel.js';

export class RecordedCode {
  /** @type {import('../step_panel/recording.js').Step | null} */
  #step = null;
  /** @type {Element[]} */
  #lines = [];

  /** @param {import('../step_panel/recording.js').Recording} recording */
  constructor(recording) {
    this.recording = recording;
    this.panel = new StepPanel({ listingOf });
    this.panel.root.addEventListener('click', () => this.light());
    const click = () => this.#toggle();
    this.root = h('button', { type: 'button', class: 'figure-acting', click }, 'Show code');
  }

  /**
   * @param {{ told?: { seq: number } | null }} stop `told` is the event that the figure describes
   * @param {number} n
   */
  show({ told }, n) {
    const step = this.recording.stepAt(told?.seq ?? n);
    if (step === this.#step) return;
    this.#step = step;
    this.#lines = listedLines(step?.calls ?? []);
    if (this.panel.root.isConnected) this.panel.show(step);
  }

  light() {
    light(this.#lines);
  }

  #toggle() {
    const opens = !this.panel.root.isConnected;
    this.root.textContent = opens ? 'Hide code' : 'Show code';
    if (!opens) return this.panel.root.remove();
    this.root.closest('.figure-words').after(this.panel.root);
    this.panel.show(this.#step); // only now, because it scrolls to the deciding line
  }
}
