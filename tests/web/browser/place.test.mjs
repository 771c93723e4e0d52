// Back, Forward, a reload and a rotation of the screen return the reader to their place.

import assert from 'node:assert/strict';

import { inBook, openPlayer, settled } from './pages.mjs';

/** @typedef {import('playwright-core').Page} Page */
/** @typedef {import('playwright-core').Locator} Locator */
/** @typedef {{ page: string, shown: string[], top: number }} View */

const chapter = (/** @type {string} */ slug) => `chapters/${slug}/chapter.html`;
const safety = chapter('04-safety');
const figure8 = '#scenario-04-safety-figure-8-both-confirmed';
const screens = { laptop: { width: 1366, height: 768 }, phone: { width: 390, height: 664 } };
const on = (viewport, more) => ({ viewport, reducedMotion: 'reduce', ...more });

/** @type {(parent: Page | Locator, name: string) => Locator} */
const button = (parent, name) => parent.getByRole('button', { name, exact: true });

/**
 * What the reader sees, after a pause that is long enough for the page to save their place.
 * @param {Page} page
 * @returns {Promise<View>}
 */
async function viewOf(page) {
  await settled(page);
  await page.evaluate(() => new Promise((resolve) => setTimeout(resolve, 200)));
  await settled(page);
  return page.evaluate(() => {
    const inView = (selector) => [...document.querySelectorAll(selector)].filter((element) => {
      const { top, bottom } = element.getBoundingClientRect();
      return element.checkVisibility() && bottom > 60 && top < innerHeight / 2;
    });
    const [text] = inView('article :is(p, pre, table, .scenario):not(.scenario *, .guided > *)');
    const players = inView('.figure').map((player) => [player.parentElement.id,
      ...[...player.querySelectorAll('.figure-now, .step-heading')].map((one) => one.textContent)]);
    const steps = inView('.guided').map((run) => run.querySelector('[aria-current]').textContent);
    const words = text?.matches('.scenario') ? text.id : text?.textContent;
    return {
      page: location.pathname,
      shown: [words, ...players.flat(), ...steps],
      top: text?.getBoundingClientRect().top ?? 0,
    };
  });
}

/** @type {(page: Page, expected: View, message?: string) => Promise<void>} */
async function assertView(page, { top, ...expected }, message) {
  const { top: actualTop, ...actual } = await viewOf(page);
  assert.deepEqual({ ...actual, message }, { ...expected, message });
  assert.ok(Math.abs(actualTop - top) < 3, `${message}: moved from ${top} to ${actualTop}`);
}

/** Follows the link, and returns the view that the reader left. @param {Locator} link */
async function follow(link) {
  const page = link.page();
  await link.focus();
  const left = await viewOf(page);
  const path = await link.evaluate((one) => one.pathname);
  await page.keyboard.press('Enter');
  await page.waitForURL(({ pathname }) => pathname === path);
  return left;
}

/** @type {(page: Page, step: number) => Promise<void>} */
const goToStep = (page, step) => page.locator('.guided').evaluate(
  (root, index) => globalThis.raftGuideOf(root).goToStep(index), step);

/** Steps another figure, and then opens the code of a step of Figure 8. @param {Page} page */
async function readOnToFigure8(page) {
  const other = await openPlayer(page, page.locator('.figure:not(.guided *)').first());
  await button(other, 'Step forward').click();
  await page.waitForURL(/@\d+$/);
  await goToStep(page, 4);
  await button(page, 'Show every event').click();
  await button(page.locator(figure8), 'Show code').click();
  return page.locator(`${figure8} .step-file a`).first();
}

