/**
 * An answer as HTML. The logs look like those of the chapters' figures, but are a table, so that a
 * screen reader can go through them.
 */

import { h } from '../drawing/html.js';
import { termClass } from '../drawing/palette.js';

/** @typedef {import('./checker.js').Answer} Answer */
/** @typedef {import('./checker.js').Logs} Logs */

/**
 * @param {string[]} servers
 * @param {Logs} logs
 * @param {(server: string, index: number) => string | null} markOf "safe", "marked" or nothing
 */
export function logTable(servers, logs, markOf = () => null) {
  const length = Math.max(1, ...logs.map((log) => log?.length ?? 0));
  const indexes = Array.from({ length }, (_, i) => h('th', { scope: 'col' }, String(i + 1)));
  const entry = (server, term, index) => {
    const mark = markOf(server, index);
    const classes = ['log-entry', term === 0 ? 'is-hole' : termClass(term), mark && `is-${mark}`];
    const spoken = [term === 0 && 'hole', mark].filter(Boolean).join(', ');
    return h('td', {}, h('span', { class: classes.filter(Boolean).join(' ') },
      term === 0 ? '' : String(term), spoken && h('span', { class: 'spoken' }, ` ${spoken}`)));
  };
  const cells = (server, log) => log?.length
    ? log.map((term, i) => entry(server, term, i + 1))
    : h('td', { class: 'no-entries', colspan: length }, log ? 'empty' : 'not given');
  const rows = servers.map((server, i) =>
    h('tr', {}, h('th', { scope: 'row' }, h('span', {}, server)), cells(server, logs[i])));
  return h('div', { class: 'log-table', role: 'group', 'aria-label': 'The logs', tabindex: 0 },
    h('table', {},
      h('thead', {}, h('tr', {}, h('th', { scope: 'col' }, 'index'), indexes)),
      h('tbody', {}, rows)));
}

/**
 * The drawing with its marks, and their legend.
 * @param {Answer} answer
 */
export function markedLogs({ servers, logs, marks, marks_meaning: meaning, possible }) {
  const kind = possible ? 'safe' : 'marked';
  const markOf = (server, index) =>
    marks.some((mark) => mark.server === server && mark.index === index) ? kind : null;
  const legend = h('p', { class: 'log-legend' },
    h('span', { class: `log-entry t0 is-${kind}` }), ` ${meaning}`);
  return [logTable(servers, logs, markOf), ...(marks.length > 0 ? [legend] : [])];
}

/** A log in brackets stays on one line if it can. */
const withLogs = (/** @type {string} */ text) =>
  text.split(/(\[[\d ]+\])/)
    .map((part, i) => (i % 2 ? h('span', { class: 'log-text' }, part) : part));

/**
 * @param {Answer} answer
 * @param {(logs: Logs) => void} onChoose called if the reader chooses a suggested drawing
 */
export function sections({ servers, sections: all }, onChoose) {
  const paragraph = ({ text, items, logs }) => [
    text && h('p', {}, withLogs(text)),
    items.length > 0 && h('ul', {}, items.map((item) => h('li', {}, withLogs(item)))),
    logs && logTable(servers, logs),
    logs && h('p', {},
      h('button', { type: 'button', click: () => onChoose(logs) }, 'Check this drawing')),
  ].filter(Boolean);
  return all.flatMap(({ title, paragraphs }) =>
    [h('h2', {}, title), ...paragraphs.flatMap(paragraph)]);
}

/**
 * The logs as a reader would type them.
 * @param {string[]} servers
 * @param {Logs} logs
 */
export function asText(servers, logs) {
  const entries = (log) => (log ? log.map((term) => term || '_').join(' ') || '-' : '?');
  return servers.map((server, i) => `${server}: ${entries(logs[i])}`).join('\n');
}
