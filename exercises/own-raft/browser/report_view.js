/** Shows a report, which the grader wrapped for a terminal, in a pane of any width. */

import { h } from '../../../code/web/drawing/html.js';

// The grader wraps at 78 or 80 columns.
const wrapColumn = 76;
// The indentation, and a label such as "When:" or "S1" with the gap that aligns the text after it.
const lineParts = /^( *)(\S{1,12} {2,})?(.*)$/;

/**
 * Joins the lines that wrapping has split.
 * @param {string} report
 * @returns {{indent: number, label: string, text: string}[]} a blank line has no text
 */
function unwrapped(report) {
  const rows = [];
  let previous = '';
  for (const line of report.split('\n')) {
    const [, { length: indent }, label = '', text] = lineParts.exec(line) ?? ['', '', '', line];
    const row = rows.at(-1);
    const didNotFit = previous.length + 1 + line.trim().split(' ')[0].length > wrapColumn;
    if (row?.text && text && didNotFit && indent === row.indent + row.label.length && !label) {
      row.text += ` ${text}`;
    } else {
      rows.push({ indent, label, text });
    }
    previous = line;
  }
  return rows;
}

/** @param {string} report @returns {HTMLElement} */
export function reportView(report) {
  const rows = unwrapped(report.trim()).map(({ indent, label, text }) => {
    const kind = /^[{[]| {2}/.test(text) ? 'own-verbatim' : indent || label ? '' : 'own-lead';
    return [label ? h('b', {}, label) : null, h('span', { class: kind }, `${text}\n`)];
  });
  return h('div', { class: 'own-report' }, rows.flat());
}
