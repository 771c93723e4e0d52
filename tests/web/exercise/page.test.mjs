import assert from 'node:assert/strict';
import { test } from 'node:test';

import { withoutFileNames } from '../../../code/web/exercise/checker_output.js';
import { movedOffset } from '../../../code/web/exercise/moved_offset.js';
import { asFile, fromFile, joined, ownRaftIn, today } from '../../../code/web/exercise/progress.js';
import { answered, answersIn } from '../../../code/web/exercise/sheet.js';

const sheet = '# yes or no\nis it so =\n\nwho answers x=2 =\n';

test('answers stand behind their questions, and are found there again', () => {
  const mine = answered(sheet, ['no', 'S1 S2']);
  assert.equal(mine, '# yes or no\nis it so = no\n\nwho answers x=2 = S1 S2\n');
  assert.deepEqual(answersIn(mine, sheet), ['no', 'S1 S2']);
});

test('answers are found in a file that was edited in the terminal', () => {
  for (const mine of [
    'Is it so=no\r\nwho answers x=2\t=  S1 S2 \r\n',
    '  is it\nso = no\nwho answers x=2\n= S1 S2',
    '# is it so = yes\nis it so =\nis it so = no\nwho answers x=2 = S1 S2\n',
  ]) {
    assert.deepEqual(answersIn(mine, sheet), ['no', 'S1 S2'], mine);
  }
  assert.deepEqual(answersIn('(a) is S3’s b? = c', "(A) is S3's b? =\n"), ['c']);
});

test('answers that were saved under the old questions are found', () => {
  const old = 'is it thus =\nwho says x=2 =\n';
  assert.deepEqual(answersIn('is it thus = no\nwho says x=2 = S1\n', sheet, old), ['no', 'S1']);
  assert.deepEqual(answersIn('is it thus = no\nis it so = yes\n', sheet, old), ['yes', '']);
});

test('what nobody has answered is empty', () => {
  assert.equal(answered(sheet, ['', '']), sheet);
  assert.deepEqual(answersIn('', sheet), ['', '']);
});

test('what a file says is what was written into it', () => {
  const all = { '02-election/03-split-vote': { solved: '2026-12-21', mine: 'servers 5\n' } };
  assert.deepEqual(fromFile(asFile(all)), all);
  for (const other of ['', '{}', '{"raft-exercises":2,"exercises":{}}', 'null',
    ...[null, 'text', { mine: 7 }, { backups: 'a' }].map((facts) => asFile({ a: facts }))]) {
    assert.equal(fromFile(other), null, other);
  }
});

test('a file carries the own Raft, if there is one', () => {
  assert.deepEqual(JSON.parse(asFile({}, 'code')).ownRaft, { 'raft.js': 'code' });
  assert.equal(ownRaftIn(asFile({}, 'code')), 'code');
  assert.equal(ownRaftIn(asFile({})), '');
});

test('of what was done in two places nothing is lost', () => {
  const here = { hints: 2, mine: 'begun here' };
  const there = { solved: '2026-12-20', hints: 1, mine: 'solved there' };
  const facts = { solved: '2026-12-20', hints: 2 };
  assert.deepEqual(joined(here, there), { ...facts, mine: here.mine, backups: [there.mine] });
  const both = { ...facts, mine: there.mine, backups: [here.mine] };
  assert.deepEqual(joined(there, here), both);
  assert.deepEqual(joined(both, here), both);
  assert.deepEqual(joined(undefined, here), here);
});

test('of two answers that passed, the second becomes a backup', () => {
  assert.deepEqual(joined({ mine: 'a', passing: 'b' }, { mine: 'a', passing: 'c' }),
    { mine: 'a', passing: 'b', backups: ['c'] });
  assert.deepEqual(joined({ mine: 'a' }, { passing: 'c' }), { mine: 'a', passing: 'c' });
});

test("a cursor stays beside its text when another tab's edit arrives", () => {
  for (const [before, after] of [
    ['ab|cd', 'xab|cd'], ['ab|cd', 'ab|cdx'], ['ab|cd', 'b|cd'], ['ab|cd', 'xb|cy'],
    ['aa|', 'a|'], ['abcd|e', 'x|'], ['|', '|x'],
  ]) {
    const texts = [before, after].map((text) => text.replace('|', ''));
    assert.equal(movedOffset(...texts, before.indexOf('|')), after.indexOf('|'), after);
  }
});

test("a violation's report loses the file of a disabled rule", () => {
  const rule = 'Disabled rule (persist-log):\n  A server saves its log.';
  const place = '\n  See "// rule: persist-log" in\n  code/plain/safety/raft.h.';
  assert.equal(withoutFileNames(`${rule}${place}\n\nRun: task.raft. Seed: 1.`),
    `${rule}\n\nSeed: 1.`);
});

test('a day is written as the tutor writes it', () => {
  assert.equal(today(new Date(2026, 0, 2)), '2026-01-02');
});
