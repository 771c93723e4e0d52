// What the tests of the presentation view share.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { book, noBook } from './pages.mjs';

/** The number of the first slide of a page whose source's opening tag matches `pattern`. */
export function slideOf(file, pattern) {
  if (noBook) return 1;
  const tags = readFileSync(join(book, file), 'utf8')
    .match(/<div class="[^"]*(?<=[" ])(scenario|picture|prediction) [^>]*>/g);
  return tags.findIndex((tag) => pattern.test(tag)) + 1;
}

/** Waits until slide `number` is loaded and laid out, and returns the frame that shows it. */
export async function onSlide(page, number) {
  const frame = await (await page.waitForSelector('.presentation iframe')).contentFrame();
  await frame.waitForSelector(`.slide[aria-busy=false][aria-label^="Slide ${number} of"]`);
  await frame.evaluate(async () => {
    const slide = document.querySelector('.slide:not([hidden])');
    const isLoading = () => slide.querySelector('[aria-busy=true]') ||
      slide.querySelector('.figure[data-live]:not(.is-tried, .cannot-play, [hidden])') ||
      slide.querySelector('.figure:empty:not(.cannot-play, [hidden])');
    for (let frames = 0; frames < 2; frames = isLoading() ? 0 : frames + 1)
      await new Promise(requestAnimationFrame);
  });
  return frame;
}

/** The selector of the visible slide. */
export const current = '.slide:not([hidden])';

/** Opens the player of slide `number` with its button, if it has one, and returns the frame. */
export async function onPlayer(page, number) {
  const frame = await onSlide(page, number);
  if (await frame.isVisible(`${current} .figure[hidden] ~ * .figure-switch button`))
    await frame.click(`${current} .figure-switch button`);
  return onSlide(page, number);
}
