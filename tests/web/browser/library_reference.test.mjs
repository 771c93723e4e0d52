// The search, the manual's links and the sidebar lead a user of the library to its reference.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { book, inBook, noBook as skip } from './pages.mjs';

/** @typedef {{ title: string, anchor: string, kind: string }} Declaration */

/** @returns {Declaration[]} those of raft::net and raft::testing */
function publicApi() {
  const script = readFileSync(join(book, '_static/search/passages.js'), 'utf8');
  const pages = JSON.parse(script.slice(script.indexOf('{'), script.lastIndexOf(';')));
  const found = Object.values(pages).flat()
    .filter(({ title }) => /^raft::(net|testing)::/.test(title));
  assert.ok(found.length > 150, `the reference has only ${found.length} declarations`);
  return found;
}

/** @param {string} title */
const unqualified = (title) => title.split('::').at(-1);

/** "replica options" for ReplicaOptions, and "add member" for add_member. @param {string} name */
const inWords = (name) =>
  name.replace(/([a-z])([A-Z])/g, '$1 $2').replaceAll('_', ' ').toLowerCase();

/**
 * The titles of each query's first three results. A chapter's section has "chapters/" before it.
 * @param {import('playwright-core').Page} page
 * @param {string[]} queries
 * @returns {Promise<Record<string, string[]>>}
 */
const topThree = (page, queries) => page.evaluate((all) => Object.fromEntries(all.map((query) =>
  [query, globalThis.searchBook(query).results.slice(0, 3)
    .map(({ page: name, title, kind }) => (kind ? title : `${name}: ${title}`))])),
[...new Set(queries)]);

/** @param {string} title @param {string} query */
const isReferenceOf = (title, query) => /^raft::(net|testing)::/.test(title) &&
  title.endsWith(`::${query.replace(/\(\)$/, '')}`);

inBook('every name of the API, typed as code, finds its reference first', 'search.html', {},
  async (page) => {
    const queries = publicApi().flatMap(({ title, kind }) => {
      const name = unqualified(title);
      return [title.split('::').slice(-2).join('::'), ...(/[A-Z_]/.test(name) ? [name] : []),
        ...(kind === 'function' ? [`${name}()`] : [])];
    });
    const missed = Object.entries(await topThree(page, queries))
      .filter(([query, [first]]) => !isReferenceOf(first, query));
    assert.deepEqual(missed, []);
  });

inBook('typed as words, a type or function is first unless the book explains them, and else third',
  'search.html', {}, async (page) => {
    const names = publicApi().filter(({ title }) => /^\w+$/.test(unqualified(title)));
    const found = await topThree(page, names.map(({ title }) => inWords(unqualified(title))));
    const missed = names.filter(({ title, kind }) => {
      const words = inWords(unqualified(title));
      const rank = found[words]
        .findIndex((each) => each.startsWith('raft::') && inWords(unqualified(each)) === words);
      const isReplicaMethod = kind === 'function' && title.startsWith('raft::net::Replica::');
      const isOrdinary = ['var', 'enumerator'].includes(kind) ||
        /^(chapters\/|docs\/(?!reference))/.test(found[words][0]) && !isReplicaMethod;
      return rank < 0 || (rank > 0 && !isOrdinary);
    });
    assert.deepEqual(missed.map(({ title }) => title), []);
  });

inBook('an ordinary word finds the API first only if the book does not explain it', 'search.html',
  {}, async (page) => {
    const expected = {
      propose: /^raft::net::Replica::propose$/,
      'replica options': /^raft::net::ReplicaOptions$/,
      status: /^raft::net::Replica::status$/,
      'replica.read()': /^raft::net::Replica::read$/,
      read: /^raft::net::Replica::read$/,
      'fuzz options': /^raft::testing::FuzzOptions$/,
      ...Object.fromEntries(['leader', 'log', 'term', 'snapshot', 'state machine', 'commit index',
        'election timeout', 'partition', 'clock', 'timeout', 'no leader', 'retry', 'failure',
        'restart', 'crash']
        .map((words) => [words, /^(chapters|docs)\/(?!reference)/])),
    };
    for (const [query, [first]] of Object.entries(await topThree(page, Object.keys(expected))))
      assert.match(first, expected[query], query);
  });

inBook("a name that the book's program has too finds that second", 'search.html', {},
  async (page) => {
    const found = await topThree(page, ['commit_index', 'election_timeout']);
    for (const [query, [, second]] of Object.entries(found))
      assert.match(second, new RegExp(`^plain::.*${query}$`));
  });

inBook('a name in the manual leads to its declaration', 'docs/library.html', {}, async (page) => {
  await page.getByRole('link', { name: 'ReplicaOptions', exact: true }).first().click();
  await page.waitForURL(/reference\/replica\.html#/);
  assert.equal(await page.textContent(':target .sig-name'), 'ReplicaOptions');
});

test('no link on a name of the API downloads a header', { skip }, () => {
  const names = new Set(publicApi().map(({ title }) => unqualified(title)));
  const pages = readdirSync(book, { recursive: true })
    .filter((file) => /^(docs|chapters|exercises)\/.*\.html$/.test(file))
    .filter((file) => !file.startsWith('docs/reference/'));
  const downloads = pages.flatMap((file) => [...readFileSync(join(book, file), 'utf8')
    .matchAll(/<a class="[^"]*download[^>]*href="[^"]*\.h"[^>]*>(.*?)<\/a>/gs)]
    .map(([, html]) => ({ file, text: html.replace(/<[^>]*>|\(\)/g, '') })));
  assert.ok(downloads.length > 0);
  assert.deepEqual(downloads.filter(({ text }) =>
    text.startsWith('raft::') || names.has(unqualified(text))), []);
});

for (const [name, group] of Object.entries({
  replica: 'For library users', testing: 'For library users', 'lower-level': 'For library users',
  net: 'For library users', 'plain-raft': 'For readers and teachers',
})) {
  inBook(`the sidebar has reference/${name} under "${group}"`, `docs/reference/${name}.html`, {},
    async (page) => {
      assert.equal(await page.textContent('.sidebar-tree .toctree-l1.current > a'), group);
    });
}
