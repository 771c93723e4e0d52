/**
 * The versions of the reader's Raft that an import, Open or Reset has replaced. Each keeps the
 * results that the page showed with it, so that other code doesn't get its points.
 */

import { importOwnRaftProgress, ownRaft, ownRaftResults, trySaving } from './own_raft_storage.js';

/** @typedef {{source: string, date: string, results: Record<string, any>}} Version */

const key = 'raft-own-raft-versions';

/** @param {any} value @returns {value is Version} */
const isVersion = (value) => typeof value?.source === 'string' && typeof value.date === 'string' &&
  typeof value.results === 'object' && value.results !== null;

/** @param {unknown} list from the storage or a file @returns {Version[]} */
export const versionsIn = (list) => (Array.isArray(list) ? list.filter(isVersion) : []);

/** @returns {Version[]} the latest first */
export function ownRaftVersions() {
  try {
    return versionsIn(JSON.parse(localStorage.getItem(key) ?? '[]'));
  } catch {
    return [];
  }
}

/** @param {string} source @param {Record<string, any>} [results] @returns {Version} */
export const newVersion = (source, results = ownRaftResults()) =>
  ({ source, date: new Date().toISOString(), results });

/** @param {Version} version @returns {number} */
export const levelsPassed = ({ results }) => Object.entries(results)
  .filter(([name, result]) => /^result\/\d+$/.test(name) && result?.verdict?.passed).length;

/** @param {Version[]} versions @returns {boolean} false if the storage is disabled or full */
export function keepVersions(versions) {
  if (versions.length === 0) return true;
  const bySource = new Map(ownRaftVersions().map((version) => [version.source, version]));
  for (const version of versions) {
    const results = { ...bySource.get(version.source)?.results, ...version.results };
    bySource.set(version.source, { ...version, results });
  }
  return save([...bySource.values()].sort((a, b) => b.date.localeCompare(a.date)));
}

/** @param {string} source @returns {() => boolean} undoes it, unless the storage is full */
export function deleteVersion(source) {
  const versions = ownRaftVersions();
  save(versions.filter((version) => version.source !== source));
  return () => keepVersions(versions.filter((version) => version.source === source));
}

/** If the saved code is one of the versions, moves that version's results back into the page. */
export function resumeVersion() {
  const version = ownRaftVersions().find(({ source }) => source === ownRaft());
  if (version && importOwnRaftProgress(version.results, false)) deleteVersion(version.source);
}

/** Keeps the versions' code. @returns {boolean} false if the storage is disabled */
export const clearVersionResults = () =>
  save(ownRaftVersions().map((version) => ({ ...version, results: {} })));

/**
 * Undoes `clearVersionResults`, except for the versions that have been deleted since.
 * @param {Version[]} versions
 * @returns {boolean} false if the storage is disabled or full
 */
export function restoreVersionResults(versions) {
  const sources = [ownRaft(), ...ownRaftVersions().map(({ source }) => source)];
  if (!keepVersions(versions.filter(({ source }) => sources.includes(source)))) return false;
  resumeVersion();
  return true;
}

/** @param {() => void} listener called when this tab or another may have changed the versions */
export function onVersionsChanged(listener) {
  addEventListener('storage', (event) => event.key === key && listener());
  addEventListener('exercises-changed', listener);
  addEventListener('pageshow', listener);
}

/** @param {Version[]} versions @returns {boolean} */
const save = (versions) => trySaving(() => {
  if (versions.length > 0) localStorage.setItem(key, JSON.stringify(versions));
  else localStorage.removeItem(key);
});
