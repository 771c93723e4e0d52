/**
 * Exports, imports and clears what the own-Raft editor keeps in the browser. The keys are those of
 * source_storage.js and progress.js in exercises/own-raft/browser.
 */

const sourceKey = 'raft-own-raft-source';
const prefix = 'raft-own-raft-progress/';
const textFields = ['run', 'report', 'script', 'advice', 'output'];

/** @returns {string} the code in the editor, or '' if the reader has not written any */
export function ownRaft() {
  try {
    return localStorage.getItem(sourceKey) ?? '';
  } catch {
    return '';
  }
}

/** @param {string} source @returns {boolean} false if the storage is disabled or full */
export function saveOwnRaft(source) {
  return trySaving(() => localStorage.setItem(sourceKey, source));
}

/** @returns {Record<string, any>} the results and hint counts, by names such as "result/7" */
export function ownRaftProgress() {
  try {
    return Object.fromEntries(progressKeys()
      .map((key) => [key.slice(prefix.length), JSON.parse(localStorage[key])])
      .filter(([name, value]) => isValid(name, value)));
  } catch {
    return {};
  }
}

/** @param {Record<string, any>} [progress] @returns {Record<string, any>} without the hints */
export const ownRaftResults = (progress = ownRaftProgress()) => Object.fromEntries(
  Object.entries(progress).filter(([name]) => name.startsWith('result/')));

/** @returns {boolean} false if the storage is disabled */
export const clearOwnRaftResults = () => trySaving(() => {
  for (const name of Object.keys(ownRaftResults())) localStorage.removeItem(prefix + name);
});

/**
 * @param {Record<string, any>} progress from a file
 * @param {boolean} replaceResults whether the file's code has replaced the editor's
 * @returns {boolean} false if the storage is disabled or full
 */
export function importOwnRaftProgress(progress, replaceResults) {
  if (replaceResults) clearOwnRaftResults();
  const local = ownRaftProgress();
  return trySaving(() => {
    for (const [name, value] of Object.entries(progress)) {
      if (!isValid(name, value)) continue;
      const wins = name.startsWith('hints/') && value > local[name];
      if (wins || !(name in local)) localStorage.setItem(prefix + name, JSON.stringify(value));
    }
  });
}

/** Keeps the code. @returns {boolean} false if the storage is disabled */
export function clearOwnRaftProgress() {
  return trySaving(() => progressKeys().forEach((key) => localStorage.removeItem(key)));
}

const progressKeys = () => Object.keys(localStorage).filter((key) => key.startsWith(prefix));

/** Whether the editor can show this value. @param {string} name @param {any} value */
function isValid(name, value) {
  if (name.startsWith('hints/')) return Number.isInteger(value);
  const verdict = value?.verdict;
  return name.startsWith('result/') && typeof verdict?.passed === 'boolean' &&
    textFields.every((field) => typeof (verdict[field] ?? '') === 'string');
}

/** @param {() => void} change @returns {boolean} */
export function trySaving(change) {
  try {
    change();
    return true;
  } catch {
    return false;
  } finally {
    dispatchEvent(new Event('exercises-changed'));
  }
}
