/**
 * The drawing that the reader typed last. The browser's history has it too, but drops the entries
 * ahead when the reader goes back and then follows a link.
 */

import { fragmentOf, readFragment } from './address.js';

const key = 'raft-logs-draft';

/** @returns {import('./address.js').Shared | null} */
export function loadDraft() {
  try {
    return readFragment(localStorage.getItem(key) ?? '');
  } catch {
    return null;
  }
}

/** @param {import('./address.js').Shared} drawing */
export function saveDraft(drawing) {
  try {
    localStorage.setItem(key, fragmentOf(drawing));
  } catch {
    // The address still has the drawing.
  }
}
