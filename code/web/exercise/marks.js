/**
 * What is done, wherever the book names exercises: a mark at each, and how many above the first.
 * The page that lists all of them has a place (`.exercise-keeping`) in which the reader takes it
 * along, brings it back, and forgets it.
 */

import { download } from '../drawing/download.js';
import { h } from '../drawing/html.js';
import { migratedProgress, tableInPage } from './migration.js';
import {
  clearOwnRaftProgress,
  importOwnRaftProgress,
  ownRaft,
  ownRaftProgress,
  ownRaftResults,
  saveOwnRaft,
} from './own_raft_storage.js';
import {
  clearVersionResults,
  keepVersions,
  newVersion,
  ownRaftVersions,
  restoreVersionResults,
  resumeVersion,
  versionsIn,
} from './own_raft_versions.js';
import {
  clearPlaygroundItems,
  playgroundItems,
  restorePlaygroundItems,
} from './playground_storage.js';
import {
  asFile,
  conflictsWith,
  everything,
  forget,
  fromFile,
  ownRaftIn,
  takeIn,
} from './progress.js';

const noStorage = "because this browser's storage is full or disabled";
const maxTitlesInQuestion = 8;

const cards = () => [...document.querySelectorAll('.exercise-card')];

const nameOf = (card) =>
  /exercises\/([^/]+\/[^/]+)\/exercise/.exec(card.querySelector('a').href)?.[1];

/** Marks what is done, now and whenever it changes. */
export function markWhatIsDone() {
  const count = h('p', { class: 'exercise-count', role: 'status' });
  const keeping = document.querySelector('.exercise-keeping');
  (keeping ?? cards()[0])?.before(count);
  const buttons = keeping && new Keeping(keeping);
  const parts = keeping
    ? JSON.parse(keeping.dataset.parts)
    : [{ mainPath: cards().map(nameOf), optional: [] }];
  const mark = () => {
    const all = everything();
    for (const card of cards()) markOne(card, all[nameOf(card)]);
    const lines = parts.map((part) => progressLine(part, all)).filter(Boolean);
    count.textContent = lines.join(' ');
    buttons?.show(Object.keys(all).length > 0);
  };
  mark();
  addEventListener('exercises-changed', mark);
  addEventListener('storage', mark); // in another window
  addEventListener('pageshow', mark); // on the way back
}

/**
 * Counts a part's solved exercises as the tutor does. Returns '' if there is none.
 * @param {{title?: string, mainPath: string[], optional: string[]}} part
 * @param {Record<string, {solved?: string}>} progress
 */
function progressLine({ title, mainPath, optional }, progress) {
  const [solved, extra] = [mainPath, optional]
    .map((names) => names.filter((name) => progress[name]?.solved).length);
  if (solved + extra === 0) return '';
  return `${title ? `${title}: ` : ''}${solved} of ${mainPath.length} exercises solved` +
    (extra ? `, and ${extra} optional.` : '.');
}

function markOne(card, { solved, mine, hints } = {}) {
  const says = solved ? '✓ solved' : mine || hints ? 'started' : '';
  card.classList.toggle('is-solved', Boolean(solved));
  card.querySelector('.exercise-mark')?.remove();
  if (says) card.querySelector('a').after(h('span', { class: 'exercise-mark' }, says));
}

class Keeping {
  constructor(root) {
    this.file = h('input', {
      type: 'file',
      accept: '.json',
      hidden: '',
      change: () => this.#take(),
    });
    const button = (text, click) => h('button', { type: 'button', click }, text);
    this.save = button('Export progress', () => download('raft-exercises.json',
      asFile(everything(), ownRaft(), ownRaftProgress(), ownRaftVersions())));
    this.forget = button('Clear progress', () => this.#forget());
    this.says = h('p', { role: 'status' });
    /** @type {(() => boolean)[]} Each restores what one Clear has erased, if it can. */
    this.cleared = [];
    this.undo = button('Undo clearing', () => this.#undoClearing());
    this.undo.hidden = true;
    const bring = button('Import progress', () => this.file.click());
    root.append(h('p', { class: 'desk-buttons' }, this.save, bring, this.forget, this.undo));
    root.append(this.says, this.file);
  }

  show(hasExercises) {
    const hasProgress = hasExercises || Object.keys(ownRaftProgress()).length > 0;
    const versions = ownRaftVersions();
    const hasOldResults = versions.some(({ results }) => Object.keys(results).length > 0);
    this.save.disabled = !hasProgress && !ownRaft() && versions.length === 0;
    this.forget.disabled = !hasProgress && !hasOldResults && playgroundItems().length === 0;
  }

  async #take() {
    const [file] = this.file.files;
    const text = file ? await file.text() : '';
    const exercises = fromFile(text);
    this.file.value = '';
    if (text.includes('\0')) {
      this.says.textContent = `${file.name} is not UTF-8 text. Save it as UTF-8.`;
      return;
    }
    this.says.textContent = exercises
      ? importFile(migratedProgress(exercises, tableInPage()), text)
      : 'That is not a progress file. Use one from "Export progress" or "./learn exercise export".';
  }

  #forget() {
    const question = 'Erase all your answers, scenarios, results and progress from this browser? ' +
      "That includes the playground's earlier versions, which an export does not contain.";
    const hasRaft = ownRaft() || ownRaftVersions().length > 0;
    if (!confirm(hasRaft ? `${question} Your own Raft's code is kept.` : question)) return;
    this.cleared.push(progressRestorer());
    this.undo.hidden = false;
    this.says.textContent = clearProgress()
      ? 'Your progress was cleared. You can undo that until you leave this page.'
      : `Your progress was not cleared, ${noStorage}.`;
  }

