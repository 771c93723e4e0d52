// Where a reader stops who steps through a figure, and the moments that an address can name.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { momentOf } from '../../../code/web/drawing/moment.js';
import { Stops } from '../../../code/web/figure/stops.js';
import { run } from '../drawing/runs.mjs';

const { model } = run('02-election/first-leader');
const opening = model.beginning + 1; // with the first caption
const stops = new Stops(model, opening);

test('each step on tells something else, until the end', () => {
  const told = [];
  for (let n = opening; n < model.length; ) {
    const next = stops.next(n, 1);
    assert.ok(next > n);
    n = next;
    told.push(stops.words(n));
  }
  assert.equal(told[0], 'S1 starts an election in term 1');
  assert.equal(told[1], 'S2 votes for S1 in term 1');
  assert.ok(told.includes('S1 leads term 1'));
});

test('the way back has the same stops, and ends where the story begins', () => {
  const back = [];
  for (let n = model.length; n > opening; n = back.at(-1)) back.push(stops.next(n, -1));
  const on = [opening];
  while (stops.next(on.at(-1), 1) < model.length) on.push(stops.next(on.at(-1), 1));
  assert.deepEqual(back.reverse(), on);
  assert.equal(stops.next(opening, -1), opening);
});

test('one can go from caption to caption', () => {
  const n = stops.caption(opening, 1);
  assert.match(model.events[n - 1].text, /^S2 and S3 have not voted/);
  assert.equal(stops.words(n), ''); // the caption says it
});

test('heartbeats without news are no stops', () => {
  const { model: long } = run('02-election/healthy-leader');
  const all = new Stops(long, long.beginning).all.slice(1, -1);
  assert.ok(all.every((n) => !long.events[n - 1].quiet));
});

test('a moment is the number of an event or a time', () => {
  const at = (text) => momentOf(text, model.events);
  assert.equal(at('7'), 7);
  assert.equal(model.events[at('11ms') - 1].t, 11_000);
  assert.equal(at('11ms'), at('20.9ms'));
  assert.equal(at(`${model.length}`), model.length);
});

test('a damaged moment is none', () => {
  for (const text of ['', '0', '-1', '99999', '99999ms', '1.5', '7x', 'NaN', '11ms<b>'])
    assert.equal(momentOf(text, model.events), null, text);
});
