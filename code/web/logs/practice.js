/**
 * The questions about a practice drawing, and the marking of the reader's answers.
 */

import { h } from '../drawing/html.js';

/** @typedef {import('./checker.js').Answer} Answer */

/** @param {string[]} names */
const listed = (names) =>
  names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;

/** @param {number} count */
const firstEntries = (count) =>
  ['none', 'the first entry'][count] ?? `the first ${count} entries`;

/**
 * @param {FormData} given
 * @param {Answer} answer
 * @returns {HTMLElement}
 */
function marking(given, { possible, can_win: winners, safe }) {
  const line = (topic, yours, correct) =>
    h('li', { class: yours === correct ? 'is-right' : 'is-wrong' },
      h('strong', {}, yours === correct ? 'Right. ' : 'Not quite. '),
      `${topic}: ${correct}.`, yours === correct ? '' : ` You said ${yours}.`);
  const lines = [line('Can they happen', given.get('possible'), possible ? 'yes' : 'no')];
  if (possible && given.get('possible') === 'yes') {
    const chosen = given.getAll('winner').map(String);
    lines.push(line('Who can win', listed(chosen) || 'no server', listed(winners)),
      line('Safe', firstEntries(Number(given.get('safe'))), firstEntries(safe)));
  }
  return h('ul', { class: 'marking', tabindex: -1, 'aria-label': 'Your answers' }, lines);
}

/**
 * @param {Answer} answer
 * @param {(marks: HTMLElement) => void} onAnswered
 * @returns {HTMLElement}
 */
export function questionForm(answer, onAnswered) {
  const choice = (type, name, value, label) =>
    h('label', {}, h('input', { type, name, value, required: type === 'radio' && '' }), label);
  const question = (text, choices) => h('fieldset', {}, h('legend', {}, text), choices);
  const longest = Math.max(...answer.logs.map((log) => log.length));
  const counts = Array.from({ length: longest + 1 }, (_, count) =>
    h('option', { value: count }, firstEntries(count)));
  // These appear after a "yes", whatever the truth is.
  const further = h('div', { hidden: '' },
    question('Which servers can win the next election, with these logs?',
      answer.servers.map((server) => choice('checkbox', 'winner', server, server))),
    h('label', { class: 'safe-question' }, 'Which entries will every future leader have? ',
      h('select', { name: 'safe' }, counts)));
  const change = () => (further.hidden = new FormData(form).get('possible') !== 'yes');
  const submit = (event) => {
    event.preventDefault();
    onAnswered(marking(new FormData(form), answer));
  };
  const form = h('form', { class: 'questions', change, submit },
    question(`Can Raft produce these logs, if no server has gone beyond term ${answer.last_term}?`,
      [choice('radio', 'possible', 'yes', 'Yes'), choice('radio', 'possible', 'no', 'No')]),
    further,
    h('button', { class: 'primary' }, 'Check my answer'));
  return form;
}
