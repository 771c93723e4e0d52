// In a guided run, the figure stays in view and shows the step that is being read.

import assert from 'node:assert/strict';

import { inBook, settled } from './pages.mjs';
import { current, onSlide, slideOf } from './presentation.mjs';

const chapter = (slug) => `chapters/${slug}/chapter.html`;
const [safety, cluster] = [chapter('04-safety'), chapter('06-cluster')];
const pages = ['docs/five-minutes.html', safety, cluster,
  ...['02-election', '03-replication', '05-membership', '14-testing'].map(chapter)];
const calm = { reducedMotion: 'reduce' };
const [laptop, phone] = [{ width: 1366, height: 768 }, { width: 390, height: 664 }];

/** The current step and frame, and whether the reader can see each of them whole. */
const view = (page) => page.evaluate(() => {
  const isSeen = (element) => {
    const { left, top, bottom } = element.getBoundingClientRect();
    return [top + 2, bottom - 2].every((y) =>
      element.contains(document.elementFromPoint(left + 20, y)));
  };
  const steps = [...document.querySelectorAll('.guide-steps > ol > li')];
  const viewer = document.querySelector('.guide-viewer');
  const step = steps.findIndex((one) => one.hasAttribute('aria-current'));
  const frame = steps.findIndex((one) =>
    one.querySelector('svg').isEqualNode(viewer.querySelector('svg')));
  return { step, frame, isSeen: step >= 0 && isSeen(steps[step].firstChild) && isSeen(viewer) };
});

const button = (page, name) => page.locator('.guided').getByRole('button', { name, exact: true });

const goToStep = (page, step) => page.locator('.guided').evaluate(
  (root, index) => globalThis.raftGuideOf(root).goToStep(index), step);

for (const viewport of [laptop, phone]) {
  for (const file of pages) {
    inBook(`Next stays in place, and shows each step and frame: ${file}, ${viewport.width} px`,
      file, { ...calm, viewport }, async (page) => {
        await goToStep(page, 0);
        const { x, y } = await button(page, 'Next').boundingBox();
        const seen = [];
        const stops = await page.locator('.guide-steps > :not(ol), .guide-steps > ol > li').count();
        for (let stop = 0; stop < stops; ++stop) {
          await settled(page);
          const { step, frame, isSeen } = await view(page);
          if (isSeen && step === frame) seen.push(step);
          await page.mouse.click(x + 20, y + 12);
        }
        assert.deepEqual(seen, [...Array(await page.locator('.guide-frame').count()).keys()]);
      });
  }

  inBook(`scrolling shows every step with its frame at ${viewport.width} px`, cluster,
    { ...calm, viewport }, async (page) => {
      const guided = page.locator('.guided');
      await guided.evaluate((one) => one.scrollIntoView({ behavior: 'instant' }));
      const seen = new Set();
      for (let left = (await guided.boundingBox()).height; left > 0; left -= 30) {
        await settled(page);
        const { step, frame, isSeen } = await view(page);
        assert.equal(frame, step);
        if (isSeen) seen.add(step);
        await page.evaluate(() => scrollBy({ top: 30, behavior: 'instant' }));
      }
      assert.deepEqual([...seen], [...Array(15).keys()]);
    });
}

inBook('on a phone, a link finds the figure, and the keyboard moves between steps', cluster,
  { ...calm, viewport: phone, hash: '#scenario-06-cluster-long-run' }, async (page) => {
    const { y } = await page.locator('.guide-viewer').boundingBox();
    assert.ok(y >= 0 && y < phone.height / 2, `the figure is at ${y}`);
    await page.getByRole('link', { name: 'Ada asks for 7A' }).focus();
    for (const [key, step] of [['Tab', 4], ['Enter', 4], ['Shift+Tab', 3], ['ArrowLeft', 2],
      ['ArrowRight', 3]]) {
      await page.keyboard.press(key);
      await settled(page);
      assert.deepEqual(await view(page), { step, frame: step, isSeen: true });
    }
  });

inBook('only a step forward is animated, and in under a second', safety, {}, async (page) => {
  const lengthOfMove = (by) => page.locator('.guided').evaluate((root, steps) => {
    globalThis.raftGuideOf(root).move(steps);
    const animations = root.querySelector('.guide-picture').getAnimations({ subtree: true });
    return Math.max(0, ...animations.map(({ effect }) => effect.getComputedTiming().endTime));
  }, by);
  await goToStep(page, 12);
  const length = await lengthOfMove(1);
  assert.ok(length > 0 && length < 1000, `${length} ms`);
  await page.waitForFunction(() => document.getAnimations().length === 0);
  await settled(page);
  assert.equal((await view(page)).frame, 13);
  assert.equal(await lengthOfMove(-1), 0);
  await page.emulateMedia(calm);
  assert.equal(await lengthOfMove(1), 0);
});

inBook('the player opens at the current step, and stops at the next', cluster, calm,
  async (page) => {
    await goToStep(page, 3);
    await button(page, 'Show every event').click();
    await page.locator('.guided .figure-clock', { hasText: '169.0 ms' }).waitFor();
    await button(page, 'Play').click();
    await page.locator('[aria-current]', { hasText: 'The network splits' }).waitFor();
    await button(page, 'Play').waitFor();
    await button(page, 'Back to the picture').click();
    assert.deepEqual(await view(page), { step: 4, frame: 4, isSeen: true });
  });

inBook('the player closes at a step from another run', safety, calm, async (page) => {
  await goToStep(page, 9);
  await button(page, 'Show every event').click();
  await page.locator('.guided .figure-clock').waitFor();
  await goToStep(page, 10);
  assert.deepEqual(await view(page), { step: 10, frame: 10, isSeen: true });
});

const slide = slideOf(safety, /figure-8-sold-twice/);
inBook('slides stop for the prediction, and then continue the run', safety,
  { ...calm, hash: `#present-${slide}` }, async (page) => {
    const frame = await onSlide(page, slide);
    for (let step = 1; step <= 7; ++step) {
      assert.equal(await frame.innerText(`${current} .guide-counter`), `${step} / 15`);
      await page.keyboard.press('PageDown');
    }
    await onSlide(page, slide + 1);
    assert.match(await frame.textContent(`${current} .slide-context`), /so S1 commits/);
    await page.keyboard.press('ArrowDown');
    await onSlide(page, slide + 2);
    assert.equal(await frame.innerText(`${current} .guide-counter`), '8 / 15');
  });

inBook('on paper, each step has its frame', cluster, calm, async (page) => {
  await page.emulateMedia({ media: 'print' });
  assert.equal(await page.locator('li .guide-frame:visible').count(), 15);
  assert.ok(await page.locator('.guide-viewer').isHidden());
});
