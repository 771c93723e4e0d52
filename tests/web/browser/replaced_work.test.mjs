// Every action that writes over an editor or the stored progress leaves a way back.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { faultsOf } from './access.mjs';
import {
  backups, click, codeIn, downloaded, editor, field, fileOf, fillStorage, go, imported, list,
  pageOf, secondTab, setCode, solution, split, stored,
} from './drafts.mjs';
import { book, inBook, settled, source, visit } from './pages.mjs';

/** @typedef {any} Page playwright's */

/** @param {Page} page @param {string} name of a button that asks a question */
async function confirmed(page, name) {
  page.once('dialog', (dialog) => dialog.accept());
  await click(page, name);
}

/** @param {Page} page @param {string} text of a version @param {string} [name] of its button */
async function inVersion(page, text, name = 'Switch to this version') {
  const version = page.locator('.version', { hasText: text });
  await version.locator('summary').click();
  await version.getByRole('button', { name }).click();
}

/** @param {Page} page @param {object} file @param {string} [answer] */
async function importAndReturn(page, file, answer) {
  await imported(page, file, answer);
  await page.goBack();
}

// ---- an exercise

const typed = '# typed by the reader';
/** @type {Record<string, (page: Page) => Promise<unknown>>} */
const answerReplacers = {
  'Start over': (page) => confirmed(page, 'Start over'),
  'Start over in a second tab': async (page) => confirmed(await secondTab(page), 'Start over'),
  'an import': (page) => importAndReturn(page, fileOf({ [split]: { mine: '# imported' } })),
  'a switch to another version': async (page) => {
    await importAndReturn(page, fileOf({ [split]: { mine: '# imported' } }), 'dismiss');
    await inVersion(page, '# imported');
  },
};
for (const [name, replace] of Object.entries(answerReplacers)) {
  inBook(`a scenario comes back after ${name}`, pageOf(split), {}, async (page) => {
    await field(page).fill(typed);
    await replace(page);
    await page.locator('.version', { hasText: typed }).waitFor();
    await page.reload();
    assert.notEqual(await field(page).inputValue(), typed);
    await inVersion(page, typed);
    assert.equal(await field(page).inputValue(), typed);
  });
}

inBook('the answers to questions come back after Start over',
  pageOf('02-election/01-three-candidates'), {}, async (page) => {
    const first = page.locator('.desk-question input[type=text]').first();
    await first.fill('4242');
    await click(page, 'Hint');
    await page.locator('.exercise-hint').nth(1).waitFor();
    await confirmed(page, 'Start over');
    await page.reload();
    assert.equal(await first.inputValue(), '');
    assert.equal(await page.locator('.exercise-hint:visible').count(), 1);
    await inVersion(page, '4242');
    assert.equal(await first.inputValue(), '4242');
  });

/** @type {Record<string, (page: Page) => Promise<unknown>>} */
const playerClosers = {
  'Play': (page) => page.locator('.desk-play').click(),
  'Start over': async (page) => {
    page.once('dialog', (dialog) => dialog.accept());
    await page.locator('.desk-anew').click();
  },
  'a reload': (page) => page.reload(),
};
inBook("a scenario that was changed in the exercise's player is kept when that closes",
  pageOf(split), {}, async (page) => {
    const player = page.locator('.exercise-desk .raft-playground[data-state=ready]');
    for (const [name, close] of Object.entries(playerClosers)) {
      await page.locator('.desk-play').click();
      await player.waitFor();
      await player.locator('textarea').evaluate((area, text) => {
        area.value = text;
        area.dispatchEvent(new Event('input'));
      }, `crsh S1 # before ${name}`);
      await close(page);
      await page.locator('.version', { hasText: `before ${name}` }).waitFor();
    }
    assert.equal((await backups(page)).length, 3); // and none of a player that was only opened
  });

inBook('opening a scenario with an error in the player makes no other version', pageOf(split), {},
  async (page) => {
    for (const text of ['servers 3\nbogus', '\n servers 3\nbogus\n\n']) {
      await field(page).fill(text);
      await page.locator('.desk-play').click();
      await page.locator('.exercise-desk[data-verdict="Not yet"]').waitFor();
      assert.deepEqual(await backups(page), []);
    }
  });

inBook('a deleted version comes back', pageOf(split), {}, async (page) => {
  await field(page).fill(typed);
  await confirmed(page, 'Start over');
  await inVersion(page, typed, 'Delete');
  assert.deepEqual(await backups(page), []);
  await click(page, 'Undo');
  await page.reload();
  assert.deepEqual(await backups(page), [typed]);
});

