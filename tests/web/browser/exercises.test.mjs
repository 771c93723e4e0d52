// Exercises done in the pages of the book: one of each kind is solved, by keyboard or by touch, and
// what was done is kept, shown where the book names exercises, and taken along as a file.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { book, failOnce, inBook, source } from './pages.mjs';

const pageOf = (name) => `exercises/${name}/exercise.html`;
const solutionOf = (name, file) =>
  readFileSync(join(source, 'exercises', name, 'solution', file), 'utf8');
const says = (page) => page.locator('.desk-says');
const phone = { viewport: { width: 390, height: 800 }, hasTouch: true };

const checked = async (page, verdict) => {
  await page.locator(`.exercise-desk[data-verdict="${verdict}"]`).waitFor();
  assert.match(await says(page).innerText(), new RegExp(`^${verdict}\\.`));
};

/** Answers each question as the book does. */
async function answer(page, solution) {
  for (const line of solution.split('\n').filter(Boolean)) {
    const [, question, right] = /^(.*) = (.*)$/.exec(line);
    const asked = page.locator(`.desk-question[data-question="${question}"]`);
    const text = asked.locator('input[type=text]');
    if (await text.count()) await text.fill(right);
    else await asked.locator(`input[value="${right}"]`).check();
  }
}

const split = '02-election/03-split-vote';
inBook('a scenario is written, fails, and is solved; it is kept, and leaves as a file',
  pageOf(split), {}, async (page) => {
    const loaded = () => page.evaluate(() => typeof globalThis.raftModule);
    assert.equal(await loaded(), 'undefined');
    await page.getByLabel('Your scenario').focus();
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    await checked(page, 'Not yet');
    assert.equal(await loaded(), 'object');
    assert.match(await says(page).innerText(), /All five servers vote in term 1/);

    const hints = page.locator('.exercise-hint');
    assert.equal(await hints.filter({ visible: true }).count(), 1);
    await page.getByRole('button', { name: 'Hint', exact: true }).click();
    await hints.nth(0).getByText('Two candidates are not enough').waitFor();
    await hints.nth(1).waitFor();

    await page.getByLabel('Your scenario').fill(solutionOf(split, 'task.raft'));
    await page.getByRole('button', { name: 'Check' }).click();
    await checked(page, 'Solved');

    await page.goto(`file://${join(book, 'chapters/02-election/chapter.html')}`);
    await page.getByText(/1 of \d+ exercises solved/).waitFor();
    await page.goto(`file://${join(book, 'docs/exercises.html')}`);
    const card = page.locator('.exercise-card', { hasText: 'Exercise 2b:' });
    await card.getByText('✓ solved').waitFor();
    await page.evaluate(() => localStorage.setItem('raft-own-raft-source', '// my Raft'));
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Export progress' }).click();
    const file = await (await download).path();
    const { exercises, ownRaft } = JSON.parse(readFileSync(file, 'utf8'));
    assert.equal(exercises[split].mine, solutionOf(split, 'task.raft'));
    assert.deepEqual(ownRaft, { 'raft.js': '// my Raft' });

    page.on('dialog', (dialog) => dialog.accept());
    await page.getByRole('button', { name: 'Clear progress' }).click();
    await card.getByText('✓ solved').waitFor({ state: 'detached' });
    await page.evaluate(() => localStorage.setItem('raft-own-raft-source', '// a draft'));
    await page.locator('input[type=file]').setInputFiles(file);
    await card.getByText('✓ solved').waitFor();
    await page.getByText('Your own Raft was imported too.').waitFor();
    assert.equal(await page.evaluate(() => localStorage['raft-own-raft-source']), '// my Raft');
  });

inBook('the verdict stays above the player, which offers to load an edited scenario',
  pageOf('04-safety/18-longest-log'), {}, async (page) => {
    const player = page.locator('.exercise-desk .raft-playground[data-state=ready]');
    await page.locator('.desk-play').click();
    await player.waitFor();
    await page.locator('.desk-check').click();
    await checked(page, 'Not yet');
    assert.ok((await says(page).boundingBox()).y < (await player.boundingBox()).y);
    await page.getByLabel('Your scenario').fill('servers 5\n');
    await page.getByRole('button', { name: 'Load the edited scenario' }).click();
    await player.waitFor();
    assert.equal(await page.locator('.desk-outdated').count(), 0);
    assert.equal(await player.evaluate((one) => one.playground.opened.text), 'servers 5\n');
  });

