/** Below an exercise's buttons: a warning if the work is not saved, and the text's backups. */

import { h } from '../drawing/html.js';

/** @param {string} text @param {() => void} click */
const button = (text, click) => h('button', { type: 'button', click }, text);

export class DraftNotices {
  root = h('div', { class: 'desk-notices' });
  #unsaved;
  #backups = h('div');
  #shown = '[]';
  #on;

  /**
   * @param {{download: () => void, restore: (text: string) => void,
   *   remove: (text: string) => void}} on
   */
  constructor(on) {
    this.#on = on;
    this.#unsaved = h('div', { class: 'desk-unsaved', role: 'alert', hidden: '' },
      h('p', {}, "This browser's storage is full or disabled, so your work is not saved. " +
        'Download it now, and import it later on the Exercises page.'),
      button('Download your work', on.download));
    this.root.append(this.#unsaved, this.#backups);
  }

  /** @param {boolean} isUnsaved @param {string[]} backups */
  show(isUnsaved, backups) {
    this.#unsaved.hidden = !isUnsaved;
    // Drawing them again would close the one that the reader is copying from.
    if (JSON.stringify(backups) === this.#shown) return;
    this.#shown = JSON.stringify(backups);
    this.#backups.replaceChildren(...backups.map((text) => this.#backup(text)));
  }

  /** @param {string} text */
  #backup(text) {
    const remove = () => confirm('Delete this version?') && this.#on.remove(text);
    return h('details', { class: 'desk-backup' },
      h('summary', {}, 'Another version of your answer'),
      h('pre', { tabindex: 0 }, text),
      h('p', { class: 'desk-buttons' },
        button('Switch to this version', () => this.#on.restore(text)), button('Delete', remove)));
  }
}
