/** Syntax highlighting for one line of C++. */

import { h } from '../drawing/html.js';

const keywords = new Set(
  (
    'auto bool break case const constexpr continue else enum explicit false for if inline ' +
    'namespace nullptr return sizeof static struct template true typename using void while'
  ).split(' '),
);
const tokens = /\/\/.*|"(?:[^"\\]|\\.)*"|\w+|[^\w"/]+|./g;

/**
 * @param {string} token
 * @returns {string | null}
 */
function classOf(token) {
  if (token.startsWith('//')) return 'comment';
  if (token.startsWith('"')) return 'quote';
  if (keywords.has(token)) return 'keyword';
  return /^[A-Z]/.test(token) ? 'type' : null;
}

/** @type {(code: string) => (HTMLElement | string)[]} */
export const highlighted = (code) =>
  [...code.matchAll(tokens)].map(([token]) =>
    classOf(token) ? h('span', { class: classOf(token) }, token) : token);
