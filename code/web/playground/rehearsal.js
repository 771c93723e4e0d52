/**
 * A rehearsal as the page leads it (code/web/playground/rehearsal.h does the work): the run of a
 * scenario, where in it one is, and what else was tried. Whoever does something at a moment of the
 * past forks the run: the future that was is kept, and one can go back to it.
 *
 *     const rehearsal = new Rehearsal(stage, () => draw());    // stage: module.js
 *     rehearsal.open(text);                                     // true, or false and `mistakes`
 *     rehearsal.act('crash S1');                                // here and now
 *
 *     text        the scenario, as it can be saved and run
 *     model       the whole run (drawing/model.js), as far as it is known
 *     n           where in it one is: how many of its events have happened
 *     beats       its lines: { line, kind, events }
 *     scripted    how many events the text had when it was loaded, apart from final expectations
 *     script      the run that the captions were written for (script.js)
 *     follows     whether this run starts with the whole of that one
 *     about       title, node, without, servers and seed, as the text says them
 *     bug         a known bug that the node has, whatever the text says; null: none
 *     mistakes    what is wrong with the text or with what was last said; each has line and message
 *     branches    [{ label, text, bug, script, n, recorded }], one of which is `branch`.
 *                 `recorded` is as in recorded_lines.js. While an edit cannot be read, it is the
 *                 branch's `draft`, and `text` there is the last one that ran.
 *     dropped     the first recorded line that the last change of settings left out, and why
 */

import {Model} from '../drawing/model.js';
import {parseLine} from '../drawing/trace.js';
import {withSettingsOf} from './beginning.js';
import {carriedOver, isStuck, recordedIn} from './recorded_lines.js';
import {commonLength, endOfActions, eventsAsIntended, Script} from './script.js';

const patience = 10_000_000;  // microseconds that are worth waiting for something to happen

export class Rehearsal {
  constructor(stage, changed = () => {}) {
    Object.assign(this, {stage, changed, n: 0, beats: [], mistakes: [], branches: [], text: ''});
    this.model = null;
    this.about = null;
    this.bug = null;
    this.branch = null;
  }

  get length() {
    return this.model?.length ?? 0;
  }
  get atEnd() {
    return this.n >= this.length;
  }
  get violation() {
    return this.model?.last.violation ?? null;
  }
  /** Whether a line could not be performed, and the run ended there. */
  get stuck() {
    return isStuck(this.beats);
  }
  /** Whether the text has an error, so that the model still shows an earlier text's run. */
  get isUnreadable() {
    return this.branch?.draft !== undefined;
  }
  /** What edit() needs to bring back this run from its text. */
  get origin() {
    return {script: this.script, bug: this.bug, recorded: this.branch.recorded};
  }
  /** How many events there are before the first line. */
  get beginning() {
    return this.model.beginning;
  }

  /** How many events the captions describe, for a link; null if the text itself shows that. */
  get described() {
    if (this.isUnreadable) return null;
    const captions = this.model.events.filter(({kind}) => kind === 'caption');
    const until = captions.findLast((caption) => caption.until)?.until ?? 0;
    return captions.length > 0 && until < endOfActions(this.model.events) ? until : null;
  }

