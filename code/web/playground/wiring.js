/**
 * Creates the parts of a playground, and connects each control to its command.
 */

import { h } from '../drawing/html.js';
import { SpaceTime } from '../drawing/spacetime.js';
import { TextLog } from '../drawing/textlog.js';
import { Timeline } from '../drawing/timeline.js';
import { migrated } from '../exercise/migration.js';
import { draftPrefix } from '../exercise/playground_storage.js';
import { ActPanel } from './act_panel.js';
import { ActionButtons } from './action_buttons.js';
import { shareMoment } from './address.js';
import { Branches } from './branches.js';
import { ChallengePanel } from './challenge_panel.js';
import { CodePane } from './code_pane.js';
import { Dialogue } from './dialogue.js';
import { Drafts } from './drafts.js';
import { Editor } from './editor.js';
import { Lamps } from './lamps.js';
import { Panels } from './panels.js';
import { RingMenu } from './ring_menu.js';
import { RingPanel } from './ring_panel.js';
import { save, saveTranscript } from './saving.js';
import { changeNode, changeSetting, enableBug } from './setting_changes.js';
import { Settings } from './settings.js';
import { ValuesCard } from './values_card.js';

/** @typedef {any} Playground as in playground.js, with the parts that wiring.js adds */

/**
 * @param {Playground} playground
 * @param {any} catalogue
 */
export function build(playground, catalogue) {
  const { stage, props } = playground;
  const act = (line) => playground.act(line);
  const choose = (choice) => playground.pick(choice);
  const bugs = stage.bugs().map((bug) => ({ ...bug, text: props.bugs[bug.name] }));
  playground.challenges = new ChallengePanel(props.challenges, {
    open: (challenge) => playground.open(challenge.text, challenge.title, { challenge }),
    grade: (exercise, text) => stage.judged(exercise, text),
  });
  const click = () => playground.showTools(playground.isSimple);
  playground.tools = h('button', { class: 'tools-button', click });
  playground.settings = new Settings({
    extras: [playground.challenges.select, playground.tools],
    catalogue,
    presets: props.presets.filter(({ name }) => name), // the rest are for data-preset only
    bugs,
    act,
    choose: (line) => changeSetting(playground, line),
    chooseNode: (node) => changeNode(playground, node),
    open: ({ text, name, does }) => playground.open(text, name, { bug: does ? name : null }),
    letLoose: (bug) => enableBug(playground, bug),
  });
  playground.lamps = new Lamps({
    names: catalogue.invariants,
    goTo: (n) => playground.goTo(n),
    broke: () => playground.panels.areTabs && playground.tabTo('acts'),
  });
  playground.ring = new RingPanel({ pick: choose, act });
  const deselect = () => playground.pick(null);
  // On the first screen, an action ends the selection, so that the dialogue is visible again.
  const actAndDeselect = (line) => {
    playground.act(line);
    if (playground.isSimple) deselect();
  };
  playground.menu = new RingMenu(playground.ring.root, { act: actAndDeselect, deselect });
  playground.values = new ValuesCard(() => playground.showCode(true));
  playground.dialogue = new Dialogue();
  playground.quick = new ActionButtons(actAndDeselect, {});
  playground.acts = new ActPanel({ act, choose, complete: (line) => stage.complete(line) });
  // The pane is redrawn only a few times a second, so a button's message may have arrived.
  playground.acts.root.addEventListener('pointerdown', () => playground.settle());
  playground.drafts = new Drafts(draftPrefix, (draft) => openDraft(playground, draft));
  const contentOf = (text) => ({ text, bug: playground.rehearsal.bug });
  playground.editor = new Editor({
    typed: (before, text) => playground.drafts.typed(before, contentOf(text)),
    restored: (before, text) => playground.drafts.restored(before, contentOf(text)),
    edited: (text, origin) => playground.edit(text, origin),
    goToLine: (line) => playground.goTo(playground.rehearsal.afterLine(line)),
  });
  // A running clock keeps rewriting the last line.
  playground.editor.area.addEventListener('focus', () => playground.pause());
  playground.branches = new Branches(playground.rehearsal);
  playground.source = new CodePane();
  playground.timeline = new Timeline((told) => playground.seek(told));
  playground.timeline.input.addEventListener('pointerdown', () => playground.pause());
  playground.diagram = new SpaceTime(h('div', { class: 'diagram' }), {
    pick: (what) => playground.pickInDiagram(what),
    seek: (n) => playground.goTo(n),
  });
  playground.log = new TextLog(h('div', { class: 'log', 'aria-label': 'Event list' }), {
    pick: (n) => playground.goTo(n),
  });
  playground.panels = new Panels(playground, does(playground));
  playground.root.replaceChildren(...playground.panels.all);
  playground.root.dataset.layout = playground.layout;
  playground.root.classList.add('is-live');
  playground.tabTo(playground.panels.areTabs ? 'acts' : 'scenario');
  playground.showTools(false);
}

/**
 * Opens a stored scenario, which an earlier release may have written.
 * @param {Playground} playground
 * @param {import('./drafts.js').Draft} draft
 */
function openDraft(playground, { text, bug, described, isTyped }) {
  const { renamed, bugs } = playground.props;
  const known = Object.hasOwn(bugs, bug) ? bug : null;
  playground.open(migrated(text, '', renamed), 'earlier version', { bug: known, described });
  playground.pause();
  playground.rehearsal.branch.isTyped = isTyped;
  if (bug !== known) playground.settings.warn(`This release no longer has the bug ${bug}.`);
}

/**
 * What the controls do.
 * @param {Playground} playground
 */
function does(playground) {
  return {
    tab: (name) => playground.tabTo(name),
    panes: () => playground.showAllPanes(!playground.root.classList.contains('all-panes')),
    play: () => playground.play(),
    toggle: () => playground.toggle(),
    speed: (speed) => {
      playground.playback.speed = speed;
    },
    undo: () => playground.undo(),
    startOver: () => playground.startOver(),
    first: () => playground.goTo(0),
    back: () => playground.step(-1),
    on: () => playground.step(1),
    captionBack: () => playground.stepCaption(-1),
    captionOn: () => playground.stepCaption(1),
    hideCode: () => playground.showCode(false),
    last: () => playground.goTo(playground.rehearsal.length),
    keys: () => playground.keys.sheet.showModal(),
    line: (line) => playground.goTo(playground.rehearsal.afterLine(line)),
    share: () => shareMoment(playground),
    save: () => save(playground),
    transcript: () => saveTranscript(playground),
  };
}
