/**
 * The signs of the drawings, and what each means: the key to them on the sheet.
 */

import { h } from '../drawing/html.js';

// The inside of a small drawing, and what it means.
const box = '<rect x="-17" y="-9" width="34" height="18" stroke="var(--t1)"';
const word = '<text y="4" text-anchor="middle" font-size="11"';
const disc = '<circle r="14" stroke="var(--t1)"';
const signsAndWords = [
  [`${disc} fill="var(--bg)" stroke-width="2.5"/>`, 'a follower; each term has its own color'],
  [
    `${disc} fill="var(--bg)" stroke-width="3" stroke-dasharray="6 4"/>`,
    'a candidate; the dots around it are votes',
  ],
  [`${disc} fill="var(--t1)"/>`, 'a leader'],
  ['<circle r="18" fill="var(--t1)" opacity=".2"/>', 'a glow: the server of the latest event'],
  [
    '<path d="M0 -14A14 14 0 1 1 -14 0" fill="none" stroke="var(--t1)" stroke-width="3"/>',
    'the time left until the election timeout; gray if the trace does not record it',
  ],
  [
    '<circle r="9" fill="var(--t1)"/>',
    'a vote request; a square carries entries; a small gray dot is a heartbeat',
  ],
  [
    '<circle r="9" fill="var(--bg)" stroke="var(--t1)" stroke-width="2"/>' +
      '<path d="M-4 0L-1 3L4 -3" fill="none" stroke="var(--t1)" stroke-width="2"/>',
    'a response: checked for success, crossed for a rejection, small for a heartbeat',
  ],
  [
    `${box} fill="var(--t1)"/>${word} fill="var(--on)">1:x</text>`,
    'a committed entry with term 1 and command x; 1:no-op or 1:- has no command',
  ],
  [
    `${box} fill="var(--bg)"/>${word} fill="var(--t1)">1:x</text>`,
    'an uncommitted entry; dashed until it is saved to disk',
  ],
  [
    `${box.replace('y="-9"', 'y="-11"')} fill="var(--bg)"/>` +
      '<rect x="-17" y="10" width="34" height="2.5" fill="var(--soft)"/>',
    "under a follower's log: the entries known to match the leader's (match index)",
  ],
  [
    '<rect x="-18" y="-10" width="36" height="20" rx="4" fill="var(--faint)" stroke="var(--ink)"/>',
    "around the start of a row of entries: the part that the server's snapshot covers",
  ],
  [
    '<path d="M-5 -4L5 -4L0 4Z" fill="var(--soft)"/>',
    "above a follower's log: the next entry that the leader will send (next index)",
  ],
  [
    '<path d="M-20 0h10M10 0h10M-5 -5l10 10m0 -10l-10 10" stroke="var(--bad)" stroke-width="2"/>',
    'a cut link; if only one direction is cut, the red line starts at the blocked sender',
  ],
  [
    '<path d="M0 -17V17" stroke="var(--bad)" stroke-width="3" stroke-dasharray="7 4"/>',
    'a network partition, which no message crosses',
  ],
  [
    '<circle r="8" fill="var(--bad)" transform="translate(2 5)" opacity=".8"/>' +
      '<path d="M-14 -12Q0 -12 2 -4" fill="none" stroke="var(--bad)" stroke-dasharray="2 3"/>',
    'a dropped message',
  ],
];

/** The signs with their meanings, as a list. */
export function signs() {
  const list = h('dl', { class: 'signs' });
  list.innerHTML = signsAndWords
    .map(
      ([shape, words]) => `<dt><svg viewBox="-20 -20 40 40">${shape}</svg></dt><dd>${words}</dd>`,
    )
    .join('');
  return list;
}
