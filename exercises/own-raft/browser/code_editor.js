/** The text editor, which is CodeMirror. */

/// <reference path="libraries.d.ts" />
import CodeMirror from 'codemirror/lib/codemirror.js';
import 'codemirror/addon/comment/comment.js';
import 'codemirror/addon/edit/matchbrackets.js';
import 'codemirror/mode/javascript/javascript.js';

import { movedOffset } from '../../../code/web/exercise/moved_offset.js';

export class CodeEditor {
  #view;
  /** @type {unknown} */
  #markedLine;
  /** @type {(() => void) | undefined} */
  #pendingScroll;

  /**
   * @param {HTMLElement} parent
   * @param {string} text
   * @param {{change: () => void, run: () => void, leave: () => void}} on
   */
  constructor(parent, text, on) {
    this.#view = CodeMirror(parent, {
      value: text,
      mode: 'javascript',
      theme: 'book',
      inputStyle: 'contenteditable', // which screen readers can read
      lineNumbers: true,
      lineWrapping: true,
      matchBrackets: true,
      screenReaderLabel: 'Your Raft in JavaScript. Press Escape to leave the editor.',
      extraKeys: {
        Tab: 'indentMore',
        'Shift-Tab': 'indentLess',
        Esc: on.leave,
        'Ctrl-Enter': on.run,
        'Cmd-Enter': on.run,
        'Ctrl-/': 'toggleComment',
        'Cmd-/': 'toggleComment',
      },
    });
    this.#view.on('change', () => {
      this.clearMark();
      on.change();
    });
    // A wrapped line continues under its own indentation.
    this.#view.on('renderLine', (/** @type {any[]} */ ...[, line, element]) => {
      const hang = `${CodeMirror.countColumn(line.text, null, 4) + 2}ch`;
      element.style.textIndent = `-${hang}`;
      element.style.paddingLeft = `calc(4px + ${hang})`;
    });
    new ResizeObserver(() => {
      this.#view.refresh();
      this.#pendingScroll?.();
    }).observe(parent);
  }

  /** @returns {string} */
  get text() {
    return this.#view.getValue();
  }

  /** Undo brings the previous text back. */
  set text(text) {
    this.#view.setValue(text);
  }

  clearHistory() {
    this.#view.clearHistory();
  }

  /** Shows another tab's edit, and keeps the selection and the scroll position.
   * @param {string} text */
  follow(text) {
    const view = this.#view;
    const before = this.text;
    const { left, top } = view.getScrollInfo();
    const ends = ['anchor', 'head'].map((end) => view.indexFromPos(view.getCursor(end)));
    view.operation(() => {
      view.setValue(text);
      const [anchor, head] = ends.map((end) => view.posFromIndex(movedOffset(before, text, end)));
      view.setSelection(anchor, head, { scroll: false });
      view.scrollTo(left, top);
    });
  }

  /**
   * Scrolls to a handler, and puts the cursor after its opening comment, so that Enter starts a
   * line of code. Does nothing if the code has no such method.
   * @param {string} [name] the first handler if omitted
   */
  showHandler(name = 'on[A-Z]\\w*') {
    const opening = new RegExp(`^ *${name}\\(.*\\{(\\n *//.*)*$`, 'm').exec(this.text);
    if (!opening) return;
    this.#view.setCursor(this.#view.posFromIndex(opening.index + opening[0].length), null,
      { scroll: false });
    const { line } = this.#view.posFromIndex(opening.index);
    this.#scrollToLine(Math.max(line - 2, 0), 0);
  }

  /**
   * A hidden editor cannot scroll, so it does when it appears.
   * @param {number} index of the line @param {number} share of the editor's height to leave above
   */
  #scrollToLine(index, share) {
    const { clientHeight } = this.#view.getScrollInfo();
    const visible = this.#view.getWrapperElement().offsetHeight > 0;
    this.#pendingScroll = visible ? undefined : () => this.#scrollToLine(index, share);
    if (!visible) return;
    this.#view.scrollTo(0, index && this.#view.heightAtLine(index, 'local') - clientHeight * share);
  }

  /** @param {number} line counted from 1 */
  mark(line) {
    this.clearMark();
    const index = Math.min(line, this.#view.lineCount()) - 1;
    this.#markedLine = this.#view.addLineClass(index, 'wrap', 'own-error-line');
    this.#scrollToLine(index, 0.5);
  }

  /** @param {number} line counted from 1 */
  goTo(line) {
    this.mark(line);
    this.#view.focus();
    this.#view.setCursor(line - 1, 0);
  }

  clearMark() {
    if (this.#markedLine) this.#view.removeLineClass(this.#markedLine, 'wrap', 'own-error-line');
    this.#markedLine = undefined;
  }
}