inBook('Play shows the error in a scenario, and the box numbers its line', pageOf(split), phone,
  async (page) => {
    const text = solutionOf(split, 'task.raft');
    const line = text.split('\n').length + 1;
    const field = page.getByLabel('Your scenario');
    await field.fill(`${text}# ${'a comment that wraps '.repeat(12)}\ndeliver S1→S4`);
    await page.locator('.desk-play').tap();
    await checked(page, 'Not yet');
    assert.match(await says(page).innerText(),
      new RegExp(`^Line ${line}, column \\d+: .*write '->'`, 'ms'));
    assert.equal(await page.locator('.exercise-desk .raft-playground').count(), 0);
    const numbered = page.locator('.desk-lines span');
    assert.equal(await numbered.count(), line);
    // The numbers are beside their lines only if the copy wraps like the text.
    const copy = await page.locator('.desk-lines').evaluate((all) =>
      all.lastChild.getBoundingClientRect().bottom - all.firstChild.getBoundingClientRect().top);
    const typed = await field.evaluate((area) => {
      Object.assign(area.style, { height: 0, paddingBlock: 0 });
      return area.scrollHeight;
    });
    assert.ok(Math.abs(copy - typed) < 4, `${copy} and ${typed}`);
  });

inBook('a drawing is repeated at its question', pageOf('04-safety/15-impossible-logs'), phone,
  async (page) => {
    assert.equal(await page.locator('.desk-question').nth(2).locator('pre').innerText(),
      'S1  1 2\nS2  1 1 2\nS3  1');
  });

const yeses = '02-election/08-two-yeses';
inBook('a bug is hunted on a phone', pageOf(yeses), phone, async (page) => {
  await page.getByLabel('Your scenario').fill(solutionOf(yeses, 'hunt.raft'));
  await page.getByRole('button', { name: 'Check' }).tap();
  await checked(page, 'Solved');
  assert.match(await says(page).innerText(), /Vote Stability is violated/);
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
});

inBook("the checker's messages name no file", pageOf(yeses), {}, async (page) => {
  const file = /\.(raft|md|txt|h|cpp)\b|code\//;
  const check = async (text, verdict, expected) => {
    await page.getByLabel('Your scenario').fill(text);
    await page.getByRole('button', { name: 'Check' }).click();
    await checked(page, verdict);
    assert.match(await says(page).innerText(), expected);
    assert.doesNotMatch(await says(page).innerText(), file);
  };
  await check('servers 3\nexpect leader\n', 'Not yet', /^Line 2, column \d+: expected/m);
  await check(solutionOf(yeses, 'hunt.raft').replace(/^title .*/m, ''), 'Solved', /^In \w/m);
  await check('qqqqqqqq\n', 'Not yet', /The scenario reference lists/);
  await says(page).getByRole('link').click();
  await page.waitForURL(`file://${join(book, 'docs/scenario-language.html')}`);
});

inBook('the page stands still once a field has the focus', pageOf(yeses), phone, async (page) => {
  const inSightAtOnce = await page.getByLabel('Your scenario').evaluate((field) => {
    scrollTo({ top: document.body.scrollHeight, behavior: 'instant' });
    const before = scrollY;
    field.focus();
    return scrollY < before;
  });
  assert.ok(inSightAtOnce);
});

const candidates = '02-election/01-three-candidates';
inBook('a run is read, and what is wrong stands at its question', pageOf(candidates), phone,
  async (page) => {
    await answer(page, solutionOf(candidates, 'answers.txt'));
    const first = page.locator('.desk-question').first();
    await first.locator('input').fill('2');
    await page.getByRole('button', { name: 'Check' }).tap();
    await checked(page, 'Not yet');
    assert.match(await first.innerText(), /A candidate votes for itself, too/);
    await first.locator('input').fill('1');
    await page.keyboard.press('Enter');
    await checked(page, 'Solved');
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);

    await page.evaluate(() => window.navigation.addEventListener('navigate', (event) => {
      if (event.destination.sameDocument) return; // the page saves the reader's place
      window.hasLeft = true;
      event.preventDefault();
    }));
    await page.keyboard.press('ArrowLeft'); // as if to correct the answer
    assert.equal(await page.evaluate(() => window.hasLeft), undefined);
  });

