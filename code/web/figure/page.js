/**
 * The figures of a page of the book (docs/_ext/figures.py). A figure is made when the reader comes
 * near, and rests when he has left; a word in the text can show a moment in it, and so can the
 * address. Beside this script lie the others and the recorded runs, each a script that puts its
 * packed run into raftRuns. A figure with a still picture is made only when the reader opens it.
 */

import { returnKeysAfterPointer } from '../drawing/focus.js';
import { noSuchMoment } from '../drawing/moment.js';
import { guideOf } from './guide.js';
import { load } from '../drawing/load.js';
import { PlaceKeeper } from './place.js';
import { showWithSentence } from './sentence.js';
import { Still } from './still.js';

const folder = document.currentScript.src.replace(/[^/]*$/, '');
const made = new Map(); // of each figure's box, the promise of a Figure
const loaded = new Map(); // the same, once the Figure is there
const stills = new Map(); // of each figure's box, its Still if it has a still picture

async function runOf({ dataset }) {
  const run = await unpack(dataset.run);
  const addLines = async (file) => Object.assign(file, { lines: await unpack(file.script) });
  await Promise.all(run.steps?.files.map(addLines) ?? []);
  return run;
}

async function unpack(run) {
  await load(`${folder}${run}.js`);
  const bytes = Uint8Array.from(atob(globalThis.raftRuns[run]), (letter) => letter.charCodeAt(0));
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate-raw'));
  return JSON.parse(await new Response(stream).text());
}

function figureOf(box) {
  if (!made.has(box)) made.set(box, make(box));
  return made.get(box);
}

// The presentation view (docs/_static/present) plays its figures step by step.
globalThis.raftFigureOf = figureOf;
globalThis.raftGuideOf = guideOf;
globalThis.raftStillOf = (box) => stills.get(box);

async function make(box) {
  box.classList.remove('cannot-play');
  try {
    const shared = ['figure.css', 'figure.js'].map((name) => load(folder + name));
    const [run] = await Promise.all([runOf(box), ...shared]);
    const figure = globalThis.raftFigure(box, run);
    const guided = box.closest('.guided');
    if (guided) guideOf(guided).attach(figure);
    loaded.set(box, figure);
    return figure;
  } catch {
    made.delete(box);
    box.classList.add('cannot-play'); // and shows its diagram
    stills.get(box)?.fail();
    return diagram;
  }
}

const diagram = { showMoment() {}, openShared: () => true, restore() {}, wake() {}, rest() {} };

// ---- near, in sight, and neither

const near = new IntersectionObserver(
  (changes) => {
    for (const { isIntersecting, target } of changes) {
      if (!isIntersecting) continue;
      figureOf(target).then((figure) => {
        if (figure === diagram) return;
        near.unobserve(target);
        inSight.observe(target);
      });
    }
  },
  { rootMargin: '600px' },
);
const inSight = new IntersectionObserver((changes) => {
  for (const { isIntersecting, target } of changes) {
    made.get(target)?.then((figure) => (isIntersecting ? figure.wake() : figure.rest()));
  }
});
for (const box of document.querySelectorAll('.figure')) near.observe(box);
const guides = [...document.querySelectorAll('.guided:has(.figure)')].map(guideOf);

// ---- from the still picture to the player, and back

for (const button of document.querySelectorAll('.figure-switch button')) {
  const box = button.closest('.scenario').querySelector('.figure');
  stills.set(box, new Still(box, button, () => (box.hidden ? closed(box) : opened(box))));
  returnKeysAfterPointer(button.parentElement);
}

async function opened(box) {
  const loading = figureOf(box);
  bring(box);
  const focused = document.activeElement;
  await (await loading).wake();
  // The reader may have moved on while it loaded. A button that is now hidden has lost the focus.
  if (![focused, document.body].includes(document.activeElement)) return;
  (box.querySelector('.is-tried > .raft-playground') ?? box).focus({ preventScroll: true });
}

// The address must not name a moment any longer, or a reload would open the player again.
function closed(box) {
  const { id } = box.parentElement;
  const guided = box.closest('.guided:has(.guide-viewer)');
  if (guided) guideOf(guided).returnToStep();
  else bring(box.nextElementSibling);
  if (place.hash.startsWith(`#${id}@`)) place.hash = `#${id}`;
}

// ---- the run in words, when somebody wants to read them

async function loadTranscript(words) {
  const box = words.parentElement.querySelector('.figure');
  words.querySelector('.told').innerHTML = await runOf(box).then(
    (run) => run.words,
    () => 'The transcript failed to load. Close it and open it to try again.',
  );
}

