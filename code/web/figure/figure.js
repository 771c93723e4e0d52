/**
 * A figure of the book: a recorded run on one screen. The ring of servers stands beside a strip of
 * the space-time diagram, above them the caption and what has just happened, below them a slider.
 * The page (page.js) makes one when the reader comes near:
 *
 *     const figure = raftFigure(root, { trace, told, text, steps });
 *     figure.show(57);                 // the moment after 57 events
 *     figure.wake(); figure.rest();    // it is in sight, or it is not, and does nothing
 *
 * `root` is an element with a height, `trace` the trace with what the program says of each event,
 * `told` its sentences, a line each, and `text` the scenario.
 * `steps` is the recording of the code that ran, or null.
 * What the element says of itself:
 *
 *     data-view         "diagram": the whole diagram, all of it told, and no ring;
 *                       "logs": the logs as aligned rows below the ring
 *     data-at           the moment at which the reader finds it, instead of the first (opening.js)
 *     data-playground   the folder of the playground, if there is one
 *     data-live         the reader finds it as a playground
 *
 * When the reader has moved it, it tells the page with an event "moment", whose `detail` is the
 * moment as an address names it (drawing/moment.js). Each redraw sends "figurechange".
 */

import { returnKeysAfterPointer } from '../drawing/focus.js';
import { h } from '../drawing/html.js';
import { Model } from '../drawing/model.js';
import { momentOf, momentText, readMoment } from '../drawing/moment.js';
import { Ring } from '../drawing/ring.js';
import { Scene } from '../drawing/scene.js';
import { ask, share } from '../drawing/sharing.js';
import { SpaceTime } from '../drawing/spacetime.js';
import { storyOf } from '../drawing/story.js';
import { Timeline } from '../drawing/timeline.js';
import { everyoneIn, parseTrace } from '../drawing/trace.js';
import { milliseconds } from '../drawing/words.js';
import { Playback } from '../player/playback.js';
import { light } from '../step_panel/listings.js';
import { Recording } from '../step_panel/recording.js';
import { Captions } from './captions.js';
import { Controls } from './controls.js';
import { fitted } from './fitted.js';
import { Live } from './live.js';
import { defaultMoment, sceneEnd } from './opening.js';
import { RecordedCode } from './recorded_code.js';
import { Stops } from './stops.js';

const prefersStill = matchMedia('(prefers-reduced-motion: reduce)');
const secondsToStop = 5;
const nearCaption = 0.015; // of the whole run: so near the slider stops at a caption
let led = null; // the figure that the reader has moved last

class Figure {
  constructor(root, { trace, told, text, steps }) {
    this.root = root;
    this.model = modelOf(trace, told);
    this.events = this.model.events;
    this.names = everyoneIn({ header: this.model.header, events: this.events });
    const { beginning } = this.model;
    const opening = beginning + (this.events[beginning]?.kind === 'caption');
    this.stops = new Stops(this.model, opening);
    this.story = storyOf(this.model);
    this.scene = new Scene(this.model, this.story);
    this.playback = new Playback(this.story, this.events, {
      opening,
      changed: () => this.draw(),
      still: () => prefersStill.matches,
    });
    this.acting = steps ? new RecordedCode(new Recording(steps, this.model)) : null;
    this.#build(text);
    this.openedAt = this.#firstMoment();
    this.show(this.openedAt);
  }

