/**
 * The playground: a stage in a page. It puts the pieces together: a rehearsal (rehearsal.js), the
 * playback that says where in it one is (player/playback.js), and what is drawn of that moment.
 *
 *     new Playground(root, { stage, props, text, bug, layout, full, manual })
 *
 * `root` is an empty element, `stage` an open module (module.js), `props` the presets, the pieces
 * of source and the table of what acts, `bug` a bug's name or null, `layout` 'full' or 'small'.
 * A small playground links to the full one if `full` gives its URL. The clock runs until the user
 * pauses it or an invariant is violated; with `manual`, it starts paused.
 */

import { download } from '../drawing/download.js';
import { SpaceTime } from '../drawing/spacetime.js';
import { Scene } from '../drawing/scene.js';
import { storyOf } from '../drawing/story.js';
import { TextLog } from '../drawing/textlog.js';
import { Timeline } from '../drawing/timeline.js';
import { everyoneIn } from '../drawing/trace.js';
import { milliseconds, sentence } from '../drawing/words.js';
import { returnKeysAfterPointer } from '../drawing/focus.js';
import { h } from '../drawing/html.js';
import { Playback } from '../player/playback.js';
import { ActPanel } from './act_panel.js';
import { ActionButtons } from './action_buttons.js';
import { linkToFull, shareMoment } from './address.js';
import { withBeginning } from './beginning.js';
import { Branches } from './branches.js';
import { ChallengePanel } from './challenge_panel.js';
import { Clock } from './clock.js';
import { Editor } from './editor.js';
import { Keys } from './keys.js';
import { Lamps } from './lamps.js';
import { menuFor, quickActions } from './main_actions.js';
import { Narrator } from './narrator.js';
import { paceOf } from './pace.js';
import { Panels } from './panels.js';
import { Rehearsal } from './rehearsal.js';
import { rejectionOf } from './rejection.js';
import { RingMenu } from './ring_menu.js';
import { RingPanel } from './ring_panel.js';
import { Settings } from './settings.js';
import { Source } from './source.js';
import { suggestion } from './suggestion.js';
import { cameSoFar, justLost, timersOf } from './unfinished.js';

const prefersStill = matchMedia('(prefers-reduced-motion: reduce)');
const nothing = () => false;
const shortRun = 1500; // events whose diagram can be drawn anew while time goes on
const atRecipient = 0.9; // how far along its link a message waits for the user to deliver it
const errorTime = 5000; // milliseconds for which a rejected action is reported

