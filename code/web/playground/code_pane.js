/**
 * The C++ pane. A plain node shows its recorded step, and any other node the excerpts of source.js.
 */

import { h } from '../drawing/html.js';
import { isPlainNode } from '../drawing/trace.js';
import { light, listedLines, listingOf } from '../step_panel/listings.js';
import { StepPanel } from '../step_panel/step_panel.js';
import { eventsFor, selectedStep } from './selected_step.js';
import { Source } from './source.js';

export class CodePane {
  /** @param {any} props as in playground.js */
  constructor(props) {
    this.excerpts = new Source(props);
    this.panel = new StepPanel({ listingOf });
    this.root = h('div', { class: 'code-pane', tabindex: -1 }, this.excerpts.root, this.panel.root);
    /** @type {unknown[]} */
    this.inputs = [];
  }

  /**
   * @param {any} rehearsal as in rehearsal.js
   * @param {any} choice the selected server or message, or null
   * @param {{ parts: string[], bug?: any }} node as in source.js
   */
  show(rehearsal, choice, node) {
    const { model, n } = rehearsal;
    const [seq = 0] = eventsFor(choice, model, n);
    const inputs = [model, seq];
    // Looking up a step takes time in proportion to the run.
    if (inputs.every((input, i) => input === this.inputs[i]) || !this.root.offsetParent) return;
    this.inputs = inputs;
    const isRecorded = isPlainNode(model.header);
    this.panel.root.hidden = !isRecorded;
    this.excerpts.root.hidden = isRecorded;
    if (!isRecorded) return this.excerpts.show(model, seq, node);
    const step = selectedStep(choice, rehearsal);
    this.panel.show(step);
    light(listedLines(step?.calls ?? []));
  }
}
