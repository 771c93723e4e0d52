/**
 * A server's log in two rows, one below the other: as the server has it, and as its disk has it. So
 * one sees what a crash would take, and from where on each of them still has its entries.
 */

import { h } from '../drawing/html.js';
import { termClass } from '../drawing/palette.js';
import { isDone } from '../drawing/strip.js';
import { entryText, place } from '../drawing/words.js';

const longest = 10; // entries in a row: the last ones

/** Both rows, or null if there is nothing in them; `pick` hears which index is chosen. */
export function logRows(server, pick) {
  const logs = [['log', server.log]];
  if (server.disk.used) logs.push(['disk', server.disk.log]);
  const end = Math.max(...logs.map(([, log]) => log.length));
  const start = Math.min(...logs.map(([, log]) => log.start));
  if (end === 0) return null;
  const from = Math.max(start + 1, end - longest + 1);
  return h(
    'table',
    { class: 'log-rows' },
    logs.map(([name, log]) =>
      h(
        'tr',
        {},
        h('th', { scope: 'row' }, name),
        h('td', { class: 'before' }, before(log, from)),
        places(from, end).map((index) => h('td', {}, cell(server, log, index, pick))),
      ),
    ),
  );
}

const places = (from, end) => Array.from({ length: end - from + 1 }, (_, i) => from + i);

/** What a snapshot holds instead, or a sign that earlier entries are not shown. */
function before(log, from) {
  if (log.start === 0 || log.start < from - 1) return from > 1 ? '…' : null;
  const title = `A snapshot replaces the entries up to ${place(log.start)}`;
  return h('span', { class: 'given-up', title }, `…${place(log.start)}`);
}

function cell(server, log, index, pick) {
  const entry = log.at(index);
  if (!entry) return null;
  const done = server.log.at(index) === entry && isDone(server, index) ? ' done' : '';
  return h(
    'button',
    {
      class: `entry ${termClass(entry.term)}${done}`,
      title: place(index),
      click: () => pick(index),
    },
    entryText(entry),
  );
}
