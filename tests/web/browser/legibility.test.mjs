// What the player and the playground write can be read: words stay on what they stand on, and stand
// out from the ground.

import assert from 'node:assert/strict';
import { basename } from 'node:path';

import { elected, embeds, inPlayer, inPlayground, playground } from './pages.mjs';

const scenario = '04-safety/figure-8-without';

/** The words of the space-time diagram that are wider than what they stand on. */
const tooWide = (page) =>
  page.evaluate(() =>
    [...document.querySelectorAll('.spacetime .pill, .spacetime .label')]
      .filter((one) => {
        const ground = one.querySelector('rect').getBBox();
        const words = one.querySelector('text').getBBox();
        return words.x < ground.x || words.x + words.width > ground.x + ground.width;
      })
      .map((one) => one.querySelector('text').textContent),
  );

/** The least contrast of what `selector` finds with the page's ground, as WCAG counts it. */
const leastContrast = (page, selector) =>
  page.evaluate((wanted) => {
    const parts = (colour) => colour.match(/[\d.]+/g).map(Number);
    const light = (colour) => {
      const [r, g, b] = colour.map((part) =>
        part <= 10 ? part / 3294.6 : ((part / 255 + 0.055) / 1.055) ** 2.4,
      );
      return 0.2126 * r + 0.7152 * g + 0.0722 * b;
    };
    const ground = parts(getComputedStyle(document.body).backgroundColor);
    const opacityOf = (element) =>
      element ? Number(getComputedStyle(element).opacity) * opacityOf(element.parentElement) : 1;
    const contrasts = [...document.querySelectorAll(wanted)].map((element) => {
      const opacity = opacityOf(element);
      const style = getComputedStyle(element);
      const ink = parts(element instanceof SVGElement ? style.fill : style.color);
      const seen = ground.map((part, i) => ink[i] * opacity + part * (1 - opacity));
      const [dark, bright] = [light(seen), light(ground)].sort((a, b) => a - b);
      return (bright + 0.05) / (dark + 0.05);
    });
    return Math.min(...contrasts);
  }, selector);

const diagramFits = async (page) => {
  assert.ok((await page.locator('.spacetime .pill').count()) > 0);
  assert.deepEqual(await tooWide(page), []);
};
const fits = 'words stay inside their pills';
inPlayer(`${fits}, in the player`, { scenario, hash: '#120' }, diagramFits);

for (const file of [playground, embeds]) {
  const options = { file, beside: true, text: elected };
  inPlayground(`${fits}, in ${basename(file)}`, options, async (page) => {
    await page.evaluate(() => {
      const { playground: first } = document.querySelector('.raft-playground');
      first.goTo(first.rehearsal.length);
    });
    const tab = page.locator('.tabs [data-tab=diagram]').first();
    if (await tab.isVisible()) await tab.click();
    await page.waitForSelector('.spacetime .pill');
    await diagramFits(page);
  });
}

for (const colorScheme of ['light', 'dark']) {
  const name = `what is to come can be read, ${colorScheme}`;
  inPlayer(name, { scenario, colorScheme }, async (page) => {
    const texts = '#log .future :is(.who, .what, .time), #diagram .future text';
    const least = await leastContrast(page, texts);
    assert.ok(least >= 4.5, `${least.toFixed(1)}:1`);
  });
}

inPlayer('no arrow shows through a label that is still to come', { scenario }, async (page) => {
  const opacities = await page.locator('#diagram .future rect:not(.bar)').evaluateAll((all) =>
    all.flatMap((box) => [box, box.closest('.future')])
      .map((one) => getComputedStyle(one).opacity));
  assert.deepEqual([...new Set(opacities)], ['1']);
});

inPlayer('neither the cursor nor the veil below it is drawn over text', { scenario, hash: '#120' },
  async (page) => {
    const covered = await page.evaluate(() => {
      const [veil, line] = ['.future-veil', '.playhead line'].map((s) => document.querySelector(s));
      const isBelow = (text, cover) =>
        text.compareDocumentPosition(cover) & Node.DOCUMENT_POSITION_FOLLOWING &&
        text.getBoundingClientRect().right > cover.getBoundingClientRect().left;
      return [...document.querySelectorAll('#diagram text')]
        .filter((text) => isBelow(text, veil) || isBelow(text, line)).map((t) => t.textContent);
    });
    assert.deepEqual(covered, []);
  });

inPlayer('a cut link has a gap and a cross, and an intact link has neither',
  { scenario: '06-cluster/wrong-result', hash: '#47ms' }, async (page) => {
    const links = await page.locator('#ring .links > g').evaluateAll((all) => all.map((link) =>
      [link.querySelector('.link').checkVisibility({ visibilityProperty: true }),
        link.querySelector('.cross').getBoundingClientRect().width >= 8]));
    assert.deepEqual(links, [[false, true], [false, true], [true, false]]);
  });
