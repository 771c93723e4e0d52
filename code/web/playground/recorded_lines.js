/**
 * The lines that the playground has appended to a scenario, for the reader's actions and the clock.
 * They name the servers and messages of one run, so they may not fit a run with other settings.
 */

/** @type {(text: string) => string[]} */
export const linesOf = (text) => text.replace(/\n$/, '').split('\n');

/**
 * @param {string} before a scenario
 * @param {number} recorded how many of its last lines are recorded
 * @param {string} after the scenario after an action or an undo
 * @returns {number} the same count for `after`
 */
export function recordedIn(before, recorded, after) {
  const [old, lines] = [linesOf(before), linesOf(after)];
  const given = old.length - recorded;
  const first = lines.findIndex((line, i) => i >= given || line !== old[i]);
  return first < 0 ? 0 : lines.length - first;
}

/** @type {(beats: { kind: string }[]) => boolean} whether the run ended at a line that failed */
export const isStuck = (beats) => ['failed', 'refused'].includes(beats.at(-1)?.kind);

// The simulator writes these again wherever they still hold.
const outcomeLine = /^expect (refused$|violation ")/;
const noStatement = /^\s*(#|$)/;

/**
 * Keeps a scenario's recorded lines up to the first that no longer has its effect.
 * @param {any} stage as in module.js
 * @param {(text: string) => any} open runs a scenario on it
 * @param {string} text the scenario, with its new settings
 * @param {number} recorded
 * @returns {{ text: string, recorded: number, dropped?: { line: string, reason: string } }}
 */
export function carriedOver(stage, open, text, recorded) {
  const lines = linesOf(text);
  const first = lines.length - recorded;
  const whole = recorded > 0 ? open(text) : { failures: [] };
  if (!(whole.mistakes ?? whole.failures).some(({ line }) => line > first)) {
    return { text, recorded };
  }
  const given = `${lines.slice(0, first).join('\n')}\n`;
  const start = open(given);
  if (start.mistakes) return { text, recorded };
  let kept = given;
  /** @type {(line: string, next: string) => string | undefined} the reason if it fails */
  const replay = (line, next) => {
    if (isStuck(start.beats)) return 'the scenario stops before it';
    const { mistakes, beats } = stage.act(line);
    if (mistakes) return mistakes[0].message;
    const isNewlyRejected = beats.at(-1).kind === 'met' && !line.startsWith('expect ') &&
      !next?.startsWith('expect refused');
    return isNewlyRejected ? beats.at(-2)?.refusal : undefined;
  };
  for (let i = first; i < lines.length; ++i) {
    if (outcomeLine.test(lines[i]) || noStatement.test(lines[i])) continue;
    const reason = replay(lines[i], lines[i + 1]);
    if (reason) {
      return { text: kept, recorded: recordedIn(given, 0, kept),
        dropped: { line: lines[i], reason } };
    }
    kept = stage.text();
  }
  return { text: kept, recorded: recordedIn(given, 0, kept) };
}