inBook('cleared progress comes back, and the work since then stays', pageOf(split), {},
  async (page) => {
    await field(page).fill(typed);
    const tab = await secondTab(page);
    await go(tab, list);
    await tab.evaluate(() => localStorage.setItem('raft-own-raft-progress/hints/3', '2'));
    await confirmed(tab, 'Clear progress');
    await page.waitForFunction((text) => document.querySelector('textarea').value !== text, typed);
    await field(page).fill('# since');
    await tab.getByText('started', { exact: true }).waitFor();
    await click(tab, 'Undo clearing');
    const { exercises, ownRaftProgress } = await downloaded(tab);
    assert.deepEqual(exercises[split], { mine: '# since', backups: [typed] });
    assert.deepEqual(ownRaftProgress, { 'hints/3': 2 });
  });

inBook("a second tab keeps its cursor in an exercise's scenario", pageOf(split), {},
  async (page) => {
    await field(page).fill('servers 5\n');
    await field(page).evaluate((area) => area.setSelectionRange(2, 4));
    await field(await secondTab(page)).fill('# new\nservers 5\n');
    await page.waitForFunction(() => document.querySelector('textarea').value.startsWith('#'));
    assert.deepEqual(await field(page).evaluate((area) => [area.selectionStart, area.selectionEnd]),
      [8, 10]);
  });

/** @type {Record<string, (page: Page) => Promise<unknown>>} */
const solvers = {
  'here': async (page) => {
    await field(page).fill(solution);
    await click(page, 'Check');
  },
  'with release 0.9': (page) =>
    importAndReturn(page, fileOf({ [split]: { solved: '2026-12-20', mine: solution } }))
      .then(() => page.reload()),
};
for (const [name, solve] of Object.entries(solvers)) {
  inBook(`only the answer that passed ${name} is called solved, and it is kept`, pageOf(split), {},
    async (page) => {
      const solved = page.locator('.exercise-desk[data-verdict=Solved]');
      await solve(page);
      await solved.waitFor();
      await page.reload();
      await solved.waitFor();
      await field(page).fill('garbage');
      assert.equal(await solved.count(), 0);
      await page.reload();
      assert.doesNotMatch(await page.innerText('.desk-says'), /Solved/);
      await inVersion(page, 'Your answer that passed');
      assert.equal(await field(page).inputValue(), solution);
      await solved.waitFor();
      assert.deepEqual(await backups(page), ['garbage']);
      assert.equal((await stored(page, split)).passing, solution);
    });
}

// ---- the reader's own Raft

const reference = readFileSync(join(source, 'tests/exercises/javascript/raft.js'), 'utf8');
const raft = `// my newer Raft\n${reference}`;
const older = fileOf({}, {
  ownRaft: { 'raft.js': '// my older Raft' },
  ownRaftProgress: { 'result/2': { verdict: { passed: false }, code: '0-0' } },
});
/** @param {Page} page @returns {Promise<string[]>} */
const passedLevels = (page) => page.locator('.own-levels [data-outcome=passed]').allTextContents();

/** @param {Page} page */
async function passLevel1(page) {
  await setCode(page, raft);
  await page.getByLabel('Level', { exact: true }).selectOption('1');
  await page.locator('.own-go').click();
  await page.locator('.own-result[data-outcome=passed]').waitFor();
}

/**
 * Each action, and the levels that the page shows as passed after it.
 * @type {Record<string, [(page: Page) => Promise<unknown>, string[]]>}
 */
const codeReplacers = {
  'Reset': [(page) => confirmed(page, 'Reset'), []],
  'Reset in a second tab': [async (page) => confirmed(await secondTab(page), 'Reset'), []],
  'Open': [(page) => {
    page.once('dialog', (dialog) => dialog.accept());
    return page.setInputFiles('.own-editor [type=file]',
      { name: 'a.js', mimeType: 'text/plain', buffer: Buffer.from('// opened') });
  }, ['1']],
  'an import': [async (page) => imported(await secondTab(page), older), []],
  'a switch to another version': [async (page) => {
    await imported(await secondTab(page), older, 'dismiss');
    assert.equal(await codeIn(page), raft);
    await inVersion(page, 'my older Raft');
    await page.locator('.own-levels [data-level="2"][data-outcome=failed]').waitFor(
      { state: 'attached' });
  }, []],
};
for (const [name, [replace, levels]] of Object.entries(codeReplacers)) {
  inBook(`an own Raft and its points come back after ${name}`, editor, { reducedMotion: 'reduce' },
    async (page) => {
      await passLevel1(page);
      await replace(page);
      await page.locator('.version summary', { hasText: '1 level passed' }).waitFor();
      await page.waitForFunction((count) =>
        document.querySelectorAll('.own-levels [data-outcome=passed]').length === count,
      levels.length);
      await page.reload();
      assert.notEqual(await codeIn(page), raft);
      assert.deepEqual(await passedLevels(page), levels);
      await inVersion(page, 'my newer Raft');
      assert.equal(await codeIn(page), raft);
      assert.equal(await page.textContent('.own-score'), '4 of 100 points');
      assert.ok(!(await backups(page)).includes(raft));
    });
}

