/**
 * The part in which two texts differ, between their common prefix and their common suffix.
 * @param {string} before
 * @param {string} after
 * @returns {{ removed: string, start: number, end: number }} `removed` is that part of `before`,
 *   and the offsets are those of its replacement in `after`
 */
export function difference(before, after) {
  const shorter = Math.min(before.length, after.length);
  let [prefix, suffix] = [0, 0];
  while (prefix < shorter && before[prefix] === after[prefix]) ++prefix;
  while (prefix + suffix < shorter && before.at(-1 - suffix) === after.at(-1 - suffix)) ++suffix;
  const removed = before.slice(prefix, before.length - suffix);
  return { removed, start: prefix, end: after.length - suffix };
}