inBook('an edit takes away its mark, and a choice shows the letter that feedback quotes',
  pageOf(candidates), {}, async (page) => {
    await answer(page, solutionOf(candidates, 'answers.txt'));
    await page.getByRole('button', { name: 'Check' }).click();
    await checked(page, 'Solved');
    const marked = () => page.locator('.desk-question.is-right').count();
    const all = await marked();
    await page.locator('.desk-question input[type=text]').first().fill('2');
    assert.equal(await marked(), all - 1);
    const other = page.getByRole('radio', { name: /^[a-c]: /, checked: false }).first();
    const letter = await other.inputValue();
    await other.click();
    assert.equal(await marked(), all - 2);
    assert.match(await says(page).innerText(), /^This result is from before your edit/);
    await page.getByRole('button', { name: 'Check' }).click();
    await checked(page, 'Not yet');
    assert.match(await page.locator('.is-wrong', { hasText: `${letter}: ` }).last().innerText(),
      new RegExp(`'${letter}' doesn't match`));
  });

const behind = '04-safety/02-fallen-behind';
inBook('nothing is broken before all is predicted', pageOf(behind), {}, async (page) => {
  await page.getByRole('button', { name: 'Check' }).click();
  await checked(page, 'Not yet');
  assert.match(await says(page).innerText(), /Predict first/);
  await answer(page, solutionOf(behind, 'answers.txt'));
  await page.getByRole('button', { name: 'Check' }).click();
  await checked(page, 'Solved');
  assert.match(await says(page).innerText(), /Leader Completeness is violated by S4/);
});

const sync = '07-storage/04-the-next-sync';
inBook('answers may have units and the labels of the picture, and no file is mentioned',
  pageOf(sync), {}, async (page) => {
    await answer(page, solutionOf(sync, 'answers.txt')
      .replace('= 20', '= 20ms').replace('= b=2 c=3 d=4', '= B, C and D'));
    await page.getByRole('button', { name: 'Check' }).click();
    await checked(page, 'Solved');
    assert.doesNotMatch(await page.locator('article').innerText(), /answers\.txt/);
  });

inBook('the list has a heading for each chapter, above the exercises of that chapter',
  'docs/exercises.html', {}, async (page) => {
    const places = await page.locator('.exercise-card').evaluateAll((cards) =>
      cards.map((card) => [card.innerText,
        card.closest('section:has(> h2)').querySelector('h2').innerText]));
    assert.equal(new Set(places.map(([, heading]) => heading)).size, 17 + 1); // "More exercises"
    for (const [card, heading] of places) {
      const chapter = /Exercise (\d+)[a-z]/.exec(card)?.[1];
      assert.match(heading, new RegExp(chapter ? `^Chapter ${chapter}: \\w` : '^More exercises'));
    }
  });

const clock = '01-background/03-vector-clock';
inBook('what needs a compiler says what to type, and copies it', pageOf(clock), {},
  async (page) => {
    const command = page.locator('.exercise-help .highlight', { hasText: 'exercise start 1.3' });
    await command.locator('button.copybtn').waitFor({ state: 'attached' });
    assert.equal(await page.locator('.exercise-desk').count(), 0);
  });

inBook('without JavaScript the terminal is named, and nothing that does not work',
  pageOf(candidates), { javaScriptEnabled: false }, async (page) => {
    assert.ok(await page.getByText('./learn exercise start 2a').isVisible());
    assert.ok(await page.locator('.exercise-sheet').isVisible());
    assert.equal(await page.locator('.exercise-desk').isVisible(), false);
  });

for (const file of ['raft-playground.js', 'raft-module.js']) {
  inBook(`after ${file} has failed to load, Check tries again`, pageOf(split), {}, async (page) => {
    await page.evaluate(() => (console.warn = () => {}));
    await failOnce(page, file);
    await page.getByRole('button', { name: 'Check' }).click();
    await says(page).getByText('The checker failed').waitFor();
    await page.getByRole('button', { name: 'Check' }).click();
    await checked(page, 'Not yet');
  });
}

inBook('the list of exercises counts progress by part', 'docs/exercises.html', {}, async (page) => {
  const solved = { solved: '2027-01-02' };
  const exercises = {
    [split]: solved, '04-safety/02-fallen-behind': solved, '07-storage/11-five-files': solved,
  };
  await page.locator('input[type=file]').setInputFiles({
    name: 'progress.json',
    mimeType: 'application/json',
    buffer: Buffer.from(JSON.stringify({ 'raft-exercises': 1, exercises })),
  });
  const steps = (chapters) => page.locator('.exercise-link')
    .filter({ hasText: new RegExp(`^Exercise (${chapters})[a-z]:`) }).count();
  await page.getByText('Imported your progress on 3 exercises.').waitFor();
  assert.equal(await page.locator('.exercise-count').innerText(),
    `Part I: 1 of ${await steps('[1-6]')} exercises solved, and 1 optional. ` +
    `Part II: 1 of ${await steps('[7-9]|10')} exercises solved.`);
});
