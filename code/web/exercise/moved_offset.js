import { difference } from './text_difference.js';

/**
 * Where a cursor belongs after another tab has changed the text around it.
 * @param {string} before @param {string} after @param {number} offset in `before`
 * @returns {number} the offset in `after`
 */
export function movedOffset(before, after, offset) {
  const { removed, start, end } = difference(before, after);
  if (offset <= start) return offset;
  if (offset >= start + removed.length) return offset + after.length - before.length;
  return Math.min(offset, end);
}
