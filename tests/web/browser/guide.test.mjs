// In a guided run, the figure stays in view and shows the step that is being read.

import assert from 'node:assert/strict';

import { inBook, press, settled } from './pages.mjs';
import { current, onSlide, slideOf } from './presentation.mjs';

const chapter = (slug) => `chapters/${slug}/chapter.html`;
const [safety, cluster] = [chapter('04-safety'), chapter('06-cluster')];
const tour = 'docs/five-minutes.html';
const pages = [tour, safety, cluster,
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

/** Moves, and returns how long the animation takes. It is paused at its start. */
const lengthOfMove = (page, by) => page.locator('.guided').evaluate((root, steps) => {
  globalThis.raftGuideOf(root).move(steps);
  const animations = root.querySelector('.guide-picture').getAnimations({ subtree: true });
  for (const animation of animations) Object.assign(animation, { currentTime: 0 }).pause();
  return Math.max(0, ...animations.map(({ effect }) => effect.getComputedTiming().endTime));
}, by);

/** At this time of a paused animation: the timers, and the party nearest each envelope. */
const during = (page, time) => page.locator('.guide-picture').evaluate(async (picture, now) => {
  for (const animation of picture.getAnimations({ subtree: true })) animation.currentTime = now;
  await new Promise(requestAnimationFrame);
  const shown = (selector) => [...picture.querySelectorAll(selector)].filter((one) =>
    one.checkVisibility({ opacityProperty: true, visibilityProperty: true }));
  const distance = (...both) => {
    const [a, b] = both.map((one) => one.getBoundingClientRect());
    return Math.hypot(a.left + a.right - b.left - b.right, a.top + a.bottom - b.top - b.bottom);
  };
  const parties = shown('[data-part] > circle:first-child');
  return {
    timers: shown('.dial + text').map((text) => parseInt(text.textContent, 10)),
    dials: shown('.dial').map((dial) => parseFloat(dial.getAttribute('stroke-dasharray'))),
    nearest: shown('.guide-envelope').map((envelope) => parties.toSorted((a, b) =>
      distance(envelope, a) - distance(envelope, b))[0].parentNode.dataset.part),
  };
}, time);

const finish = (page) =>
  page.evaluate(() => document.getAnimations().forEach((one) => one.finish()));

inBook('only a step forward is animated, and it ends with its frame', tour, {}, async (page) => {
  assert.equal(await lengthOfMove(page, 1), 0, 'step 2 rewinds');
  for (let step = 2; step < 16; ++step) {
    const length = await lengthOfMove(page, 1);
    assert.ok(length > 0 && length < 3000, `step ${step + 1} takes ${length} ms`);
    await finish(page);
    await settled(page);
    assert.equal((await view(page)).frame, step);
  }
  assert.equal(await lengthOfMove(page, -1), 0);
  await page.emulateMedia(calm);
  assert.equal(await lengthOfMove(page, 1), 0);
});

for (const [file, start] of [[tour, [93, 147, 235]], [chapter('02-election'), [246, 255]]]) {
  inBook(`the timers run down between steps 2 and 3: ${file}`, file, {}, async (page) => {
    await goToStep(page, 1);
    await finish(page);
    await lengthOfMove(page, 1);
    const [first, later] = [await during(page, 0), await during(page, 600)];
    assert.deepEqual(first.timers, start);
    const elapsed = start[0] - later.timers[0];
    assert.ok(elapsed > 50, `${elapsed} ms`);
    assert.deepEqual(later.timers, start.map((value) => value - elapsed));
    assert.ok(later.dials.every((length, i) => length < first.dials[i]));
  });
}

inBook('a booking travels from the customer to the leader, and on', tour, {}, async (page) => {
  await goToStep(page, 4);
  await lengthOfMove(page, 1);
  const seen = [];
  for (const time of [20, 530, 570, 1080]) seen.push((await during(page, time)).nearest[0]);
  assert.deepEqual(seen, ['client 1', 'S1', 'S1', 'S2']);
});

inBook('Space moves by one step, and then scrolls on', tour, { ...calm, viewport: laptop },
  async (page) => {
    assert.match(await page.innerText('.guide-keys:visible'), /← →/);
    for (const [key, step] of [['Space', 1], ['Space', 2], ['Shift+Space', 1]]) {
      await page.keyboard.press(key);
      await settled(page);
      assert.deepEqual(await view(page), { step, frame: step, isSeen: true });
    }
    await goToStep(page, 15);
    const before = await page.evaluate(() => scrollY);
    await page.keyboard.press('Space');
    await page.waitForFunction((y) => scrollY > y + 300, before);
  });

inBook('after a click on a button, Space moves on', safety, { ...calm, viewport: laptop },
  async (page) => {
    await goToStep(page, 2);
    await button(page, 'Previous').click();
    await page.keyboard.press('Space');
    assert.equal((await view(page)).step, 2);

    await button(page, 'Show every event').click();
    await button(page, 'Back to the picture').click();
    await page.keyboard.press('Space');
    assert.equal((await view(page)).step, 3);

    await page.locator('.guided .prediction button').first().click();
    await settled(page);
    await page.keyboard.press('Space');
    assert.ok(await page.evaluate(() => document.querySelector('.prediction + ol [aria-current]')));
  });

inBook('past the end of a run, an arrow key does not leave the page', tour, calm, async (page) => {
  await page.evaluate(() => {
    scrollTo(0, document.body.scrollHeight);
    window.navigation.addEventListener('navigate', (event) => {
      if (event.destination.sameDocument) return; // the page saves the reader's place
      window.hasLeft = true;
      event.preventDefault();
    });
  });
  await press(page, 'ArrowRight', 'ArrowLeft');
  assert.equal(await page.evaluate(() => window.hasLeft), undefined);
});

for (const viewport of [laptop, phone]) {
  inBook(`a reload keeps the step at ${viewport.width} px`, tour, { ...calm, viewport },
    async (page) => {
      for (let step = 0; step < 8; ++step) await button(page, 'Next').click();
      await page.reload();
      await settled(page);
      assert.deepEqual(await view(page), { step: 8, frame: 8, isSeen: true });
    });

  for (const hash of ['', '#figure-8', '#scenario-04-safety-figure-8-both-confirmed']) {
    inBook(`Back from a listing keeps the step: "${hash}", ${viewport.width} px`, safety,
      { ...calm, viewport, hash }, async (page) => {
        await goToStep(page, 5);
        await page.locator('.guide-code-slot a').click();
        await settled(page);
        await page.goBack();
        await settled(page);
        assert.deepEqual(await view(page), { step: 5, frame: 5, isSeen: true });
      });
  }

  inBook(`the player and its listings lead back to the step at ${viewport.width} px`, safety,
    { ...calm, viewport }, async (page) => {
      await goToStep(page, 4);
      await settled(page);
      const { x, y } = await button(page, 'Show every event').boundingBox();
      await page.mouse.click(x + 20, y + 10); // without scrolling to it
      await page.locator('.guided .figure-captions .is-on', { hasText: 'S1 counts' }).waitFor();
      await button(page, 'Step forward').click();
      await button(page, 'Step back').click();
      await page.waitForURL(/@\d+$/);
      await button(page, 'Show code').click();
      await page.locator('.guided .step-file a').first().click();
      await settled(page);
      await page.goBack();
      await settled(page);
      await button(page, 'Back to the picture').click();
      await settled(page);
      assert.deepEqual(await view(page), { step: 4, frame: 4, isSeen: true });
    });
}

inBook('Show code has code at each step of Figure 8, even if its last message is lost', safety,
  calm, async (page) => {
    await goToStep(page, 0);
    await button(page, 'Show every event').click();
    await button(page, 'Show code').click();
    for (let step = 0; step < 7; ++step) {
      await goToStep(page, step);
      assert.ok(await page.locator('.guided .step-line:visible').count() > 0, `step ${step + 1}`);
    }
  });

inBook('the keys do not move the run behind a dialog', tour, calm, async (page) => {
  await goToStep(page, 2);
  await button(page, 'Show every event').click();
  await button(page, 'Share this moment').click();
  await page.locator('dialog.sharing').getByRole('button', { name: 'Copy' }).focus();
  await page.keyboard.press('ArrowRight');
  assert.equal((await view(page)).step, 2);
});

inBook("the player has each step's own heading, and no entry that the frames lack", tour, calm,
  async (page) => {
    await goToStep(page, 1);
    await button(page, 'Show every event').click();
    await page.locator('.guided .figure-clock').waitFor();
    const titles = await page.locator('.guide-steps li strong').allTextContents();
    titles[9] = titles[8]; // step 10 explains step 9's moment
    for (let step = 1; step < titles.length; ++step) {
      await goToStep(page, step);
      assert.equal(await page.textContent('.guided .figure-captions .is-on'), titles[step]);
    }
    assert.doesNotMatch(await page.textContent('.guided .figure'), /no-op/);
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

inBook('the player closes at a step from another run', tour, calm, async (page) => {
  await goToStep(page, 1);
  await button(page, 'Show every event').click();
  await page.locator('.guided .figure-clock').waitFor();
  await goToStep(page, 0);
  assert.deepEqual(await view(page), { step: 0, frame: 0, isSeen: true });
});

const slide = slideOf(safety, /figure-8-both-confirmed/);
inBook('slides stop for the prediction, and then continue the run', safety,
  { ...calm, hash: `#present-${slide}` }, async (page) => {
    const steps = await page.locator('.guide-frame').count();
    const early = await page.locator('.guide-steps > ol:first-child > li').count();
    const frame = await onSlide(page, slide);
    for (let step = 1; step <= early; ++step) {
      assert.equal(await frame.innerText(`${current} .guide-counter`), `${step} / ${steps}`);
      await page.keyboard.press('PageDown');
    }
    await onSlide(page, slide + 1);
    assert.match(await frame.textContent(`${current} .slide-context`), /so S1 commits/);
    await page.keyboard.press('ArrowDown');
    await onSlide(page, slide + 2);
    assert.equal(await frame.innerText(`${current} .guide-counter`), `${early + 1} / ${steps}`);
  });

inBook('on paper, each step has its frame', cluster, calm, async (page) => {
  await page.emulateMedia({ media: 'print' });
  assert.equal(await page.locator('li .guide-frame:visible').count(), 15);
  assert.ok(await page.locator('.guide-viewer').isHidden());
});
