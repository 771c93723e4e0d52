/**
 * An answer sheet as text, and its answers in the order of its questions. What an answer means is
 * none of this file's business: it goes to the judge as it is.
 */

const isQuestion = (line) => !line.startsWith('#') && line.endsWith(' =');

/** The sheet with these answers behind its questions. */
export function answered(sheet, answers) {
  const left = [...answers];
  const lines = sheet.split('\n').map((line) => line.trimEnd());
  return lines
    .map((line) => (isQuestion(line) ? `${line} ${left.shift() ?? ''}`.trimEnd() : line))
    .join('\n');
}

/**
 * What stands behind the questions of `sheet` in `mine`; '' where nothing does. `oldSheet` has the
 * same questions in order, as earlier releases worded them.
 */
export function answersIn(mine, sheet, oldSheet = '') {
  const old = oldSheet ? answersIn(mine, oldSheet) : [];
  return sheet
    .split('\n')
    .map((line) => line.trimEnd())
    .filter(isQuestion)
    .map((question, i) => answerPattern(question).exec(mine)?.[1].trim() ?? old[i] ?? '');
}

/**
 * Matches a question and its answer. A file imported from the terminal may differ from the sheet
 * in case, spacing and line breaks, as in answer_sheet.cpp.
 * @param {string} question
 */
function answerPattern(question) {
  const characters = [...question.replaceAll(' ', '')];
  const escaped = characters.map((one) => (one === "'" ? "['’]" : one.replace(/\W/, '\\$&')));
  return new RegExp(`^\\s*${escaped.join('\\s*')}(.*\\S.*)`, 'im');
}