  // Whatever the reader has done since stays.
  #undoClearing() {
    this.cleared = this.cleared.filter((restore) => !restore());
    this.undo.hidden = this.cleared.length === 0;
    this.says.textContent = this.undo.hidden
      ? 'Your progress was restored.'
      : `Your progress was not restored, ${noStorage}.`;
  }
}

const clearProgress = () =>
  clearOwnRaftProgress() && clearVersionResults() && clearPlaygroundItems() && forget();

/** Returns a function that brings back what `clearProgress` would erase now. */
function progressRestorer() {
  const [exercises, raft] = [everything(), ownRaftProgress()];
  const [versions, scenarios] = [ownRaftVersions(), playgroundItems()];
  return () => takeIn(exercises, false) && importOwnRaftProgress(raft, false) &&
    restoreVersionResults(versions) && restorePlaygroundItems(scenarios);
}

const counted = (count) => `${count} ${count === 1 ? 'exercise' : 'exercises'}`;

/** Returns the status to show. */
function importFile(exercises, text) {
  const conflicts = conflictsWith(exercises);
  const preferFile = conflicts.length > 0 && confirm(conflictQuestion(conflicts));
  if (!takeIn(exercises, preferFile)) return `Nothing was imported, ${noStorage}. Keep the file.`;
  const sentences = [`Imported your progress on ${counted(Object.keys(exercises).length)}.`];
  if (conflicts.length > 0) {
    const chosen = preferFile ? "the file's" : "this browser's";
    sentences.push(`In ${counted(conflicts.length)}, you continue with ${chosen} answer, and the ` +
      "other version is on the exercise's page.");
  }
  return [...sentences, ...importOwnRaft(text)].join(' ');
}

function conflictQuestion(names) {
  const titleOf = (name) =>
    cards().find((card) => nameOf(card) === name)?.querySelector('a').textContent ?? name;
  const titles = names.slice(0, maxTitlesInQuestion).map(titleOf);
  if (names.length > titles.length) titles.push(`and ${names.length - titles.length} more`);
  return `The file and this browser have different answers to:\n\n${titles.join('\n')}\n\n` +
    "Continue with the file's answers? Either way, the other version stays on the exercise's page.";
}

/** Returns the sentences to add to the status. */
function importOwnRaft(text) {
  const file = JSON.parse(text);
  const [theirs, ours, progress] = [ownRaftIn(text), ownRaft(), file.ownRaftProgress ?? {}];
  const failed = [`Your own Raft was not imported, ${noStorage}. Keep the file.`];
  if (!keepVersions(versionsIn(file.ownRaftVersions))) return failed;
  const isNew = Boolean(theirs) && theirs !== ours;
  const sentences = theirs ? ['Your own Raft was imported too.'] : [];
  if (isNew && ours) {
    const preferFile = confirm('The file and this browser have different versions of your own ' +
      "Raft. Continue with the file's? Either way, the other one stays on the own-Raft page.");
    const other = preferFile ? newVersion(ours) : newVersion(theirs, ownRaftResults(progress));
    if (!keepVersions([other])) return failed;
    if (!preferFile) return ["Your own Raft is unchanged, and the file's is on the own-Raft page."];
    sentences.push('Your previous code and its results are on the own-Raft page.');
  }
  if (isNew && !saveOwnRaft(theirs)) return failed;
  if (!importOwnRaftProgress(progress, isNew)) {
    sentences.push(`Some of your own Raft's results were not imported, ${noStorage}.`);
  }
  resumeVersion();
  return sentences;
}
