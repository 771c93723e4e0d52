/**
 * The playground: a stage in a page. It puts the pieces together: a rehearsal (rehearsal.js), the
 * playback that says where in it one is (player/playback.js), and what is drawn of that moment.
 *
 *     new Playground(root, { stage, props, text, bug, described, layout, full, manual })
 *
 * `root` is an empty element, `stage` an open module (module.js), `props` the data from
 * assemble.py, `bug` a bug's name or null, `described` as in share.js, `layout` 'full' or 'small'.
 * A small playground links to the full one if `full` gives its URL. The clock runs until the user
 * pauses it or an invariant is violated; with `manual`, it starts paused.
 */

import { returnKeysAfterPointer } from '../drawing/focus.js';
import { ask } from '../drawing/sharing.js';
import { linkToFull } from './address.js';
import { captionBeside } from './caption_stops.js';
import { Clock } from './clock.js';
import { openingCaption } from './commentary.js';
import { currentRejection } from './expiry.js';
import { draw, prefersStill } from './frame.js';
import { Keys } from './keys.js';
import { menuFor } from './main_actions.js';
import { paceOf } from './pace.js';
import { Rehearsal } from './rehearsal.js';
import { notRunText, obstacleOf, rejectionOf } from './rejection.js';
import { changed, tellAnew } from './run_updates.js';
import { overriddenNode, replacedSettings } from './setting_changes.js';
import { stages } from './stages.js';
import { build } from './wiring.js';

const errorTime = 5000; // milliseconds for which a rejected action is reported
const standIn = '# An idle cluster.\n'; // runs in place of a scenario that cannot be read

export class Playground {
  constructor(root, { stage, props, text, bug = null, described, layout = 'full', full, manual }) {
    Object.assign(this, { root, stage, props, layout, choice: null, live: false, rejection: null });
    this.startsManual = Boolean(manual);
    this.opened = { text, label: 'original', bug, challenge: null };
    this.clock = new Clock(root, (seconds) => this.#tick(seconds), () => this.inspectsMessage);
    this.rehearsal = new Rehearsal(stage, () => changed(this));
    build(this, stage.catalogue());
    if (full) this.tools.before(linkToFull(full, this));
    this.keys = new Keys(this, layout === 'full' ? document : root);
    returnKeysAfterPointer(root);
    if (layout !== 'full') root.tabIndex = -1; // a click in it, and its keys are heard
    new ResizeObserver(() => this.resized()).observe(root);
    this.#load(described);
  }

  // A scenario with an error opens in the editor, where the reader can fix it.
  #load(described) {
    const { rehearsal, opened: { text, label, bug } } = this;
    if (rehearsal.open(text, label, bug, described)) return this.start();
    const warning = notRunText(rehearsal);
    this.opened.text = standIn;
    // If even this fails, the error is the bug's name.
    if (!rehearsal.open(standIn, label, bug, null, text)) rehearsal.open(standIn, label);
    this.showScenario();
    this.settings.warn(warning);
  }

  // ---- the page

  tabTo(name) {
    this.root.dataset.tab = name;
    this.panels.open(name);
    this.resized();
  }

  /** Shows the settings, the invariants and the panes, or only the first screen. */
  showTools(shown) {
    this.isSimple = !shown;
    this.root.classList.toggle('is-simple', !shown);
    this.tools.textContent = shown ? 'Fewer tools' : 'More tools';
    this.panels.placeValues();
    if (!shown && this.challenges.current) this.clock.stop(); // there would be no Pause button
    if (this.playback) this.#still();
    this.resized();
  }

  /** Shows the code of the selection's step, or hides it again on the first screen. */
  showCode(shown) {
    const hadFocus = this.root.querySelector('.show-code:focus, .hide-code:focus');
    this.root.classList.toggle('shows-code', shown && this.isSimple);
    this.menu.close();
    this.pause(); // otherwise the next heartbeat would replace the step
    this.tabTo(shown ? 'source' : 'acts');
    (shown ? this.source.root.parentElement : this.ring.root).scrollIntoView({ block: 'nearest' });
    if (hadFocus) (shown ? this.source.root : this.panels.play).focus({ preventScroll: true });
  }

