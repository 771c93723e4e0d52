/**
 * Animates a guided run from one frame to the next. docs/_ext/pictures/frame.py names the parts
 * of a frame, and gives each a phase: how many waves of messages arrive before it changes.
 */

const TRAVEL = 700; // milliseconds for all waves together
const FADE = 200;

/** @type {(svg: Element, selector: string) => SVGElement[]} */
const all = (svg, selector) => [.../** @type {NodeListOf<SVGElement>} */ (
  svg.querySelectorAll(selector))];

/** @type {(part: Element, delay: number) => void} */
const fadeIn = (part, delay) => {
  part.animate({ opacity: [0, 1] }, { delay, duration: FADE, fill: 'backwards' });
};

/**
 * @param {Element} before the previous frame, which is taken apart
 * @param {Element} after the new frame, which is on the page
 */
export function animate(before, after) {
  const messages = all(after, '[data-route]');
  const waves = new Set(messages.map(({ dataset }) => dataset.phase)).size;
  const duration = waves && TRAVEL / waves;
  /** @type {(part: SVGElement) => number} */
  const delayOf = (part) => Number(part.dataset.phase) * duration;

  before.querySelector('[data-part=marks]')?.remove();
  const oldParts = new Map(all(before, '[data-part]').map((part) => [part.dataset.part, part]));
  const delays = new Map();
  for (const part of all(after, '[data-part]')) {
    const name = part.dataset.part;
    if (oldParts.get(name)?.innerHTML === part.innerHTML) oldParts.delete(name);
    else fadeIn(part, delayOf(part));
    delays.set(name, delayOf(part));
  }
  for (const [name, part] of oldParts) {
    delete part.dataset.part;
    after.append(part);
    const timing = { delay: delays.get(name) ?? duration, duration: FADE };
    part.animate({ opacity: [1, 0] }, timing).onfinish = () => part.remove();
  }

  for (const message of messages) {
    fadeIn(message, delayOf(message));
    const dot = document.createElementNS('http://www.w3.org/2000/svg', 'circle');
    dot.setAttribute('r', '9');
    dot.setAttribute('class', 'guide-dot');
    dot.style.offsetPath = `path("${message.dataset.route}")`;
    after.append(dot);
    dot.animate({ offsetDistance: ['0%', '100%'], opacity: [1, 1] },
      { delay: delayOf(message), duration, easing: 'ease-in-out' }).onfinish = () => dot.remove();
  }
}
