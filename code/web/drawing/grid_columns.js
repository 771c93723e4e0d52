/**
 * Chooses the log indexes that the grid (log_grid.js) shows, and the width of each column.
 *
 * If the logs do not fit, older entries show only their terms. The oldest are left out only if even
 * their terms do not fit. The first index at which two logs conflict is always shown.
 */

import { textWidth } from './measure.js';
import { cellText } from './words.js';

/** @typedef {import('./log.js').Log} Log */
/** @typedef {{ index: number, x: number, width: number, text: (entry: any) => string }} Column */

const gap = 3;
const skipWidth = 14; // for the ellipsis between two columns that are not adjacent
const maxWidth = 130;
const emptyWidth = 50;
const termsShare = 0.2; // of the room, kept for columns that show only terms

const fullText = (entry) => (entry.kind === 'no_op' ? `${entry.term}:no-op` : cellText(entry));
const termText = (entry) => (entry.term === 0 ? '…' : String(entry.term));

/**
 * @param {Log[]} logs
 * @param {number} room the width available
 * @param {number} [pinned] an index to show instead of the first conflict
 * @returns {Column[]} in index order
 */
export function gridColumns(logs, room, pinned) {
  const last = Math.max(0, ...logs.map((log) => log.length));
  const conflict = pinned ?? firstConflict(logs, last);
  const whole = wholeLogs(logs, room, last, conflict);
  if (whole) return placed(whole);
  const columns = new Map();
  let left = room;
  const add = (index, text, reserved) => {
    if (columns.has(index)) return true;
    const width = Math.min(widthOf(logs, index, text), room - gap);
    if (columns.size > 0 && width + gap + reserved > left) return false;
    columns.set(index, { index, width, text, x: 0 });
    left -= width + gap;
    return true;
  };
  const forSkip = (index) => (conflict && index > conflict + 1 ? skipWidth : 0);
  const forTerms = (index) =>
    Math.min((index - 1) * (widthOf(logs, index, termText) + gap), room * termsShare);

  if (conflict) add(conflict, fullText, 0);
  let index = last;
  while (index > 0 && add(index, fullText, forSkip(index) + forTerms(index))) --index;
  while (index > 0 && add(index, termText, forSkip(index))) --index;
  return placed([...columns.values()].sort((a, b) => a.index - b.index));
}

/** The narrowest column that has room for a term or an index of two digits, with its gap. */
export const minPitch = 16;

/**
 * A narrow column for every index, which shows only terms.
 * @param {number} last the highest index
 * @param {number} room
 * @returns {Column[]}
 */
export function narrowColumns(last, room) {
  const pitch = room / last;
  return Array.from({ length: last }, (_, i) =>
    ({ index: i + 1, x: i * pitch, width: pitch - 1, text: termText }));
}

/**
 * Fills the rest of the room with empty columns, to show where the next entries will go.
 * @param {Column[]} columns
 * @param {number} room
 * @returns {Column[]}
 */
export function withEmptyColumns(columns, room) {
  const { index = 0, x = 0, width = -gap } = columns.at(-1) ?? {};
  const length = Math.floor((room - x - width) / (emptyWidth + gap));
  if (length <= 0) return columns;
  const empty = (_, i) => ({ index: index + i + 1, x: 0, width: emptyWidth, text: fullText });
  return placed([...columns, ...Array.from({ length }, empty)]);
}

/**
 * A column for every index, with as many commands as fit: the conflict's, then the latest.
 * @type {(logs: Log[], room: number, last: number, conflict: number) => Column[] | null}
 */
function wholeLogs(logs, room, last, conflict) {
  const column = (index, text) => ({ index, text, width: widthOf(logs, index, text), x: 0 });
  const columns = [];
  let left = room + gap;
  for (let index = last; index > 0 && left >= 0; --index) {
    columns.push(column(index, termText));
    left -= columns.at(-1).width + gap;
  }
  const widen = (i) => {
    const full = column(columns[i].index, fullText);
    if (full.width - columns[i].width > left) return false;
    left -= full.width - columns[i].width;
    columns[i] = full;
    return true;
  };
  if (left < 0 || columns.length === 0) return null;
  // Terms alone are enough only if they are what differs.
  const termsDiffer = new Set(entriesAt(logs, conflict).map(({ term }) => term)).size > 1;
  if (!widen(conflict && conflict <= last ? last - conflict : 0) && !termsDiffer) return null;
  columns.every((_, i) => widen(i));
  return columns.reverse();
}

function placed(columns) {
  columns.forEach((column, i) => {
    const before = columns[i - 1];
    if (!before) return;
    column.x = before.x + before.width + gap + (before.index + 1 < column.index ? skipWidth : 0);
  });
  return columns;
}

const entriesAt = (logs, index) => logs.map((log) => log.at(index)).filter(Boolean);

function widthOf(logs, index, text) {
  const labels = [String(index), ...entriesAt(logs, index).map(text)];
  const longest = Math.max(...labels.map((label) => textWidth(label, 11)));
  return Math.min(Math.ceil(longest) + 8, maxWidth);
}

/** The lowest index at which two logs have different entries, or 0. */
function firstConflict(logs, last) {
  for (let index = Math.min(...logs.map((log) => log.start)) + 1; index <= last; ++index) {
    const [first, ...others] = entriesAt(logs, index);
    if (others.some(({ term, command }) => term !== first.term || command !== first.command)) {
      return index;
    }
  }
  return 0;
}
