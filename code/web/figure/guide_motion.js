/**
 * Animates a guided run from one frame to the next. docs/_ext/pictures/frame.py gives the times, in
 * milliseconds, as attributes of the frame's groups:
 *
 *     data-part, data-at          a part of the picture, and when it appears
 *     data-until                  when a part that only the animation shows is replaced
 *     data-leaves, data-arrives   a message
 *     data-values                 "time:value" for the clock, and "time:value:timeout" for a timer,
 *                                 whose value is negative while it is hidden
 */

const FADE = 200;
const ANNOTATIONS = ['marks', 'majorities']; // these are about one step only
const ENVELOPE = 'M-14-10h28v20h-28zm0 0 14 11 14-11';

/** @type {(root: Element, selector: string) => SVGElement[]} */
const all = (root, selector) => [.../** @type {NodeListOf<SVGElement>} */ (
  root.querySelectorAll(selector))];

/** @type {(part: Element, delay: number) => void} */
const fadeIn = (part, delay) => {
  part.animate({ opacity: [0, 1] }, { delay, duration: FADE, fill: 'backwards' });
};

/**
 * @param {Element} before the previous frame, which is taken apart
 * @param {Element} after the new frame, which is on the page
 */
export function animate(before, after) {
  const messages = all(after, '[data-leaves]');
  replaceParts(before, after, Math.min(...messages.map(({ dataset }) => Number(dataset.arrives))));
  for (const message of messages) send(message);
  for (const group of all(after, '[data-values]')) count(group);
}

/**
 * @param {Element} before
 * @param {Element} after
 * @param {number} firstArrival when an entry that is gone was most likely deleted, or Infinity
 */
function replaceParts(before, after, firstArrival) {
  /** @type {Map<string, SVGElement[]>} */
  const changes = new Map();
  for (const part of all(after, '[data-part]'))
    changes.set(part.dataset.part, [...changes.get(part.dataset.part) ?? [], part]);
  for (const old of all(before, '[data-part]:not([data-until])')) {
    const name = old.dataset.part;
    if (ANNOTATIONS.includes(name)) continue;
    const [next, ...later] = changes.get(name) ?? [];
    if (next?.innerHTML === old.innerHTML && later.length === 0) {
      changes.delete(name);
      continue;
    }
    const isEntry = /^S\d+ \d+$/.test(name) && firstArrival < Infinity;
    const delay = Number(next?.dataset.at ?? (isEntry ? firstArrival : 0));
    delete old.dataset.part;
    (next ?? after.children[1]).before(old); // behind its successor, or just on the background
    old.animate({ opacity: [1, 0] }, { delay, duration: FADE, fill: 'forwards' }).onfinish =
      () => old.remove();
  }
  for (const part of [...changes.values()].flat()) {
    const [at, until] = [Number(part.dataset.at), Number(part.dataset.until)];
    fadeIn(part, at);
    if (until > at)
      part.animate({ visibility: ['visible', 'visible'] }, { delay: at, duration: until - at });
  }
}

/** @param {SVGElement} message an envelope travels its route, and draws the arrow behind it */
function send(message) {
  const [leaves, arrives] = [Number(message.dataset.leaves), Number(message.dataset.arrives)];
  const timing = { delay: leaves, duration: arrives - leaves, easing: 'ease-in-out' };
  const [shaft, head, ...label] = /** @type {SVGGeometryElement[]} */ ([...message.children]);
  const length = shaft.getTotalLength();
  shaft.animate({ strokeDasharray: [`0 ${length}`, `${length} ${length}`] },
    { ...timing, fill: 'backwards' });
  fadeIn(head, arrives - FADE / 2);
  for (const line of label) fadeIn(line, leaves);

  const envelope = document.createElementNS('http://www.w3.org/2000/svg', 'path');
  envelope.setAttribute('d', ENVELOPE);
  envelope.setAttribute('class', `guide-envelope ${shaft.classList[0]}`);
  envelope.style.offsetPath = `path("${shaft.getAttribute('d')}")`;
  message.parentNode.append(envelope);
  envelope.animate({ offsetDistance: ['0%', '100%'], opacity: [1, 1] }, timing).onfinish =
    () => envelope.remove();
}

/** @param {SVGElement} group its number follows the values, and so does its dial if it has one */
function count(group) {
  const points = group.dataset.values.split(' ').map((pair) => pair.split(':').map(Number));
  const text = group.querySelector('text');
  const dial = /** @type {SVGGeometryElement | null} */ (group.querySelector('.dial'));
  const final = /** @type {Element} */ (group.cloneNode(true));
  const clock = group.animate(null, points.at(-1)[0]);
  const draw = () => {
    const now = Number(clock.currentTime);
    const next = points.findIndex(([time]) => time > now);
    if (next < 1 || !group.isConnected) return group.replaceWith(final);
    const [[start, from, timeout], [end, to]] = points.slice(next - 1);
    const value = to < 0 ? from : from + ((to - from) * (now - start)) / (end - start);
    group.setAttribute('visibility', from < 0 ? 'hidden' : 'visible');
    text.textContent = text.textContent.replace(/-?\d+/, String(Math.round(value)));
    const share = Math.max(value, 0) / timeout;
    dial?.setAttribute('stroke-dasharray', `${share * dial.getTotalLength()} 999`);
    requestAnimationFrame(draw);
  };
  draw();
}
