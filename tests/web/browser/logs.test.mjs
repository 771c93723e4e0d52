// The page "Can these logs happen?", opened from a file. With RAFT_SITE, it comes from that folder
// instead of the local book.

import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { faultsOf } from './access.mjs';
import { book, missing, press, settled, source, visit } from './pages.mjs';

const folder = process.env.RAFT_SITE ?? book;
const raft = process.env.RAFT ?? join(source, 'build/bin/raft');
const built = existsSync(join(folder, '_static/log-checker/log-checker.js'));
const skip = missing || (built ? false : 'no log checker: ./learn book builds it');

const laptop = { width: 1366, height: 768 };
const phone = { width: 390, height: 844 };
const reachesBound = '3 5 7 7 7 13 / 1 1 / 12 12 / 1 2 2 4 4 6 10 11 / 3 5 7 7 7 13 13 13 / ' +
  '3 5 7 7 7 / 1 2 2 4 4 6 10';

const onPage = (name, options, visitor) => test(name, { skip }, () =>
  visit(join(folder, 'docs/logs.html'), { under: folder, viewport: laptop, ...options }, visitor));

const fromCommand = (...args) =>
  JSON.parse(spawnSync(raft, ['logs', ...args, '--json'], { encoding: 'utf8' }).stdout);
const verdict = (page) => page.locator('.verdict').textContent();
const button = (page, name) => page.getByRole('button', { name, exact: true });

async function type(page, text) {
  await page.locator('.log-checker textarea').fill(text);
  await settled(page);
}

async function click(page, name) {
  await button(page, name).click();
  await settled(page);
}

onPage('it opens on Figure 8, with the verdict on the first screen', {}, async (page) => {
  assert.equal(await verdict(page), 'Possible by term 4.');
  assert.equal(await page.locator('.logs tbody .is-safe').count(), 5);
  const { y, height } = await page.locator('.verdict').boundingBox();
  assert.ok(y + height <= laptop.height);
  await click(page, 'Figure 7');
  assert.equal(await verdict(page), 'Possible by term 7.');
});

onPage('typing gives the words of the command', {}, async (page) => {
  const drawings = ['1 2 / 1 2 / 1 3', '1 4 4/1 1 1/1 4 4/1 1 1/2', '1 _ 2', 'a: 1 1 2\nb: ?\nc: -',
    '1 1 3 / 1 1 / 1 1 / 1 / 1 1', '1 1 3 / 1 1 / 1'];
  for (const text of drawings) {
    await type(page, text);
    const expected = fromCommand(text);
    assert.equal(await verdict(page), expected.verdict);
    const sentences = expected.sections.flatMap(({ title, paragraphs }) =>
      [title, ...paragraphs.flatMap((one) => [one.text, ...one.items])]).filter(Boolean);
    const shown = page.locator('.explanation :is(h2, p:not(:has(button)), li)');
    assert.deepEqual(await shown.allTextContents(), sentences);
    const marked = page.locator('.logs tbody :is(.is-safe, .is-marked)');
    assert.equal(await marked.count(), expected.marks.length);
  }
});

onPage('the address has the drawing and its last term', {}, async (page) => {
  await type(page, 'S1: 1 2\nS2: 1 2  # a & b + c\nS3: 1 3');
  await page.getByLabel('Last term of the run').fill('3');
  await settled(page);
  const typed = await page.locator('textarea').inputValue();
  await page.reload();
  await settled(page);
  assert.equal(await page.locator('textarea').inputValue(), typed);
  assert.match(await verdict(page), /^Impossible by term 3: /);

  await click(page, 'Check this drawing');
  assert.match(await verdict(page), /^Possible/);
  await page.goBack();
  await page.locator('.verdict[data-kind=false]').waitFor();
  assert.equal(await page.locator('textarea').inputValue(), typed);
});

