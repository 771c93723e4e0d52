/**
 * The desk in the page of an exercise (docs/_ext/exercises.py): questions to answer, or a scenario
 * to write. "Check" asks the tutor's judge, which is the same as in the terminal: it comes with the
 * playground's module, when it is asked for the first time.
 *
 *     new Desk(root, hints)
 *
 * `hints` are the folded ones below it. Each is shown when the one before has been read.
 */

import { download } from '../drawing/download.js';
import { h } from '../drawing/html.js';
import { load } from '../drawing/load.js';
import { checkerOutput } from './checker_output.js';
import { Draft } from './draft.js';
import { DraftNotices } from './draft_notices.js';
import { LineNumbers } from './line_numbers.js';
import { movedOffset } from './moved_offset.js';
import { asFile, today } from './progress.js';
import { answered, answersIn } from './sheet.js';

const signs = { right: ['✓', 'correct'], wrong: ['✗', 'incorrect'] };

export class Desk {
  constructor(root, hints) {
    Object.assign(this, { root, hints, name: root.dataset.exercise });
    this.exercise = JSON.parse(root.querySelector('script').textContent);
    this.form = root.querySelector('form');
    this.text = root.querySelector('textarea');
    this.lineNumbers = this.text && new LineNumbers(this.text);
    this.questions = [...root.querySelectorAll('.desk-question')];
    this.says = root.querySelector('.desk-says');
    this.outdated = h('p', { class: 'desk-outdated' }, 'This run is from before your edit. ',
      h('button', { type: 'button', click: () => this.play() }, 'Load the edited scenario'));
    this.edited = h('p', { class: 'desk-edited' }, 'This result is from before your edit.');
    /** @type {string | undefined} The text that the result on the page is about. */
    this.checked = undefined;
    this.starter = this.text?.value ?? this.exercise.sheet;
    this.draft = new Draft(this.name, () => this.#showNotices());
    this.notices = new DraftNotices({
      download: () => download('raft-exercises.json', asFile({ [this.name]: this.draft.facts })),
      restore: (text) => {
        this.draft.restore(text);
        this.#showDraft();
      },
      remove: (text) => {
        this.draft.deleteBackup(text);
        return () => {
          this.draft.addBackup(text);
          return true; // if the storage is full, the draft keeps it and the page warns
        };
      },
    });
    this.form.after(this.notices.root);
    this.form.addEventListener('submit', (event) => {
      event.preventDefault();
      this.check();
    });
    this.form.addEventListener('input', ({ target }) => {
      this.draft.save({ mine: this.mine });
      this.lineNumbers?.update();
      this.questions.filter((question) => question.contains(target)).forEach(unmark);
      this.#markEdited();
      this.#markOutdated();
    });
    this.#on('hint', () => this.hint());
    this.#on('play', () => this.play());
    this.#on('anew', () => this.beginAnew());
    for (const [i, hint] of hints.entries()) {
      hint.addEventListener('toggle', () => hint.open && this.#read(i + 1));
    }
    addEventListener('storage', () => this.#followOtherTabs());
    addEventListener('pageshow', () => this.#followOtherTabs()); // after the Back button
    addEventListener('beforeunload', (event) => {
      if (this.draft.hasUnsavedWork) event.preventDefault();
    });
    addEventListener('pagehide', () => this.#keepPlayersScenario());
    this.form.autocomplete = 'off'; // or the Back button could restore older answers
    this.#showDraft();
    this.#showHints();
    this.#findPassingAnswer();
  }

  #on(name, act) {
    this.root.querySelector(`.desk-${name}`)?.addEventListener('click', act);
  }

  // ---- what the reader writes

  /** As the file that one would write for the terminal. */
  get mine() {
    return this.text ? this.text.value : answered(this.starter, this.questions.map(answerOf));
  }

  #show(mine) {
    if (this.text) replaceText(this.text, mine);
    this.lineNumbers?.update();
    const answers = this.text ? [] : answersIn(mine, this.starter, this.exercise.old_sheet);
    for (const [i, answer] of answers.entries()) fill(this.questions[i], answer);
  }

  #showDraft() {
    this.#show(this.draft.facts.mine ?? this.starter);
    this.#clear();
    this.#markOutdated();
    this.#showNotices();
    this.#showEarlierResult();
  }

  #showEarlierResult() {
    const { solved, passing } = this.draft.facts;
    if (!solved) return;
    if (passing === this.mine) {
      this.#say('Solved', 'You have already solved this exercise.');
      this.checked = passing;
    } else {
      this.#say('', 'You have solved this exercise before. Press Check to check this answer.');
    }
  }

  // The tutor and earlier releases record that an exercise is solved, but not with which answer.
  async #findPassingAnswer() {
    const { solved, passing, mine: saved } = this.draft.facts;
    if (!solved || passing || !saved) return;
    const { mine } = this;
    try {
      await this.#playground();
      if (!(await globalThis.judgeExercise(this.exercise, mine)).solved) return;
    } catch {
      return; // Check reports the problem
    }
    if (this.draft.facts.passing || !this.draft.facts.solved) return; // changed meanwhile
    this.draft.save({ passing: mine });
    if (this.checked === undefined) this.#showEarlierResult();
  }

