// A rule on trial: the same scenario without it and with it, as the book's first page plays it.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { runOf } from '../../../code/web/playground/trial_run.js';
import { openStage, root } from './stage.mjs';

const scenario = readFileSync(join(root, 'diagrams/trials/lost-booking.raft'), 'utf8');
const node = 'plain-safety';
const tried = async (rule) => runOf(await openStage(), { scenario, node, rule });
const said = ({ talk }) => talk.map(({ by, text }) => `${by}: ${text}`);
const asked = ['client: book 7A Ada', 'cluster: ok', 'client: get 7A'];

test('without the rule a promise breaks, and then the client loses what it was given', async () => {
  const run = await tried('election-restriction');
  assert.equal(run.broken.invariant, 'Leader Completeness');
  assert.equal(run.kept, false);
  assert.deepEqual(said(run), [...asked, 'cluster: nothing']);
  assert.ok(run.broken.seq < run.talk.at(-1).n);
});

test('with the rule every promise is kept', async () => {
  const run = await tried('');
  assert.equal(run.broken, null);
  assert.equal(run.kept, true);
  assert.deepEqual(said(run), [...asked, 'cluster: Ada']);
});

test('the same trial is always the same run', async () => {
  const [one, other] = [await tried('election-restriction'), await tried('election-restriction')];
  assert.deepEqual(one.model.events, other.model.events);
});
