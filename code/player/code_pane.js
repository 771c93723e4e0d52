/** The player's step panel, with the search for a line below it. */

import { sourceLines } from '../step_panel/deciding_line.js';
import { Origins } from '../step_panel/origins.js';
import { crashedLine } from '../step_panel/recording.js';
import { StepPanel } from '../step_panel/step_panel.js';
import { clusterValues } from './cluster_values.js';
import { differenceMarks, differenceNote } from './difference.js';
import { LineSearch } from './line_search.js';

/** @typedef {import('../step_panel/recording.js').Step} Step */

/**
 * The moment after a step. A slow disk delays some of its events, which this does not wait for.
 * @type {(step: Step) => number}
 */
const endOf = ({ events }) => events.findLast((n, i) => n === events[0] + i);

export class CodePane {
  /** @type {unknown[]} */
  #shown = [];

  /**
   * @param {HTMLElement} root
   * @param {import('../step_panel/recording.js').Recording} recording
   * @param {object} options
   * @param {import('./difference.js').Difference | null} [options.difference]
   * @param {import('./verdict.js').Failure | null} options.failure
   * @param {(n: number) => void} options.goTo moves the player to the moment after event `n`
   * @param {(n: number, source: string) => void} options.jump as in navigation.js
   */
  constructor(root, recording, { difference, failure, goTo, jump }) {
    this.recording = recording;
    this.difference = difference;
    this.failure = failure;
    this.origins = new Origins(recording);
    /** @param {import('../step_panel/origins.js').Origin} origin */
    const follow = ({ step, name, event }) => jump(event ?? endOf(step), name);
    this.panel = new StepPanel({
      onSelect: (line) => this.select(line),
      links: { origins: this.origins, follow },
    });
    this.search = new LineSearch(recording, (step) => goTo(endOf(step)));
    root.append(this.panel.root, this.search.root);
  }

  /** @returns {number | undefined} the moment after the first difference */
  get differenceEvent() {
    const step = this.recording.byEvent.get(this.difference?.event);
    return step ? endOf(step) : this.difference?.event;
  }

  /** @returns {number | undefined} the moment at which the program crashed or hung */
  get crashEvent() {
    const last = this.recording.steps.at(-1);
    return crashedLine(last) && last.events.at(-1);
  }

  /**
   * @param {{ kind: string, n?: number, source?: string } | null} choice
   * @param {number} n
   * @param {boolean} hasBegun until then, the servers' startup code is shown only on request
   */
  show(choice, n, hasBegun) {
    const step = hasBegun || choice || this.search.line ? this.#stepFor(choice, n) : null;
    const inputs = [step, choice];
    if (inputs.every((input, i) => input === this.#shown[i])) return;
    this.#shown = inputs;
    this.panel.show(step, this.#extras(step, choice ?? {}));
    this.panel.code.select(this.search.line);
    this.search.startAt(step);
  }

  /** @param {import('../step_panel/recording.js').Line | null} line */
  select(line) {
    this.search.select(line);
    this.panel.code.select(line);
  }

  /**
   * A stall is reported at the run's last event, whose step is not to blame for it.
   * @param {{ kind: string, n?: number, source?: string } | null} choice
   * @param {number} n
   * @returns {Step | null}
   */
  #stepFor(choice, n) {
    const isStall = this.failure?.kind === 'stall' && choice?.n === this.failure.event;
    const wantsStep = choice?.source || choice?.n === this.differenceEvent;
    return isStall && !wantsStep ? null : this.recording.stepFor(choice, n);
  }

  /**
   * @param {Step | null} step
   * @param {{ n?: number, source?: string }} choice
   * @returns {Parameters<StepPanel['show']>[1]}
   */
  #extras(step, { n, source }) {
    const { difference } = this;
    if (difference && (step?.events ?? [n]).includes(difference.event)) {
      const marks = step ? differenceMarks(difference, step) : [];
      return { note: differenceNote(difference, step), marks };
    }
    if (!step) return { note: n ? clusterValues(this.origins, this.panel.values, n) : null };
    const lines = source ? sourceLines(step, source) : [];
    return { marks: lines.reverse().map((line) => ({ line, kind: 'source' })) };
  }
}
