// The exercise pages and the own-Raft editor lose no draft: not to an import, a second tab, or
// storage that is disabled or full.

import assert from 'node:assert/strict';
import { join } from 'node:path';

import { faultsOf } from './access.mjs';
import {
  backups, click, codeIn, downloaded, editor, field, fileOf, fillStorage, go, imported, list,
  pageOf, secondTab, setCode, solution, split, stored,
} from './drafts.mjs';
import { book, inBook, visit } from './pages.mjs';

const figure7 = '04-safety/07-figure-7';

/** As in a tab that the browser has frozen. */
const missEvents = (page) => page.addInitScript(() =>
  addEventListener('storage', (event) => event.stopImmediatePropagation()));

const blockStorage = (page) => page.addInitScript(() => {
  Object.defineProperty(globalThis, 'localStorage', {
    get() {
      throw new Error('Access is denied');
    },
  });
  // The scripts of Sphinx and its theme don't catch that error.
  addEventListener('error', (event) => {
    if (!event.error.stack.includes('exercises/page.js')) event.preventDefault();
  });
});

const warnsBeforeLeaving = (page) =>
  page.evaluate(() => !dispatchEvent(new Event('beforeunload', { cancelable: true })));

inBook('a draft goes to another browser, and comes back with its new lines', pageOf(figure7), {},
  async (page) => {
    await field(page).fill('# from A\n');
    await go(page, list);
    let file = await downloaded(page);
    await visit(join(book, list), { under: book }, async (other) => {
      assert.deepEqual((await imported(other, file)).questions, []);
      await go(other, pageOf(figure7));
      await field(other).fill(`${await field(other).inputValue()}# from B\n`);
      await go(other, list);
      file = await downloaded(other);
    });
    assert.match((await imported(page, file)).questions[0], /Exercise 4\.7/);
    await go(page, pageOf(figure7));
    assert.equal(await field(page).inputValue(), '# from A\n# from B\n');
    assert.deepEqual(await backups(page), ['# from A\n']);
  });

inBook('a solved exercise in a file does not replace a draft, and both can be used',
  pageOf(split), {}, async (page) => {
    await field(page).fill('# draft');
    const file = fileOf({ [split]: { solved: '2026-12-20', mine: solution } });
    assert.equal((await imported(page, file, 'dismiss')).questions.length, 1);
    assert.deepEqual((await downloaded(page)).exercises[split],
      { solved: '2026-12-20', mine: '# draft', backups: [solution] });
    await go(page, pageOf(split));
    await page.getByText('Another version of your answer').click();
    assert.deepEqual(await faultsOf(page), []);
    await click(page, 'Switch to this version');
    assert.equal(await field(page).inputValue(), solution);
    assert.deepEqual(await backups(page), ['# draft']);
    await page.getByText('Another version of your answer').click();
    await click(page, 'Delete');
    assert.deepEqual(await stored(page, split), { solved: '2026-12-20', mine: solution });
  });

inBook('a file from version 0.8 is imported whole', list, {}, async (page) => {
  const file = fileOf({
    [split]: { solved: '2026-12-20', hints: 2, seen: true, mine: solution },
    '06-cluster/02-longest-silence': { best: 5210 },
    '02-election/02-may-i-vote': { hints: 1 },
  }, { ownRaft: { 'raft.js': '// mine' } });
  assert.deepEqual((await imported(page, file)).questions, []);
  assert.deepEqual(await downloaded(page), file);
});

inBook('old names are updated in an imported answer and in a stored one', list, {},
  async (page) => {
    const old = { mine: 'node election # mine', backups: ['node election'] };
    const updated = { mine: 'node plain-election # mine', backups: ['node plain-election'] };
    await imported(page, fileOf({ [split]: old }));
    assert.deepEqual(await stored(page, split), updated);
    await page.evaluate((all) => localStorage.setItem('raft-exercises', JSON.stringify(all)),
      { [split]: old });
    await go(page, pageOf(split));
    assert.equal(await field(page).inputValue(), updated.mine);
    assert.deepEqual(await stored(page, split), updated);
  });

inBook('a second tab follows the first', pageOf(split), {}, async (page) => {
  await field(page).fill('# first');
  const tab = await secondTab(page);
  await field(tab).fill('# second');
  await page.waitForFunction(() => document.querySelector('.exercise-desk textarea').value ===
    '# second');
  await field(page).fill('# third');
  assert.deepEqual(await stored(page, split), { mine: '# third' });
});