  #followOtherTabs() {
    if (this.draft.follow()) this.#showDraft();
    this.#showHints();
    this.#showNotices();
  }

  #showNotices() {
    const { backups = [], passing } = this.draft.facts;
    const others = backups.filter((text) => text !== this.starter && text !== passing);
    this.notices.show(this.draft.hasUnsavedWork, others, passing === this.mine ? '' : passing);
  }

  /** Shows the starter and no hints. The answer becomes a backup. */
  beginAnew() {
    if (!confirm('Start over? Your answer stays on this page, as another version.')) return;
    this.#closePlayer();
    if (this.draft.facts.mine !== undefined) this.draft.restore(this.starter);
    this.draft.forgetHints();
    this.#showDraft();
    for (const hint of this.hints) hint.open = false;
    this.#showHints();
  }

  // ---- the judge

  async check() {
    this.#followOtherTabs();
    this.#clear();
    this.#say('', 'Checking …');
    const verdict = await this.#judged();
    if (!verdict) return;
    this.checked = this.mine;
    if (verdict.solved) this.draft.save({ solved: today(), passing: this.mine });
    const left = verdict.remarks.filter((remark) => !this.#showAtQuestion(remark));
    this.#say(verdict.solved ? 'Solved' : 'Not yet', headline(verdict, left), ...told(left));
    if (verdict.solved) this.says.append(this.#discussion());
    this.says.focus({ preventScroll: true });
    this.says.scrollIntoView({ block: 'nearest' });
  }

  async #judged() {
    try {
      await this.#playground();
      const { mine } = this;
      const verdict = await globalThis.judgeExercise(this.exercise, mine);
      return mine === this.mine ? verdict : await this.#judged(); // edited while the module loaded
    } catch (problem) {
      console.warn(`The exercise checker failed: ${problem.message}`);
      this.#say('', 'The checker failed. Try again, or use the terminal commands below.');
      return null;
    }
  }

  #playground() {
    const { playground } = this.root.dataset;
    return load(`${playground}/raft-playground.js`);
  }

  // What is said of an answer stands at its question.
  #showAtQuestion({ kind, says, under }) {
    const question = this.questions.find(({ dataset }) => dataset.question === says);
    if (!question || !signs[kind]) return false;
    question.classList.add(`is-${kind}`);
    question.querySelector('.desk-answer').replaceChildren(sign(kind), ` ${under.join(' ')}`);
    return true;
  }

  #clear() {
    this.questions.forEach(unmark);
    this.says.replaceChildren();
    this.checked = undefined;
    delete this.root.dataset.verdict;
  }

  // The result stays, because the reader may be working through its errors.
  #markEdited() {
    if (this.checked === undefined || this.edited.isConnected) return;
    this.says.prepend(this.edited);
    delete this.root.dataset.verdict;
  }

  #say(verdict, sentence, ...more) {
    this.root.dataset.verdict = verdict;
    const head = verdict ? [h('strong', {}, `${verdict}.`), ' '] : [];
    this.says.replaceChildren(h('p', {}, head, sentence), ...more);
  }

  #discussion() {
    const solution = this.root.parentElement.querySelector('.exercise-solution');
    const open = () => {
      solution.open = true;
      solution.querySelector('summary').focus();
      solution.scrollIntoView({ block: 'start' });
    };
    return h('button', { type: 'button', click: open }, 'Read the explanation');
  }

  /** The scenario in a playground, with the bug if there is one to catch. */
  async play() {
    this.#closePlayer();
    const stage = h('div', { class: 'raft-playground', 'data-scenario': this.mine });
    this.stage = stage;
    stage.dataset.clock = 'manual';
    if (this.exercise.bug) stage.dataset.bug = this.exercise.bug;
    this.says.after(stage);
    const { playground } = this.root.dataset;
    await Promise.allSettled([this.#playground(), load(`${playground}/raft-playground.css`)]);
    if (!stage.isConnected) return; // it was closed meanwhile
    await globalThis.startPlayground?.(stage);
    const { rehearsal, opened } = stage.playground ?? {};
    if (rehearsal && rehearsal.text === opened.text) {
      stage.scrollIntoView({ block: 'nearest' });
    } else {
      this.#closePlayer(); // it could not load, or not read the scenario, and Check says which
      await this.check();
    }
  }

  // The player stays, because the reader may be copying steps that they tried out in it.
  #markOutdated() {
    if (this.stage?.isConnected && this.stage.dataset.scenario !== this.mine) {
      this.stage.playground?.pause();
      this.stage.before(this.outdated);
    } else {
      this.outdated.remove();
    }
  }

  // The reader can type and act in the player too.
  #keepPlayersScenario() {
    const { editor, rehearsal, opened } = this.stage?.playground ?? {};
    if (!rehearsal || !this.stage.isConnected) return;
    editor.run(); // otherwise it waits for a pause in the typing
    // The player trims the scenario that it is given.
    const known = [opened.text, this.stage.dataset.scenario, this.mine].map((text) => text.trim());
    if (!known.includes(rehearsal.text.trim())) this.draft.addBackup(rehearsal.text);
  }

  #closePlayer() {
    this.#keepPlayersScenario();
    this.outdated.remove();
    this.stage?.playground?.pause();
    this.stage?.remove();
  }

  // ---- hints

  /** One more hint than before; the last one again when there is no other. */
  hint() {
    const next = Math.min(this.draft.facts.hints ?? 0, this.hints.length - 1);
    const hint = this.hints[next];
    hint.hidden = false;
    hint.open = true;
    hint.querySelector('summary').focus();
    hint.scrollIntoView({ block: 'nearest' });
  }

  #read(number) {
    if (number > (this.draft.facts.hints ?? 0)) this.draft.save({ hints: number });
    this.#showHints();
  }

  #showHints() {
    const { hints: read = 0 } = this.draft.facts;
    for (const [i, hint] of this.hints.entries()) hint.hidden = i > read;
  }
}

