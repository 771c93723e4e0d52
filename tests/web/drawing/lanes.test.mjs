// What the timeline of a whole run shows.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { lanesOf, milestonesOf } from '../../../code/web/drawing/lanes.js';
import { modelOfText } from './runs.mjs';

const model = modelOfText(`servers 3
node raft
note "An introduction."
timeout S1
deliver all
note "S1 is isolated."
isolate S1
timeout S2
deliver all
heal
heartbeat S2
deliver all
note "S3 crashes."
crash S3
restart S3
pause S3
run 10ms
`);
const timeOf = (kind, server) =>
  model.events.find((event) => event.kind === kind && event.server === server).t;

test('a lane has the leaderships, faults and elections of its server', () => {
  const lanes = lanesOf(model);
  assert.deepEqual(lanes.map(({ name, spans, elections }) =>
    [name, spans.map(({ label }) => label), elections.length]), [
    ['S1', ['leads term 1', 'cut off'], 1],
    ['S2', ['leads term 2'], 1],
    ['S3', ['crashed', 'paused'], 0],
  ]);
  const [[leads, cutOff], [successor], [crashed]] = lanes.map(({ spans }) => spans);
  assert.equal(crashed.from, timeOf('crashed', 'S3'));
  assert.equal(crashed.to, timeOf('restarted', 'S3'));
  assert.equal(cutOff.to, timeOf('healed'));
  assert.ok(leads.to > successor.from && leads.to < crashed.from, 'S1 steps down after the repair');
  assert.equal(successor.to, model.last.time);
});

test('a listed caption leads to the fault that it announces', () => {
  const milestones = milestonesOf(model);
  assert.deepEqual(milestones.map(({ text }) => text), ['S1 is isolated.', 'S3 crashes.']);
  assert.equal(model.at(milestones[0].n).links.cuts.size, 4);
  assert.equal(model.at(milestones[1].n).servers.get('S3').up, false);
});
