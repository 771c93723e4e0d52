/**
 * The scenario as text: written as one acts, and a place to write. The line that has just acted is
 * lit, each performed line shows what came of it, and a mistake stands under its line.
 */

import { h } from '../drawing/html.js';
import { difference } from '../exercise/text_difference.js';
import { TextHistory } from './text_history.js';

const pause = 450; // milliseconds without a key, after which the text is run
// As page.css has them, in pixels.
const [oneLine, widestLetter, margins] = [19, 7.7, 20];

export class Editor {
  /**
   * `typed` gets the texts before and after each input, and `restored` those around an undo or
   * redo. `edited` gets a text to run and its origin (text_history.js), and `goToLine` the number
   * of a line.
   */
  constructor({ typed, restored, edited, goToLine }) {
    Object.assign(this, { typed, restored, edited, history: new TextHistory() });
    this.version = null; // the text as of the last input or write
    this.shown = null;
    this.drawn = []; // what each line looks like
    this.gutter = h('div', { class: 'gutter' });
    this.paper = h('pre', { class: 'paper', 'aria-hidden': 'true' });
    this.area = h('textarea', {
      spellcheck: 'false',
      autocapitalize: 'off',
      autocomplete: 'off',
      'aria-label': 'Scenario text',
      beforeinput: (event) => this.#beforeInput(event),
      input: () => this.#typed(),
      scroll: () => this.#scrolled(),
      keydown: (event) => this.#key(event),
    });
    this.sheet = h('div', { class: 'sheet-of-text' }, this.paper, this.area);
    this.root = h('div', { class: 'editor' }, this.gutter, this.sheet);
    new ResizeObserver(() => this.resize()).observe(this.area);
    this.gutter.addEventListener('click', (event) => {
      const line = event.target.closest('[data-line]');
      if (line) goToLine(Number(line.dataset.line));
    });
    // Any other control must find the latest text, even before the pause is over.
    for (const type of ['click', 'change', 'keydown']) {
      document.addEventListener(type, ({ target }) => target !== this.area && this.run(), true);
    }
  }

  get text() {
    return this.area.value;
  }

  /** Shows the text of the rehearsal, its lines' fates, the current line and the mistakes. */
  show({ text, origin, beats, line, mistakes }) {
    if (!this.typing) this.#replace({ text, origin });
    else if (text === this.text) this.version.origin = origin;
    const key = JSON.stringify([beats.map((beat) => beat.kind), line, mistakes, text]);
    if (key === this.shown) return;
    this.shown = key;
    this.#draw(beats, line, mistakes);
    const place = `${line} ${this.drawn.length}`;
    if (document.activeElement === this.area || place === this.followed) return;
    this.followed = place;
    this.#follow(line);
  }

  // ---- replacing the text