export class Playground {
  constructor(root, { stage, props, text, bug = null, layout = 'full', full = null, manual }) {
    Object.assign(this, { root, stage, props, layout, choice: null, live: false, error: '' });
    this.startsManual = Boolean(manual);
    this.opened = { text, label: 'original', bug };
    this.clock = new Clock(root, (seconds) => this.#tick(seconds), () => this.#inspectsMessage);
    this.rehearsal = new Rehearsal(stage, () => this.#changed());
    this.#build(stage.catalogue());
    if (full) this.acts.root.append(linkToFull(full, this));
    this.keys = new Keys(this, layout === 'full' ? document : root);
    returnKeysAfterPointer(root);
    if (layout !== 'full') root.tabIndex = -1; // a click in it, and its keys are heard
    if (!this.rehearsal.open(text, 'original', bug)) this.rehearsal.open('servers 3\n');
    if (this.rehearsal.text !== text) this.editor.area.value = text;
    new ResizeObserver(() => this.resized()).observe(root);
    if (this.rehearsal.text === text) this.start();
    else this.showTools(true);
  }

  // ---- the page

  #build(catalogue) {
    const act = (line) => this.act(line);
    const choose = (choice) => this.pick(choice);
    this.bugs = this.stage.bugs().map((bug) => ({ ...bug, text: this.props.bugs[bug.name] }));
    this.challenges = new ChallengePanel(this.props.challenges, {
      open: (challenge) => this.open(challenge.text, challenge.title, null, challenge),
      grade: (exercise, text) => this.stage.judged(exercise, text),
    });
    this.tools = h('button', { class: 'tools-button', click: () => this.showTools(this.isSimple) });
    this.settings = new Settings({
      extras: [this.challenges.select, this.tools],
      catalogue,
      presets: this.props.presets.filter(({ name }) => name), // the rest are for data-preset only
      bugs: this.bugs,
      act,
      choose: (line) => this.#begin(line),
      open: ({ text, name, does }) => this.open(text, name, does ? name : null),
      letLoose: (bug) => this.rehearsal.retell(this.rehearsal.text, `with ${bug}`, bug),
    });
    this.lamps = new Lamps({
      names: catalogue.invariants,
      goTo: (n) => this.goTo(n),
      broke: () => this.panels.areTabs && this.#tabTo('acts'),
    });
    this.ring = new RingPanel({ pick: choose, act });
    const deselect = () => this.pick(null);
    // Without the Actions pane, the selection has no use once its menu has closed.
    const actAndDeselect = (line) => {
      this.act(line);
      if (this.isSimple) deselect();
    };
    this.menu = new RingMenu(this.ring.root, { act: actAndDeselect, deselect });
    this.quick = new ActionButtons(actAndDeselect, {});
    this.acts = new ActPanel({ act, choose, complete: (line) => this.stage.complete(line) });
    // The pane is redrawn only a few times a second, so a button's message may have arrived.
    this.acts.root.addEventListener('pointerdown', () => this.settle());
    this.editor = new Editor({
      edited: (text) => this.edit(text),
      goToLine: (line) => this.goTo(this.rehearsal.afterLine(line)),
    });
    // A running clock keeps rewriting the last line.
    this.editor.area.addEventListener('focus', () => this.pause());
    this.branches = new Branches(this.rehearsal);
    this.source = new Source(this.props);
    this.timeline = new Timeline((told) => this.seek(told));
    this.timeline.input.addEventListener('pointerdown', () => this.pause());
    this.diagram = new SpaceTime(h('div', { class: 'diagram' }), {
      pick: (what) => this.#pickInDiagram(what),
      seek: (n) => this.goTo(n),
    });
    this.log = new TextLog(h('div', { class: 'log', 'aria-label': 'Event list' }), {
      pick: (n) => this.goTo(n),
    });
    this.nodes = new Map(catalogue.nodes.map((node) => [node.name, node.parts]));
    this.panels = new Panels(this, this.#does());
    this.root.replaceChildren(...this.panels.all);
    this.root.dataset.layout = this.layout;
    this.root.classList.add('is-live');
    this.#tabTo(this.panels.areTabs ? 'acts' : 'scenario');
    this.showTools(this.layout !== 'full');
  }

  // Another beginning of the same text. Who chooses a node chooses it without a bug.
  #begin(line) {
    const { rehearsal } = this;
    const bug = line.startsWith('node ') ? null : rehearsal.bug;
    rehearsal.retell(withBeginning(rehearsal.text, line), line, bug);
  }

  // What the controls do.
  #does() {
    return {
      tab: (name) => this.#tabTo(name),
      panes: () => this.showAllPanes(!this.root.classList.contains('all-panes')),
      play: () => this.play(),
      toggle: () => this.toggle(),
      speed: (speed) => {
        this.playback.speed = speed;
      },
      undo: () => this.undo(),
      startOver: () => this.startOver(),
      first: () => this.goTo(0),
      back: () => this.step(-1),
      on: () => this.step(1),
      last: () => this.goTo(this.rehearsal.length),
      keys: () => this.keys.sheet.showModal(),
      line: (line) => this.goTo(this.rehearsal.afterLine(line)),
      share: () => shareMoment(this),
      save: () => this.save(),
      transcript: () => this.saveTranscript(),
    };
  }

