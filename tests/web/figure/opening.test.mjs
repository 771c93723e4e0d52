// The moment at which a figure's player opens.

import assert from 'node:assert/strict';
import { test } from 'node:test';

import { defaultMoment, sceneEnd } from '../../../code/web/figure/opening.js';
import { modelOfText } from '../drawing/runs.mjs';

const election = 'timeout S1\ndeliver all\n';
const modelOf = (text) => modelOfText(`servers 3\nnode raft\n${text}`);

/** The state in which a player opens if `:at:` names the caption "here". */
function atCaption(text) {
  const model = modelOf(text);
  return model.at(sceneEnd(model, model.events.find((event) => event.text === 'here').seq));
}

test('a caption is shown with all the events that it announces, and none of the next', () => {
  const state = atCaption(`${election}note "here"\ncrash S1 S2\nnote "next"\ncrash S3\n`);
  assert.deepEqual([...state.servers.values()].map(({ up }) => up), [false, false, true]);
  assert.equal(state.caption.text, 'here');
});

test('a fault is shown before it is repaired', () => {
  assert.equal(atCaption(`${election}note "here"\nisolate S3\nheal\n`).links.cuts.size, 4);
  const { servers } = atCaption(`${election}note "here"\ncrash S2\nrestart S2\n`);
  assert.equal(servers.get('S2').up, false);
});

test('a slow disk is shown before it is healthy again', () => {
  const state = atCaption(`${election}note "here"\ndisk S1 delay 9ms\ndisk S1 well\n`);
  assert.notEqual(state.servers.get('S1').disk.how, 'well');
});

test('a run with one scene does not open on the setting of a disk', () => {
  const model = modelOf(`${election}note "only"\ndisk delay 4ms\ntimeout S2\ndeliver all\n`);
  assert.equal(model.at(defaultMoment(model)).servers.get('S2').role, 'candidate');
});

test('the repair of an earlier fault belongs to the scene', () => {
  assert.ok(atCaption(`${election}crash S2\nnote "here"\nrestart S2\n`).servers.get('S2').up);
});

test('a scene ends before a timeout changes everything', () => {
  const state =
    atCaption(`set election_timeout_min = 250\n${election}note "here"\nisolate S1\nrun 2s\n`);
  assert.equal(state.links.cuts.size, 4);
  assert.deepEqual([...state.servers.values()].map(({ term }) => term), [1, 1, 1]);
});

test('a moment that is not a caption stays as it is', () => {
  assert.equal(sceneEnd(modelOf(election), 7), 7);
});

test('by default a player opens after the first scene, and shows nothing of the second', () => {
  const model = modelOf(`${election}note "first"\ncrash S2\nnote "second"\ncrash S3\n`);
  const { servers, caption } = model.at(defaultMoment(model));
  assert.deepEqual([servers.get('S1').role, servers.get('S2').up, servers.get('S3').up],
    ['leader', false, true]);
  assert.equal(caption.text, 'first');
});

for (const [name, text] of Object.entries({
  'no caption': election,
  'one scene': `note "only"\n${election}`,
  'a first scene in which nothing is visible': `note "a"\ndisk S2 lies\nnote "b"\n${election}`,
})) {
  test(`a run with ${name} opens on its first candidate`, () => {
    const model = modelOf(text);
    assert.equal(model.at(defaultMoment(model)).servers.get('S1').role, 'candidate');
  });
}

test('a run in which nothing happens opens at its start', () => {
  const model = modelOf('');
  assert.equal(defaultMoment(model), model.beginning);
});