const transcripts = [...document.querySelectorAll('.figure ~ details')];
for (const words of transcripts)
  words.addEventListener('toggle', () => words.open && loadTranscript(words));

// ---- a moment in the text and in the address

const boxIn = (id) => document.getElementById(id)?.querySelector('.figure');

function bring(box) {
  const { top, bottom } = box.getBoundingClientRect();
  const header = document.querySelector('.mobile-header')?.clientHeight ?? 0;
  if (top < header || bottom > innerHeight) box.scrollIntoView({ block: 'center' });
}

for (const link of document.querySelectorAll('a.moment')) {
  const { moment } = link.dataset;
  const id = link.hash.slice(1);
  const box = boxIn(id);
  if (!box) continue;
  const guided = link.closest('.guided')?.contains(box) ? link.closest('.guided') : null;
  const show = async () => (await figureOf(box)).showMoment(moment, !guided);
  // Who only passes by does not take a playground or a still picture from the reader.
  const hint = () => box.hidden || box.classList.contains('is-tried') || show();
  if (!link.closest('.guided')) link.addEventListener('pointerenter', hint);
  link.addEventListener('focus', hint);
  link.addEventListener('click', (event) => {
    event.preventDefault();
    if (box.hidden && guided?.querySelector('.guide-viewer')) return; // guide.js shows the frame
    place.save();
    stills.get(box)?.showPlayer(true);
    if (guided) bring(box);
    else if (!showWithSentence(box, link)) history.pushState(null, ''); // for Back to the sentence
    keep(id, moment);
    show();
  });
}

function keep(id, moment) {
  if (id) place.hash = `#${id}@${moment}`;
}

document.addEventListener('moment', ({ target, detail }) => keep(target.parentElement.id, detail));

const addressed = () => /^#([^@]+)@(.*)$/.exec(location.hash)?.slice(1) ?? [];
let openedHash = '';

async function openAddress() {
  const [id, moment] = addressed();
  if (!id) return;
  openedHash = location.hash;
  const box = boxIn(id);
  if (!box) document.getElementById(id)?.scrollIntoView(); // where its replacement is
  if (!box) return warn('This link points to a figure that is not on this page.');
  stills.get(box)?.showPlayer(true);
  box.scrollIntoView({ block: 'center', behavior: 'instant' });
  if (!(await (await figureOf(box)).openShared(moment))) warn(noSuchMoment);
  const isAsked = box.parentElement.querySelector('.asked');
  if (isAsked) box.parentElement.scrollIntoView({ behavior: 'instant' });
}

function warn(text) {
  const note = document.createElement('p');
  Object.assign(note, { className: 'figure-warning', textContent: text, role: 'alert' });
  note.addEventListener('click', () => note.remove());
  document.body.append(note);
}

// A warning is about the previous address.
addEventListener('popstate', () => document.querySelector('.figure-warning')?.remove());

// ---- Back and reload

/** A shared link can have a question or a changed scenario, which a saved view does not hold. */
async function reopenSharedLink() {
  const [id, moment] = addressed();
  if (location.hash === openedHash || !/&(at|ask)=/.test(moment) || !boxIn(id)) return;
  openedHash = location.hash;
  await (await figureOf(boxIn(id))).openShared(moment);
}

const boxes = [...document.querySelectorAll('.figure')];
const place = new PlaceKeeper({
  openAddress,
  state: () => ({
    isOpen: boxes.map((box) => !box.hidden),
    above: boxes.map(({ style }) => style.getPropertyValue('--above')), // see sentence.js
    views: boxes.map((box) => (!box.hidden && loaded.get(box)?.view) || null),
    stops: guides.map(({ stop }) => stop),
  }),
  arrange: ({ isOpen, above }) => boxes.forEach((box, i) => {
    stills.get(box)?.showPlayer(isOpen[i]);
    box.style.setProperty('--above', above[i] ?? '');
  }),
  load: ({ views }) => Promise.all([
    reopenSharedLink(),
    ...transcripts.filter((words) => words.matches('[open]:has(.told:empty)')).map(loadTranscript),
    ...boxes.map((box, i) => views[i] && figureOf(box).then((figure) => figure.restore(views[i]))),
  ]),
  restore({ views, stops }) {
    guides.forEach((guide, i) => guide.restore(stops[i]));
    boxes.forEach((box, i) => views[i] && loaded.get(box)?.restore(views[i]));
  },
});
// The frame of the slides has no address of its own.
if (location.protocol !== 'about:') place.start();
