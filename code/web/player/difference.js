/** The steps in which the book's program, given the same state, differs from the reader's. */

import { h } from '../drawing/html.js';
import { milliseconds } from '../drawing/words.js';
import { valuesRow } from '../step_panel/values_view.js';

/**
 * @typedef {import('../step_panel/recording.js').Step} Step
 * @typedef {import('./navigation.js').Choice} Choice
 *
 * @typedef {object} DifferenceData as in cli/files/diagnosis.h
 * @property {number} step its position in the trace
 * @property {number} event one of the step's events, or else the last event before it
 * @property {string} text
 * @property {string[]} yours
 * @property {string[]} books
 * @property {string} note
 * @property {{ path: string, line: number, reason: string }[]} lines the best first
 * @property {DifferenceData[]} [others]
 *
 * @typedef {Omit<DifferenceData, 'step'> & { step: Step, number: number }} Difference
 */

/**
 * The moment after a step. A slow disk delays some of its events, which this does not wait for.
 * @type {(step: Step) => number}
 */
export const endOf = ({ events }) => events.findLast((n, i) => n === events[0] + i);

/**
 * @param {DifferenceData | null | undefined} best
 * @param {import('../step_panel/recording.js').Recording} recording
 * @returns {Difference[]} numbered from 1
 */
export function differencesOf(best, { silent, byEvent }) {
  return (best ? [best, ...(best.others ?? [])] : [])
    .map((each) => ({ ...each, step: silent.get(each.step) ?? byEvent.get(each.event) }))
    .filter(({ step }) => step)
    .map((each, i) => ({ ...each, number: i + 1 }));
}

/**
 * A silent step has no event to select, so its server is selected instead.
 * @param {Difference} difference
 * @param {string} [source] a variable whose lines to mark, instead of the difference's
 * @returns {[n: number, choice: Choice]} the moment and the selection that show it
 */
export function placeOf({ step, event, number }, source) {
  const n = endOf(step);
  const selected = n ? { kind: 'event', n } : { kind: 'server', name: step.server };
  return [n ?? event, { ...selected, difference: number, source }];
}

/**
 * @param {Difference} difference
 * @param {Difference[]} all
 * @param {(n: number, choice: Choice) => void} jump
 * @returns {HTMLElement}
 */
export function differenceNote(difference, all, jump) {
  const { text, yours, books, note } = difference;
  return h(
    'div',
    { class: 'step-difference' },
    h('strong', {}, text.replace(/^At .*\. (?=Given )/, '')), // the heading has the first sentence
    valuesRow('yours', yours.map((row) => h('span', {}, row))),
    valuesRow("the book's", books.map((row) => h('span', {}, row))),
    note ? h('p', {}, note) : null,
    all.filter((other) => other !== difference).map((other) => linkTo(other, jump)),
  );
}

/**
 * @param {Difference} difference
 * @param {(n: number, choice: Choice) => void} jump
 * @returns {HTMLElement}
 */
function linkTo(difference, jump) {
  const { step: { time, heading }, yours, number } = difference;
  /** @type {(event: Event) => void} */
  const click = (event) => {
    event.preventDefault();
    jump(...placeOf(difference));
  };
  const text = `${milliseconds(time)} ms, ${heading}: ${yours.join(', ')}`;
  return h('p', { class: 'other-difference', title: text },
    number === 1 ? 'Main difference: ' : 'Also differs: ', h('a', { href: '#', click }, text));
}

/**
 * @param {Difference} difference
 * @returns {import('../step_panel/code_view.js').Mark[]}
 */
export function differenceMarks({ lines, step }) {
  const recorded = step.calls.flatMap((call) => call.lines);
  return lines.flatMap(({ path, line: wanted, reason }, i) => {
    const line = recorded.find(({ file, number }) => file.path === path && number === wanted);
    // A reason can refer to the previous one, and the code is in another order.
    const remark = lines.length > 1 ? `${i + 1}. ${reason}` : reason;
    return line ? [{ line, kind: 'different', remark }] : [];
  });
}
