/**
 * Runs the scenario again with another setting, and tells the reader what does not carry over.
 */

import { chosenSettings, settingIn, withBeginning } from './beginning.js';
import { notRunText } from './rejection.js';

/** @typedef {any} Playground as in playground.js, with the parts that wiring.js adds */
/** @typedef {{ name: string, rules: string[], library: boolean, snapshots: boolean }} NodeType */

const list = new Intl.ListFormat('en-GB');
/** @type {(name: string, rules: string[]) => string} */
const nodeLine = (name, rules) => ['node ' + name, ...rules].join(' without ');

/**
 * @param {Playground} playground
 * @param {NodeType} node
 */
export function changeNode(playground, node) {
  const { about: { without }, text } = playground.rehearsal;
  const kept = without.filter((rule) => node.rules.includes(rule));
  const notes = without.filter((rule) => !kept.includes(rule)).map((rule) =>
    `The rule ${rule} cannot be disabled in ${node.name}, so that setting does not carry over.`);
  changeSetting(playground, nodeLine(node.name, kept), [...notes, ...ignoredLines(text, node)]);
}

/** @type {(text: string, node: NodeType) => string[]} */
function ignoredLines(text, { name, library, snapshots }) {
  const [limits, compaction] = ['limits', 'snapshots'].map((verb) => settingIn(text, verb));
  const hasLibraryOptions = /keep|pieces|bytes/.test(compaction);
  return [
    limits && !library && `${name} ignores “${limits}”, which is for the library's nodes.`,
    compaction && !snapshots && `${name} takes no snapshots, so it ignores “${compaction}”.`,
    hasLibraryOptions && snapshots && !library &&
      `Of “${compaction}”, ${name} uses only the count after “every”.`,
  ].filter(Boolean);
}

/**
 * A bug belongs to one node with all of its rules, so a `node` line removes it.
 * @param {Playground} playground
 * @param {string} line such as "servers 5"
 * @param {string[]} [notes] what else does not carry over
 */
export function changeSetting(playground, line, notes = []) {
  const { text, bug, about } = playground.rehearsal;
  const keepsBug = !line.startsWith('node ');
  const isIntended = line === nodeLine(about.node, []); // "no rule" in the Disable menu
  const bugNote = `The bug ${bug} does not carry over: it needs ${about.node} with every rule.`;
  const all = bug && !keepsBug && !isIntended ? [bugNote, ...notes] : notes;
  runAgain(playground, withBeginning(text, line), line, keepsBug ? bug : null, all);
}

/**
 * @param {Playground} playground
 * @param {string} bug
 */
export function enableBug(playground, bug) {
  const { text, about: { node, without } } = playground.rehearsal;
  if (without.length === 0) return runAgain(playground, text, `with ${bug}`, bug, []);
  const note = `A bug runs with every rule, so this enables ${list.format(without)} again.`;
  runAgain(playground, withBeginning(text, nodeLine(node, [])), `with ${bug}`, bug, [note]);
}

/**
 * @param {Playground} playground
 * @param {string} text
 * @param {string} label
 * @param {string | null} bug
 * @param {string[]} notes
 */
function runAgain(playground, text, label, bug, notes) {
  const { rehearsal, settings } = playground;
  if (rehearsal.isUnreadable) {
    playground.draw(); // the field shows its old value again
    return settings.warn(`The setting is unchanged. ${notRunText(rehearsal)}`);
  }
  const { branch, stuck: wasStuck } = rehearsal;
  if (!rehearsal.retell(text, label, bug)) {
    const [{ line, message }] = rehearsal.mistakes;
    return settings.warn(`The scenario cannot run with “${label}”. Line ${line}: ${message}.`);
  }
  const { dropped, stuck, beats, branches } = rehearsal;
  settings.warn([
    ...notes,
    dropped && `The run takes another course, so “${dropped.line}” and your later actions do ` +
      `not carry over (${dropped.reason}). Branch ${branches.indexOf(branch) + 1} in the ` +
      'Scenario pane still has them.',
    stuck && !wasStuck &&
      `The scenario was written for other settings, and now stops at line ${beats.at(-1).line}.`,
  ].filter(Boolean).join(' '));
}

/**
 * @param {Playground} playground
 * @param {string} text the scenario that is about to replace the current one
 * @param {string | null} bug
 * @returns {string} which of the reader's own settings it replaces; empty if none
 */
export function replacedSettings({ rehearsal, opened }, text, bug) {
  const kept = new Set(text.split('\n'));
  const lost = chosenSettings(opened.text, rehearsal.branch.text)
    .filter((line) => !kept.has(line))
    .map((line) => `“${line}”`);
  if (![null, opened.bug, bug].includes(rehearsal.bug)) lost.push(`the bug ${rehearsal.bug}`);
  return lost.length === 0 ? '' : `This scenario has its own settings, so ${list.format(lost)} ` +
    `${lost.length === 1 ? 'does' : 'do'} not carry over.`;
}

/**
 * @param {any} rehearsal as in rehearsal.js
 * @param {string} before its text before an edit
 * @returns {string} a warning if the edit has changed a line that the bug overrides
 */
export function overriddenNode({ text, bug, about, isUnreadable }, before) {
  const line = settingIn(text, 'node');
  const isIgnored = ![settingIn(before, 'node'), nodeLine(about.node, []), ''].includes(line);
  return bug && isIgnored && !isUnreadable
    ? `“${line}” has no effect, because the bug ${bug} runs on ${about.node} with every rule.`
    : '';
}