  /** Makes the Actions pane visible, and returns it. */
  showActions() {
    this.showTools(true);
    if (this.panels.areTabs) this.tabTo('acts');
    this.settle();
    return this.acts;
  }

  /** Makes the Scenario pane visible. */
  showScenario() {
    this.showTools(true);
    this.tabTo('scenario');
  }

  /** On a wide screen, shows every pane at once instead of behind tabs. */
  showAllPanes(all) {
    this.root.classList.toggle('all-panes', all);
    this.panels.panes.textContent = all ? 'Show fewer panes' : 'Show all panes';
    this.showTools(true);
  }

  resized() {
    if (!this.playback) return;
    // On a wide screen the actions have a pane of their own, and no tab.
    const isTabGone = this.root.dataset.tab === 'acts' && this.layout === 'full' && !this.isSimple;
    if (isTabGone && !this.panels.areTabs) return this.tabTo('scenario');
    this.diagram.resize();
    this.log.load(this.rehearsal.model, (event) => event.quiet === true);
    this.timeline.paint();
    this.editor.resize();
    this.draw();
    this.menu.place();
    this.diagram.follow();
    this.log.follow();
  }

  // ---- the run

  get isManual() {
    return this.startsManual || this.challenges.current !== null;
  }

  // A selected message would arrive before the user could choose an action.
  get inspectsMessage() {
    return this.menu.isOpen && this.choice?.kind === 'message';
  }

  /** Why the last action was rejected, while that is still true. */
  get error() {
    return currentRejection(this.rejection, this.rehearsal.model.at(this.rehearsal.n));
  }

  get hasLogs() {
    return !this.rehearsal.about.node.endsWith('election');
  }

  get moves() {
    return Boolean(this.playback.playing || this.playback.glide || this.live);
  }

  /** Shows what can be done at this moment, at once. */
  settle() {
    this.settling = true;
    this.draw();
    this.settling = false;
  }

  draw() {
    draw(this);
  }

  // ---- what the reader does

  /** Performs a line at the moment that is shown. */
  act(line) {
    const { rehearsal } = this;
    this.editor.run();
    if (!this.live) this.#still();
    this.menu.close();
    this.isStepping = false;
    const done = rehearsal.act(line);
    if (done) this.drafts.acted(rehearsal);
    this.#report(rejectionOf(line, rehearsal));
    if (rehearsal.violation && rehearsal.atEnd) this.pause();
    this.settle();
    return done;
  }

  #report(text) {
    this.rejection = text ? { text, state: this.rehearsal.model.at(this.rehearsal.n) } : null;
    clearTimeout(this.errorTimer);
    if (text) this.errorTimer = setTimeout(() => this.#report(''), errorTime);
  }

