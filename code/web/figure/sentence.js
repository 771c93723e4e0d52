/**
 * Shows a figure together with the sentence whose link was clicked. If they are too far apart for
 * one screen, a bar quotes the sentence and leads back to it.
 */

import { h } from '../drawing/html.js';

const margin = 8; // pixels
let removeQuote = () => {};

/**
 * @param {HTMLElement} figure
 * @param {HTMLElement} link
 * @returns {boolean} whether both fit on the screen
 */
export function showWithSentence(figure, link) {
  removeQuote();
  const sentence = sentenceAround(link);
  const header = document.querySelector('.mobile-header')?.clientHeight ?? 0;
  const [min, max] = [header + margin, innerHeight - margin];
  const [picture, text] = [figure.getBoundingClientRect(), sentence.getBoundingClientRect()];
  const [top, bottom] = [Math.min(picture.top, text.top), Math.max(picture.bottom, text.bottom)];
  const bothFit = bottom - top <= max - min;
  if (bothFit) {
    scrollBy({ top: Math.min(top - min, 0) + Math.max(bottom - max, 0) });
  } else {
    scrollBy({ top: picture.top - min, behavior: 'instant' });
    const bar = quote(sentence.toString().trim(), figure, link);
    // The figure gives up this much of a short screen, or the bar would cover its controls.
    figure.style.setProperty('--above', `${min + bar.offsetHeight + margin}px`);
  }
  return bothFit;
}

/** @returns {Range} */
function sentenceAround(link) {
  const block = link.closest('p, li, td, dd') ?? link;
  const range = document.createRange();
  range.setStart(block, 0);
  range.setEnd(link, 0);
  const text = block.textContent.replaceAll('\n', ' ');
  const sentences = new Intl.Segmenter('en', { granularity: 'sentence' }).segment(text);
  const { index, segment } = sentences.containing(range.toString().length);
  range.setStart(...positionIn(block, index));
  range.setEnd(...positionIn(block, index + segment.trimEnd().length));
  return range;
}

/** @returns {[Node, number]} the text node that has this offset of the block's text */
function positionIn(block, offset) {
  const texts = document.createTreeWalker(block, NodeFilter.SHOW_TEXT);
  let rest = offset;
  while (texts.nextNode() && rest > texts.currentNode.textContent.length) {
    rest -= texts.currentNode.textContent.length;
  }
  return [texts.currentNode, rest];
}

function quote(sentence, figure, link) {
  const back = () => {
    removeQuote();
    link.scrollIntoView({ block: 'center' });
    link.focus({ preventScroll: true });
  };
  const bar = h('aside', { class: 'figure-quote', 'aria-label': 'The sentence that led here' },
    h('p', {}, sentence), h('button', { click: back }, 'Back to the text'));
  const observer = new IntersectionObserver((changes) => {
    if (changes.at(-1).intersectionRatio < 0.6) removeQuote();
  }, { threshold: 0.6 });
  removeQuote = () => {
    observer.disconnect();
    bar.remove();
  };
  document.body.append(bar);
  observer.observe(figure);
  return bar;
}
