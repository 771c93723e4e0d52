/**
 * What each key does, said once: it is how keys are handled, and what the sheet tells.
 */

import { h, byId } from '../drawing/html.js';
import { LetterKeys } from '../drawing/letter_keys.js';
import { signs } from './signs.js';

const letterKeys = new LetterKeys();

/** `actions` has a function for each name. */
const keys = [
  ['Play or pause', ['Space', 'k'], 'play'],
  ['Previous or next event', ['←'], 'back'],
  ['', ['→'], 'on'],
  ['Previous or next caption', ['Shift ←', 'p'], 'captionBack'],
  ['', ['Shift →', 'n'], 'captionOn'],
  ['Go to the start or the end', ['Home'], 'first'],
  ['', ['End'], 'last'],
  ['Play slower or faster', ['['], 'slower'],
  ['', [']'], 'faster'],
  ['Go to an event or a time', ['g'], 'jump'],
  ['Show or hide the timeline', ['o'], 'overview'],
  ['Go to the failure', ['v'], 'failure'],
  ['Zoom the diagram in or out, or reset it', ['+'], 'zoomIn'],
  ['', ['-'], 'zoomOut'],
  ['', ['0'], 'zoomUsual'],
  ['Search the events', ['/'], 'search'],
  ['Go to the next search result', ['Enter'], null],
  ['Filter the events', ['f'], 'filters'],
  ['Inspect server 1 to 9', ['1 … 9'], null],
  ['Inspect the current event', ['i'], 'inspect'],
  ['Clear the selection', ['Esc'], 'escape'],
  ['Switch between light and dark', ['t'], 'theme'],
  ['Show or hide this help', ['?'], 'help'],
];

const codeKeys = [
  ["Go to the difference from the book's program", ['d'], 'difference'],
  ['Previous or next step that ran the selected line', [','], 'lineBack'],
  ['', ['.'], 'lineOn'],
];

const names = { ' ': 'Space', ArrowLeft: '←', ArrowRight: '→', '=': '+', '−': '-', Escape: 'Esc' };

/** Handles the keys of the page. */
export function listenToKeys(actions) {
  const byKey = new Map(
    [...keys, ...codeKeys].flatMap(([, all, action]) =>
      action ? all.map((key) => [key, action]) : []),
  );
  document.addEventListener('keydown', (event) => {
    if (event.ctrlKey || event.metaKey || event.altKey || letterKeys.ignores(event)) return;
    const name = names[event.key] ?? event.key;
    const key = event.shiftKey && event.key.startsWith('Arrow') ? `Shift ${name}` : name;
    if (key !== 'Esc' && isTyping(event.target, key)) return;
    if (byId('sheet').open && key !== '?') return;
    const digit = /^[1-9]$/.test(key);
    const action = byKey.get(key);
    if (!action && !digit) return;
    event.preventDefault();
    if (digit) actions.server(Number(key));
    else actions[action]();
  });
}

// Whether the key belongs to the element that has the focus.
function isTyping(target, key) {
  if (target.closest('input[type=search], input:not([type=range]), select, textarea')) return true;
  if (target.closest('input[type=range]')) return ['←', '→', 'Home', 'End'].includes(key);
  return key === 'Space' && !!target.closest('button, summary, [role=button], [role=option]');
}

/** The sheet: the keys, and the signs of the drawings. */
export function fillSheet(dialog, hasCode) {
  const rows = [];
  for (const [words, all] of hasCode ? [...keys, ...codeKeys] : keys) {
    const caps = all.flatMap((key) => [h('kbd', {}, key), ' ']);
    if (words) rows.push([words, caps]);
    else rows.at(-1)[1].push(...caps);
  }
  dialog.append(
    h('form', { method: 'dialog' }, h('button', { class: 'close', 'aria-label': 'Close' }, '×')),
    h('h2', {}, 'Keyboard shortcuts'),
    h(
      'dl',
      { class: 'keys' },
      rows.flatMap(([words, caps]) => [h('dt', {}, caps), h('dd', {}, words)]),
    ),
    letterKeys.root,
    h('h2', {}, 'Legend'),
    signs(),
  );
  dialog.addEventListener('click', (event) => {
    if (event.target === dialog) dialog.close();
  });
}