  #tabTo(name) {
    this.root.dataset.tab = name;
    this.panels.open(name);
    this.resized();
  }

  /** Shows the settings, the invariants and the panes, or only the first screen. */
  showTools(shown) {
    this.isSimple = !shown;
    this.root.classList.toggle('is-simple', !shown);
    this.tools.textContent = shown ? 'Fewer tools' : 'More tools';
    if (this.playback) this.#still();
    this.resized();
  }

  /** Makes the Actions pane visible, and returns it. */
  showActions() {
    this.showTools(true);
    if (this.panels.areTabs) this.#tabTo('acts');
    this.settle();
    return this.acts;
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
    if (isTabGone && !this.panels.areTabs) return this.#tabTo('scenario');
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

  // The run is another, or longer.
  #changed() {
    const { rehearsal } = this;
    const { model } = rehearsal;
    if (!model) return;
    this.endStage = this.past = null;
    if (this.live && model === this.known) return this.#grows();
    const grows = model === this.known && rehearsal.n > this.playback.n;
    if (model !== this.known) this.narrator = new Narrator(model);
    this.live = false;
    this.known = model;
    this.names = everyoneIn(model);
    this.#tellAnew();
    if (this.choice?.kind === 'message' && !model.last.flights.has(this.choice.id)) {
      this.choice = null;
    }
    const glides = grows && rehearsal.atEnd && !this.clock.running && !this.#isManual;
    if (glides) this.playback.glideTo(rehearsal.n);
    else this.playback.goTo(rehearsal.n);
  }

  // The story of the run, and what is drawn from the whole of it.
  #tellAnew() {
    const { model } = this.rehearsal;
    const story = storyOf(model);
    this.playback ??= new Playback(story, model.events, {
      changed: () => this.#moved(),
      still: () => prefersStill.matches,
    });
    Object.assign(this.playback, { story, events: model.events, waits: () => this.clock.waits });
    this.scene = new Scene(model, story, {
      underWay: (flight) =>
        this.#isManual && !this.live ? atRecipient : cameSoFar(flight, this.#stageAtEnd),
      now: () => this.#stageAtEnd?.time,
    });
    this.toldUntil = model.length;
    this.timeline.load(model, story);
    if (this.live && this.isSimple) return;
    this.diagram.load(model, this.names);
    this.log.load(model, (event) => event.quiet === true);
  }

  // While time goes on, the ring follows each frame, and the rest a few times a second, or as often
  // as it takes a tenth of the time.
  #grows() {
    const { model, length } = this.rehearsal;
    const now = performance.now();
    if (model.last.servers.size > this.names.length) this.names = everyoneIn(model);
    if (length > this.toldUntil && now > (this.tellAt ?? 0) && !this.#isTooLongToRedraw) {
      this.#tellAnew();
      const took = performance.now() - now;
      this.tellAt = now + Math.max(300, 10 * took);
    }
    Object.assign(this.playback, { n: length, told: this.playback.story.length });
    this.draw();
  }

  // The first screen has only the timeline to redraw, which is cheap.
  get #isTooLongToRedraw() {
    return this.rehearsal.length >= shortRun * (this.isSimple ? 10 : 1);
  }

  get #isManual() {
    return this.startsManual || this.challenges.current !== null;
  }

  // A selected message would arrive before the user could choose an action.
  get #inspectsMessage() {
    return this.menu.isOpen && this.choice?.kind === 'message';
  }

  get #hasLogs() {
    return !this.rehearsal.about.node.endsWith('election');
  }

  #moved() {
    if (this.playback.n !== this.rehearsal.n) this.rehearsal.n = this.playback.n;
    this.draw();
  }

  get moves() {
    return Boolean(this.playback.playing || this.playback.glide || this.live);
  }

  // The stage at the end of the run, and at this moment; null while the film of the past goes by.
  #stages() {
    const { rehearsal } = this;
    const end = (this.endStage ??= this.stage.stage());
    if (rehearsal.atEnd) return { end, here: end };
    const isPassing = this.moves && !this.settling && !this.#inspectsMessage;
    return { end, here: isPassing ? null : this.#pastStage() };
  }

  get #stageAtEnd() {
    return this.rehearsal.atEnd ? this.endStage : null;
  }

  // In a long run it takes a moment to find out: then it waits until one stays somewhere.
  #pastStage() {
    const { n, length } = this.rehearsal;
    if (this.past?.n === n) return this.past.stage;
    if (length > shortRun && !this.settling) {
      clearTimeout(this.later);
      this.later = setTimeout(() => this.settle(), 120);
      return null;
    }
    this.past = { n, stage: this.stage.stageAt(n) };
    return this.past.stage;
  }

  /** Shows what can be done at this moment, at once. */
  settle() {
    this.settling = true;
    this.draw();
    this.settling = false;
  }

  draw() {
    const { rehearsal, playback, scene } = this;
    const { n, told } = playback;
    const { model } = rehearsal;
    const state = model.at(n);
    const { end, here } = this.#stages();
    const moment = scene.moment(n, told, this.diagram.layout.y);
    const unborn = n <= rehearsal.beginning ? { ...state, event: null } : state;
    this.ring.draw(unborn, {
      model: here ? timersOf(here) : model,
      names: this.names,
      last: model.last,
      logs: this.#hasLogs,
      time: moment.time,
      progress: (flight) => scene.progress(flight, told),
      waits: (id) =>
        (this.#isManual && !this.moves) ||
        (here ?? end).flights.some(({ msg, held }) => msg === id && held),
      falling: this.#falling(end),
      selected: this.choice,
    });
    if (!this.isSimple) {
      this.diagram.show({ n, y: moment.y, lit: null, selected: this.choice, hides: nothing });
      this.log.show({ n, lit: null });
    }
    this.timeline.show(told, n);
    this.settings.show(rehearsal.about, (here ?? end).network, rehearsal.text);
    this.lamps.show(state, end.violation, rehearsal.about.checked);
    this.#drawMainActions(state, here ?? end);
    if (!this.live) this.challenges.show(rehearsal.text);
    this.#say(state, moment);
    // While time goes on, what stands beside the stage need not follow each frame.
    const now = performance.now();
    if (this.clock.running && !this.settling && now - (this.besideAt ?? 0) < 250) return;
    this.besideAt = now;
    this.#drawBeside(state, here, end);
  }

  #falling(end) {
    const { rehearsal, playback } = this;
    if (this.live) return justLost(rehearsal.model, end.time);
    if (this.#isManual && rehearsal.atEnd) return [];
    return this.scene.falling(playback.n, playback.told, prefersStill.matches);
  }

  #drawMainActions(state, stage) {
    this.situation = {
      state,
      stage,
      text: this.rehearsal.text,
      hasLogs: this.#hasLogs,
      manual: this.#isManual,
      challenge: this.challenges.current,
    };
    this.quick.show(quickActions(this.situation));
    if (this.menu.isOpen) this.menu.update(menuFor(this.choice, this.situation));
  }

  #drawBeside(state, here, end) {
    const { rehearsal, playback } = this;
    this.editor.show({
      text: rehearsal.text,
      beats: rehearsal.beats,
      line: rehearsal.line,
      mistakes: rehearsal.mistakes,
    });
    this.branches.show();
    this.source.show(rehearsal.model, playback.n, this.#parts());
    // Of a glide to the end, what can be done there is said at once.
    const soon = playback.glide?.n === rehearsal.length;
    const moment = soon ? rehearsal.model.last : state;
    const canReplay = playback.playing && !this.isSimple && rehearsal.length <= shortRun;
    const stage = here ?? (canReplay ? this.#pastStage() : end);
    this.acts.show(moment, stage, this.choice, this.error);
    if (playback.n !== this.followed && !this.isSimple) this.#follow(playback.n);
  }

  // Of a bug, the parts that it replaces.
  #parts() {
    const { node, without, bug } = this.rehearsal.about;
    const parts = (this.nodes.get(node) ?? []).filter((part) => !without.includes(part));
    return { parts, bug: this.bugs.find(({ name }) => name === bug) };
  }

  #follow(n) {
    this.followed = n;
    if (!this.diagram.inSight) this.diagram.follow();
    this.log.follow();
  }

  #say(state, moment) {
    const { rehearsal, playback } = this;
    const plays = this.clock.running;
    const began = rehearsal.n > rehearsal.beginning;
    const sentences = this.narrator.upTo(playback.n);
    const isPaused = !plays && !state.violation && !this.challenges.current;
    this.panels.show({
      caption: this.#caption(state, sentences),
      now: this.error || this.#news(state, sentences),
      isError: Boolean(this.error || state.violation),
      more: isPaused ? ' Paused: press ▶.' : '',
      clock: `${milliseconds(moment.time)} ms`,
      place: `${playback.n} / ${rehearsal.length}`,
      speed: playback.speed,
      plays,
      begins: !plays && !began && !rehearsal.atEnd,
      mistakes: this.#mistakes(state),
    });
    this.root.classList.toggle('is-past', !rehearsal.atEnd);
    this.root.classList.toggle('has-no-captions', !rehearsal.model.last.caption);
    this.root.classList.toggle('has-no-logs', !this.#hasLogs);
    this.root.classList.toggle('is-solved', this.challenges.solved);
  }

  #caption(state, sentences) {
    if (this.challenges.current) return this.challenges.caption;
    const caption = state.caption ?? this.#openingCaption;
    // Once the user has changed the run, the script's caption no longer describes it.
    const isOutdated = state.n > this.rehearsal.branch.actedAt && !this.#isManual;
    if (caption && !isOutdated) return caption.text;
    if (!this.isSimple || this.root.matches('.is-asked')) return '';
    return suggestion(state, new Set(sentences.map(({ topic }) => topic)), this.#hasLogs);
  }

  #news({ n, event, violation }, sentences) {
    if (violation) {
      const facts = this.isSimple ? violation.facts : []; // otherwise the report has them
      return [`${violation.invariant} is violated.`, ...facts].join(' ');
    }
    if (n <= this.rehearsal.beginning) {
      return this.challenges.current ? 'Click a server to begin.' : 'Nothing has happened yet.';
    }
    if (this.#inspectsMessage && this.clock.running) return 'Time waits while you choose.';
    // While the clock runs, votes follow each other too fast to read.
    const latest = sentences.findLast(({ topic }) => this.#isManual || topic !== 'voted');
    return (this.isStepping && happened(event)) || (latest?.text ?? '');
  }

  // A caption that comes before anything happens is shown before Play is pressed.
  get #openingCaption() {
    const first = this.rehearsal.model.events[this.rehearsal.beginning];
    return first?.kind === 'caption' ? first : null;
  }

  // Those of the text; what a bug has broken is told by its lamp.
  #mistakes({ violation }) {
    const { bug, mistakes } = this.rehearsal;
    return bug && violation ? [] : mistakes.filter(({ said }) => !said);
  }

  // ---- what the reader does

  /** Performs a line at the moment that is shown. */
  act(line) {
    const { rehearsal } = this;
    if (!this.live) this.#still();
    this.editor.run();
    this.menu.close();
    this.isStepping = false;
    const { n } = rehearsal;
    const done = rehearsal.act(line);
    if (done) rehearsal.branch.actedAt ??= n;
    this.#report(rejectionOf(line, rehearsal));
    if (rehearsal.violation && rehearsal.atEnd) this.pause();
    this.settle();
    return done;
  }

  #report(error) {
    this.error = error;
    clearTimeout(this.errorTimer);
    if (error) this.errorTimer = setTimeout(() => this.#report(''), errorTime);
  }

  #reset() {
    this.#report('');
    this.pause();
    this.select(null);
  }

  open(text, label, bug = null, challenge = null) {
    this.#reset();
    this.settings.warn('');
    this.opened = { text, label, bug, challenge };
    this.challenges.open(challenge);
    this.root.classList.toggle('has-challenge', challenge !== null);
    if (challenge) this.showTools(false);
    if (this.rehearsal.open(text, label, bug)) this.start();
    else this.showTools(true);
  }

  /** Runs the opened scenario again. The run so far stays available as a branch. */
  startOver() {
    const { text, label, bug } = this.opened;
    this.#reset();
    this.rehearsal.retell(text, label, bug);
    this.start();
  }

  undo() {
    this.#reset();
    this.rehearsal.undo();
  }

  edit(text) {
    this.#still();
    delete this.rehearsal.branch.actedAt;
    this.rehearsal.edit(text);
    this.draw();
  }

  /** Selects a server or a message, without opening its menu. */
  select(choice) {
    this.menu.close();
    this.choice = choice?.kind === 'entry' ? null : choice;
    if (this.choice && this.panels.areTabs) this.#tabTo('acts');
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
  #pickInDiagram(what) {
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

  step(by) {
    this.pause();
    this.isStepping = true;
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
    if (!prefersStill.matches && !this.#isManual) this.play();
  }
  play() {
    if (this.challenges.current && this.isSimple) return; // there would be no Pause button
    const { n, beginning } = this.rehearsal;
    // The opening caption is on screen already, so do not pause for it.
    if (n <= beginning && this.#openingCaption) this.playback.goTo(beginning + 1);
    if (this.#inspectsMessage) this.menu.close();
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
      this.#tellAnew();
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
    const stopsHere = this.playsScript && (this.#isManual || rehearsal.stuck);
    if (stopsHere && rehearsal.stuck) this.showTools(true); // they show the line that failed
    if (stopsHere || rehearsal.violation) return this.pause();
    this.live = true;
    const pace = paceOf(rehearsal.model.last, this.#stages().end);
    if (!rehearsal.advance(seconds * pace * playback.speed)) this.pause();
  }

  // ---- to take with one

  save() {
    const name = (this.rehearsal.about.title || 'scenario')
      .toLowerCase()
      .replace(/[^a-z0-9]+/g, '-')
      .replace(/^-|-$/g, '');
    const { text, bug } = this.rehearsal;
    const command = `raft run ${name}.raft${bug ? ` --bug ${bug}` : ''}`;
    download(`${name}.raft`, bug ? `# ${command}\n${text}` : text);
    this.panels.tell(`Saved. To replay it: ${command}`);
  }
  saveTranscript() {
    download('transcript.txt', this.stage.transcript());
    this.panels.tell('Saved transcript.txt.');
  }
}

// A caption is above the ring already, and a met expectation has its check mark in the editor.
const isShownElsewhere = ({ kind, met }) => kind === 'caption' || (kind === 'expectation' && met);
const happened = (event) =>
  isShownElsewhere(event) ? '' : `${sentence(event).replace(/\.$/, '')}.`;