// ---- answers

const answerOf = (question) =>
  question.querySelector('input:checked, input[type=text]')?.value.trim() ?? '';

/** @param {Element} question */
function unmark(question) {
  question.classList.remove('is-right', 'is-wrong');
  question.querySelector('.desk-answer').replaceChildren();
}

/** Keeps the cursor's place. @param {HTMLTextAreaElement} area @param {string} text */
function replaceText(area, text) {
  const { value, selectionStart, selectionEnd } = area;
  if (value === text) return;
  area.value = text;
  const moved = (/** @type {number} */ offset) => movedOffset(value, area.value, offset);
  area.setSelectionRange(moved(selectionStart), moved(selectionEnd));
}

function fill(question, answer) {
  const text = question.querySelector('input[type=text]');
  if (text) text.value = answer;
  for (const choice of question.querySelectorAll('input[type=radio]')) {
    choice.checked = choice.value.toLowerCase() === answer.toLowerCase();
  }
}

// ---- what the judge says

function headline({ solved, remarks }, left) {
  if (left.length) return '';
  const right = remarks.filter(({ kind }) => kind === 'right').length;
  return solved ? 'All answers are correct.' : `${right} of ${remarks.length} answers are correct.`;
}

const sign = (kind) => h('span', { role: 'img', 'aria-label': signs[kind][1] }, signs[kind][0]);

// What follows each other and is no paragraph is a list.
function told(remarks) {
  const parts = [];
  for (const remark of remarks) {
    const part = partOf(remark);
    const list = parts.at(-1);
    if (part.tagName !== 'LI') parts.push(part);
    else if (list?.tagName === 'UL') list.append(part);
    else parts.push(h('ul', {}, part));
  }
  return parts;
}

function partOf({ kind, says, under }) {
  if (kind === 'text') return h('p', {}, says);
  if (kind === 'program') return h('pre', { tabindex: 0 }, checkerOutput(says));
  const mark = signs[kind] ? [sign(kind), ' '] : [];
  const below = under.map((one) => h('span', { class: 'desk-under' }, one));
  return h('li', { class: signs[kind] ? `is-${kind}` : null }, mark, says, below);
}
