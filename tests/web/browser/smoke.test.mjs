// A quick check that the pages work in a browser. `./learn test browser` runs the full suites.

import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';

import {
  book, elected, inBook, inPlayer, inPlayground, noBook, noPlayground, openPlayer, press, visit,
} from './pages.mjs';

const still = { reducedMotion: 'reduce' };

test('the front page runs its cluster and hands it over', { skip: noBook || noPlayground }, () =>
  visit(join(book, 'docs/index.html'), { under: book, ...still }, async (page) => {
    await page.waitForSelector('.raft-trial[data-state=ready]');
    assert.equal(await page.locator('.raft-trial .ring:visible .server').count(), 5);
    await page.locator('.raft-trial').evaluate(({ trial }) => trial.playback.goTo(Infinity));
    assert.equal(await page.locator('.trial-picture .conflict').count(), 2);
    await page.click('.trial-yours');
    await page.waitForSelector('.raft-playground[data-state=ready]');
    assert.equal(await page.locator('.raft-playground .panel:visible').count(), 0);
  }));

inBook('a chapter draws its figure', 'chapters/02-election/chapter.html', still, async (page) => {
  const figure = page.locator('#scenario-02-election-basic-election .figure');
  await openPlayer(page, figure);
  assert.equal(await figure.locator('.ring .server').count(), 3);
});

inBook('the guided Figure 8 steps by key, and switches its rule on and off',
  'chapters/04-safety/chapter.html', { ...still, hash: '#figure-8' }, async (page) => {
    const viewer = page.locator('.guide-viewer');
    const rule = viewer.getByRole('switch');
    assert.equal(await rule.count(), 0);
    for (let stop = 0; stop < 7; ++stop) await page.keyboard.press('ArrowRight');
    assert.match(await viewer.innerText(), /S1: ok[^]*S5: ok/);
    await rule.click();
    assert.match(await viewer.innerText(), /waiting for S1[^]*current_term[^]*Listing 4[^]*8 \//);
    await rule.click();
    assert.match(await viewer.innerText(), /S1: ok[^]*5 \//);
  });

inPlayground('the playground elects a leader and crashes it', { text: elected, ...still },
  async (page) => {
    await press(page, 'End');
    await page.waitForSelector('.ring .leader');
    await press(page, '1', 'c');
    await page.waitForSelector('.ring .leader', { state: 'detached' });
    assert.match(await page.inputValue('.editor textarea'), /crash S1\n$/);
  });

inPlayer('a replay shows why a vote was denied, and finds where one was granted',
  { scenario: '04-safety/restriction-on', hash: '#74ms', ...still }, async (page) => {
    assert.match(await page.innerText('.step-summary'),
      /S2 receives RequestVote from S3[^]*last_log_index 1[^]*current_term 1 → 2/);
    assert.match(await page.innerText('.step-code'), /yes\s+if \(!is_up_to_date/);
    const passed = page.locator('.step-line', { hasText: 'one-vote-per-term' });
    assert.match(await passed.locator('.not-run').innerText(), /^ ?grant = false/);
    await page.getByRole('link', { name: "from S3's step" }).click();
    assert.match(await page.innerText('.is-source'), /send\(peer, RequestVote/);
    await page.goBack();
    await page.locator('.is-skipped', { hasText: 'voted_for = candidate' }).click();
    assert.match(await page.innerText('.line-search'), /ran in 3 steps/);
    await page.getByRole('button', { name: 'Next ›' }).click();
    assert.match(await page.innerText('.step-heading'), /S3 receives RequestVote from S2/);
  });

inPlayground('the playground explains Figure 8', { tools: false, ...still }, async (page) => {
  await page.selectOption('.setting-begin select', { label: 'Figure 8, without the rule' });
  assert.match(await page.innerText('.headline'), /Figure 8[^]*commit-current-term/);
  await press(page, ...Array(5).fill('Shift+ArrowRight'), '1');
  assert.match(await page.innerText('.values'), /commit_index 2[^]*match_index\s+3\s+2\s+0\s+0/);
  await page.click('.show-code');
  assert.match(await page.innerText('.step-line.is-disabled'), /commit-current-term/);
});
