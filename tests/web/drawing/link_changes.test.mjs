// Links that are cut or restored together get one banner and one step.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { layOut } from '../../../code/web/drawing/layout.js';
import { Stops } from '../../../code/web/figure/stops.js';
import { modelOfText } from './runs.mjs';

const names = ['S1', 'S2', 'S3', 'S4'];

for (const [statements, expected] of [
  ['isolate S1', ['S1 is isolated']],
  ['isolate S1\nheal S1', ['S1 is isolated', 'S1 is reconnected']],
  ['isolate S1 S2', ['S1 and S2 are isolated']],
  ['cut S3 S1\nheal S1 S3', ['link S1–S3 is cut', 'link S1–S3 is restored']],
  ['cut S1->S2\ncut S3 S4', ['links S1→S2 and S3–S4 are cut']],
  ['isolate S1\ncut S2->S3', ['S1 is isolated; link S2→S3 is cut']],
  ['cut S1->S2\nrun 20ms\ncut S2->S1', ['link S1→S2 is cut', 'link S2→S1 is cut']],
]) {
  test(statements.replaceAll('\n', ', '), () => {
    const model = modelOfText(`servers 4\nnode raft\n${statements}\n`);
    const banners = layOut(model, { names, width: 600 }).shapes
      .filter(({ type }) => type === 'banner');
    assert.deepEqual(banners.map(({ lines }) => lines.join(' ')), expected);
    const stops = new Stops(model, model.beginning);
    assert.deepEqual(stops.all.slice(1).map((n) => stops.words(n)), expected);
  });
}
