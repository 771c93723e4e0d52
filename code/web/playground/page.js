/**
 * Starts the playgrounds of a page: every element with the class raft-playground, and every rule on
 * trial (trial.js), an element with the class raft-trial.
 *
 *     <div class="raft-playground" data-preset="04-safety/figure-8.raft" data-layout="small"></div>
 *     <script src="raft-playground.js" defer></script>
 *
 *     data-scenario   the scenario itself, as text
 *     data-preset     or the file name of one that is known
 *     data-node       "raft without persist-vote": another node than the scenario's own
 *     data-bug        "vote-not-saved": the node that has a known bug; without a scenario,
 *                     on the one that shows it
 *     data-layout     "full", or "small" for the middle of a text
 *     data-full       the URL of playground.html, which a small playground then links to
 *     data-clock      "manual": it starts paused, and pauses at the end of its scenario
 *
 * The module is compiled once and shared; it is neither read nor compiled before one of them is in
 * sight. What stands in the element stays there if the page cannot run it.
 */

import { changeLight } from '../drawing/light.js';
import { load as loadFile } from '../drawing/load.js';
import { openMoment } from './address.js';
import { nodeText, withBeginning } from './beginning.js';
import { bookLink } from './book_link.js';
import { openModule } from './module.js';
import { Playground } from './playground.js';
import { historyEntryId, RunKeeper } from './reload.js';
import { fromBase64, unpacked } from './share.js';
import { sharedRun } from './shared_run.js';
import { Trial } from './trial.js';

const stages = '.raft-playground, .raft-trial';
const here = document.currentScript?.src;
let loaded = null;

// The module and what goes with it: inside this page, or in a file beside this script.
function load() {
  loaded ??= (async () => {
    const { module, props } = inside() ?? (await beside('raft-module.js', 'raftModule'));
    return { compiled: await WebAssembly.compile(await unpacked(fromBase64(module))), props };
  })();
  loaded.catch(() => (loaded = null)); // so that the next call tries again
  return loaded;
}

function inside() {
  const module = document.getElementById('raft-module');
  const props = document.getElementById('raft-props');
  return module && props
    ? { module: module.textContent.trim(), props: JSON.parse(props.textContent) }
    : null;
}

// A script, because a page from a file may not fetch. It defines the global `name`.
async function beside(file, name) {
  await loadFile(here.replace(/[^/]*$/, file));
  return globalThis[name];
}

// A figure of the book makes its element when the reader wants it, and starts it.
globalThis.startPlayground = start;

// An exercise is judged when the reader wants it (code/web/exercise/desk.js): { solved, remarks }.
globalThis.judgeExercise = async (exercise, mine) => {
  const { compiled } = await load();
  return (await openModule(compiled)).judged(exercise, mine);
};

/** Starts what stands in this element. */
async function start(element) {
  element.dataset.state = 'loading';
  try {
    const { compiled, props: bundled } = await load();
    const stage = await openModule(compiled);
    if (element.matches('.raft-trial')) {
      element.trial = new Trial(element, { stage, yours: (mine) => handOver(element, mine) });
      element.dataset.state = 'ready';
      return;
    }
    const props = bundled ?? (await beside('raft-props.js', 'raftProps'));
    const { layout = 'small', full } = element.dataset;
    const shared = layout === 'full' ? await sharedRun(location.hash, props) : null;
    const run = shared?.text ? shared : scenarioFor(element.dataset, props);
    const manual = element.dataset.clock === 'manual';
    element.playground = new Playground(element, { ...run, stage, props, layout, full, manual });
    // A manual playground is made for one task or one text. Its runs stay under Earlier versions.
    const id = layout === 'full' ? historyEntryId() : JSON.stringify(run);
    const keeper = manual ? null : new RunKeeper(element.playground, id);
    const isRestored = keeper?.restoreAfterLoad();
    if (shared?.damaged && !isRestored) element.playground.settings.warn(`${damaged} ${instead}`);
    else if (shared && !isRestored) showShared(element.playground, shared);
    element.dataset.state = 'ready';
    if (layout === 'full') {
      addEventListener('popstate', () => followAddress(element.playground, keeper));
    }
  } catch (error) {
    element.dataset.state = 'failed';
    element.classList.remove('will-run');
    document.documentElement.classList.remove('can-run');
    console.warn(`The playground cannot run here: ${error.message}`);
  }
}

// "Now you": a playground takes the place of a trial, with the same cluster at the same moment.
async function handOver(trial, { text, node }) {
  const mine = document.createElement('div');
  mine.className = 'raft-playground';
  Object.assign(mine.dataset, { scenario: text, node, layout: 'small', full: trial.dataset.full });
  mine.dataset.clock = 'manual'; // a heartbeat would spoil the task
  trial.replaceWith(mine);
  await start(mine);
  const { playground } = mine;
  if (playground) {
    playground.opened.at = playground.rehearsal.length; // Start over returns here
    playground.goTo(playground.opened.at);
  }
  mine.scrollIntoView({ block: 'start' });
  mine.focus({ preventScroll: true });
}

const damaged = 'The scenario in this link cannot be read: the link is damaged or incomplete.';
const instead = 'The default scenario is shown instead.';

// After a pasted link, Back or Forward.
async function followAddress(playground, keeper) {
  const id = historyEntryId();
  const shared = await sharedRun(location.hash, playground.props);
  if (id !== historyEntryId()) return; // the reader has moved on
  const open = () => openShared(playground, shared);
  if (keeper) keeper.switchTo(id, open);
  else open();
}

// Returns whether there was a scenario to open.
function openShared(playground, shared) {
  if (shared?.damaged) playground.settings.warn(`${damaged} The current scenario stays open.`);
  if (!shared?.text) return false;
  playground.open(shared.text, 'shared link', shared);
  showShared(playground, shared);
  return true;
}

function showShared(playground, { warning }) {
  openMoment(playground);
  if (warning) playground.settings.warn(warning);
}

function scenarioFor({ scenario, preset, node, bug = null }, { presets, bugs }) {
  const found = presets.find(({ file }) => file === preset) ?? presets[0];
  const shown = bug && !preset ? bugs[bug] : found.text;
  const text = scenario === undefined ? shown : `${scenario.trim()}\n`;
  return { text: node ? withBeginning(text, `node ${nodeText(node)}`) : text, bug };
}

// After the page has been painted, and when the element comes into sight.
function watch() {
  const seen = new IntersectionObserver(
    (entries) => {
      for (const { isIntersecting, target } of entries) {
        if (!isIntersecting) continue;
        seen.unobserve(target);
        requestAnimationFrame(() => setTimeout(() => start(target), 0));
      }
    },
    { rootMargin: '200px' },
  );
  for (const element of document.querySelectorAll(stages)) {
    element.classList.add('will-run'); // keeps its room, so that the text below does not jump
    seen.observe(element);
  }
}

function giveUp() {
  document.documentElement.classList.remove('can-run');
  for (const element of document.querySelectorAll(stages)) element.dataset.state = 'failed';
}

const begin = typeof WebAssembly === 'undefined' ? giveUp : watch;
if (document.readyState === 'loading') addEventListener('DOMContentLoaded', begin);
else begin();

document.querySelector('.playground-page .top p')
  ?.after(bookLink('docs/index.html', 'Read the book') ?? '');

for (const button of document.querySelectorAll('[data-theme-switch]')) {
  button.addEventListener('click', () => {
    changeLight();
    for (const { playground } of document.querySelectorAll('.raft-playground'))
      playground?.timeline.paint();
  });
}
