/** The other versions of an answer or of the reader's Raft, each of which they can switch to. */

import { h } from '../drawing/html.js';

/** @typedef {{text: string, title: string, isPermanent?: boolean}} Item */

/** @param {string} text @param {() => void} click */
const button = (text, click) => h('button', { type: 'button', click }, text);

export class VersionList {
  #items = h('div');
  #deleted = h('p', { class: 'version-deleted', role: 'status' });
  root = h('div', { class: 'versions' }, this.#items, this.#deleted);
  #shown = '[]';
  /** @type {(() => boolean)[]} */
  #undoStack = [];
  #on;

  /**
   * `remove` returns a function that brings the version back, or returns false if it can't.
   * @param {{restore: (text: string) => void, remove: (text: string) => () => boolean}} on
   */
  constructor(on) {
    this.#on = on;
  }

  /** @param {Item[]} items */
  show(items) {
    // Drawing them again would close the one that the reader is copying from.
    if (JSON.stringify(items) === this.#shown) return;
    this.#shown = JSON.stringify(items);
    this.#items.replaceChildren(...items.map((item) => this.#item(item)));
  }

  /** @param {Item} item */
  #item({ text, title, isPermanent }) {
    return h('details', { class: 'version' },
      h('summary', {}, title),
      h('pre', { tabindex: 0 }, text),
      h('p', { class: 'desk-buttons' },
        button('Switch to this version', () => this.#on.restore(text)),
        isPermanent ? null : button('Delete', () => this.#delete(text))));
  }

  /** @param {string} text */
  #delete(text) {
    this.#undoStack.push(this.#on.remove(text));
    this.#offerUndo('You deleted a version. You can undo that until you leave this page. ');
  }

  #undo() {
    if (!this.#undoStack.at(-1)?.()) {
      this.#offerUndo("This browser's storage is full. Make room, and try again. ");
      return;
    }
    this.#undoStack.pop();
    if (this.#undoStack.length > 0) this.#offerUndo('You deleted another version before that. ');
    else this.#deleted.replaceChildren();
  }

  /** @param {string} sentence */
  #offerUndo(sentence) {
    const undo = button('Undo', () => this.#undo());
    this.#deleted.replaceChildren(sentence, undo);
    undo.focus();
  }
}