inBook("an own Raft's other versions survive Delete, Clear progress and a move to another browser",
  editor, {}, async (page) => {
    await setCode(page, '// first');
    await page.getByLabel('Level', { exact: true }).selectOption('7');
    assert.equal(await codeIn(page), '// first');
    await confirmed(page, 'Reset');
    await inVersion(page, '// first', 'Delete');
    assert.deepEqual(await backups(page), []);
    await click(page, 'Undo');
    await page.locator('.version summary').click();
    assert.deepEqual(await faultsOf(page), []);
    await page.getByRole('button', { name: /^Show hint 1/ }).click();
    await go(page, list);
    await confirmed(page, 'Clear progress');
    const file = await downloaded(page);
    await visit(join(book, list), { under: book }, async (other) => {
      await imported(other, file);
      await go(other, editor);
      assert.deepEqual(await backups(other), ['// first']);
    });
  });

inBook("Clear progress erases the playground's scenarios and the versions' results, until undone",
  editor, { reducedMotion: 'reduce' }, async (page) => {
    await passLevel1(page);
    await confirmed(page, 'Reset');
    await go(page, '_static/playground/playground.html');
    await click(page, 'More tools');
    await page.fill('.editor textarea', typed);
    await go(page, list);
    const storage = () => page.evaluate(() => [{ ...localStorage }, { ...sessionStorage }]);
    const [before, progress] = [await storage(), await downloaded(page)];
    assert.ok(before.every((area) => JSON.stringify(area).includes(typed)));
    assert.ok(await page.getByRole('button', { name: 'Clear progress' }).isEnabled());

    await confirmed(page, 'Clear progress');
    assert.ok(!JSON.stringify(await storage()).includes(typed));
    const { ownRaftVersions } = await downloaded(page);
    assert.deepEqual(ownRaftVersions.map((one) => [one.source, one.results]), [[raft, {}]]);

    await click(page, 'Undo clearing');
    assert.deepEqual(await downloaded(page), progress);
    const scenarios = (/** @type {object[]} */ areas) =>
      areas.map((area) => Object.values(area).filter((value) => value.includes(typed)));
    assert.deepEqual(scenarios(await storage()), scenarios(before));
  });

inBook('with storage full, an import leaves the own Raft alone, and Reset downloads it', editor, {},
  async (page) => {
    await setCode(page, raft);
    await fillStorage(page);
    const tab = await secondTab(page);
    await tab.evaluate(() => (localStorage.filler = localStorage.filler.slice(500)));
    assert.match((await imported(tab, older)).status, /Your own Raft was not imported/);
    assert.equal(await tab.evaluate(() => localStorage['raft-own-raft-source']), raft);
    page.on('dialog', (dialog) => dialog.accept());
    const [download] = await Promise.all([page.waitForEvent('download'), click(page, 'Reset')]);
    assert.equal(readFileSync(await download.path(), 'utf8'), raft);
  });

// ---- the log checker

const drawing = '1 1 / 1 / - # typed';
for (const name of ['Figure 7', 'Practice']) {
  inBook(`Back restores a drawing that was typed just before ${name}`, 'docs/logs.html', {},
    async (page) => {
      await page.getByRole('button', { name }).evaluate((button, text) => {
        const area = document.querySelector('.log-checker textarea');
        area.value = text;
        area.dispatchEvent(new Event('input'));
        button.click();
      }, drawing);
      await settled(page);
      await page.goBack();
      await settled(page);
      assert.equal(await page.inputValue('.log-checker textarea'), drawing);
    });
}

inBook('a drawing comes back after the history has dropped it', 'docs/logs.html', {},
  async (page) => {
    await click(page, 'Figure 7');
    await page.fill('.log-checker textarea', drawing);
    await page.goBack();
    await click(page, 'Impossible');
    await page.reload();
    await page.getByLabel('Earlier versions').focus();
    await page.getByLabel('Earlier versions').selectOption({ index: 1 });
    assert.equal(await page.inputValue('.log-checker textarea'), drawing);
  });
