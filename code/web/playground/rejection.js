/**
 * Explains why an action had no effect, or why the scenario does not run.
 */

const tryLater = 'Let time pass or deliver its messages, then try again.';

/** @type {Record<string, string>} by the reasons of `expect refused` */
const reasons = {
  'not leader': 'it is not the leader.',
  'change in progress': `an earlier membership change is still in progress. ${tryLater}`,
  'no commit in this term': `it has not committed an entry in its term yet. ${tryLater}`,
  'no voters': 'the cluster would have no voters.',
  'transfer in progress': `it is transferring its leadership. ${tryLater}`,
  'too much uncommitted': `it has too many uncommitted entries. ${tryLater}`,
  'no such voter': 'that server is not a voter.',
  'seat taken': 'another server has that ID.',
  'not supported': 'this node does not support it.',
};

/**
 * @param {string} line the statement that was just tried
 * @param {any} rehearsal as in rehearsal.js
 * @returns {string} empty if the statement succeeded
 */
export function rejectionOf(line, rehearsal) {
  const { mistakes, beats, model, about } = rehearsal;
  if (rehearsal.isUnreadable) return notRunText(rehearsal);
  const mistake = mistakes.find(({ said }) => said);
  // A rejected line is followed by its `expect refused`.
  const refusal = mistake ? mistake.message : beats.at(-1)?.kind === 'met' && beats.at(-2)?.refusal;
  const [, server, reason] = /^(S\d+) rejected the request: (.*)/.exec(refusal || '') ?? [];
  if (server) {
    const request = line.startsWith('propose ') ? 'the command' : `“${line}”`;
    return `${server} rejects ${request}, because ${reasons[reason] ?? `of this: ${reason}.`}`;
  }
  if (!mistake) return '';
  if (/^propose leader "book \w+ \w+"$/.test(line) && !model.at(rehearsal.n).violation) {
    return 'There is no leader to take the booking. Try again after an election.';
  }
  if (mistake.message === 'this node does not take snapshots') {
    return `The node ${about.node} takes no snapshots. ` +
      'Use plain-compaction, or compaction for the library.';
  }
  const hint = mistake.hint && ` (${withPageTitle(mistake.hint)})`;
  return `“${line}” failed: ${mistake.message}${hint}`;
}

/**
 * @param {any} rehearsal as in rehearsal.js, with a text that cannot be read
 * @returns {string}
 */
export function notRunText({ mistakes }) {
  const { line, message } = mistakes.find(({ said }) => !said);
  return `The scenario has not run. Line ${line}: ${message}.`;
}

/**
 * Why time cannot pass. It would replace lines that the reader has typed and needs to fix.
 * @param {any} rehearsal as in rehearsal.js
 * @returns {string} empty if it can
 */
export function obstacleOf(rehearsal) {
  const { isUnreadable, stuck, atEnd, branch, beats } = rehearsal;
  if (isUnreadable) return `${notRunText(rehearsal)} Fix that line to continue.`;
  return stuck && atEnd && branch.isTyped
    ? `The run stops at line ${beats.at(-1).line} of the scenario. Fix that line to continue.`
    : '';
}

/**
 * The simulator's hints are written for a terminal, whose user has the book's source files.
 * @type {(hint: string) => string}
 */
export const withPageTitle = (hint) =>
  hint.replaceAll('docs/scenario-language.md', 'the book’s page “The scenario language”');
