/** The C++ pane, which shows the recorded step of the selection. */

import { h } from '../drawing/html.js';
import { light, listedLines, listingOf } from '../step_panel/listings.js';
import { StepPanel } from '../step_panel/step_panel.js';
import { eventsFor, selectedStep } from './selected_step.js';

const notRecorded = 'Only Raft nodes record their code. Chapter 1 describes these servers.';

export class CodePane {
  constructor() {
    this.panel = new StepPanel({ listingOf });
    this.root = h('div', { class: 'code-pane', tabindex: -1 }, this.panel.root);
    /** @type {unknown[]} */
    this.inputs = [];
  }

  /**
   * @param {any} rehearsal as in rehearsal.js
   * @param {any} choice the selected server or message, or null
   */
  show(rehearsal, choice) {
    const { model, n } = rehearsal;
    const [seq = 0] = eventsFor(choice, model, n);
    const inputs = [model, seq];
    // Looking up a step takes time in proportion to the run.
    if (inputs.every((input, i) => input === this.inputs[i]) || !this.root.offsetParent) return;
    this.inputs = inputs;
    const isNaive = model.header.node.startsWith('naive-');
    const step = isNaive ? null : selectedStep(choice, rehearsal);
    this.panel.show(step, { note: isNaive ? h('p', { class: 'step-hint' }, notRecorded) : null });
    light(listedLines(step?.calls ?? []));
  }
}
