/** Elements and names that several panes use. */

import { h } from '../../../code/web/drawing/html.js';

/** @typedef {import('./types.js').Task} Task */

export const signs = { passed: '✓', failed: '✗', undecided: '?', skipped: '–', 'not run': '' };

/** @param {string} label @param {() => void} click @param {object} [properties] */
export const button = (label, click, properties) =>
  h('button', { type: 'button', click, ...properties }, label);

/** A box that the keyboard can scroll.
 * @param {string} tag @param {string} name @param {string} label @param {any[]} children */
export const scrollBox = (tag, name, label, ...children) =>
  h(tag, { class: name, tabindex: 0, role: 'group', 'aria-label': label }, ...children);

/** @param {string} text with `code` in backticks */
export const withCode = (text) =>
  text.split('`').map((part, i) => (i % 2 ? h('code', {}, part) : part));

/** @param {Task} task */
export const nameOf = ({ level, step, scenario }) => (scenario ? `Step ${step}` : `Level ${level}`);

/** @param {Task} task */
export const titleOf = ({ title, stepTitle }) => stepTitle ?? title;
