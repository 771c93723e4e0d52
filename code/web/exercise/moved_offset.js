/**
 * Where a cursor belongs after another tab has changed the text around it.
 * @param {string} before @param {string} after @param {number} offset in `before`
 * @returns {number} the offset in `after`
 */
export function movedOffset(before, after, offset) {
  const shorter = Math.min(before.length, after.length);
  let prefix = 0;
  while (prefix < shorter && before[prefix] === after[prefix]) prefix++;
  if (offset <= prefix) return offset;
  let suffix = 0;
  while (prefix + suffix < shorter && before.at(-1 - suffix) === after.at(-1 - suffix)) suffix++;
  if (offset >= before.length - suffix) return offset + after.length - before.length;
  return Math.min(offset, after.length - suffix);
}
