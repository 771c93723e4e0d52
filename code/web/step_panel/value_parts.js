/** Splits recorded values, which are text (plain_host/step_values.cpp), to show what changed. */

/** @typedef {{ first: number, last: number, term: number }} Run entries with the same term */

/**
 * @param {string} value
 * @returns {Map<string, string>} the items of a map such as {S2: 4, S3: 2}; otherwise empty
 */
export function itemsOf(value) {
  if (!/^\{S\d+: \d+(, S\d+: \d+)*\}$/.test(value)) return new Map();
  return new Map([...value.matchAll(/(S\d+): (\d+)/g)].map(([, key, item]) => [key, item]));
}

/** @type {(log: string) => Run[]} */
const runsOf = (log) => [...log.matchAll(/index (\d+)(?:-(\d+))?: term (\d+)/g)]
  .map(([, first, last = first, term]) =>
    ({ first: Number(first), last: Number(last), term: Number(term) }));

/** @type {(first: number, last: number) => string} */
const rangeText = (first, last) => (first === last ? `index ${first}` : `index ${first}-${last}`);

/**
 * Describes a log's change without repeating the entries that it keeps.
 * @param {string} before such as "index 1-2: term 1, index 3: term 4"; a long log starts with "..."
 * @param {string} after
 * @returns {string | null} null unless the logs agree up to some entry
 */
export function logChange(before, after) {
  const [old, now] = [before, after].map(runsOf);
  if (old.length === 0 || now.length === 0) return null;
  /** @type {(runs: Run[], index: number) => number | undefined} */
  const termAt = (runs, index) => runs.find(({ last }) => index <= last)?.term;
  const start = Math.max(old[0].first, now[0].first);
  let next = start;
  while (next <= old.at(-1).last && termAt(old, next) === termAt(now, next)) ++next;
  if (next === start || now[0].first < old[0].first) return null;
  const added = now.filter(({ last }) => last >= next)
    .map(({ first, last, term }) => `${rangeText(Math.max(first, next), last)}: term ${term}`);
  const isCompacted =
    !after.startsWith('...') && (start > old[0].first || before.startsWith('...'));
  return [
    isCompacted && `discards up to index ${start - 1}`,
    next <= old.at(-1).last && `deletes ${rangeText(next, old.at(-1).last)}`,
    added.length > 0 && `appends ${added.join(', ')}`,
  ].filter(Boolean).join(', ') || null;
}