for (const [device, viewport] of Object.entries(screens)) {
  inBook(`Back and reload pass over the figure that was stepped earlier, on a ${device}`, safety,
    on(viewport), async (page) => {
      const left = await follow(await readOnToFigure8(page));
      assert.ok(left.shown.includes(figure8.slice(1)), left.shown.join());
      const listing = await viewOf(page);
      assert.ok(await page.locator(`${figure8} .figure`).isVisible(), 'the player stays open');
      assert.ok(await page.locator(':target .is-acting').count() > 0);
      await page.goBack();
      await assertView(page, left, 'Back');
      for (const message of ['a reload', 'a second reload']) {
        await page.reload();
        await assertView(page, left, message);
      }
      await page.goForward();
      await assertView(page, listing, 'Forward');
    });
}

inBook('Back returns from a link that is followed a second time', safety, on(screens.laptop),
  async (page) => {
    const link = await readOnToFigure8(page);
    await follow(link);
    const { y } = await page.locator(':target').boundingBox();
    await goToStep(page, 4);
    const left = await follow(link);
    assert.equal((await page.locator(':target').boundingBox()).y, y);
    await page.goBack();
    await assertView(page, left);
  });

inBook('Back returns to the sentence that led to a distant figure', safety, on(screens.phone),
  async (page) => {
    for (const link of await page.locator('a.moment:not(.guided *):visible').all()) {
      const left = await follow(link);
      if (await page.locator('.figure-quote').count() === 0) continue;
      await page.goBack();
      return assertView(page, left);
    }
    assert.fail('every figure fits on the screen with its sentence');
  });

inBook("a reload keeps a shared link's question, and the reader's place below it", safety,
  on(screens.laptop, { hash: `${figure8}@40&ask=Who+wins%3F` }), async (page) => {
    await page.locator('.asked').waitFor();
    await page.evaluate(() => scrollBy(0, 5000));
    const left = await viewOf(page);
    await page.reload();
    await assertView(page, left);
    assert.match(await page.textContent('.asked'), /Who wins\?/);
  });

inBook("a reload keeps an exercise's folds and place when its versions come and go",
  'exercises/04-safety/01-who-may-win/exercise.html', on(screens.phone), async (page) => {
    const openFolds = () => page.locator('article details[open] > summary').allTextContents();
    const assertReloadKeeps = async (/** @type {string[]} */ folds) => {
      await page.getByText('To do this exercise in a terminal').evaluate((one) =>
        one.scrollIntoView({ behavior: 'instant' }));
      const left = await viewOf(page);
      await page.reload();
      await assertView(page, left, folds.join());
      assert.deepEqual(await openFolds(), folds);
    };
    await page.locator('.desk-question input').first().fill('S2');
    page.once('dialog', (dialog) => dialog.accept());
    await button(page, 'Start over').click();
    await page.getByText('Hint 1', { exact: true }).click();
    await assertReloadKeeps(['Hint 1']);

    await page.locator('.version summary').click();
    await button(page, 'Delete').click();
    for (const hint of ['Hint 2', 'Hint 3']) await page.getByText(hint, { exact: true }).click();
    await assertReloadKeeps(['Hint 1', 'Hint 2', 'Hint 3']);
  });

// ---- random mixes

/** Returns a seeded generator of whole numbers below its argument. @param {number} seed */
function generator(seed) {
  let state = seed;
  return (/** @type {number} */ limit) => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return Math.floor((state / 2 ** 32) * limit);
  };
}

/**
 * What a reader does in a chapter. An action that returns a link leaves it to be followed.
 * @param {Page} page
 * @param {(limit: number) => number} random
 * @returns {Record<string, () => Promise<Locator | void>>}
 */
function actionsOn(page, random) {
  const any = async (selector) => {
    const all = page.locator(selector);
    return all.nth(random(await all.count()));
  };
  const step = async () => {
    const player = await openPlayer(page, await any('.figure:not([data-live], details *)'));
    for (let steps = random(4); steps >= 0; --steps) await player.press('ArrowRight');
    return player;
  };
  return {
    step: async () => void await step(),
    async listing() {
      const player = await step();
      const showCode = button(player, 'Show code');
      if (await showCode.count()) await showCode.press('Enter');
      const link = player.locator('.step-file a:visible').first();
      return await link.count() ? link : undefined;
    },
    scroll: () => page.evaluate((share) => void scrollTo(0, share * document.body.scrollHeight),
      random(1000) / 1000),
    guide: async () => goToStep(page, random(await page.locator('.guide-frame').count())),
    fold: async () => (await any('article summary:not(.figure *):visible')).press('Enter'),
    moment: () => any('a.moment:not(.guided *):visible'),
    link: () => any('article p a[href^="#"]:not(.moment, .guided *):visible'),
    page: () => any('article p a[href*="/chapter.html"]:not(.guided *):visible'),
  };
}

