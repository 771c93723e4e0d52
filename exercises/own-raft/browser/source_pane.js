/** The reader's file: its editor, saving it as it changes, and Open, Export and Reset. */

import { h } from '../../../code/web/drawing/html.js';
import { CodeEditor } from './code_editor.js';
import { button } from './controls.js';
import * as storage from './source_storage.js';

const noStorage =
  "This browser's storage is full or disabled, so your code is not saved. Export it to keep it.";
const savedElsewhere = 'Another tab has saved different code, so the code in this tab is not ' +
  'saved. Export it to keep it, and then reload the page.';

export class SourcePane {
  #starter;
  #base = storage.loadSource(); // the stored code that this tab's edits started from
  #copyingOtherTab = false; // saving that text could overwrite what the other tab typed since
  #file = h('input', { type: 'file', accept: '.js', hidden: true, change: () => this.#open() });
  #unsaved = h('p', { class: 'own-unsaved', role: 'alert', hidden: true });
  #openError = h('p', { class: 'own-open-error', role: 'alert' });

  /**
   * @param {HTMLElement} root must be in the document, where the editor can measure itself
   * @param {string} starter
   * @param {{change: () => void, run: () => void}} on
   */
  constructor(root, starter, on) {
    this.#starter = starter;
    const run = button('Run', on.run, { class: 'own-primary own-go', title: 'Ctrl+Enter' });
    const code = h('div', { class: 'own-code' });
    root.append(
      h('div', { class: 'own-bar' }, h('b', {}, 'raft.js'),
        button('Open…', () => this.#file.click()),
        button('Export', () => storage.exportSource(this.editor.text)),
        button('Reset', () => this.#replace(starter, 'the starter file')),
        run, this.#file),
      this.#unsaved, this.#openError, code);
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
      this.editor.text = source;
      this.#copyingOtherTab = false;
    });
    addEventListener('beforeunload', (event) => this.#unsaved.hidden || event.preventDefault());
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
      this.#replace(await storage.readSource(file), file.name);
    } catch (/** @type {any} */ error) {
      this.#openError.textContent = error.message;
    }
    this.#file.value = ''; // so that choosing the same file again is a change
  }

  /** @param {string} source @param {string} name */
  #replace(source, name) {
    const untouched = this.editor.text === this.#starter;
    if (!untouched && !confirm(`Replace your code with ${name}?`)) return;
    this.editor.text = source;
    this.editor.showHandler();
  }
}
