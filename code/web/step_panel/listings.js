/**
 * Finds recorded lines in the listings of a page of the book. docs/_ext/listing.py gives each
 * listing its file, and each line its number.
 */

import { hasRun } from './recording.js';

/** @typedef {import('./recording.js').Call} Call */

/** @type {(line: import('./recording.js').Line) => Element[]} */
const elementsOf = ({ file, number }) =>
  [...document.querySelectorAll(`[data-file="${CSS.escape(file.path)}"] [data-line="${number}"]`)];

/**
 * The lines of this page's listings that ran in these calls.
 * @type {(calls: Call[]) => Element[]}
 */
export const listedLines = (calls) =>
  calls.flatMap(({ lines }) => lines.filter(hasRun).flatMap(elementsOf));

/**
 * Highlights these lines, and no others.
 * @param {Element[]} lines
 */
export function light(lines) {
  for (const line of document.querySelectorAll('.is-acting'))
    if (!lines.includes(line)) line.classList.remove('is-acting');
  for (const line of lines) line.classList.add('is-acting');
}

/**
 * The first listing of this page that shows the function.
 * @param {Call} call
 * @returns {{ href: string, label: string } | null}
 */
export function listingOf({ lines }) {
  const listing = elementsOf(lines[0])[0]?.closest('.listing[id]');
  const label = listing?.querySelector('.item-number')?.textContent ?? 'Listing';
  return listing ? { href: `#${listing.id}`, label } : null;
}
