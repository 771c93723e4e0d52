/**
 * The player: one page that plays a recorded run. The program writes it
 * (code/web/player/player_page.cpp) with the trace and its sentences inside; nothing else is
 * needed, and nothing leaves the page.
 *
 * This file puts the pieces together. Where the reader is: playback.js. What is drawn there:
 * code/web/drawing/. What is chosen: inspector.js.
 */

import '../drawing/letters.js';
import { Causes } from '../drawing/causes.js';
import { Filter } from '../drawing/filter.js';
import { Model } from '../drawing/model.js';
import { Overview } from '../drawing/overview.js';
import { Ring } from '../drawing/ring.js';
import { Scene } from '../drawing/scene.js';
import { SpaceTime } from '../drawing/spacetime.js';
import { storyOf } from '../drawing/story.js';
import { TextLog } from '../drawing/textlog.js';
import { Timeline } from '../drawing/timeline.js';
import { everyoneIn, parseTrace } from '../drawing/trace.js';
import { longest, milliseconds, statusSentence } from '../drawing/words.js';
import { Recording } from '../step_panel/recording.js';
import { Captions } from './captions.js';
import { Clients } from './clients.js';
import { CodePane } from './code_pane.js';
import { wire } from './controls.js';
import { placeOf } from './difference.js';
import { byId, h } from '../drawing/html.js';
import { Inspector } from './inspector.js';
import { Finder } from './finder.js';
import { fillSheet } from './keys.js';
import { Navigation } from './navigation.js';
import { Playback, speeds } from './playback.js';
import { failureOf, showVerdict } from './verdict.js';

const prefersStill = matchMedia('(prefers-reduced-motion: reduce)');
const isPhone = matchMedia('(max-width: 700px)'); // as in player.css
const longRun = 1000; // events; a longer run opens on its timeline
const isStep = (choice) => choice?.kind === 'event' || choice?.difference > 0;

class Player {
  constructor(trace, recorded, diagnosis) {
    this.trace = trace;
    this.events = trace.events;
    this.names = everyoneIn(trace);
    this.model = new Model(trace.header);
    for (const event of this.events) this.model.append(event);
    this.story = storyOf(this.model);
    this.scene = new Scene(this.model, this.story);
    const recording = recorded?.steps.length ? new Recording(recorded, this.model) : null;
    this.causes = new Causes(this.model, recording?.steps);
    this.filter = new Filter(this.model);
    this.choice = null;
    this.lit = null;
    this.fades = (event) => this.filter.fades(event);
    this.failure = failureOf(this.model, diagnosis?.failure);
    this.navigation = new Navigation(this);
    // The servers are there before the story begins, and so are its first words.
    this.opening = this.model.beginning;
    if (this.events[this.opening]?.kind === 'caption') this.opening += 1;
    this.playback = new Playback(this.story, this.events, {
      opening: this.opening,
      changed: () => this.#changed(),
      still: () => prefersStill.matches,
    });
    if (recording) this.#addCode(recording, diagnosis?.difference);
    this.#build();
    this.draw();
    if (this.suspect && !location.hash) {
      const [n, choice] = this.suspect;
      this.goTo(n);
      this.pick(choice);
    } else this.showOverview(this.events.length > longRun);
    wire(this);
  }

