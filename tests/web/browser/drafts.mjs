// What the tests of a reader's saved work do in the exercise pages and the own-Raft editor.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

import { book, source } from './pages.mjs';

export const list = 'docs/exercises.html';
export const editor = 'exercises/own-raft/own-raft.html';
export const pageOf = (name) => `exercises/${name}/exercise.html`;
export const split = '02-election/03-split-vote';
export const solution =
  readFileSync(join(source, 'exercises', split, 'solution/task.raft'), 'utf8');

export const go = (page, path) => page.goto(pathToFileURL(join(book, path)).href);
export const click = (page, name) => page.getByRole('button', { name, exact: true }).click();
export const field = (page) => page.getByLabel('Your scenario');
export const backups = (page) => page.locator('.version pre').allTextContents();
export const stored = (page, name) =>
  page.evaluate((key) => JSON.parse(localStorage['raft-exercises'])[key], name);
export const fileOf = (exercises, more) => ({ 'raft-exercises': 1, exercises, ...more });
export const codeIn = (page) => page.$eval('.CodeMirror', (view) => view.CodeMirror.getValue());
export const setCode = (page, text) =>
  page.$eval('.CodeMirror', (view, value) => view.CodeMirror.setValue(value), text);

export async function downloaded(page, button = 'Export progress') {
  const [download] = await Promise.all([page.waitForEvent('download'), click(page, button)]);
  return JSON.parse(readFileSync(await download.path(), 'utf8'));
}

/** Returns the status and the questions, each of which gets `answer`. */
export async function imported(page, file, answer = 'accept') {
  await go(page, list);
  const questions = [];
  const reply = (dialog) => questions.push(dialog.message()) && dialog[answer]();
  page.on('dialog', reply);
  await page.locator('input[type=file]').setInputFiles(
    { name: 'a.json', mimeType: 'application/json', buffer: Buffer.from(JSON.stringify(file)) });
  const status = await page.locator('.exercise-keeping [role=status]:not(:empty)').innerText();
  page.off('dialog', reply);
  return { status, questions };
}

export async function secondTab(page, before) {
  const tab = await page.context().newPage();
  await before?.(tab);
  await tab.goto(page.url());
  return tab;
}

export const fillStorage = (page) => page.evaluate(() => {
  for (let size = 1 << 23; size >= 1; size >>= 1) {
    try {
      localStorage.filler = (localStorage.filler ?? '') + 'x'.repeat(size);
    } catch {
      // A smaller piece may still fit.
    }
  }
});
