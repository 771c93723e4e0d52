/** The player's step panel, with the search for a line below it. */

import { sourceLines } from '../step_panel/deciding_line.js';
import { Origins } from '../step_panel/origins.js';
import { crashedLine } from '../step_panel/recording.js';
import { StepPanel } from '../step_panel/step_panel.js';
import { clusterValues } from './cluster_values.js';
import { differenceMarks, differenceNote, differencesOf, endOf, placeOf } from './difference.js';
import { LineSearch } from './line_search.js';

/**
 * @typedef {import('../step_panel/recording.js').Step} Step
 * @typedef {import('./navigation.js').Choice} Choice
 */

export class CodePane {
  /** @type {unknown[]} */
  #shown = [];
  /** @type {import('./difference.js').Difference | undefined} the one that is shown */
  #difference;

  /**
   * @param {HTMLElement} root
   * @param {import('../step_panel/recording.js').Recording} recording
   * @param {object} options
   * @param {import('./difference.js').DifferenceData | null} [options.difference]
   * @param {import('./verdict.js').Failure | null} options.failure
   * @param {(n: number) => void} options.goTo moves the player to the moment after event `n`
   * @param {(n: number, choice: Choice) => void} options.jump as in navigation.js
   */
  constructor(root, recording, { difference, failure, goTo, jump }) {
    this.recording = recording;
    this.differences = differencesOf(difference, recording);
    this.jump = jump;
    this.failure = failure;
    this.origins = new Origins(recording);
    this.panel = new StepPanel({
      onSelect: (line) => this.select(line),
      links: { origins: this.origins, follow: (origin) => this.#follow(origin) },
    });
    this.search = new LineSearch(recording, (step) => goTo(endOf(step)));
    root.append(this.panel.root, this.search.root);
  }

  /** @returns {number | undefined} the moment at which the program crashed or hung */
  get crashEvent() {
    const last = this.recording.steps.at(-1);
    return crashedLine(last) && last.events.at(-1);
  }

  /**
   * @param {Choice | null} choice
   * @param {number} n
   * @param {boolean} hasBegun until then, the servers' startup code is shown only on request
   */
  show(choice, n, hasBegun) {
    const chosen = this.differences[choice?.difference - 1];
    const isWanted = hasBegun || choice || this.search.line;
    const step = chosen?.step ?? (isWanted ? this.#stepFor(choice, n) : null);
    const inputs = [step, choice];
    if (inputs.every((input, i) => input === this.#shown[i])) return;
    this.#shown = inputs;
    // In a step that crashed, the crash comes first.
    this.#difference =
      chosen ?? this.differences.find((each) => each.step === step && !crashedLine(step));
    this.panel.show(step, this.#extras(step, choice ?? {}));
    this.panel.code.select(this.search.line);
    this.search.startAt(step);
  }

  /** @param {import('../step_panel/recording.js').Line | null} line */
  select(line) {
    this.search.select(line);
    this.panel.code.select(line);
  }

  /** @param {import('../step_panel/origins.js').Origin} origin */
  #follow({ step, name, event }) {
    const isShown = step === this.#difference?.step && !event;
    if (isShown) return this.jump(...placeOf(this.#difference, name));
    const n = event ?? endOf(step);
    return this.jump(n, { kind: 'event', n, source: name });
  }

  /**
   * A stall or an unmet expectation is reported at the last event, whose step is not to blame.
   * @param {Choice | null} choice
   * @param {number} n
   * @returns {Step | null}
   */
  #stepFor(choice, n) {
    const { kind, event } = this.failure ?? {};
    const isVerdict = ['stall', 'expectation'].includes(kind) && choice?.n === event;
    return isVerdict && !choice.source ? null : this.recording.stepFor(choice, n);
  }

  /**
   * @param {Step | null} step
   * @param {Partial<Choice>} choice
   * @returns {Parameters<StepPanel['show']>[1]}
   */
  #extras(step, { n, source }) {
    if (!step) return { note: n ? clusterValues(this.origins, this.panel.values, n) : null };
    const difference = this.#difference;
    const note = difference && differenceNote(difference, this.differences, this.jump);
    const lines = source ? sourceLines(step, source).reverse() : [];
    if (difference && lines.length === 0) return { note, marks: differenceMarks(difference) };
    return { note, marks: lines.map((line) => ({ line, kind: 'source' })) };
  }
}
