// The replay page of the first demo opens on a timeline of the whole run.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { faultsOf } from './access.mjs';
import { inPlayer, make, missing, press, settled, visit } from './pages.mjs';

let demo = null;
const inDemo = (name, options, visitor) => test(name, { skip: missing || false }, () => {
  demo ??= make('demo-6.html', 'demo', '6', '--trace', 'demo-6.html');
  return visit(demo, { reducedMotion: 'reduce', ...options }, visitor);
});
const views = async (page) => [await page.isVisible('#overview'), await page.isVisible('#ring')];
const [timeline, panels] = [[true, false], [false, true]];
const clock = async (page) => parseFloat(await page.textContent('#clock'));

/** Runs in the page. Returns the timeline's texts that are too small, cut off or overlapping. */
function illegibleTexts() {
  const floor = document.querySelector('.transport').getBoundingClientRect().top;
  const texts = [...document.querySelectorAll('#overview svg text')];
  return texts.filter((text) => {
    const box = text.getBoundingClientRect();
    const overlaps = texts.some((other) => {
      const { left, right, top, bottom } = other.getBoundingClientRect();
      return other !== text && left < box.right && box.left < right && top < box.bottom &&
        box.top < bottom;
    });
    const size = parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM().a;
    return overlaps || size < 12 || box.left < 0 || box.right > innerWidth || box.bottom > floor;
  }).map((text) => text.textContent);
}

for (const [width, height, colorScheme] of [[1366, 768, 'light'], [390, 844, 'dark']]) {
  inDemo(`the timeline is legible at ${width}x${height}`,
    { viewport: { width, height }, colorScheme }, async (page) => {
      assert.deepEqual(await views(page), timeline);
      const lanes = await page.locator('.lane').allTextContents();
      assert.deepEqual(lanes.map((lane) => lane.slice(0, 2)), ['S1', 'S2', 'S3', 'S4', 'S5', 'S6']);
      for (const label of ['term 1', 'term 2', 'cut off', 'crashed', 'disk slow', 'joins'])
        assert.ok(lanes.join().includes(label), label);
      assert.deepEqual(await page.evaluate(illegibleTexts), []);
      assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), width);
      const symbols = (selector) => page.locator(selector).evaluateAll((all) =>
        [...new Set(all.map((one) => one.classList[0]))].sort());
      assert.deepEqual(await symbols('#overview ul rect'), await symbols('.lane rect'));
      assert.deepEqual(await faultsOf(page), []);
    });

  inDemo(`time is to scale, and a click goes to that moment, at ${width}x${height}`,
    { viewport: { width, height } }, async (page) => {
      const duration = await page.evaluate(() => window.player.model.last.time / 1000);
      const line = await page.locator('.lane .line').first().boundingBox();
      await page.mouse.click(line.x + line.width / 2, line.y);
      assert.deepEqual(await views(page), panels);
      assert.ok(Math.abs((await clock(page)) - duration / 2) < 30, `${await clock(page)} ms`);
      if (width < 700) await page.getByRole('tab', { name: 'Diagram' }).click();
      await settled(page);
      const [cursor, diagram] = await Promise.all(['.playhead', '#diagram']
        .map((selector) => page.locator(selector).boundingBox()));
      assert.ok(cursor.y > diagram.y + 60 && cursor.y < diagram.y + diagram.height);

      await page.getByRole('button', { name: 'Timeline' }).click();
      await page.locator('.lane rect.crashed').first().click();
      assert.equal(await page.locator('#ring .server.down').count(), 1);
    });
}

inDemo('a caption in the list leads to its event, by keyboard', {}, async (page) => {
  await page.getByRole('button', { name: /S\d crashes\./ }).press('Enter');
  assert.deepEqual(await views(page), panels);
  assert.equal(await page.locator('#ring .server.down').count(), 1);
});

inDemo('the keys work on the timeline, and o returns to it', {}, async (page) => {
  for (const key of ['Home', 'ArrowRight', 'n', 'End', 'Space', '2', 'f', '+', '/']) {
    await press(page, key);
    assert.deepEqual(await views(page), panels, key);
    await press(page, 'Escape', 'o');
    assert.deepEqual(await views(page), timeline, key);
  }
  await press(page, 't', ']');
  assert.deepEqual(await views(page), timeline);
});

inDemo('a link to a moment opens that moment', { hash: '#1200ms&on=S2' }, async (page) => {
  assert.deepEqual(await views(page), panels);
  assert.ok(Math.abs((await clock(page)) - 1200) < 20);
  assert.equal(await page.getAttribute('.ring .selected .disc', 'data-name'), 'S2');
});

inDemo('a link with a question hides the timeline', { hash: '#900&ask=Who' }, async (page) => {
  await press(page, 'o');
  assert.deepEqual(await views(page), panels);
  assert.equal(await page.isVisible('#whole-run'), false);
});

inPlayer('a short run opens on its servers, and has a timeline too',
  { scenario: '02-election/split-vote' }, async (page) => {
    assert.deepEqual(await views(page), panels);
    await press(page, 'o');
    await settled(page);
    assert.deepEqual(await page.evaluate(illegibleTexts), []);
    assert.ok((await page.locator('.lane rect.election').count()) > 1);
  });