  // The run's text takes the place of the editor's, which undo brings back.
  #replace(version) {
    const before = this.version;
    this.#write(version);
    if (!before || before.text === this.text) return;
    const isClock = withoutLastRun(before.text) === withoutLastRun(this.text);
    if (!isClock) this.history.endGroup();
    // The clock's first tick may also reformat the text, and is undone with the ticks after it.
    const endsInRun = withoutLastRun(this.text) !== this.text.trimEnd();
    this.history.record(before, isClock || endsInRun ? 'clock' : null);
  }

  // The only place that sets the field's text.
  #write({ text, origin }) {
    const normalized = text.replace(/\r\n?/g, '\n'); // as a textarea does
    if (this.text !== normalized) this.area.value = normalized;
    this.version = { text: normalized, origin };
  }

  /** Undoes (-1) or redoes (1) a change of the text, by the reader or by the playground. */
  stepHistory(by) {
    const version = this.history.step(by, this.version);
    if (!version) return;
    const before = this.text;
    const { end } = difference(before, version.text);
    this.#write(version);
    this.area.setSelectionRange(end, end);
    this.typing = true;
    this.run();
    this.restored(before, version.text); // after the run, which may have changed the bug
  }

  // ---- typing

  // The browser's Edit menu, and a phone's undo gesture.
  #beforeInput(event) {
    const by = { historyUndo: -1, historyRedo: 1 }[event.inputType];
    if (!by) return;
    event.preventDefault();
    this.stepHistory(by);
  }

  #typed() {
    const before = this.version;
    if (this.text === before.text) return; // one insertion may bring an event for each line
    const isKeystroke = Math.abs(this.text.length - before.text.length) === 1;
    this.history.record(before, isKeystroke ? 'typing' : null);
    this.version = { text: this.text, origin: null };
    this.typed(before.text, this.text);
    this.typing = true;
    this.#draw([], 0, []);
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.run(), pause);
  }

  /** Runs what was typed, now. */
  run() {
    clearTimeout(this.timer);
    if (!this.typing) return;
    this.history.endGroup();
    this.shown = null;
    this.edited(this.text, this.version.origin); // still `typing`, or show() would write old text
    this.typing = false;
  }

  #key(event) {
    if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) this.run();
    if (event.key === 'Escape') this.area.blur();
  }

  // ---- drawing

  // Only the lines that look different are made anew: while time goes on, that is the last one.
  #draw(beats, current, mistakes) {
    const lines = this.area.value.split('\n');
    const kinds = new Map(beats.map((beat) => [beat.line, beat.kind]));
    const wrong = new Set(mistakes.filter(({ said }) => !said).map((mistake) => mistake.line));
    const fresh = [];
    lines.forEach((text, i) => {
      const line = i + 1;
      const isWrong = wrong.has(line) && kinds.get(line) !== 'unmet';
      const kind = isWrong ? 'wrong' : (kinds.get(line) ?? 'none');
      const look = [line === current && 'current', wrong.has(line) && 'wrong'];
      const classes = look.filter(Boolean).join(' ');
      const key = `${kind} ${classes} ${text}`;
      if (this.drawn[i] === key) return;
      this.drawn[i] = key;
      fresh.push(i);
      put(this.gutter, i, numberOf(line, kind, line === current));
      put(this.paper, i, h('div', { class: classes }, ...coloured(text), '\u200b'));
    });
    for (const column of [this.gutter, this.paper]) {
      while (column.childElementCount > lines.length) column.lastElementChild.remove();
    }
    this.drawn.length = lines.length;
    this.#measure(fresh);
  }

  /** Long lines are broken: the paper breaks them as the field does, and the numbers keep up. */
  resize() {
    this.width = this.area.clientWidth;
    this.paper.style.width = `${this.width}px`;
    this.#measure(this.drawn.keys());
    this.#scrolled();
  }

  #measure(rows) {
    const width = this.width || this.area.clientWidth;
    if (width === 0) return;
    this.width = width;
    const heights = [...rows].map((i) => [i, this.#heightOf(this.paper.children[i])]);
    for (const [i, height] of heights) this.gutter.children[i].style.height = height;
    if (document.activeElement === this.area) this.#keepCaretInSight();
  }

  // To ask the browser makes it lay out the whole page: a line that surely fits is not asked about.
  #heightOf(row) {
    const fits = row.textContent.length * widestLetter < this.width - margins;
    return fits ? `${oneLine}px` : `${row.offsetHeight}px`;
  }

  #keepCaretInSight() {
    const line = this.area.value.slice(0, this.area.selectionEnd).split('\n').length;
    const row = this.paper.children[line - 1];
    if (!row) return;
    const { scrollTop, clientHeight } = this.area;
    const hidden = row.offsetTop + row.offsetHeight - scrollTop - clientHeight;
    if (hidden > 0) this.area.scrollTop += hidden;
    this.#scrolled();
  }

  #scrolled() {
    this.paper.style.transform = `translateY(${-this.area.scrollTop}px)`;
    this.gutter.scrollTop = this.area.scrollTop;
  }

  #follow(line) {
    const row = this.paper.children[Math.max(line, 1) - 1];
    const height = row?.offsetHeight ?? 18;
    const top = row?.offsetTop ?? 0;
    const { scrollTop, clientHeight } = this.area;
    if (top < scrollTop + height || top > scrollTop + clientHeight - 3 * height) {
      this.area.scrollTop = top - clientHeight / 2;
    }
    this.#scrolled();
  }
}

const withoutLastRun = (text) => text.replace(/^run \d\S*\n(?![^])/m, '').trimEnd();

const signs = { met: '✓', unmet: '✗', wrong: '!', failed: '!' };
const titles = {
  met: 'This expectation is met',
  unmet: 'This expectation is not met',
  wrong: 'This line has an error; see the message below',
  failed: 'This statement failed',
  done: 'Go to the moment after this line',
};

const numberOf = (line, kind, isCurrent) =>
  h(
    'span',
    {
      class: `number ${kind}${isCurrent ? ' current' : ''}`,
      'data-line': line,
      title: titles[kind] ?? null,
    },
    kind in signs ? signs[kind] : String(line),
  );

/** `child` in the i-th place, or at the end. */
function put(parent, i, child) {
  const old = parent.children[i];
  if (old) old.replaceWith(child);
  else parent.append(child);
}

// Comments, quotes, servers and the verb, each in its colour.
function coloured(text) {
  const pieces = [];
  const pattern = /(#.*$)|("(?:[^"\\]|\\.)*"?)|(\bS\d{1,2}\b)|(^\s*[a-z]+)|([^#"S]+|.)/g;
  for (const [whole, comment, quote, server, verb] of text.matchAll(pattern)) {
    const look = comment
      ? 'comment'
      : quote
        ? 'quote'
        : server
          ? 'server-name'
          : verb
            ? 'verb'
            : null;
    pieces.push(look ? h('span', { class: look }, whole) : whole);
  }
  return pieces;
}