inBook('a tab that missed a change overwrites it neither by Check nor by typing', pageOf(split),
  { before: missEvents }, async (page) => {
    await field(page).fill('# older');
    const tab = await secondTab(page);
    const typeInTab = async (text) => {
      await field(tab).fill(text);
      await page.waitForFunction((one) => localStorage['raft-exercises'].includes(one), text);
    };
    await typeInTab('# newer');
    await click(page, 'Check');
    await page.locator('.exercise-desk[data-verdict="Not yet"]').waitFor();
    assert.deepEqual(await stored(page, split), { mine: '# newer' });
    await typeInTab('# newest');
    await field(page).fill('# typed');
    assert.deepEqual(await stored(page, split), { mine: '# typed', backups: ['# newest'] });
  });

inBook('with storage blocked, the work can be downloaded, and an import fails', pageOf(split),
  { before: blockStorage }, async (page) => {
    await click(page, 'Hint');
    await page.locator('.exercise-hint').nth(1).waitFor();
    assert.equal(await warnsBeforeLeaving(page), false);
    await field(page).fill(solution);
    await click(page, 'Check');
    await page.locator('.exercise-desk[data-verdict=Solved]').waitFor();
    assert.match(await page.getByRole('alert').innerText(), /your work is not saved/);
    assert.ok(await warnsBeforeLeaving(page));
    const file = await downloaded(page, 'Download your work');
    assert.equal(file.exercises[split].mine, solution);
    assert.ok(file.exercises[split].solved);
    page.once('dialog', (dialog) => dialog.accept());
    assert.match((await imported(page, file)).status, /^Nothing was imported/);
  });

inBook('with storage full, the saved text stays, and saving resumes when there is room',
  pageOf(split), {}, async (page) => {
    await field(page).fill('# short');
    await fillStorage(page);
    await field(page).fill('# much longer');
    assert.ok(await page.isVisible('.desk-unsaved'));
    const { status } = await imported(await secondTab(page), fileOf({ [figure7]: { mine: '#' } }));
    assert.match(status, /^Nothing was imported/);
    assert.deepEqual(await stored(page, split), { mine: '# short' });
    await page.evaluate(() => localStorage.removeItem('filler'));
    await field(page).fill('# longer still');
    assert.ok(await page.isHidden('.desk-unsaved'));
    assert.equal(await warnsBeforeLeaving(page), false);
    assert.deepEqual(await stored(page, split), { mine: '# longer still' });
  });

async function run(page) {
  await page.locator('.own-go').click();
  await page.locator('.own-title').waitFor();
}

inBook("the own Raft's results are exported, cleared and imported", editor, {}, async (page) => {
  const code = `${await codeIn(page)}// mine\n`;
  await page.getByRole('button', { name: /^Show hint 1/ }).click();
  await run(page);
  const title = await page.innerText('.own-title');
  await setCode(page, code);
  const tab = await secondTab(page);
  await go(tab, list);
  const file = await downloaded(tab);
  assert.deepEqual(Object.keys(file.ownRaftProgress).sort(), ['hints/1.1', 'result/1.1']);
  tab.once('dialog', (dialog) => dialog.accept());
  await click(tab, 'Clear progress');
  await page.locator('.own-empty').waitFor();
  assert.deepEqual(await tab.evaluate(() => ({ ...localStorage })).then((all) =>
    Object.keys(all).filter((key) => key.startsWith('raft-own'))), ['raft-own-raft-source']);
  await imported(tab, file);
  assert.equal(await page.innerText('.own-title'), title);
  assert.deepEqual(await downloaded(tab), file);
});

inBook('an editor with unsaved code does not overwrite what another tab saved meanwhile',
  editor, {}, async (page) => {
    const tab = await secondTab(page);
    await fillStorage(page);
    await run(page);
    assert.ok(await page.isVisible('.own-unsaved-results'));
    await setCode(page, '// unsaved');
    await page.evaluate(() => localStorage.removeItem('filler'));
    await tab.waitForFunction(() => !localStorage.filler);
    await setCode(tab, '// newer');
    await page.waitForFunction(() => localStorage['raft-own-raft-source'] === '// newer');
    await setCode(page, '// unsaved, and edited');
    assert.match(await page.innerText('.own-unsaved'), /Another tab has saved different code/);
    assert.ok(await warnsBeforeLeaving(page));
    assert.equal(await page.evaluate(() => localStorage['raft-own-raft-source']), '// newer');
  });
