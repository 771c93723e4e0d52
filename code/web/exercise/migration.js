/**
 * Updates scenarios that earlier releases saved. The patterns are those of
 * exercises/tutor/migration.py, which the book's build puts into each page.
 */

import { everything, saveProgress } from './progress.js';

/** @typedef {[string, string][]} Patterns */
/**
 * @typedef {object} Table
 * @property {string} statement
 * @property {Patterns} renamed
 * @property {Record<string, Patterns>} moved
 * @property {string} plainNode
 * @property {Record<string, [string, string]>} adapted
 */

/** @returns {Table} */
export const tableInPage = () =>
  JSON.parse(document.querySelector('#renamed-names')?.textContent ?? '');

/** @param {string} text @param {string} exercise @param {Table} table @returns {string} */
function adapted(text, exercise, table) {
  if (!table.adapted[exercise] || new RegExp(table.plainNode, 'm').test(text)) return text;
  const [pattern, word] = table.adapted[exercise];
  return text.replace(new RegExp(pattern, 'gm'), (found) => found + word);
}

/** @param {string} text @param {string} exercise @param {Table} table @returns {string} */
export function migrated(text, exercise, table) {
  const lineEnd = text.includes('\r\n') ? '\r\n' : '\n';
  return adapted(text, exercise, table).replace(new RegExp(table.statement, 'gm'), (found) => {
    let statement = found;
    for (const [pattern, name] of [...(table.moved[exercise] ?? []), ...table.renamed]) {
      statement = statement.replace(new RegExp(pattern, 'g'), `$1${name}`);
    }
    return statement.replaceAll('\n', lineEnd);
  });
}

/**
 * @param {Record<string, any>} exercises each one's progress, by its name
 * @param {Table} table
 * @returns {Record<string, any>} a copy, with the answers and their backups updated
 */
export function migratedProgress(exercises, table) {
  const result = structuredClone(exercises);
  for (const [name, facts] of Object.entries(result)) {
    /** @param {string} text */
    const update = (text) => migrated(text, name, table);
    if (facts.mine) facts.mine = update(facts.mine);
    if (facts.passing) facts.passing = update(facts.passing);
    if (facts.backups) facts.backups = facts.backups.map(update);
  }
  return result;
}

/** Updates the answers that this browser has stored. @param {Table} table */
export function migrateStorage(table) {
  const stored = everything();
  for (const [name, facts] of Object.entries(migratedProgress(stored, table))) {
    if (JSON.stringify(facts) !== JSON.stringify(stored[name])) saveProgress(name, facts);
  }
}
