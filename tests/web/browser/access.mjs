// What a page owes to who cannot see it, cannot point, or sees little of it. axe-core applies the
// rules of WCAG 2.2 AA, as far as a page can be asked for them; whether the focus shows, it cannot
// tell.

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';

const options = {
  runOnly: ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'],
  rules: Object.fromEntries(['landmark-one-main', 'page-has-heading-one', 'heading-order']
    .map((rule) => [rule, { enabled: true }])),
  resultTypes: ['violations'],
  preload: false, // it would fetch the style sheets
};

/** What is wrong with this page, a line for each rule. With `only`, no other rules are tried. */
export async function faultsOf(page, only = null) {
  if (await page.evaluate(() => !window.axe)) {
    const script = createRequire(import.meta.url).resolve('axe-core/axe.min.js');
    await page.evaluate(readFileSync(script, 'utf8'));
  }
  const violations = await page.evaluate(async (how) => (await window.axe.run(how)).violations,
    only ? { ...options, runOnly: only, rules: {} } : options);
  return violations.map(({ id, nodes }) => `${id}, ${nodes.length} times: ` +
    nodes.slice(0, 3).map(({ target, failureSummary }) => `${target} ${failureSummary}`));
}

/** The controls that look the same with the focus as without it, among the first `most` that Tab
 * reaches. */
export async function focusUnseen(page, most = 40) {
  const unseen = [];
  for (let i = 0; i < most; ++i) {
    await page.keyboard.press('Tab');
    const fault = await page.evaluate(() => {
      const element = document.activeElement;
      if (!element || element === document.body) return null;
      const shown = ['outlineStyle', 'outlineWidth', 'boxShadow', 'borderColor', 'backgroundColor',
        'textDecoration', 'stroke', 'opacity'];
      const above = [element.parentElement, element.parentElement?.parentElement];
      const inside = [...element.querySelectorAll('*')].slice(0, 12);
      const around = [element, ...above.filter(Boolean), ...inside];
      const sides = around.flatMap((one) => ['', '::before', '::after'].map((side) => [one, side]));
      const look = () =>
        sides
          .map(([one, side]) => getComputedStyle(one, side))
          .flatMap((style) => [style.content, ...shown.map((name) => style[name])])
          .join();
      const focused = look();
      element.blur();
      const usual = look();
      element.focus({ focusVisible: true, preventScroll: true });
      return focused === usual ? element.outerHTML.slice(0, 90) : null;
    });
    if (fault) unseen.push(fault);
  }
  return [...new Set(unseen)];
}
