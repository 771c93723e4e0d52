/**
 * The log checker of docs/logs.md. It fills the element that docs/_ext/log_checker.py writes.
 */

import { h } from '../drawing/html.js';
import { Drafts } from '../playground/drafts.js';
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
const searchNoticeDelay = 500; // ms; most answers come sooner

// Read at once, because Sphinx's highlighter clears the state when the page has loaded.
const restored = history.state?.drawing;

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
    /** @type {Shared} */
    this.current = restored ?? { text: examples['Figure 8'] };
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
    this.drafts = new Drafts('raft-logs-draft:', ({ text, term }) => this.go({ text, term }));
    root.replaceChildren(
      h('p', { class: 'buttons' }, exampleButtons, this.practiceButton, this.drafts.menu),
      h('div', { class: 'workspace' }, this.editor, this.picture),
      this.exercise, this.verdict, this.actions, this.explanation);
  }

  /**
   * Shows a drawing as a new entry in the browser's history, so that Back restores the reader's.
   * @param {Shared} shared
   */
  go(shared) {
    // The address follows the typing only after a pause.
    history.replaceState({ drawing: this.current }, '', fragmentOf(this.current));
    history.pushState(null, '', fragmentOf(shared));
    return this.#show(shared);
  }

  /** A link to a section replaces the drawing in the address, so the history entry keeps it. */
  async followAddress() {
    const shared = readFragment(location.hash) ?? history.state?.drawing ?? this.current;
    history.replaceState({ drawing: shared }, '');
    if (this.hasShown && fragmentOf(shared) === fragmentOf(this.current)) return;
    await this.#show(shared);
  }

  /** @param {Shared} shared */
  #show(shared) {
    const { text, term = '', seed } = shared;
    this.current = shared;
    this.hasShown = true;
    clearTimeout(this.timer);
    this.drafts.close();
    if (seed !== undefined) return this.#practice(seed);
    this.text.value = text;
    this.term.value = term;
    return this.#check();
  }

  #afterPause() {
    clearTimeout(this.timer);
    this.checker.cancel();
    const { text: before = '' } = this.current;
    this.current = this.#typed();
    this.drafts.typed(before, this.#typed());
    this.root.ariaBusy = 'true';
    this.timer = setTimeout(() => {
      history.replaceState(null, '', fragmentOf(this.current));
      this.#check();
    }, typingPause);
  }

  /**
   * If the answer takes a while, the earlier drawing's must not stand in for it.
   * @param {import('./checker.js').Request} request
   */
  async #ask(request) {
    this.root.ariaBusy = 'true';
    clearTimeout(this.noticeTimer);
    this.noticeTimer = setTimeout(() => this.#showOnly('Searching…', 'busy'), searchNoticeDelay);
    const answer = await this.checker.ask(request);
    this.#stopWaiting();
    return answer;
  }

  #stopWaiting() {
    clearTimeout(this.noticeTimer);
    this.root.ariaBusy = 'false';
  }

  /**
   * @param {string} status
   * @param {string} kind
   */
  #showOnly(status, kind) {
    this.verdict.textContent = status;
    this.verdict.dataset.kind = kind;
    const parts = [this.picture, this.exercise, this.actions, this.explanation];
    for (const part of parts) part.replaceChildren();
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
      this.#stopWaiting();
      this.#showAnswer({ error: 'the last term must be a whole number, or blank' });
      return;
    }
    this.#showAnswer(await this.#ask({ text, lastTerm: term === '' ? -1 : Number(term) }));
  }

  async #practiceAnother() {
    await this.go({ seed: Math.floor(Math.random() * 1e6) });
    this.exercise.querySelector('input')?.focus({ preventScroll: true });
    for (const part of [this.exercise, this.picture]) {
      part.scrollIntoView({ block: 'nearest', behavior: 'instant' });
    }
  }

  /** @param {number} seed */
  async #practice(seed) {
    const answer = await this.#ask({ seed });
    if (answer.error) return this.#showAnswer(answer);
    this.editor.hidden = true;
    this.#showOnly('', '');
    this.picture.replaceChildren(logTable(answer.servers, answer.logs));
    this.exercise.replaceChildren(questionForm(answer, (marks) => {
      this.text.value = asText(answer.servers, answer.logs);
      this.term.value = ''; // no practice answer depends on it, but the reader's next one may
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
    if (error) {
      this.#showOnly(`${error[0].toUpperCase()}${error.slice(1)}.`, 'error');
      return;
    }
    this.verdict.dataset.kind = String(possible);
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
    history.replaceState(null, '', fragmentOf(this.current));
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
    addEventListener('popstate', () => page.followAddress());
    await page.followAddress();
    // The answer has pushed down the section that a link may have scrolled to.
    document.querySelector(':target')?.scrollIntoView();
  } catch (error) {
    root.ariaBusy = 'false';
    root.replaceChildren(h('p', {},
      `This browser cannot run the checker (${error.message}). Use the command below instead.`));
  }
}

start(document.querySelector('.log-checker'));