  /**
   * Begins with this text. If it cannot be read, what was there stays, and `mistakes` says why.
   * A `draft` is a text with an error, which is shown in its place.
   */
  open(text, label = 'original', bug = null, described = null, draft = undefined) {
    if (!this.#load(text, bug, null, described)) return false;
    this.original = this.script;
    this.branch = {label, text, bug, script: this.script, n: 0, recorded: 0};
    this.branches = [this.branch];
    this.n = this.beginning;
    if (draft === undefined) this.changed();
    else this.edit(draft);
    return true;
  }

  /**
   * The text has been edited: runs it, and stays where one was, as far as it is the same run.
   * Without a `script`, the captions are taken to be written for this text.
   */
  edit(text, {script = null, bug = this.bug, recorded = 0} = {}) {
    const events = this.model?.events ?? [];
    this.branch.untouched = false;
    if (!this.#load(text, bug, script)) {
      this.text = this.branch.draft = text;
      this.changed();
      return false;
    }
    Object.assign(this.branch, {text, bug, script: this.script, recorded, draft: undefined});
    const same = commonLength(events.slice(0, this.n), this.model.events);
    if (same < this.n || this.n === events.length) this.n = this.length;
    this.changed();
    return true;
  }

  /**
   * Another text beside this one, for instance for another node, or the same with a bug: a fork
   * from the beginning on. Of several in a row, with nothing done between them, the last is kept.
   */
  retell(text, label, bug = this.bug, script = this.script, recorded = this.branch.recorded) {
    const {branch, mistakes} = this;
    const carried = carriedOver(this.stage, (one) => this.#perform(one, bug), text, recorded);
    if (!this.#load(carried.text, bug, script)) return this.#reject(label, this.mistakes, mistakes);
    this.dropped = carried.dropped;
    this.#fork(label, carried.recorded);
    if (branch.untouched && !this.dropped) {
      this.branches = this.branches.filter((one) => one !== branch);
    }
    this.branch.untouched = true;
    this.n = this.beginning;
    this.changed();
    return true;
  }

  /** Runs the opened scenario again, or the one that has replaced it, with the current settings. */
  restart(label) {
    const {text: edited} = this.script;
    const isExtended = edited.startsWith(withSettingsOf(this.original.text, edited));
    const script = isExtended ? this.original : this.script;
    const text = withSettingsOf(script.text, this.branch.text);
    return this.retell(text, isExtended ? label : 'edited', this.bug, script, 0);
  }

  /** Performs a line here and now. False if nothing came of it: `mistakes` says why. */
  act(line) {
    return this.#change(line, () => this.stage.act(line));
  }

  /** Removes the last statement, and the expectations that were added after it. */
  undo() {
    if (this.isUnreadable) return void this.edit(this.branch.text, this.origin);
    const last = this.beats.findLast(({kind}) => kind !== 'met');
    if (!last) return;
    const text = `${this.text.split('\n').slice(0, last.line - 1).join('\n')}\n`;
    this.edit(text, {...this.origin, recorded: recordedIn(this.text, this.branch.recorded, text)});
  }

  /** Lets time pass from here. */
  advance(microseconds) {
    const whole = Math.max(1, Math.round(microseconds));
    return this.#change('run', () => this.stage.advance(whole));
  }

  /** Lets time pass from here until something happens. */
  advanceToEvent() {
    return this.#change('run', () => this.stage.advanceToEvent(patience));
  }

  /** The next moment after which something is different, or the last one before. */
  beside(by) {
    let n = this.n + by;
    while (n > 0 && n < this.length && this.model.events[n - 1].quiet) n += by;
    return Math.min(Math.max(n, this.beginning), this.length);
  }

  /**
   * The moment at which an action would happen. The simulator cannot stop inside a step, so it
   * goes on to the step's end. For the step that violates an invariant, it stays before the step.
   */
  get actionMoment() {
    const {n, violation, model} = this;
    if (!violation || n >= violation.seq) return n;
    if (this.lastSafe?.model !== model) {
      const isSafe = (at) => model.events[at].opens && !this.stage.stageAt(at).violation;
      let at = violation.seq - 1;
      while (at > this.beginning && !isSafe(at)) --at;
      this.lastSafe = {model, at};
    }
    return Math.min(n, this.lastSafe.at);
  }

  /** The moment after a line of the text. */
  afterLine(line) {
    return this.beats.findLast((beat) => beat.line <= line)?.events ?? this.beginning;
  }
  /** The line that has led to where one is; 0 before the first. */
  get line() {
    if (this.atEnd) return this.beats.at(-1)?.line ?? 0;
    if (this.n <= this.beginning) return 0;
    return this.beats.find((beat) => beat.events >= this.n)?.line ?? 0;
  }

  /** Goes to another future. */
  switchTo(branch) {
    if (branch === this.branch) return;
    this.branch.n = this.n;
    this.#enter(branch);
  }
  /** Forgets a future that is not the present one. */
  forget(branch) {
    this.branches = this.branches.filter((one) => one !== branch || one === this.branch);
    this.changed();
  }

  /** Every branch, as data for JSON. */
  saved() {
    this.branch.n = this.n;
    const scripts = [...new Set([this.original, ...this.branches.map(({script}) => script)])];
    return {
      scripts: scripts.map(({source}) => source),
      branches: this.branches.map((one) => ({...one, script: scripts.indexOf(one.script)})),
      current: this.branches.indexOf(this.branch),
    };
  }
  /** Brings back what saved() returned. */
  restore({scripts: sources, branches, current}) {
    const scripts = sources.map(({text, bug, described}) =>
      (this.#load(text, bug, null, described) ? this.script : null));
    this.original = scripts[0] ?? this.original;
    this.branches = branches.map((one) => ({...one, script: scripts[one.script] ?? this.original}));
    this.#enter(this.branches[current]);
  }

  // ---- the run

  #enter(branch) {
    this.branch = branch;
    // After a reload, a newer release may be unable to read the text.
    if (!this.#load(branch.text, branch.bug, branch.script)) branch.draft ??= branch.text;
    this.n = Math.min(branch.n, this.length);
    if (this.isUnreadable) this.edit(branch.draft);
    else this.changed();
  }

  // If the text cannot be read, only `mistakes` changes.
  #load(text, bug, script, described = null) {
    const lines = this.#perform(text, bug);
    if (lines.mistakes) {
      this.mistakes = lines.mistakes;
      return false;
    }
    Object.assign(this, {text, bug});
    this.#take(lines);
    const [header, ...events] = this.#told(0);
    const limit = Math.min(described ?? Infinity, eventsAsIntended(events, this.beats));
    this.script = script ?? new Script(text, events, limit);
    this.script.source ??= {text, bug, described};
    this.#replaceModel([header, ...events]);
    this.scripted = endOfActions(events);
    return true;
  }

  #perform(text, bug = this.bug) {
    return bug ? this.stage.openWithBug(bug, text) : this.stage.open(text);
  }

  // The errors of the text stay, behind those of what was tried.
  #reject(label, mistakes, earlier) {
    const tried = mistakes.map((mistake) => ({...mistake, said: label}));
    this.mistakes = [...tried, ...earlier.filter(({said}) => !said)];
    this.changed();
    return false;
  }

  // Does something on the stage. In the past, the run is forked first.
  #change(label, perform) {
    // The simulator has an earlier text, which would replace the one with the error.
    if (!this.model || this.isUnreadable) return false;
    const {text, branch, length, actionMoment: n} = this;
    const forks = !this.atEnd;
    const anew = forks || this.stuck;
    if (forks) this.#take(this.stage.rewind(n));
    const lines = perform();
    if (lines.mistakes) {
      if (anew) this.#take(this.#perform(text));
      return this.#reject(label, lines.mistakes, this.mistakes);
    }
    this.#take(lines);
    if (anew) this.#replaceModel(this.#told(0));
    // Reading takes time in proportion to the whole run, and most frames bring no event.
    else if (this.beats.at(-1)?.events !== length) this.#append(this.#told(length));
    this.scripted = Math.min(this.scripted, n);
    this.text = this.stage.text();
    const recorded = recordedIn(text, branch.recorded, this.text);
    if (anew) this.#fork(label, recorded);
    Object.assign(this.branch, {text: this.text, recorded, untouched: false});
    this.n = this.length;
    this.changed();
    return true;
  }

  #fork(label, recorded) {
    const {text, bug, script, n} = this;
    this.branch.n = n;
    this.branch = {label, text, bug, script, n, recorded};
    this.branches = [...this.branches, this.branch];
  }

  #take({beats, failures, ...about}) {
    Object.assign(this, {beats, about, mistakes: failures});
  }

  // The run from event `from` on; from 0, with its header.
  #told(from) {
    return this.stage.told(from).split('\n').filter(Boolean).map((line) => parseLine(line));
  }

  #replaceModel([header, ...run]) {
    const {events, isFollowed} = this.script.applyTo(run);
    this.follows = isFollowed;
    this.model = new Model(header);
    this.#append(events);
  }

  #append(events) {
    for (const event of events) this.model.append(event);
  }
}
