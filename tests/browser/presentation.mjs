// What the tests of the presentation view share.

/** Waits until slide `number` is loaded and laid out, and returns the frame that shows it. */
export async function onSlide(page, number) {
  const frame = await (await page.waitForSelector('.presentation iframe')).contentFrame();
  await frame.waitForSelector(`.slide[aria-busy=false][aria-label^="Slide ${number} of"]`);
  await frame.evaluate(async () => {
    const slide = document.querySelector('.slide:not([hidden])');
    const isLoading = () => slide.querySelector('[aria-busy=true]') ||
      slide.querySelector('.figure[data-live]:not(.is-tried, .cannot-play)');
    for (let frames = 0; frames < 2; frames = isLoading() ? 0 : frames + 1)
      await new Promise(requestAnimationFrame);
  });
  return frame;
}

/** The selector of the visible slide. */
export const current = '.slide:not([hidden])';
