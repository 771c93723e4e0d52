/** The reader's file: its editor, saving it, Open, Export and Reset, and its other versions. */

import { h } from '../../../code/web/drawing/html.js';
import { clearOwnRaftResults } from '../../../code/web/exercise/own_raft_storage.js';
import * as versions from '../../../code/web/exercise/own_raft_versions.js';
import { VersionList } from '../../../code/web/exercise/version_list.js';
import { CodeEditor } from './code_editor.js';
import { button } from './controls.js';
import * as storage from './source_storage.js';

const noStorage =
  "This browser's storage is full or disabled, so your code is not saved. Export it to keep it.";
const savedElsewhere = 'Another tab has saved different code, so the code in this tab is not ' +
  'saved. Export it to keep it, and then reload the page.';
const noRoomForVersion = "This browser's storage is full or disabled, so the page can't keep " +
  'your code. Download it as raft.js before it is replaced?';

export class SourcePane {
  #starter;
  #onReplaced;
  #base = storage.loadSource(); // the stored code that this tab's edits started from
  #copyingOtherTab = false; // saving that text could overwrite what the other tab typed since
  #file = h('input', { type: 'file', accept: '.js', hidden: true, change: () => this.#open() });
  #unsaved = h('p', { class: 'own-unsaved', role: 'alert', hidden: true });
  #openError = h('p', { class: 'own-open-error', role: 'alert' });
  #versions = new VersionList({
    restore: (source) => this.#replace(source, { name: 'that version', isVersion: true }),
    remove: versions.deleteVersion,
  });

  /**
   * @param {HTMLElement} root must be in the document, where the editor can measure itself
   * @param {string} starter
   * @param {{change: () => void, run: () => void, replaced: () => void}} on
   */
  constructor(root, starter, on) {
    this.#starter = starter;
    this.#onReplaced = on.replaced;
    const run = button('Run', on.run, { class: 'own-primary own-go', title: 'Ctrl+Enter' });
    const code = h('div', { class: 'own-code' });
    root.append(
      h('div', { class: 'own-bar' }, h('b', {}, 'raft.js'),
        button('Open…', () => this.#file.click()),
        button('Export', () => storage.exportSource(this.editor.text)),
        button('Reset', () => this.#replace(starter, { name: 'the starter file' })),
        run, this.#file),
      this.#unsaved, this.#openError, this.#versions.root, code);
    const change = () => {
      if (!this.#copyingOtherTab) this.#save();
      this.#openError.textContent = '';
      on.change();
    };
    this.editor = new CodeEditor(code, this.#base ?? starter,
      { change, run: on.run, leave: () => run.focus() });
    storage.onSavedElsewhere((source) => {
      if (!this.#unsaved.hidden) return;
      this.#base = source;
      if (source === this.editor.text) return;
      this.#copyingOtherTab = true;
      this.editor.follow(source);
      this.#copyingOtherTab = false;
    });
    addEventListener('beforeunload', (event) => this.#unsaved.hidden || event.preventDefault());
    versions.onVersionsChanged(() => this.#showVersions());
    this.#showVersions();
  }

  #showVersions() {
    this.#versions.show(versions.ownRaftVersions().map((version) =>
      ({ text: version.source, title: titleOf(version) })));
  }

  /** Never overwrites code that this tab has not shown. */
  #save() {
    const { text } = this.editor;
    const isOutdated = ![this.#base, text, null].includes(storage.loadSource());
    const isSaved = !isOutdated && storage.saveSource(text);
    if (isSaved) this.#base = text;
    const problem = isOutdated ? savedElsewhere : noStorage;
    // A screen reader would repeat the alert at each key.
    if (this.#unsaved.textContent !== problem) this.#unsaved.textContent = problem;
    this.#unsaved.hidden = isSaved;
  }

  async #open() {
    const [file] = this.#file.files;
    if (!file) return;
    try {
      // The file is usually the same Raft, edited elsewhere, so the results stay.
      this.#replace(await storage.readSource(file), { name: file.name, keepsResults: true });
    } catch (/** @type {any} */ error) {
      this.#openError.textContent = error.message;
    }
    this.#file.value = ''; // so that choosing the same file again is a change
  }

  /**
   * @param {string} source
   * @param {{name: string, isVersion?: boolean, keepsResults?: boolean}} options
   */
  #replace(source, { name, isVersion = false, keepsResults = false }) {
    if (source !== this.editor.text) {
      if (!this.#keepCurrent(name, !isVersion)) return;
      this.editor.text = source;
      this.editor.showHandler();
      // The version leaves the list, so an Undo followed by typing would lose it.
      if (isVersion) this.editor.clearHistory();
      // If the new code is not saved, the stored results are still those of the stored code.
      if (!keepsResults && this.#unsaved.hidden) clearOwnRaftResults();
    }
    if (this.#unsaved.hidden) versions.resumeVersion();
    this.#onReplaced();
  }

  /**
   * @param {string} name of the new code @param {boolean} asks
   * @returns {boolean} false if the reader declines to replace their code
   */
  #keepCurrent(name, asks) {
    const current = versions.newVersion(this.editor.text);
    if (current.source === this.#starter && versions.levelsPassed(current) === 0) return true;
    const question = `Replace your code with ${name}? It stays on this page, as another version.`;
    if (asks && !confirm(question)) return false;
    if (versions.keepVersions([current])) return true;
    if (!confirm(noRoomForVersion)) return false;
    storage.exportSource(current.source);
    return true;
  }
}

/** @param {import('../../../code/web/exercise/own_raft_versions.js').Version} version */
function titleOf(version) {
  const date = new Date(version.date)
    .toLocaleString('en', { dateStyle: 'medium', timeStyle: 'short' });
  const levels = versions.levelsPassed(version);
  return `Another version, kept ${date}: ${levels} ${levels === 1 ? 'level' : 'levels'} passed`;
}
