// What a figure's player shows when it opens.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

import { book, inBook, openPlayer, settled } from './pages.mjs';

const production = 'chapters/15-production/chapter.html';
const laptop = { viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' };
const phone = { ...laptop, viewport: { width: 390, height: 664 } };

/** Runs in the page. Presses Show code in each player, and returns those that then show none. */
async function figuresWithoutCode() {
  const found = [];
  for (const box of document.querySelectorAll('.figure')) {
    box.closest('details')?.setAttribute('open', '');
    box.hidden = false;
    await globalThis.raftFigureOf(box);
    const button = box.querySelector('button.figure-acting');
    button?.click();
    if (button && !box.querySelector('.step-heading')) found.push(box.parentElement.id);
    box.hidden = true;
  }
  return found;
}

inBook('Show code has code in every figure that has just opened', production, laptop,
  async (page) => {
    const files = readdirSync(book, { recursive: true }).filter((file) => file.endsWith('.html'))
      .map((file) => join(book, file))
      .filter((file) => readFileSync(file, 'utf8').includes('figures/page.js'));
    assert.ok(files.length > 20);
    const found = [];
    for (const file of files) {
      await page.goto(pathToFileURL(file).href);
      found.push(...await page.evaluate(figuresWithoutCode));
    }
    assert.deepEqual(found, []);
  });

inBook('Show code stays at a fault that the reader has stepped to', production, laptop,
  async (page) => {
    const player = page.locator('#scenario-15-production-slow-sync .figure');
    await openPlayer(page, player);
    assert.match(await player.locator('.figure-now').textContent(), /S1 appends/);
    await player.press('ArrowRight');
    await player.getByRole('button', { name: 'Show code' }).click();
    assert.match(await player.locator('.figure-now').textContent(), /S1 has a healthy disk/);
  });

for (const [device, options] of Object.entries({ laptop, phone })) {
  inBook(`on a ${device}, a server's label leaves its marks in view`, production, options,
    async (page) => {
      for (const name of ['slow-sync', 'one-booking']) {
        const player = page.locator(`#scenario-15-production-${name} .figure`);
        await openPlayer(page, player);
        await settled(page);
        const ring = player.locator('.ring');
        assert.match(await ring.locator('.leader').textContent(), /disk/);
        assert.ok(await ring.locator('.leader .mark').count() > 0);
        const clipped = await ring.evaluate((svg) => {
          const room = svg.getBoundingClientRect();
          return [...svg.querySelectorAll('.card text')].filter((text) => {
            const { top, right, bottom, left, width } = text.getBoundingClientRect();
            return width > 0 && (top < room.top - 1 || bottom > room.bottom + 1 ||
              left < room.left || right > room.right);
          }).map((text) => text.textContent);
        });
        assert.deepEqual(clipped, [], name);
      }
    });
}
