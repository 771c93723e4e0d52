/** Where the playgrounds keep the reader's scenarios, and how "Clear progress" erases them. */

import { trySaving } from './own_raft_storage.js';

/** In localStorage; see playground/drafts.js. */
export const draftPrefix = 'raft-playground-draft:';
/** In sessionStorage; see playground/reload.js. */
export const runPrefix = 'raft-playground-run:';

/** @typedef {{ storage: Storage, key: string, value: string }} Item */

/** @returns {Item[]} */
export function playgroundItems() {
  try {
    return [...itemsIn(localStorage, draftPrefix), ...itemsIn(sessionStorage, runPrefix)];
  } catch {
    return []; // storage is disabled
  }
}

/** @type {(storage: Storage, prefix: string) => Item[]} */
const itemsIn = (storage, prefix) => Object.entries(storage)
  .filter(([key]) => key.startsWith(prefix)).map(([key, value]) => ({ storage, key, value }));

/** @returns {boolean} false if the storage is disabled */
export const clearPlaygroundItems = () => trySaving(() => {
  for (const { storage, key } of playgroundItems()) storage.removeItem(key);
});

/**
 * Keeps any item that has been saved again since.
 * @param {Item[]} items
 * @returns {boolean} false if the storage is disabled or full
 */
export const restorePlaygroundItems = (items) => trySaving(() => {
  for (const { storage, key, value } of items) {
    if (storage.getItem(key) === null) storage.setItem(key, value);
  }
});
