// What an exercise's page says about an answer: natural answers count, a failed hunt shows how near
// it came, and a violation names the server that caused it.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { inBook, source } from './pages.mjs';

/** @typedef {import('playwright-core').Page} Page */

const pageOf = (/** @type {string} */ name) => `exercises/${name}/exercise.html`;
const solutionOf = (/** @type {string} */ name, /** @type {string} */ file) =>
  readFileSync(join(source, 'exercises', name, 'solution', file), 'utf8');

/**
 * @param {Page} page
 * @returns {Promise<string>} the verdict and its explanation
 */
async function check(page) {
  await page.getByRole('button', { name: 'Check' }).click();
  await page.locator('.desk-says', { hasText: /^(Solved|Not yet)\./ }).waitFor();
  return page.locator('.desk-says').innerText();
}

/** @param {Page} page @param {string} scenario */
async function hunt(page, scenario) {
  await page.getByLabel('Your scenario').fill(scenario);
  const verdict = await check(page);
  assert.doesNotMatch(verdict, /\.(raft|md|h|cpp)\b|code\//);
  return verdict;
}

const sheets = [
  { name: '03-replication/01-who-knows', question: 'which of S3, S4 and S5',
    right: ['all', 'all three', 'any of them'], wrong: ['any two', 'all but S5'] },
  { name: '01-background/05-two-buildings', question: 'how many buildings',
    right: ['3 or more', 'at least three'], wrong: ['2 or more', 'at most 3'] },
];
for (const { name, question, right, wrong } of sheets) {
  inBook(`"${question}" accepts "${right[0]}", but not "${wrong[0]}"`, pageOf(name), {},
    async (page) => {
      const asked = page.locator(`.desk-question[data-question*="${question}"]`);
      for (const answer of [...right, ...wrong]) {
        await asked.locator('input[type=text]').fill(answer);
        await check(page);
        assert.match(await asked.getAttribute('class') ?? '',
          right.includes(answer) ? /is-right/ : /is-wrong/, answer);
      }
    });
}

const oldWrite = '15-production/02-written-by-index';
inBook('a failed hunt says how near it came', pageOf(oldWrite), {}, async (page) => {
  const solution = solutionOf(oldWrite, 'hunt.raft');
  const before = (/** @type {string} */ line) => solution.slice(0, solution.indexOf(line));
  assert.match(await hunt(page, before('run until leader')), /The bug never made a difference/);
  assert.match(await hunt(page, before('transfer')),
    /makes a difference at line \d+ .*written_index is 4.*no server acts on that difference/s);
  assert.match(await hunt(page, before('crash')),
    /S1 commits up to #4.*still differ at the end.*until an invariant is violated/s);
});

inBook('a violation names the leader that committed too early', pageOf(oldWrite), {},
  async (page) => {
    const scenario = solutionOf(oldWrite, 'hunt.raft').replace(/^crash .*/ms, '') +
      'crash S1\ndisk S1 well\npartition S1 S3 | S2\nrestart S1\nrun until leader among S1 S3\n';
    assert.match(await hunt(page, scenario), /^Solved.*S1 committed "x=1" \(index 4, term 3\)/s);
  });
