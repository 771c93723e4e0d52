/**
 * Links from the stand-alone playground to the book.
 */

import { h } from '../drawing/html.js';

/**
 * @param {string} page relative to the book's root
 * @param {string} text
 * @returns {HTMLElement | null} null if this copy of the playground is not next to a book
 */
export function bookLink(page, text) {
  const { pathname, protocol } = location;
  if (pathname.includes('/_static/playground/')) return h('a', { href: `../../${page}` }, text);
  if (protocol !== 'file:' || !pathname.endsWith('/playground/playground.html')) return null;
  return h('a', { href: `../book/html/${page}`, title: './learn book builds this page' }, text);
}
