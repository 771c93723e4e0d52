/**
 * A log as a strip of cells: filled if committed, an outline if not yet, dashed as long as the disk
 * does not hold it. The strips of all servers show the same places, so that they can be compared;
 * a place that a server has not reached is a hole.
 *
 *     const columns = columnsOf(state.servers.values(), 170);   // which places, how wide
 *     strip.draw(server, columns, marks)
 */

import { make, Keyed, say, set } from './svg.js';
import { cellText, entryText, place } from './words.js';
import { fitted, textWidth } from './measure.js';
import { termClass } from './palette.js';

export const cellHeight = 20;
const [narrowest, widest] = [26, 86];

/** The places that strips at most `room` wide show, { index, x, width }: the last ones of the
 * longest log, or, if most logs have not come so far, the last ones that the middle of them has. */
export function columnsOf(servers, room) {
  const logs = [...servers].map((server) => server.log);
  const lengths = logs.map((log) => log.length).sort((a, b) => a - b);
  const middle = lengths[lengths.length >> 1] ?? 0;
  const columns = endingAt(Math.max(0, ...lengths), logs, room);
  return columns.length === 0 || middle >= columns[0].index || middle === 0
    ? columns
    : endingAt(middle, logs, room);
}

function endingAt(last, logs, room) {
  const columns = [];
  let x = 0;
  for (let index = last; index > 0; --index) {
    const longest = Math.max(...logs.map((log) => textWidth(textOf(log.at(index)), 11)));
    const most = Math.min(widest, Math.max(room, narrowest));
    const width = Math.min(Math.max(Math.ceil(longest) + 7, narrowest), most);
    if (x + width > room && columns.length > 0) break;
    columns.unshift({ index, width });
    x += width;
  }
  let left = 0;
  for (const column of columns) {
    column.x = left;
    left += column.width;
  }
  return columns;
}
const textOf = (entry) => (entry ? cellText(entry) : '');
const end = (columns) => (columns.length ? columns.at(-1).x + columns.at(-1).width : 0);

/** Whether an entry is committed. The servers of chapter 1, without terms, execute at once. */
export const isDone = (server, index) => index <= server.commit || server.log.at(index).term === 0;

/** What stands in the place of entries that a server has given up. */
export const goneTitle = ({ name, snapshot, log }) =>
  `${name} has compacted its log up to ${place(log.start)}: ` +
  `its snapshot ends at ${place(snapshot)}`;

/** What a cell means, in words. */
export function cellTitle(server, index) {
  const entry = server.log.at(index);
  const state =
    index <= server.applied
      ? 'applied'
      : index <= server.commit
        ? 'committed'
        : 'not yet committed';
  const saved = onDisk(server, index) ? '' : ', not yet on disk';
  return `${server.name} ${place(index)}: ${entryText(entry)}, ${state}${saved}`;
}
// A server that never saves anything has no disk that could lack something.
export function onDisk(server, index) {
  const { log, used } = server.disk;
  return !used || log.at(index)?.term === server.log.at(index).term;
}

export class Strip {
  /** Draws into `group`, an SVG g element. */
  constructor(group) {
    this.group = group;
    const layer = () => group.appendChild(make('g'));
    this.snapshot = new Keyed(layer(), () =>
      make('rect', { class: 'snapshot', x: -2.5, y: -1.5, height: cellHeight + 4, rx: 4 }),
    );
    this.holes = new Keyed(layer(), () =>
      make('rect', { class: 'hole', height: cellHeight - 1, y: 1 }),
    );
    this.gone = group.appendChild(make('g', { class: 'gone' }));
    this.gone.append(
      make('rect', { x: 0.5, y: 0.5, height: cellHeight }),
      make('text', { y: 14 }),
      make('title'),
    );
    this.more = group.appendChild(make('text', { class: 'strip-more', y: 14 }));
    this.rest = group.appendChild(make('text', { class: 'strip-more', y: 14 }));
    this.cells = new Keyed(layer(), () => {
      const cell = make('g', { class: 'cell' });
      cell.append(
        make('rect', { height: cellHeight, y: 0.5, rx: 2.5 }),
        make('text', { y: 14 }),
        make('title'),
      );
      return cell;
    });
    this.marks = new Keyed(layer(), () => make('text', { class: 'mark' }));
    this.known = group.appendChild(
      make('rect', { class: 'known', x: 1, y: cellHeight + 1.5, height: 2 }),
    );
    this.next = group.appendChild(make('path', { class: 'next', d: `M-4 -6L4 -6L0 -1Z` }));
    this.compared = new Keyed(layer(), () =>
      make('rect', { class: 'compared', y: -1.5, height: cellHeight + 4, rx: 4 }),
    );
    // A wider frame in the background color separates the red one from a filled cell.
    const frame = () => make('rect', { y: -2, height: cellHeight + 5, rx: 4 });
    this.conflict = new Keyed(layer(), () => make('g', { class: 'conflict' }, frame(), frame()));
  }

