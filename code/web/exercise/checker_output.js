/** The checker writes for a terminal, and names files that a reader in the browser doesn't have. */

import { h } from '../drawing/html.js';

const referenceFile = 'docs/scenario-language.md';
// The page of an exercise is exercises/CHAPTER/NAME/exercise.html.
const referencePage = '../../../docs/scenario-language.html';

/** @param {string} text @returns {string} */
export const withoutFileNames = (text) => text
  .replace(/^[\w-]+\.raft:(\d+):(\d+): /gm, 'Line $1, column $2: ')
  .replace(/^[\w-]+\.raft:(\d+): /gm, 'Line $1: ')
  .replace(/^Run: [\w-]+\.raft\.\s/gm, '')
  .replace(/\n *See "\/\/ rule: [\w-]+" in\s+code\/\S+/g, '')
  .replace(/^[\w/.-]+\.(?:h|cpp):\d+, in /gm, 'In '); // above the lines of a bug

/** @param {string} text @returns {(string | HTMLElement)[]} */
export function checkerOutput(text) {
  const link = () => h('a', { href: referencePage }, 'The scenario reference');
  return withoutFileNames(text).split(referenceFile)
    .flatMap((part, i) => (i === 0 ? [part] : [link(), part]));
}