const ACTIONS = 24;
const firstSeed = Number(process.env.SEED ?? 1);
const mixes = [[safety, 'laptop'], [safety, 'phone'], [chapter('02-election'), 'laptop'],
  [chapter('03-replication'), 'phone']];

mixes.forEach(([file, device], i) => {
  const seed = firstSeed + i;
  inBook(`a random mix keeps every place: seed ${seed}, ${file}, ${device}`, file,
    on(screens[device]), async (page) => {
      const random = generator(seed);
      const actions = actionsOn(page, random);
      const devtools = await page.context().newCDPSession(page);
      const entry = async () => (await devtools.send('Page.getNavigationHistory')).currentIndex;
      const first = await entry();
      /** @type {View[]} How the reader left each history entry. */
      const views = [];
      const done = [];
      const returnBy = async (/** @type {'goBack' | 'goForward' | 'reload'} */ move) => {
        done.push(move);
        views[await entry()] = await viewOf(page);
        await page[move]();
        await assertView(page, views[await entry()], done.join());
      };
      for (let count = 0; count < ACTIONS; ++count) {
        const names = Object.keys(actions);
        const name = names[random(names.length)];
        done.push(name);
        const [from, link] = [await entry(), await actions[name]()];
        await page.mouse.move(0, 0); // or it could come to rest on a link to a moment
        if (link) views[from] = await follow(link);
        if (await entry() > from) views.length = from + 1;
        if (random(4) === 0) await returnBy('reload');
        if (await entry() > first && random(3) === 0) await returnBy('goBack');
        if (await entry() < views.length - 1 && random(3) === 0) await returnBy('goForward');
        while (!page.url().includes(file)) await returnBy('goBack');
      }
      while (await entry() > first) await returnBy('goBack');
      assert.ok(done.includes('reload') && done.includes('goBack'), done.join());
    });
});

// ---- rotation

const [upright, sideways] = [{ width: 390, height: 844 }, { width: 844, height: 390 }];
const handheld = on(upright, { isMobile: true, hasTouch: true });

for (const [file, steps] of [['docs/five-minutes.html', [1, 8, 15]], [safety, [5]]]) {
  inBook(`rotating the screen keeps the step of ${file}`, file, handheld, async (page) => {
    for (const step of steps) {
      await goToStep(page, step);
      for (const viewport of [sideways, upright]) {
        await settled(page);
        await page.setViewportSize(viewport);
        await settled(page);
        const current = page.locator('.guide-steps > ol > li').nth(step);
        assert.equal(await current.getAttribute('aria-current'), 'step', `step ${step + 1}`);
        const { y } = await current.boundingBox();
        assert.ok(y > 0 && y < viewport.height - 50, `step ${step + 1} is at ${y}`);
      }
    }
  });
}

inBook("rotating the screen keeps a guided run's player in view, at its moment", safety, handheld,
  async (page) => {
    await goToStep(page, 4);
    await button(page, 'Show every event').click();
    const player = page.locator(`${figure8} .figure`);
    await button(player, 'Step forward').click();
    const moment = await player.locator('.figure-now').textContent();
    for (const viewport of [sideways, upright]) {
      await settled(page);
      await page.setViewportSize(viewport);
      await settled(page);
      assert.equal(await player.locator('.figure-now').textContent(), moment);
      const { y } = await player.boundingBox();
      assert.ok(y >= 0 && y < viewport.height / 2, `the player is at ${y}`);
    }
  });