  #addCode(recording, difference) {
    byId('app').classList.add('has-code');
    this.code = new CodePane(byId('code'), recording, {
      difference,
      failure: this.failure,
      jump: (n, choice) => this.navigation.jump(n, choice),
      goTo: (n) => {
        this.playback.pause();
        this.pick(null);
        this.goTo(n);
      },
    });
    byId('difference').hidden = this.code.differences.length === 0;
    this.suspect = this.#suspect();
  }

  // The moment and the selection at which debugging starts.
  #suspect() {
    const { kind, event } = this.failure ?? {};
    const crash = kind === 'crash' ? event : this.code.crashEvent;
    const [difference] = this.code.differences;
    if (difference && !crash) return placeOf(difference);
    // A violation alone may be the point of a demo's story.
    const n = crash ?? (kind === 'violation' ? null : event);
    return n ? [n, { kind: 'event', n }] : null;
  }

  #build() {
    const pick = (choice) => this.pick(choice);
    this.ring = new Ring(byId('ring'), { pick, inRows: true });
    this.diagram = new SpaceTime(byId('diagram'), {
      pick,
      seek: (n) => this.goTo(n),
      without: ['caption', 'facts'],
    });
    this.diagram.load(this.model, this.names);
    this.log = new TextLog(byId('log'), { pick: (n) => this.pick({ kind: 'event', n }, true) });
    this.captions = new Captions(this.model, (n) => this.goTo(n), this.opening, this.failure);
    this.timeline = new Timeline((told) => this.playback.seek(told));
    this.timeline.input.id = 'scrub';
    byId('timeline').replaceWith(this.timeline.root);
    this.timeline.load(this.model, this.story);
    this.clients = new Clients((client, name) => this.finder.search(name ?? `client ${client} `));
    this.finder = new Finder(this);
    this.inspector = new Inspector(byId('details'), this.model, this.causes, {
      pick: (choice, go) => (go ? this.navigation.jump(choice.n) : this.pick(choice)),
      goTo: (n) => this.goTo(n),
      close: () => this.pick(null),
    });
    this.loadLog();
    this.inspector.show(null);
    fillSheet(byId('sheet'), Boolean(this.code));
    byId('speed').append(...speeds.map((speed) => h('option', { value: speed }, `${speed}×`)));
    byId('of').textContent = `/ ${this.events.length}`;
    const told = this.events.filter(({ kind }) => kind !== 'caption');
    byId('now').dataset.longest = longest(told.map(statusSentence));
    if (this.failure) showVerdict(this.failure);
  }

  // ---- drawing

  // The timeline gives way to the panels as soon as the run moves.
  #changed() {
    const { n, playing, glide } = this.playback;
    if (playing || glide || n !== this.followed) this.showOverview(false);
    this.draw();
  }

  draw() {
    const { n, told, playing, speed } = this.playback;
    const state = this.model.at(n);
    const moment = this.scene.moment(n, told, this.diagram.layout.y);
    const look = { lit: this.lit, selected: this.choice, hides: this.fades };
    this.ring.draw(state, {
      model: this.model,
      names: this.names,
      last: this.model.last,
      time: moment.time,
      progress: (flight) => this.scene.progress(flight, told),
      falling: this.scene.falling(n, told, prefersStill.matches),
      lit: this.#litNow(),
      selected: this.choice,
    });
    this.diagram.show({ n, y: moment.y, ...look });
    this.log.show({ n, lit: this.lit });
    // The code explains a selection until the run moves on.
    if (n !== this.pickedAt) this.pickedAt = null;
    const choice = this.pickedAt === null ? null : this.choice;
    this.code?.show(choice, n, n > this.opening);
    const isDebugging = this.suspect && isStep(choice) && !byId('app').matches('.is-asked');
    this.captions.show(n, Boolean(this.failure && isDebugging));
    this.clients.show(state);
    this.timeline.show(told, n);
    this.#sayNow(state, playing);
    if (this.choice?.kind === 'server' && state !== this.inspected)
      this.inspector.show(this.choice, state);
    this.inspected = state;
    byId('speed').value = speed;
    byId('clock').textContent = `${milliseconds(moment.time)} ms`;
    if (document.activeElement !== byId('jump-to')) byId('jump-to').value = n;
    document.body.classList.toggle('playing', playing);
    const moves = playing || this.playback.glide !== null;
    if (n !== this.followed || moves || this.moved) this.#follow(moves);
    this.followed = n;
    this.moved = moves;
  }

  #litNow() {
    if (!this.lit || this.choice.kind === 'entry' || this.code) return undefined;
    const servers = new Set();
    const messages = new Set();
    for (const n of this.lit) {
      const event = this.events[n - 1];
      if (event.server) servers.add(event.server);
      if (event.msg) messages.add(event.msg);
    }
    return { servers, messages };
  }

  #sayNow(state, playing) {
    const now = byId('now');
    const began = state.n > this.opening;
    const text = began ? statusSentence(state.event) : 'Nothing has happened yet.';
    const isRepeated = this.captions.numbers.includes(state.n) ||
      (this.choice?.n === state.n && this.code?.panel.step);
    now.classList.toggle('is-repeated', began && Boolean(isRepeated));
    now.setAttribute('aria-live', playing ? 'off' : 'polite');
    if (now.textContent !== text) now.firstChild.textContent = text;
    byId('play').setAttribute('aria-label', playing ? 'Pause' : 'Play');
    byId('begin').hidden = playing || this.playback.n > this.opening || Boolean(this.choice);
  }

  #follow(moves = false) {
    if (!this.diagram.inSight) this.diagram.follow(moves);
    this.log.follow(moves);
  }

  // ---- what the reader does

  pick(choice, go = false) {
    const n = choice?.n ?? null;
    if (go && n) this.goTo(n);
    const state = this.model.at(this.playback.n);
    this.choice = this.inspector.choose(choice, state);
    this.pickedAt = this.playback.n;
    this.lit = this.inspector.lit(choice);
    for (const each of this.code?.recording.byEvent.get(n)?.events ?? []) this.lit?.add(each);
    this.inspector.show(choice, state);
    this.#tabFor(choice);
    this.draw();
    this.#follow();
  }

  // An event's step says more than its details, and only a phone has the code behind a tab.
  #tabFor(choice) {
    if (this.code && isStep(choice)) {
      if (isPhone.matches) this.tab('code', false);
    } else if (choice) this.tab('details', false);
    else if (document.body.dataset.tab === 'details') this.tab(this.lastView ?? 'diagram', false);
  }

  goTo(n) {
    this.playback.goTo(n);
    this.showOverview(false);
  }

  /** Shows the timeline of the whole run in place of the panels, or the panels again. */
  showOverview(isShown) {
    const root = byId('overview');
    if (root.hidden !== isShown) return;
    if (isShown) {
      this.playback.pause();
      this.playback.goTo(this.playback.n); // ends a glide
    }
    this.overview ??= new Overview(root, this.model, (n) => this.goTo(n));
    root.hidden = !isShown;
    byId('whole-run').setAttribute('aria-pressed', isShown);
    if (!isShown) this.resized();
  }

  /** One event on or back, past those that are hidden. */
  step(by) {
    let n = this.playback.n + by;
    while (n > 0 && n < this.events.length && this.filter.hides(this.events[n - 1])) n += by;
    if (by > 0) this.playback.glideTo(n);
    else this.playback.goTo(n);
  }

  // "135", "120 ms", "120.5".
  jump(text) {
    const match = /^\s*(\d+(?:\.\d+)?)\s*(ms)?\s*$/.exec(text);
    if (!match) return;
    const isTime = match[2] || match[1].includes('.');
    const time = Number(match[1]) * 1000;
    const later = isTime ? this.events.findIndex((event) => event.t > time) : Number(match[1]);
    this.goTo(later < 0 ? this.events.length : later);
  }

  /** The view that is shown where there is room for one only. */
  tab(name, focus = true) {
    const same = document.body.dataset.tab === name;
    document.body.dataset.tab = name;
    if (name !== 'details') this.lastView = name;
    for (const tab of document.querySelectorAll('[data-tab][role=tab]')) {
      tab.setAttribute('aria-selected', tab.dataset.tab === name);
    }
    if (!same) this.resized(focus);
  }

  /** Something has another size than before. */
  resized(focus = true) {
    this.diagram.resize();
    this.loadLog();
    this.timeline.paint();
    if (focus) this.draw();
    this.#follow();
  }

  /** What is hidden has changed. */
  refiltered() {
    this.fades = (event) => this.filter.fades(event);
    this.loadLog();
    this.draw();
    this.log.follow();
  }

  loadLog() {
    this.log.load(this.model, (event) => this.finder.hides(event));
  }
}

// The page holds the sentences once, as text that can be read without JavaScript: a line for each
// event, its time in the first eleven columns.
function readPage() {
  const trace = parseTrace(byId('trace').textContent);
  const lines = byId('told').textContent.split('\n');
  trace.events.forEach((event, i) => {
    event.words = lines[i]?.slice(11) ?? '';
    // The caption has a violation's facts.
    if (event.kind === 'violated') event.words = `${event.invariant} is violated`;
  });
  byId('told').remove();
  byId('trace').remove();
  return trace;
}

const readJson = (id) => JSON.parse(byId(id).textContent);
window.player = new Player(readPage(), readJson('steps'), readJson('diagnosis'));
