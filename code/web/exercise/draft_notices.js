/** Below an exercise's buttons: a warning if the work is not saved, and the text's backups. */

import { h } from '../drawing/html.js';
import { VersionList } from './version_list.js';

export class DraftNotices {
  root = h('div', { class: 'desk-notices' });
  #unsaved;
  #versions;

  /**
   * @param {{download: () => void, restore: (text: string) => void,
   *   remove: (text: string) => () => boolean}} on
   */
  constructor(on) {
    this.#versions = new VersionList(on);
    this.#unsaved = h('div', { class: 'desk-unsaved', role: 'alert', hidden: '' },
      h('p', {}, "This browser's storage is full or disabled, so your work is not saved. " +
        'Download it now, and import it later on the Exercises page.'),
      h('button', { type: 'button', click: on.download }, 'Download your work'));
    this.root.append(this.#unsaved, this.#versions.root);
  }

  /** @param {boolean} isUnsaved @param {string[]} backups @param {string} [passing] */
  show(isUnsaved, backups, passing) {
    this.#unsaved.hidden = !isUnsaved;
    this.#versions.show([
      ...(passing ? [{ text: passing, title: 'Your answer that passed', isPermanent: true }] : []),
      ...backups.map((text) => ({ text, title: 'Another version of your answer' })),
    ]);
  }
}
