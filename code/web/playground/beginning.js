/**
 * The beginning of a scenario, changed from outside: the choices above the stage write into the
 * text what they choose, so that the text always tells the whole run.
 */

import { networks } from './actions.js';

const verbs = ['title', 'servers', 'node', 'seed', 'invariants', 'liveness', 'timing', 'batch',
  'limits', 'snapshots', 'network', 'disk', 'set'];

/** The text with `line` ("servers 5") in the place of the line of its beginning with that verb. */
export function withBeginning(text, line) {
  const verb = verbOf(line);
  const lines = text.split('\n');
  const end = lengthOfBeginning(lines);
  const at = lines.findIndex((one, i) => i < end && verbOf(one) === verb);
  const spliced = (from, to) => [...lines.slice(0, from), line, ...lines.slice(to)].join('\n');
  if (at >= 0) return spliced(at, at + 1);
  // Behind what the beginning says already, before blank lines and comments of the first action.
  const last = lines.findLastIndex((one, i) => i < end && verbs.includes(verbOf(one)));
  return spliced(last + 1, last + 1);
}

/**
 * The scenario `text`, with the settings that the user has chosen in `current`.
 * @type {(text: string, current: string) => string}
 */
export const withSettingsOf = (text, current) =>
  chosenSettings(text, current).reduce((result, line) => withBeginning(result, line), text);

/**
 * The lines of `current` with settings that the scenario `text` does not have.
 * @type {(text: string, current: string) => string[]}
 */
export function chosenSettings(text, current) {
  const own = new Set(text.split('\n'));
  const lines = current.split('\n');
  const end = lengthOfBeginning(lines);
  // The Network menu takes effect at once, so its line is among the actions.
  const isSetting = (line, i) => (i < end
    ? ['servers', 'node', 'seed', 'network'].includes(verbOf(line))
    : networks.some(([, network]) => network === line));
  return lines.filter((line, i) => isSetting(line, i) && !own.has(line));
}

/**
 * The setup statement with this verb, without its comment; empty if there is none.
 * @type {(text: string, verb: string) => string}
 */
export const settingIn = (text, verb) =>
  text.split('\n').find((line) => verbOf(line) === verb)?.replace(/#.*/, '').trim() ?? '';

/** @type {(lines: string[]) => number} */
function lengthOfBeginning(lines) {
  const first = lines.findIndex((line) => isAction(line));
  return first < 0 ? lines.length : first;
}

const verbOf = (line) => /^\s*([a-z]+)/.exec(line)?.[1] ?? '';
const isAction = (line) => {
  const verb = verbOf(line);
  return verb !== '' && !verbs.includes(verb);
};

/** "raft", or "raft without persist-vote". */
export const nodeText = (name, rule) => (rule ? `${name} without ${rule}` : name);
