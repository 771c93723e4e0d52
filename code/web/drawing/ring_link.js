/**
 * One link of the ring. A cut link is broken in the middle, with a cross in the gap. If it is cut
 * in one direction only, the link stays, and a stub leads from the blocked sender to the cross.
 */

import { make, set } from './svg.js';

/** @typedef {{ x: number, y: number }} Point */

const gap = 13; // pixels from the cross to the end of a stub
const aside = 7; // the side of the link on which a sender's messages travel (ring_message.js)

/** @returns {Element} an empty link, for drawLink */
export const makeLink = () => make('g', {}, make('line', { class: 'link' }),
  make('path', { class: 'stubs' }), make('path', { class: 'cross' }));

/**
 * @param {Element} group
 * @param {object} link
 * @param {Point} link.a
 * @param {Point} link.b
 * @param {boolean} link.there whether messages from a reach b
 * @param {boolean} link.back whether messages from b reach a
 * @param {boolean} link.isParted whether a partition's wall already shows that the link is cut
 */
export function drawLink(group, { a, b, there, back, isParted }) {
  const [line, stubs, cross] = group.children;
  const works = there || back;
  set(group, { class: there && back ? null : works ? 'half' : isParted ? 'parted' : 'cut' });
  set(line, { x1: a.x, y1: a.y, x2: b.x, y2: b.y, visibility: works ? null : 'hidden' });
  if (there && back) {
    for (const path of [stubs, cross]) set(path, { d: null });
    return;
  }
  const [from, to] = there ? [b, a] : [a, b];
  const length = Math.max(Math.hypot(to.x - from.x, to.y - from.y), 1);
  const [ux, uy] = [(to.x - from.x) / length, (to.y - from.y) / length];
  const side = works ? aside : 0;
  /** @type {(along: number) => string} */
  const at = (along) => [from.x + ux * along - uy * side, from.y + uy * along + ux * side]
    .map((value) => value.toFixed(1)).join(' ');
  const far = works ? '' : `M${at(length / 2 + gap)}L${at(length)}`;
  set(stubs, { d: `M${at(0)}L${at(length / 2 - gap)}${far}` });
  set(cross, { d: `M${at(length / 2)}m-5 -5l10 10m0 -10l-10 10` });
}
