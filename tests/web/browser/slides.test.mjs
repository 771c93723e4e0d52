// Every slide of every chapter, on two projectors: it has its content, it fits, and its text is
// large enough. The controls of the presentation view are tested in presentation.test.mjs.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { inBook, source } from './pages.mjs';
import { current, onPlayer, onSlide } from './presentation.mjs';

const projectors = [
  { viewport: { width: 1920, height: 1080 }, colorScheme: 'light', smallestText: 19 },
  { viewport: { width: 1024, height: 768 }, colorScheme: 'dark', smallestText: 12 },
];

/** Runs in the frame. Returns what is wrong with the visible slide. */
function faultsOfSlide({ current, smallestText }) {
  const slide = document.querySelector(current);
  const visible = (selector, root = slide) => [...root.querySelectorAll(selector)].filter(
    (one) => one.checkVisibility({ visibilityProperty: true }) && one.textContent.trim());
  const faults = [];
  const expect = (holds, fault) => holds || faults.push(fault);

  expect(document.querySelector('.deck-title').lastChild.textContent, 'no title');
  if (slide.matches('.slide-prediction')) {
    expect(visible('.slide-question').length === 1, 'no question');
    expect(visible('.slide-choices li').length >= 2, 'no choices');
    const revealed = Number(slide.matches('.is-revealed'));
    expect(visible('.slide-explanation').length === revealed, 'the explanation');
    expect(visible('.is-right').length === revealed, 'the right choice');
  } else {
    expect(/^Figure \d+\.\d+ \S/.test(visible('.slide-caption p')[0]?.innerText), 'no caption');
    expect(visible('svg text').length >= 2, 'no drawing');
    expect(!visible('[data-view=logs] .strip-more').length, 'a log is shortened');
    const isTermOnly = ({ textContent }) => /^\d+$/.test(textContent);
    expect(!visible('[data-view=logs] .log-grid .cell text').some(isTermOnly), 'an entry is cut');
  }

  for (const box of [document.documentElement, slide, ...visible('pre, .table-wrapper, .tabs')]) {
    expect(box.scrollHeight <= box.clientHeight + 1 && box.scrollWidth <= box.clientWidth + 1,
      `${box.className || box.tagName} overflows`);
  }
  const bar = document.querySelector('.deck-bar').getBoundingClientRect();
  const caption = slide.querySelector('.slide-caption')?.getBoundingClientRect();
  const enlarged = parent.innerWidth / innerWidth;
  for (const text of visible('.ring text, .drawn text, .slide-text :is(p, li, pre), .is-on')) {
    const { left, right, top, bottom } = text.getBoundingClientRect();
    const words = `"${text.textContent.slice(0, 30)}"`;
    const isBeside = caption?.left > 0;
    expect(left >= 0 && right <= (isBeside ? caption.left : innerWidth) && top >= bar.bottom &&
      bottom <= (caption && !isBeside ? caption.top : innerHeight), `${words} is cut off`);
    const size = parseFloat(getComputedStyle(text).fontSize) * (text.getScreenCTM?.().a ?? 1);
    expect(size * enlarged >= smallestText, `${words} is ${(size * enlarged).toFixed(1)}px`);
  }
  return faults;
}

for (const slug of readdirSync(join(source, 'chapters')).filter((name) => /^\d\d-/.test(name))) {
  // A guided run continues on a new slide after a prediction.
  const text = readFileSync(join(source, 'chapters', slug, 'chapter.md'), 'utf8')
    .replace(/<!-- guided -->[^]*?<!-- end guided -->/g,
      (guided) => guided.replaceAll('> </details>', '<!-- scenario '));
  const kinds = [...text.matchAll(/^<!-- (scenario|playground|picture) |^> \*\*Prediction\./gm)]
    .map(([, kind = 'prediction']) => (['scenario', 'playground'].includes(kind) ? 'run' : kind));

  for (const { smallestText, ...screen } of projectors) {
    const { width, height } = screen.viewport;
    inBook(`every slide of ${slug} fits ${width}x${height}`, `chapters/${slug}/chapter.html`,
      { ...screen, hash: '#present', reducedMotion: 'reduce' }, async (page) => {
        const faults = [];
        for (const [index, kind] of kinds.entries()) {
          const frame = await onSlide(page, index + 1);
          const check = async () => {
            const found = await frame.evaluate(faultsOfSlide, { current, smallestText });
            faults.push(...found.map((fault) => `slide ${index + 1}: ${fault}`));
          };
          assert.equal(await frame.innerText('.deck-counter'), `${index + 1} / ${kinds.length}`);
          assert.ok(await frame.isVisible(`${current}.slide-${kind}`), `slide ${index + 1}`);
          await check();
          // Check the last step too: the answer, or the end of the run.
          if (kind === 'prediction') await page.keyboard.press('PageDown');
          if (kind === 'run') {
            await onPlayer(page, index + 1);
            await check();
            await frame.locator(`${current} :is(.figure, .raft-playground)`).last().press('End');
          }
          await check();
          await frame.locator(current).press('ArrowDown');
        }
        assert.deepEqual([...new Set(faults)], []);
      });
  }
}
