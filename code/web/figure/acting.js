/**
 * Lights, in the listings of the page, the C++ that acted in a figure's last step, and says below
 * the caption where it stands. The book marks the lines (docs/_ext/acting.py). This is for the
 * library's nodes, which have a table in place of a recording.
 */

import { h } from '../drawing/html.js';
import { piecesOf } from '../playground/acting.js';
import table from '../playground/acting.json';
import { light } from '../step_panel/listings.js';

const marked = [...document.querySelectorAll('[data-acts]')];

export class Acting {
  /** `parts` are those of the run's node: a rule that is left out of it never acts. */
  constructor(model, parts) {
    this.model = model;
    this.lines = [];
    const isOwn = ({ dataset: { part } }) => !part || parts.includes(part);
    this.own = marked.filter(isOwn);
    this.root = h('a', { class: 'figure-acting', title: 'The code that ran in this step' });
  }

  /** `events` are those of the step, and `told` the one of them that the figure tells. */
  show({ events, told }) {
    const linesOf = (event) =>
      piecesOf(table, event, event.seq, this.model).flatMap(([name, words]) =>
        this.own.filter((line) => line.dataset.acts === name && line.textContent.includes(words)),
      );
    this.lines = (told ? [told, ...events] : []).flatMap(linesOf);
    const listing = this.lines[0]?.closest('.listing');
    if (listing === this.listing) return;
    this.listing = listing;
    this.root.hidden = !listing;
    if (!listing) return;
    this.root.href = `#${listing.id}`;
    this.root.textContent = listing.querySelector('.item-number')?.textContent ?? 'Show code';
  }

  /** The listings follow this figure, and no longer another. */
  light() {
    light(this.lines);
  }
}
