// Small windows: a page enlarged to twice its size, a small laptop, a phone upright and on its
// side. The controls are in sight, and the ring is round.

import assert from 'node:assert/strict';

import { inPlayer, inPlayground, settled } from './pages.mjs';

const sizes = {
  'at 200 %': [683, 384],
  'on a small laptop': [1366, 768],
  'on a phone': [390, 844],
  'on a small phone': [375, 667],
  'on its side': [844, 390],
  'on a tablet': [820, 1180],
};
const scenario = 'servers 5\nnode raft\nrun until leader\nclients 2\nrun 60ms\n';

/** What lies outside the window of what `selector` finds. */
const outside = (page, selector) =>
  page.evaluate(
    (wanted) =>
      [...document.querySelectorAll(wanted)]
        .filter((one) => one.getClientRects().length > 0)
        .filter((one) => {
          const { left, right, top, bottom } = one.getBoundingClientRect();
          return left < 0 || top < 0 || right > innerWidth || bottom > innerHeight;
        })
        .map((one) => one.id || one.getAttribute('aria-label') || one.className),
    selector,
  );

/** How much wider than high the ring of servers is, or the other way round. */
const roundness = (page) =>
  page.evaluate(() => {
    const faces = [...document.querySelectorAll('.ring .face')];
    const boxes = faces.map((face) => face.getBoundingClientRect());
    const middle = ({ x, y, width, height }) => [x + width / 2, y + height / 2];
    const [wide, high] = [0, 1].map((way) => {
      const places = boxes.map((box) => middle(box)[way]);
      return Math.max(...places) - Math.min(...places);
    });
    return Math.max(wide / high, high / wide);
  });

async function fits(page) {
  await settled(page);
  const controls = await page.locator('.transport').boundingBox();
  for (const face of await page.locator('.ring .face').all()) {
    const { y, height } = await face.boundingBox();
    assert.ok(y >= 0 && y + height <= controls.y, `a server at ${y}, controls at ${controls.y}`);
  }
  assert.deepEqual(await outside(page, '.transport :is(button, select, input)'), []);
  const round = await roundness(page);
  assert.ok(round < 2.1, `one way the ring is ${round.toFixed(1)} times as long as the other`);
  const wide = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
  assert.ok(wide <= 0, `${wide} pixels too wide`);
}

for (const [name, [width, height]] of Object.entries(sizes)) {
  const viewport = { width, height };
  const player = { scenario: '04-safety/figure-8', viewport, hash: '#60' };
  inPlayer(`the player fits ${name}`, player, fits);
  inPlayground(`the playground fits ${name}`, { text: scenario, viewport }, async (page) => {
    await page.keyboard.press('End');
    await settled(page);
    await page.locator('.ring-box').scrollIntoViewIfNeeded();
    await fits(page);
  });
}

inPlayground(
  'a broken promise moves nothing, and is told beside the stage',
  { text: undefined, viewport: { width: 390, height: 844 } },
  async (page) => {
    await page.selectOption('.setting-begin select', { label: 'Figure 8, without the rule' });
    await settled(page);
    const place = () => page.locator('.ring-box').boundingBox();
    const names = () => page.locator('.lamps li').allTextContents();
    const [before, order] = [await place(), await names()];
    await page.keyboard.press('End');
    assert.ok(await page.isVisible('.report'));
    assert.deepEqual(await names(), order);
    assert.equal((await place()).y, before.y);
  },
);
