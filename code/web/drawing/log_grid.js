/**
 * The logs of all servers as an aligned grid, in the style of the book's figures: a row for each
 * server and a column for each index. The ring (ring.js) draws it beside or below the servers.
 */

import { gridColumns, minPitch, narrowColumns, withEmptyColumns } from './grid_columns.js';
import { termClass } from './palette.js';
import { Strip } from './strip.js';
import { Keyed, make, say, set } from './svg.js';

/** @typedef {{ x: number, top: number, pitch: number, room: number }} Rack see spots.js */

const rowHeight = 26; // before scaling
const roleWidth = 58;
const minRoomForRoles = 520;
const minWidthForWord = 44; // of the first column, to write "index 1" above it
const minScale = 0.8;

export class LogGrid {
  /** @param {Element} group an empty SVG g element */
  constructor(group) {
    this.group = group;
    this.indexes = new Keyed(group, () => make('text', { class: 'log-index', y: -6 }));
    this.rows = new Keyed(group, makeRow);
    this.heading = group.appendChild(make('text', { class: 'grid-heading', y: -6 }));
  }

  /**
   * @param {any[]} servers as in model.js
   * @param {Rack | null} rack where to draw; null hides the grid
   * @param {any} leader the server whose next and match indexes are marked, or null
   * @param {{ selected?: any, logs?: boolean, conflict?: any, marksCompared?: boolean,
   *   wholeLogs?: boolean }} view as in ring.js
   */
  draw(servers, rack, leader, { selected, logs: mayGrow, conflict, marksCompared, wholeLogs }) {
    set(this.group, { display: rack ? null : 'none' });
    if (!rack) return;
    const logs = servers.map(({ log }) => log);
    const { scale, indent, room, used } = this.#layout(logs, rack, conflict?.index, wholeLogs);
    const columns = mayGrow ? withEmptyColumns(used, room) : used;
    const x = rack.x + indent * scale;
    set(this.group, { transform: `translate(${x} ${rack.top}) scale(${scale})` });
    say(set(this.heading, { x: -24 - indent }), 'Logs');
    this.#drawIndexes(columns);
    this.rows.show(servers, ({ name }) => name, (row, server) => {
      const y = (servers.indexOf(server) * rack.pitch) / scale;
      const role = server.up ? server.role : 'crashed';
      const transform = `translate(0 ${y})`;
      set(row, { class: termClass(server.term), 'data-role': role, transform });
      set(row.label, { transform: `translate(${-indent} 10.5)` });
      say(row.label.lastChild, indent ? role : '');
      say(row.empty, columns.length === 0 ? 'empty log' : '');
      const progress = leader?.term ? leader.progress.get(server.name) : null; // not in chapter 1
      const compared = marksCompared && server.up ? leader?.compared.get(server.name) : 0;
      row.strip.draw(server, columns, {
        compared: compared > progress?.match ? compared : null,
        match: server.up ? progress?.match : 0,
        next: progress?.next ?? null,
        chosen: selected?.kind === 'entry' ? selected : null,
        snapshot: server.snapshot,
        conflict,
      });
    });
  }

  #layout(logs, rack, pinned, wholeLogs) {
    const scale = Math.max(rack.pitch / (rowHeight + 4), 1);
    const indent = rack.room >= minRoomForRoles ? roleWidth : 0;
    const room = rack.room / scale - indent;
    const used = this.#columns(logs, room, pinned);
    const last = Math.max(0, ...logs.map((log) => log.length));
    const smaller = Math.min(scale, rack.room / (last * minPitch));
    if (!wholeLogs || used.length >= last || smaller < minScale) {
      return { scale, indent, room, used };
    }
    const whole = rack.room / smaller;
    return { scale: smaller, indent: 0, room: whole, used: narrowColumns(last, whole) };
  }

  // Logs are immutable, and most frames change none of them.
  #columns(logs, room, pinned) {
    const inputs = [room, pinned, logs.length, ...logs];
    if (inputs.some((input, i) => input !== this.inputs?.[i])) {
      this.inputs = inputs;
      this.columns = gridColumns(logs, room, pinned);
    }
    return this.columns;
  }

  #drawIndexes(columns) {
    const labels = columns.flatMap(({ index, x, width }, i) => [
      ...(i > 0 && columns[i - 1].index + 1 < index ? [{ text: '…', x: x - 8 }] : []),
      { text: i === 0 && width >= minWidthForWord ? `index ${index}` : `${index}`,
        x: x + width / 2 },
    ]);
    this.indexes.show(labels, ({ text }) => text, (label, { text, x }) => {
      say(set(label, { x }), text);
    });
  }
}

function makeRow({ name }) {
  const label = make('g', {},
    make('circle', { class: 'row-badge', cx: -26, r: 10.5 }),
    make('text', { class: 'row-name', x: -26, y: 4 }, name),
    make('text', { class: 'row-role', x: -10, y: 4 }));
  const cells = make('g', { class: 'strip' });
  const empty = make('text', { class: 'row-empty', y: 14.5 });
  const row = make('g', {}, label, cells, empty);
  return Object.assign(row, { label, empty, strip: new Strip(cells) });
}
