/**
 * The log checker of docs/logs.md. It fills the element that docs/_ext/log_checker.py writes.
 */

import { h } from '../drawing/html.js';
import { plainFragmentOf } from '../playground/share.js';
import { fragmentOf, linkToShare, readFragment } from './address.js';
import { asText, logTable, markedLogs, sections } from './answer_view.js';
import { Checker } from './checker.js';
import { questionForm } from './practice.js';

/** @typedef {import('./address.js').Shared} Shared */
/** @typedef {import('./checker.js').Answer} Answer */

const examples = {
  'Figure 8': 'S1: 1 2 4\nS2: 1 2\nS3: 1 2\nS4: 1\nS5: 1 3',
  'Figure 7': 'S1: 1 1 1 4 4 5 5 6 6 6\nS2: 1 1 1 4 4 5 5 6 6\nS3: 1 1 1 4\n' +
    'S4: 1 1 1 4 4 5 5 6 6 6 6\nS5: 1 1 1 4 4 5 5 6 6 6 7 7\nS6: 1 1 1 4 4 4 4\n' +
    'S7: 1 1 1 2 2 2 3 3 3 3 3',
  'Impossible': 'S1: 1 1 1\nS2: 1 2\nS3: 1 3',
};
const typingPause = 150; // ms; browsers also limit how often the address may change

const button = (/** @type {string} */ label, /** @type {() => void} */ click) =>
  h('button', { type: 'button', click }, label);

class Page {
  /**
   * @param {HTMLElement} root
   * @param {Checker} checker
   */
  constructor(root, checker) {
    this.root = root;
    this.checker = checker;
    const input = () => this.#afterPause();
    this.text = h('textarea', { rows: 7, wrap: 'off', spellcheck: 'false', autocomplete: 'off',
      autocapitalize: 'off', input });
    this.term = h('input', { inputmode: 'numeric', size: 5, placeholder: 'auto',
      autocomplete: 'off', input });
    this.editor = h('div', { class: 'editor' },
      h('label', {}, "Each entry's term, one server per line", this.text),
      h('label', { class: 'last-term' }, 'Last term of the run ', this.term));
    this.picture = h('div', { class: 'logs' });
    this.verdict = h('p', { class: 'verdict', role: 'status' });
    this.exercise = h('div');
    this.actions = h('p', { class: 'buttons' });
    this.explanation = h('div', { class: 'explanation' });
    this.practiceButton = button('Practice', () => this.#practiceAnother());
    const exampleButtons = Object.entries(examples).map(([name, text]) =>
      button(name, () => this.go({ text })));
    root.replaceChildren(h('p', { class: 'buttons' }, exampleButtons, this.practiceButton),
      h('div', { class: 'workspace' }, this.editor, this.picture),
      this.exercise, this.verdict, this.actions, this.explanation);
  }

  /**
   * Shows a drawing as a new entry in the browser's history, so that Back restores the reader's.
   * @param {Shared} shared
   */
  go(shared) {
    history.pushState(null, '', fragmentOf(shared));
    return this.show(shared);
  }

  /** @param {Shared} shared */
  show({ text, term = '', seed }) {
    clearTimeout(this.timer);
    if (seed !== undefined) return this.#practice(seed);
    this.text.value = text;
    this.term.value = term;
    return this.#check();
  }

  #afterPause() {
    clearTimeout(this.timer);
    this.checker.cancel();
    this.root.ariaBusy = 'true';
    this.timer = setTimeout(() => {
      history.replaceState(null, '', fragmentOf(this.#typed()));
      this.#check();
    }, typingPause);
  }

  #typed() {
    return { text: this.text.value, term: this.term.value.trim() };
  }

  async #check() {
    const { text, term } = this.#typed();
    this.editor.hidden = false;
    this.exercise.replaceChildren();
    if (!/^\d{0,9}$/.test(term)) {
      this.checker.cancel();
      this.#showAnswer({ error: 'the last term must be a whole number, or blank' });
      return;
    }
    this.root.ariaBusy = 'true';
    this.#showAnswer(await this.checker.ask({ text, lastTerm: term === '' ? -1 : Number(term) }));
  }

  async #practiceAnother() {
    await this.go({ seed: Math.floor(Math.random() * 1e6) });
    this.exercise.querySelector('input')?.focus({ preventScroll: true });
  }

  /** @param {number} seed */
  async #practice(seed) {
    this.root.ariaBusy = 'true';
    const answer = await this.checker.ask({ seed });
    if (answer.error) return this.#showAnswer(answer);
    this.root.ariaBusy = 'false';
    this.editor.hidden = true;
    this.picture.replaceChildren(logTable(answer.servers, answer.logs));
    for (const part of [this.verdict, this.actions, this.explanation]) part.replaceChildren();
    this.exercise.replaceChildren(questionForm(answer, (marks) => {
      this.text.value = asText(answer.servers, answer.logs);
      this.term.value = String(answer.last_term);
      this.editor.hidden = false;
      this.exercise.replaceChildren(marks);
      this.#showAnswer(answer);
      this.actions.prepend(button('Next drawing', () => this.#practiceAnother()));
      marks.focus();
    }));
  }

  /** @param {Answer} answer */
  #showAnswer(answer) {
    const { error, possible, scenario } = answer;
    this.root.ariaBusy = 'false';
    this.verdict.dataset.kind = error ? 'error' : String(possible);
    if (error) {
      this.verdict.textContent = `${error[0].toUpperCase()}${error.slice(1)}.`;
      for (const part of [this.picture, this.actions, this.explanation]) part.replaceChildren();
      return;
    }
    this.verdict.textContent = answer.verdict;
    this.picture.replaceChildren(...markedLogs(answer));
    const href = scenario &&
      `${this.root.dataset.playground}${plainFragmentOf({ text: scenario })}&at=end`;
    const copied = h('span', { role: 'status' });
    this.actions.replaceChildren(
      ...(href ? [h('a', { class: 'primary', href }, 'Open the run in the playground')] : []),
      button('Copy link', () => this.#copyLink(copied)), copied);
    this.explanation.replaceChildren(...sections(answer, (logs) => {
      this.go({ text: asText(answer.servers, logs) });
      this.text.focus();
    }));
  }

  /** @param {HTMLElement} status */
  async #copyLink(status) {
    if (!readFragment(location.hash)) history.replaceState(null, '', fragmentOf(this.#typed()));
    try {
      await navigator.clipboard.writeText(linkToShare());
      status.textContent = 'Copied.';
    } catch {
      status.textContent = 'The browser blocked copying. Copy the address of this page instead.';
    }
  }
}

/** @param {HTMLElement} root */
async function start(root) {
  root.ariaBusy = 'true';
  try {
    const page = new Page(root, await Checker.load(globalThis.raftLogChecker));
    const first = { text: examples['Figure 8'] };
    addEventListener('hashchange', () => {
      const shared = location.hash ? readFragment(location.hash) : first;
      if (shared) page.show(shared);
    });
    await page.show(readFragment(location.hash) ?? first);
    // The answer has pushed down the section that a link may have scrolled to.
    document.querySelector(':target')?.scrollIntoView();
  } catch (error) {
    root.ariaBusy = 'false';
    root.replaceChildren(h('p', {},
      `This browser cannot run the checker (${error.message}). Use the command below instead.`));
  }
}

start(document.querySelector('.log-checker'));
