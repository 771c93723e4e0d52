/** Shows the first step in which the reader's program differs from the book's. */

import { h } from '../drawing/html.js';
import { valuesRow } from '../step_panel/values_view.js';

/**
 * @typedef {import('../step_panel/recording.js').Step} Step
 *
 * @typedef {object} Difference
 * @property {'behavior' | 'timer' | 'input'} kind
 * @property {number} event
 * @property {string} text
 * @property {string[]} yours
 * @property {string[]} books
 * @property {string} note
 * @property {{ path: string, line: number, missing: boolean }[]} lines with `missing`, the book's
 *   program has another statement before the line
 */

/**
 * @param {Difference} difference
 * @param {Step | null} step
 * @returns {HTMLElement}
 */
export function differenceNote({ kind, text, yours, books, note }, step) {
  const repeatsHeading = kind !== 'input' && step && text.includes(step.heading);
  return h(
    'div',
    { class: 'step-difference' },
    h('strong', {}, repeatsHeading ? "Your program and the book's first differ here." : text),
    valuesRow('yours', yours.map((row) => h('span', {}, row))),
    valuesRow("the book's", books.map((row) => h('span', {}, row))),
    note ? h('p', {}, note) : null,
  );
}

/**
 * @param {Difference} difference
 * @param {Step} step
 * @returns {import('../step_panel/code_view.js').Mark[]}
 */
export function differenceMarks({ lines }, { calls }) {
  const recorded = calls.flatMap((call) => call.lines);
  return lines.flatMap(({ path, line: wanted, missing }) => {
    const line = recorded.find(({ file, number }) => file.path === path && number === wanted);
    return line ? [{ line, kind: missing ? 'after-gap' : 'different' }] : [];
  });
}
