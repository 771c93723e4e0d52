/**
 * The code of a figure that has a recording: a button that shows the step panel in place of the
 * diagram, and the lines to highlight in the page's listings.
 */

import { h } from '../drawing/html.js';
import { light, listedLines, listingOf } from '../step_panel/listings.js';
import { hasRun } from '../step_panel/recording.js';
import { StepPanel } from '../step_panel/step_panel.js';

/** @typedef {{ seq: number, t: number, kind: string, server?: string, msg?: number }} Told */

export class RecordedCode {
  /** @type {import('../step_panel/recording.js').Step | null} */
  #step = null;
  /** @type {Element[]} */
  #lines = [];
  /** @type {string | null} */
  #lineText = null;

  /** @param {import('../step_panel/recording.js').Recording} recording */
  constructor(recording) {
    this.recording = recording;
    this.panel = new StepPanel({ listingOf });
    this.panel.root.addEventListener('click', () => this.light());
    const click = () => this.toggle();
    this.root = h('button', { type: 'button', class: 'figure-acting', click }, 'Show code');
  }

  /**
   * @param {{ told?: Told | null }} stop `told` is the event that the figure describes
   * @param {number} n
   * @param {string | null} lineText a part of the line to open at, if a link has chosen one
   */
  show({ told }, n, lineText) {
    const step = told ? this.#stepFor(told, n) : this.recording.stepAt(n);
    if (step === this.#step && lineText === this.#lineText) return;
    this.#step = step;
    this.#lineText = lineText;
    this.#lines = listedLines(step?.calls ?? []);
    if (this.isOpen) this.#fillPanel();
  }

  /**
   * @param {{ told?: Told | null }} stop
   * @param {number} n
   */
  ranAt({ told }, n) {
    return Boolean(told && this.#stepFor(told, n));
  }

  /**
   * A lost message or a response to a client has the code that sent it. A fault runs no code, and
   * an earlier step's would not explain it.
   * @param {Told} event
   * @param {number} n
   */
  #stepFor({ seq, t, kind, server, msg }, n) {
    if (kind === 'lost') return this.recording.stepFor({ kind: 'message', id: msg }, n);
    if (kind !== 'returned') return this.recording.stepFor({ kind: 'event', n: seq }, n);
    const latest = this.recording.stepAt(seq, server);
    return latest?.time === t ? latest : null; // a client that gives up has no response
  }

  #fillPanel() {
    this.panel.show(this.#step);
    const line = this.#lineText && this.#step?.calls.flatMap(({ lines }) => lines)
      .find((each) => hasRun(each) && each.text.includes(this.#lineText));
    if (line) this.panel.code.show(this.#step.calls, [], line);
  }

  light() {
    light(this.#lines);
  }

  get isOpen() {
    return this.panel.root.isConnected;
  }

  toggle() {
    const opens = !this.isOpen;
    this.root.textContent = opens ? 'Hide code' : 'Show code';
    if (!opens) return this.panel.root.remove();
    this.root.closest('.figure-words').after(this.panel.root);
    this.#fillPanel();
  }
}