  // A figure without a recording must still clear the lines of the previous one.
  #light() {
    if (this.acting) this.acting.light();
    else light([]);
  }

  #firstMoment() {
    const { dataset, classList } = this.root;
    const chosen = momentOf(dataset.at ?? '', this.events);
    if (chosen !== null) return sceneEnd(this.model, chosen);
    // A whole diagram is there to be looked at before anybody leads it.
    if (this.isDiagram) return this.events.length;
    // Without a still picture, the reader must work through the run from the start.
    // A playground's reader takes over from there.
    const skips = classList.contains('has-still') && !dataset.live;
    return skips ? defaultMoment(this.model) : this.playback.opening;
  }

  #build(text) {
    const { dataset } = this.root;
    this.isDiagram = dataset.view === 'diagram';
    this.captions = new Captions(this.model, guidedSteps(this.root), this.stops);
    if (this.acting) this.captions.now.append(this.acting.root);
    this.acting?.root.addEventListener('click', () => this.#codeToggled());
    this.timeline = new Timeline((told) => this.#scrub(told));
    this.controls = new Controls(this, this.timeline);
    const ring = h('div', { class: 'figure-ring' });
    const strip = h('div', { class: 'figure-strip' });
    const parts = [this.captions.root, ...(this.isDiagram ? [] : [ring]), strip];
    this.root.replaceChildren(...parts, this.controls.root);
    const inRows = dataset.view === 'logs';
    if (!this.isDiagram) this.ring = new Ring(svgIn(ring), { pick: null, inRows });
    this.strip = new SpaceTime(strip, {
      pick: (what) => this.#pointedAt(what),
      seek: (n) => this.#goTo(n),
      without: ['caption', 'expectation'],
    });
    this.timeline.load(this.model, this.story);
    returnKeysAfterPointer(this.root);
    new ResizeObserver(() => this.#resized()).observe(strip);
    this.#resized();
    if (dataset.playground) this.live = new Live(this, text, dataset.playground);
  }

  #resized() {
    const { clientWidth: width, clientHeight: height } = this.strip.div;
    if (width === 0 || `${width} ${height}` === this.size) return;
    this.size = `${width} ${height}`;
    fitted(this.strip, this.model, this.names, this.isDiagram);
    this.timeline.paint();
    this.draw();
  }

  draw() {
    if (!this.strip.layout) return;
    const { n, told, playing } = this.playback;
    const began = n > this.playback.opening;
    const state = { ...this.model.at(n), ...(!began && { event: null }) };
    const moment = this.scene.moment(n, told, this.strip.layout.y);
    this.ring?.draw(state, {
      model: this.model,
      names: this.names,
      last: this.model.last,
      time: moment.time,
      progress: (flight) => this.scene.progress(flight, told),
      falling: this.scene.falling(n, told, prefersStill.matches),
      selected: this.choice,
    });
    const isOver = n === this.events.length;
    const y = isOver ? this.strip.layout.height : moment.y;
    this.strip.show({ n, y, selected: this.choice });
    this.strip.follow();
    const words = began ? this.stops.words(n) : '';
    this.captions.show(n, `${milliseconds(moment.time)} ms`, words, playing);
    this.timeline.show(told, n);
    this.controls.show(playing, words);
    const line = this.linked?.n === n ? this.linked.line : null;
    this.acting?.show(began ? this.stops.latest(n) : {}, n, line);
    if (led === this) this.#light();
    this.isShown?.(n);
    this.root.dispatchEvent(new Event('figurechange', { bubbles: true }));
  }

  // ---- what others do with it

  /** Playing stops at these moments, however far the next one is a few seconds later; `isShown`
   * hears of each picture after how many events it is. */
  stopAt(moments, isShown) {
    this.playback.stops = new Set(moments);
    this.isShown = isShown;
    this.draw();
  }

  /** Shows the moment after `n` events; if it `glides`, one sees what moves on the way. */
  show(n, glides = false, choice = null) {
    this.choice = choice;
    this.live?.close();
    this.playback.pause();
    if (glides) this.playback.glideTo(n);
    else this.playback.goTo(n);
  }

  /** The same for a moment as an address names it; false if there is none. */
  showMoment(text, glides = false) {
    const moment = readMoment(text, this.model);
    if (!moment) return false;
    led = this;
    this.linked = { n: moment.n, line: new URLSearchParams(text).get('line') };
    this.show(moment.n, glides, moment.choice);
    return true;
  }

  /** Opens what share() has written behind the @; false if that is damaged. */
  async openShared(text) {
    this.isShared = true;
    ask(this.root, new URLSearchParams(text).get('ask'));
    return text.includes('&at=') ? Boolean(await this.live?.openFork(text)) : this.showMoment(text);
  }

  /** What it shows, as JSON for restore(). */
  get view() {
    return {
      moment: momentText({ n: this.#aim, choice: this.choice }),
      linked: this.linked,
      showsCode: this.acting?.isOpen,
      isLed: led === this,
      isTried: this.live?.isOpen,
    };
  }

  restore({ moment, linked, showsCode, isLed, isTried }) {
    if (this.live?.isOpen) return; // the reader's own cluster stays as it is
    const saved = readMoment(moment, this.model);
    if (!saved) return;
    if (isLed) led = this;
    if (isLed && !isTried) this.isShared = true; // so that no playground begins in its place
    this.linked = linked;
    if (this.acting && this.acting.isOpen !== showsCode) this.acting.toggle();
    this.show(saved.n, false, saved.choice);
  }

  /** It is in sight: a playground begins. */
  async wake() {
    if (this.root.dataset.live && !this.live?.begun && !this.isShared) await this.live?.open();
  }

  /** Stops what moves: nobody sees it. */
  rest() {
    if (this.playback.playing) this.playback.pause();
  }

  // ---- what the reader does

  async share() {
    this.rest();
    const recorded = { fork: '', n: this.#aim, choice: this.choice };
    const { fork, ...moment } = this.live?.isOpen ? await this.live.moment() : recorded;
    const { id } = this.root.parentElement;
    share((question) => `#${id}@${fork}${momentText({ ...moment, question })}`);
  }

  play() {
    led = this;
    this.playback.hurryToStop(secondsToStop);
    this.playback.toggle();
    if (!this.playback.playing) this.#tell();
  }

  step(by) {
    this.#moveTo(this.stops.next(this.#aim, by), by > 0);
  }

  stepCaption(by) {
    this.#moveTo(this.stops.caption(this.#aim, by), false);
  }

  toEnd(by) {
    this.#moveTo(by > 0 ? this.events.length : this.playback.opening, false);
  }

  // A figure may open on a fault, which runs no code. "Show code" then goes on to some that ran.
  #codeToggled() {
    const { acting, stops, openedAt } = this;
    acting.light();
    if (!acting.isOpen || acting.panel.step || this.linked || this.#aim !== openedAt) return;
    const withCode = stops.all.filter((n) => acting.ranAt(stops.latest(n), n));
    const nearest = withCode.find((n) => n > openedAt) ?? withCode.at(-1);
    if (nearest) this.#moveTo(nearest, false);
  }

  // Where it is, or will be in a moment: who is in a hurry does not wait until it has arrived.
  get #aim() {
    return this.playback.glide?.n ?? this.playback.n;
  }

  #moveTo(n, glides, choice = null) {
    this.show(n, glides, choice);
    this.#tell(n);
  }

  #goTo(n) {
    this.#moveTo(Math.max(n, this.playback.opening), false);
  }

  #pointedAt({ kind, n, id }) {
    if (kind === 'event') this.#goTo(n);
    if (kind === 'message') this.#moveTo(this.model.flights.get(id).sent.seq, false, { kind, id });
  }

  // The captions hold the slider for a moment.
  #scrub(told) {
    const { at, length } = this.story;
    const near = this.stops.captions.find((n) => Math.abs(at[n] - told) < length * nearCaption);
    this.playback.playing = false;
    if (near) this.playback.goTo(near);
    else this.playback.seek(Math.max(told, at[this.playback.opening]));
    this.#tell();
  }

  #tell(n = this.playback.n) {
    led = this;
    this.#light();
    const detail = momentText({ n, choice: this.choice });
    this.root.dispatchEvent(new CustomEvent('moment', { bubbles: true, detail }));
  }
}

function modelOf(text, told) {
  const { header, events } = parseTrace(text);
  const model = new Model(header);
  const lines = told.split('\n');
  events.forEach((event, i) => model.append({ ...event, words: lines[i]?.slice(11) ?? '' }));
  return model;
}

/** @type {(root: Element) => { n: number, text: string }[]} */
function guidedSteps(root) {
  return [...root.closest('.guided')?.querySelectorAll('ol > li') ?? []].flatMap((step) => {
    const title = step.querySelector('a.moment, strong');
    const moment = title?.getAttribute('data-moment') ??
      step.querySelector('[data-event]')?.getAttribute('data-event');
    return title && moment ? [{ n: parseInt(moment, 10), text: title.textContent }] : [];
  });
}

function svgIn(box) {
  box.innerHTML = '<svg></svg>';
  return box.firstChild;
}

globalThis.raftFigure = (root, run) => new Figure(root, run);
