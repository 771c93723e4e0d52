// A quick check that the pages work in a browser. `./learn test browser` runs the full suites.

import assert from 'node:assert/strict';

import { elected, inBook, inPlayground, press, settled } from './pages.mjs';

const still = { reducedMotion: 'reduce' };

inBook('the front page loads its cluster', 'docs/index.html', still, async (page) => {
  await page.waitForSelector('.raft-trial[data-state=ready]');
  assert.equal(await page.locator('.raft-trial .ring .server').count(), 5);
});

inBook('a chapter draws its figure', 'chapters/02-election/chapter.html', still, async (page) => {
  const figure = page.locator('#scenario-02-election-first-leader .figure');
  await figure.scrollIntoViewIfNeeded();
  await figure.locator('.figure-controls').waitFor();
  await settled(page);
  assert.equal(await figure.locator('.ring .server').count(), 3);
});

inPlayground('the playground elects a leader and crashes it', { text: elected, ...still },
  async (page) => {
    await press(page, 'End');
    await page.waitForSelector('.ring .leader');
    await press(page, '1', 'c');
    await page.waitForSelector('.ring .leader', { state: 'detached' });
    assert.match(await page.inputValue('.editor textarea'), /crash S1\n$/);
  });