  #reset() {
    this.editor.run();
    this.#report('');
    this.pause();
    this.select(null);
  }

  open(text, label, { bug = null, described = null, challenge = null } = {}) {
    this.#reset();
    if (this.layout === 'full') ask(this.root, null); // the question was about the earlier run
    const warning = challenge ? '' : replacedSettings(this, text, bug);
    const hadWork = this.drafts.isIn(this.rehearsal.text);
    this.opened = { text, label, bug, challenge };
    this.challenges.open(challenge);
    this.root.classList.toggle('has-challenge', challenge !== null);
    this.root.classList.remove('shows-code');
    if (challenge) this.showTools(false);
    this.#load(described);
    if (!this.rehearsal.isUnreadable) this.settings.warn(warning);
    if (hadWork) this.panels.tell('Your previous scenario is under Earlier versions.');
  }

  /** Runs the scenario again, with the same settings. The run so far stays as a branch. */
  startOver() {
    const { text, label, challenge, at } = this.opened;
    this.#reset();
    // A challenge prescribes its settings.
    if (challenge) this.rehearsal.retell(text, label, null, this.rehearsal.original, 0);
    else this.rehearsal.restart(label);
    if (at) this.goTo(at);
    this.start();
  }

  undo() {
    this.#reset();
    this.rehearsal.undo();
  }

  /** Runs the editor's text; `origin` is as in rehearsal.js, or null for a new text. */
  edit(text, origin) {
    const { rehearsal } = this;
    const before = rehearsal.branch.text;
    this.#report('');
    this.pause();
    rehearsal.branch.isTyped = true;
    rehearsal.edit(text, origin ?? {});
    this.settings.warn(origin ? '' : overriddenNode(rehearsal, before));
    this.draw();
  }

  /** Selects a server or a message, without opening its menu. */
  select(choice) {
    this.menu.close();
    this.choice = choice?.kind === 'entry' ? null : choice;
    const readsCode = this.root.dataset.tab === 'source';
    if (this.choice && this.panels.areTabs && !readsCode) this.tabTo('acts');
    this.settle();
  }

  /** Selects and opens the menu. If that menu is open already, it deselects. */
  pick(choice) {
    const isOpen = this.menu.isOpen && JSON.stringify(choice) === JSON.stringify(this.choice);
    this.select(isOpen ? null : choice);
    this.menu.open(menuFor(this.choice, this.situation));
    this.draw();
  }

  // A message that is not on its way now is shown when it was.
  pickInDiagram(what) {
    if (what.kind === 'event') return this.goTo(what.n);
    const { model, n } = this.rehearsal;
    if (!model.at(n).flights.has(what.id)) this.goTo(model.flights.get(what.id).sent.seq);
    return this.pick(what);
  }

  goTo(n) {
    this.pause();
    this.playback.goTo(Math.max(n, this.rehearsal.beginning));
  }
  seek(told) {
    this.pause();
    this.playback.seek(told);
  }

  stepCaption(by) {
    this.menu.close();
    this.isStepping = false;
    this.goTo(captionBeside(this.rehearsal, by) ?? this.rehearsal.n);
  }

  step(by) {
    this.menu.close(); // it may cover the logs; the selection's values stay
    this.pause();
    this.isStepping = true;
    if (by > 0 && obstacleOf(this.rehearsal)) return this.showScenario();
    if (by > 0 && this.rehearsal.atEnd) return void this.rehearsal.advanceToEvent();
    const n = this.rehearsal.beside(by);
    if (by > 0) this.playback.glideTo(n);
    else this.playback.goTo(n);
  }

  toggle() {
    if (this.clock.running) this.pause();
    else this.play();
  }
  /** Plays, unless the user or the exercise wants to decide when. */
  start() {
    if (!prefersStill.matches && !this.isManual) this.play();
  }
  play() {
    if (this.challenges.current && this.isSimple) return; // there would be no Pause button
    if (obstacleOf(this.rehearsal)) return this.showScenario();
    const { n, beginning } = this.rehearsal;
    // The opening caption is on screen already, so do not pause for it.
    if (n <= beginning && openingCaption(this)) this.playback.goTo(beginning + 1);
    if (this.inspectsMessage) this.menu.close();
    this.isStepping = false;
    this.playsScript = !this.rehearsal.atEnd;
    this.clock.start();
    this.draw();
  }
  pause() {
    this.clock.stop();
    this.#still();
  }
  // Ends all motion. If the clock is running, its next tick resumes it.
  #still() {
    if (this.live) {
      this.live = false;
      tellAnew(this);
      this.playback.goTo(this.rehearsal.n);
    }
    if (this.playback.playing) this.playback.pause();
    if (this.playback.glide) this.playback.goTo(this.playback.glide.n);
    this.draw();
  }

  // Replays what is known of the run, and simulates from its end on.
  #tick(seconds) {
    const { rehearsal, playback } = this;
    if (playback.playing) return;
    if (!rehearsal.atEnd) return playback.play();
    const stopsHere = (this.playsScript && (this.isManual || rehearsal.stuck)) ||
      obstacleOf(rehearsal);
    if (stopsHere && rehearsal.stuck) this.showTools(true); // they show the line that failed
    if (stopsHere || rehearsal.violation) return this.pause();
    this.live = true;
    const pace = paceOf(rehearsal.model.last, stages(this).end);
    if (!rehearsal.advance(seconds * pace * playback.speed)) this.pause();
  }
}