  /** `holders`: Map of place to the names of those that a leader knows to hold all up to there;
   * `next`: the place that the leader would send next, or null; `match`: up to where a line says
   * that the leader knows the log to be the same; `above`: whether the marks stand above; `chosen`:
   * the entry that is emphasised, { index, term }; `conflict`: as in conflict.js; `compared`: the
   * index of the consistency check; `snapshot`: the last index of a snapshot to draw a box for. */
  draw(server, columns, marks = {}) {
    const { holders = new Map(), next = null, match = 0, above = false, chosen = null } = marks;
    const isChosen = ({ index, term }) => chosen?.index === index && chosen.term === term;
    const shown = columns.filter((column) => server.log.at(column.index));
    this.cells.show(
      shown,
      (column) => column.index,
      (cell, column) => {
        const entry = server.log.at(column.index);
        const done = isDone(server, column.index) ? ' done' : '';
        const fresh = onDisk(server, column.index) ? '' : ' fresh';
        const [rect, text, title] = cell.children;
        set(cell, {
          class: `cell ${termClass(entry.term)}${done}${fresh}${isChosen(entry) ? ' chosen' : ''}`,
          transform: `translate(${column.x + 0.5} 0)`, // its words are not set anew when it moves
          'data-index': column.index,
          'data-server': server.name,
        });
        set(rect, { width: column.width - 1 });
        set(text, { x: column.width / 2 - 0.5 });
        say(text, fitted((column.text ?? textOf)(entry), column.width - 5));
        say(title, cellTitle(server, column.index));
      },
    );
    // The library keeps entries that a snapshot covers, so a shorter log would not show it.
    const covered = columns.filter(({ index }) => index <= marks.snapshot);
    this.snapshot.show(covered.slice(-1), () => 'box', (box) => {
      set(box, { width: end(covered) + 4.5 });
    });
    this.#conflict(server, columns, marks.conflict);
    this.compared.show(
      columns.filter(({ index }) => index === marks.compared),
      ({ index }) => index,
      (frame, { x, width }) => set(frame, { x: x - 1.5, width: width + 3 }),
    );
    this.#gone(server, columns);
    this.#hint(server, columns);
    this.marks.show(
      columns.filter((column) => holders.has(column.index)),
      (column) => column.index,
      (mark, column) => {
        set(mark, { x: column.x + column.width / 2, y: above ? -4 : cellHeight + 10 });
        say(
          mark,
          holders
            .get(column.index)
            .map((name) => name.slice(1))
            .join(' '),
        );
      },
    );
    this.#next(columns, server.up ? next : null);
    const known = columns.findLast(({ index }) => index <= match);
    set(this.known, {
      width: known ? known.x + known.width - 2 : 0,
      visibility: known ? 'visible' : 'hidden',
    });
  }

  #conflict({ name }, columns, conflict) {
    const marked = columns.filter(({ index }) => index === conflict?.index);
    this.conflict.show(
      conflict?.servers.has(name) ? marked : [],
      ({ index }) => index,
      ({ children }, { x, width }) => {
        for (const frame of children) set(frame, { x: x - 2, width: width + 4 });
      },
    );
  }

  // The entries that a snapshot stands for are one piece, with the place where it ends.
  #gone(server, columns) {
    const width = end(columns.filter(({ index }) => index <= server.log.start));
    const [rect, text, title] = this.gone.children;
    set(this.gone, { visibility: width ? 'visible' : 'hidden' });
    set(rect, { width: Math.max(width - 1, 0) });
    set(text, { x: width / 2 });
    say(text, width ? fitted(`…${place(server.log.start)}`, width - 3) : '');
    say(title, width ? goneTitle(server) : '');
  }

  // What the strip does not show, and where the log has not come yet.
  #hint(server, columns) {
    const holes = columns.filter((column) => column.index > server.log.length);
    this.holes.show(
      holes,
      (column) => column.index,
      (hole, column) => {
        set(hole, { x: column.x + 1, width: column.width - 2 });
      },
    );
    const hidden =
      columns.length > 0 && server.log.length > 0 && server.log.length < columns[0].index;
    const first = Math.max(columns[0]?.index ?? 1, server.log.start + 1);
    const before = first > 1 && first === columns[0]?.index && !hidden && server.log.length > 0;
    say(this.more, hidden ? `up to ${place(server.log.length)}` : before ? '…' : '');
    set(this.more, { x: before ? -9 : end(columns) / 2 });
    const rest = server.log.length - (columns.at(-1)?.index ?? 0);
    say(this.rest, rest > 0 ? `+${rest}` : '');
    set(this.rest, { x: end(columns) + 12 });
  }

  #next(columns, next) {
    const column = columns.find(({ index }) => index === next);
    const after = next !== null && columns.length > 0 && next === columns.at(-1).index + 1;
    const x = column ? column.x + 4 : after ? end(columns) + 4 : null;
    set(this.next, {
      transform: x === null ? null : `translate(${x} 0)`,
      visibility: x === null ? 'hidden' : 'visible',
    });
  }
}
