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

/** The page has no files, and shows the scenario below the report. @param {string} report */
const withoutFileNames = (report) =>
  report.replace(/^ {2}\((?:\S+\.raft|saved scenario), (line \d+)\)$/gm, '  ($1 of the scenario)');

/**
 * Turns the references to the book into links, which open a new tab like those of the task.
 * @param {string} text
 * @param {Record<string, string>} links addresses, by the words that refer to them
 * @returns {(string | HTMLElement)[]}
 */
export function withLinks(text, links) {
  return text.split(/(chapter \d+(?:, "[^"]+")?|"Your own Raft: [^"]+")/).map((part) =>
    (Object.hasOwn(links, part) ? h('a', { href: links[part], target: '_blank' }, part) : part));
}

/** @param {string} report @param {Record<string, string>} links @returns {HTMLElement} */
export function reportView(report, links) {
  const rows = unwrapped(withoutFileNames(report).trim()).map(({ indent, label, text }) => {
    const kind = /^[{[]| {2}/.test(text) ? 'own-verbatim' : indent || label ? '' : 'own-lead';
    const content = h('span', { class: kind }, withLinks(`${text}\n`, links));
    return [label ? h('b', {}, label) : null, content];
  });
  return h('div', { class: 'own-report' }, rows.flat());
}