onPage('an edit of an example or in another tab keeps the earlier drawings', {}, async (page) => {
  const [area, term] = [page.locator('textarea'), page.getByLabel('Last term of the run')];
  const [address, figure8] = [page.url(), await area.inputValue()];
  await type(page, 'S1: 1 2 4'); // Figure 8 starts like this
  await term.fill('9');
  await click(page, 'Figure 8');
  await area.pressSequentially('  ');

  const tab = await page.context().newPage();
  await tab.goto(address);
  await tab.locator('textarea').press('Control+End');
  await tab.keyboard.type(' 3');
  await tab.close();

  const drawings = [];
  const menu = page.getByLabel('Earlier versions');
  assert.ok(await menu.isVisible());
  await menu.focus();
  for (let index = 1; index < await menu.locator('option').count(); ++index) {
    await menu.selectOption({ index });
    drawings.push([(await area.inputValue()).trim(), await term.inputValue()]);
  }
  assert.deepEqual(drawings, [[`${figure8} 3`, ''], [figure8, ''], ['S1: 1 2 4', '9']]);
});

onPage('a link to a section ends at that section', { hash: '#the-last-term' }, async (page) => {
  const { y } = await page.locator('#the-last-term').boundingBox();
  assert.ok(y > -1 && y < 100, `the section starts ${y} px below the top`);
});

onPage('a link to a heading or to the top keeps the drawing', {}, async (page) => {
  await type(page, '1 1 / 1 / -');
  for (const hash of ['#the-last-term', '#', '#']) {
    await page.locator(`a[href="${hash}"]`).first().evaluate((link) => link.click());
    await page.reload();
    await settled(page);
    assert.equal(await page.locator('textarea').inputValue(), '1 1 / 1 / -', hash);
  }
  await click(page, 'Figure 7');
  await page.goBack();
  await page.locator('.verdict', { hasText: 'Possible by term 1.' }).waitFor();
});

onPage('a mistake replaces the answer, and stays text', { hash: '#logs=1+<img>' }, async (page) => {
  assert.match(await verdict(page), /^Log 1: cannot read '<img>'/);
  assert.equal(await page.locator('.log-checker :is(img, table, a)').count(), 0);
  await type(page, 'Figure 8\n1 2\n1\n1');
  assert.match(await verdict(page), /^Line 1: .*if it is a title/);
  await type(page, '1 3');
  await page.getByLabel('Last term of the run').fill('2');
  await settled(page);
  assert.match(await verdict(page), /must be from 3/);
});

onPage('a long search does not hold up the next drawing', {}, async (page) => {
  await page.locator('textarea').fill(reachesBound);
  await page.waitForFunction(() => location.hash.startsWith('#logs=3+5'));
  assert.equal(await page.locator('.log-checker').getAttribute('aria-busy'), 'true');
  await page.locator('.verdict', { hasText: /^Searching…$/ }).waitFor();
  assert.equal(await page.locator('.log-checker :is(table, a, h2)').count(), 0);
  await type(page, '1 1 / 1 / -');
  assert.equal(await verdict(page), 'Possible by term 1.');
  await type(page, reachesBound);
  assert.match(await verdict(page), /undecided by term 14/i);
});

for (const text of ['1 2 4/1 2/1 2/1/1 3', '1 2/1 2/1 3']) {
  const hash = `#logs=${text.replaceAll(' ', '+')}`;
  onPage(`one button opens the run of ${text} in the playground`, { hash }, async (page) => {
    await page.getByRole('link', { name: 'Open the run in the playground' }).click();
    const logs = await page.locator('.raft-playground[data-state=ready]').evaluate((root) => {
      const { model, n } = root.playground.rehearsal;
      const servers = [...model.at(n).servers.values()];
      return servers.map(({ log }) => log.range(1).map((entry) => entry.term));
    });
    assert.deepEqual(logs, fromCommand(text).logs);
  });
}

onPage('a drawing opens with its commands, or the playground says what differs', {},
  async (page) => {
    const open = async (text) => {
      await type(page, text);
      await page.getByRole('link', { name: 'Open the run in the playground' }).click();
      await page.locator('.telling', { hasText: 'The logs are now as drawn' }).waitFor();
      return page.locator('.raft-playground[data-state=ready]').evaluate((root) => {
        const { model, n } = root.playground.rehearsal;
        const logs = [...model.at(n).servers.values()].map(({ log }) => log.range(1));
        return logs.map((log) => log.map(({ term, command }) => `${term}:${command ?? '-'}`));
      });
    };
    assert.deepEqual(await open('1:x=1 1:x=2 / 1:x=1 1:x=2 / 1:x=1'),
      [['1:x=1', '1:x=2'], ['1:x=1', '1:x=2'], ['1:x=1']]);
    await page.goBack();
    assert.deepEqual(await open('S1: 1:book 7A Ada 1:- 2:{S1 S2}\nS2: 1 1\nS3: -'),
      [['1:book 7A Ada', '1:-', '2:{S1 S2}'], ['1:book 7A Ada', '1:-'], []]);
    assert.match(await page.innerText('.telling'), /Configuration entries are treated as ordinary/);
  });

