/**
 * Describes links that are cut or restored together. A trace has one event for each direction of
 * each link, so isolating one of three servers is four events, which steps.js joins into one step.
 */

import { byNumber } from './trace.js';

/** @type {(event: { kind: string }) => boolean} */
export const isLinkChange = ({ kind }) => kind === 'link_cut' || kind === 'link_mended';

/**
 * @param {{ kind: string, from: string, to: string }[]} events link changes of one kind
 * @param {string[]} servers the servers that exist at that moment
 * @returns {string} for example "S1 is isolated" or "link S1–S3 is cut"
 */
export function linkChangeText(events, servers) {
  const isCut = events[0].kind === 'link_cut';
  const changed = new Set(events.map(({ from, to }) => `${from}>${to}`));
  /** @type {(a: string, b: string) => boolean} */
  const bothWays = (a, b) => changed.has(`${a}>${b}`) && changed.has(`${b}>${a}`);
  const whole = servers.length < 3 ? []
    : servers.filter((a) => servers.every((b) => a === b || bothWays(a, b)));
  const links = new Set(events
    .filter(({ from, to }) => !whole.includes(from) && !whole.includes(to))
    .map(({ from, to }) =>
      (bothWays(from, to) ? [from, to].sort(byNumber).join('–') : `${from}→${to}`)));

  const parts = [];
  if (whole.length > 0) parts.push(`${subject(whole)} ${isCut ? 'isolated' : 'reconnected'}`);
  if (links.size > 0) {
    const noun = links.size > 1 ? 'links' : 'link';
    parts.push(`${noun} ${subject([...links])} ${isCut ? 'cut' : 'restored'}`);
  }
  return parts.join('; ');
}

/** @type {(names: string[]) => string} "S1 is" or "S1, S2 and S3 are" */
const subject = (names) =>
  (names.length > 1 ? `${names.slice(0, -1).join(', ')} and ${names.at(-1)} are` : `${names} is`);
