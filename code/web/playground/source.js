/**
 * The C++ that has just acted, from the real source: the piece, the part it belongs to, its file
 * and its line numbers.
 */

import { actingAt } from './acting.js';
import { h } from '../drawing/html.js';
import { highlighted } from '../step_panel/highlight.js';

export class Source {
  constructor(props) {
    this.props = props;
    this.root = h('div', {
      class: 'source',
      tabindex: 0,
      role: 'region',
      'aria-label': 'The C++ code that just ran',
    });
    this.shown = null;
  }

  /** Shows what acted in the step that ends with event `n`. `parts` are those of the node; of a
   * part that `bug` replaces, its own code is shown first. */
  show(model, n, { parts, bug = null }) {
    const acting = actingAt(this.props, model, n, parts).reverse();
    const key = acting.map(({ name, now, acted }) => name + now + acted).join() + bug?.name;
    if (key === this.shown) return;
    this.shown = key;
    const spoilt = bug && acting.some(({ part }) => bug.replaces.includes(part));
    const spoilers = spoilt ? bug.parts.map((name) => this.props.pieces[`bug#${name}`]) : [];
    this.root.replaceChildren(
      ...spoilers.map((piece) => pieceOf({ ...piece, now: true, note: ' (the bug)' })),
      ...acting.map((piece) => {
        const note = bug?.replaces.includes(piece.part) ? ' (partly replaced by the bug)' : '';
        return pieceOf({ ...piece, note, acted: note ? [] : piece.acted });
      }),
      ...(acting.length ? [] : [nothing()]),
    );
    this.root.scrollTop = 0;
  }
}

function pieceOf({ part, file, line, text, now, note, acted = [] }) {
  const lines = text.split('\n');
  return h(
    'figure',
    { class: `piece${now ? ' acts-now' : ''}` },
    h('figcaption', {}, h('strong', {}, part || 'Message validation'), `${note} ${file}:${line}`),
    h(
      'pre',
      {},
      lines.map((code, i) => {
        // A line that goes on below a bracket far to the right would be broken all the more.
        const words = code.trimStart();
        const indent = Math.min(code.length - words.length, 12);
        const look = { 'data-line': line + i, style: `--indent: ${indent}` };
        if (acted.some((one) => code.includes(one))) look.class = 'acted';
        return h('code', look, ...highlighted(words), '\n');
      }),
    ),
  );
}

const nothing = () =>
  h(
    'p',
    { class: 'hint' },
    'Step forward to see the C++ code that handles each event.',
  );