for (const viewport of [laptop, phone]) {
  onPage(`at ${viewport.width} px, the playground shows all of Figure 7 until it changes`,
    { viewport }, async (page) => {
      await click(page, 'Figure 7');
      await page.getByRole('link', { name: 'Open the run in the playground' }).click();
      await page.locator('.telling', { hasText: 'The logs are now as drawn' }).waitFor();
      assert.equal(await page.locator('.log-grid [data-server=S5][data-index]').count(), 12);
      await page.getByRole('button', { name: 'Book a' }).click();
      await page.locator('.telling', { hasNotText: 'as drawn' }).waitFor();
    });
}

onPage('on a phone, practice keeps the next drawing in view, and sets no last term',
  { viewport: { width: 390, height: 660 }, hash: '#practice=3' }, async (page) => {
    await page.getByLabel('No', { exact: true }).check();
    await click(page, 'Check my answer');
    await button(page, 'Next drawing').evaluate((one) =>
      one.scrollIntoView({ block: 'start', behavior: 'instant' }));
    await button(page, 'Next drawing').evaluate((one) => one.click());
    await page.locator('.questions').waitFor();
    await settled(page);
    const bar = await page.locator('.mobile-header').boundingBox();
    const { y, height } = await page.locator('.logs table').boundingBox();
    assert.ok(y >= bar.y + bar.height && y + height <= 660, `from ${y} to ${y + height}`);

    await page.getByLabel('No', { exact: true }).check();
    await click(page, 'Check my answer');
    await type(page, '1 9 / 1 9 / 1');
    assert.equal(await verdict(page), 'Possible by term 9.');
  });

onPage('practice works by keyboard, and explains only after an answer',
  { hash: '#practice=3' }, async (page) => {
    const sheet = String(execFileSync(raft, ['logs', '--sheet', '1', '--seed', '3']));
    const truth = fromCommand(sheet.split('Drawing 1')[1]);
    assert.equal(truth.possible, true);
    const giveaways = page.locator('.is-safe, .is-marked, .verdict:not(:empty), .explanation *');
    assert.equal(await giveaways.count(), 0);

    await page.getByLabel('Yes').focus();
    await press(page, 'Space');
    for (const server of truth.servers) {
      await press(page, 'Tab', ...(truth.can_win.includes(server) ? ['Space'] : []));
    }
    await press(page, 'Tab', 'Tab', 'Enter'); // leaves "none" as the safe entries
    const marks = await page.locator('.marking:focus strong').allTextContents();
    assert.deepEqual(marks, ['Right. ', 'Right. ', 'Not quite. ']);
    assert.equal(await verdict(page), truth.verdict);

    await press(page, 'Tab', 'Enter');
    await page.locator('.questions input:focus').waitFor();
    assert.equal(await giveaways.count(), 0);
  });

for (const colorScheme of ['light', 'dark']) {
  onPage(`it fits a phone and is accessible, ${colorScheme}`, { viewport: phone, colorScheme },
    async (page) => {
      for (const name of ['Figure 7', 'Impossible', 'Practice']) {
        await click(page, name);
        assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
        assert.deepEqual(await faultsOf(page), []);
      }
    });
}

onPage('without scripts, it names the command', { javaScriptEnabled: false }, async (page) => {
  assert.match(await page.locator('.log-checker').textContent(), /\.\/learn logs/);
});

test('no other page loads the checker', { skip }, () => {
  const pages = readdirSync(folder, { recursive: true }).filter((name) => name.endsWith('.html'));
  const loading = pages.filter((name) =>
    /log-checker\.(js|css)"/.test(readFileSync(join(folder, name), 'utf8')));
  assert.deepEqual(loading, ['docs/logs.html']);
});
