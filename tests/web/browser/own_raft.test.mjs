// The editor on the own-Raft page, served under a subpath on loopback. With RAFT_SITE, the pages
// come from that folder instead of the local book, and the solution is graded on every level.

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { serve } from '../../book/site/static_server.mjs';
import { faultsOf } from './access.mjs';
import { book, emptyPage, missing, patience, source, visit, workshop } from './pages.mjs';

const site = process.env.RAFT_SITE;
const folder = site ?? book;
const path = 'exercises/own-raft/own-raft.html';
const raft = process.env.RAFT ?? join(source, 'build/bin/raft');
const built = existsSync(join(folder, site ? path : '_static/own-raft/raft-grader.js'));
const skip = missing || (built ? false : 'no editor: ./learn book builds it');

const starter = readFileSync(join(source, 'exercises/own-raft/starter/raft.js'), 'utf8');
const releasedStarter =
  readFileSync(join(source, 'tests/stored_data/94f2edb6/own_raft_starter.js.txt'), 'utf8');
const solution = readFileSync(join(source, 'tests/exercises/javascript/raft.js'), 'utf8');

const laptop = { width: 1366, height: 800 };
const phone = { width: 390, height: 844 };

function replaced(text, old, replacement) {
  assert.equal(text.split(old).length, 2, `expected one "${old}"`);
  return text.replace(old, () => replacement);
}

/** The starter, with this code at the start of its election timeout handler. */
const onTimeout = (code) =>
  replaced(starter, '  onElectionTimeout() {\n', `  onElectionTimeout() {\n${code}\n`);
const lineOf = (text, part) => text.slice(0, text.indexOf(part)).split('\n').length;

/** A test on the page. It fails if the page logs, throws, or requests a file outside the book. */
function inEditor(name, { before, ...options }, act) {
  test(name, { skip }, async () => {
    const host = await serve(folder, '/Course/raft-book/');
    const page = await emptyPage({ viewport: laptop, reducedMotion: 'reduce', ...options });
    page.setDefaultTimeout(patience);
    const problems = [];
    page.on('console', (message) => problems.push(`console: ${message.text()}`));
    page.on('pageerror', (error) => problems.push(`error: ${error.message}`));
    const isOutside = (url) => url.protocol !== 'blob:' && !url.href.startsWith(host.url);
    await page.route(isOutside, (route) => {
      problems.push(`outside the book: ${route.request().url()}`);
      return route.abort();
    });
    try {
      await before?.(page);
      await page.goto(host.url + path);
      await act(page, host);
    } finally {
      await page.close();
      host.close();
    }
    assert.deepEqual(problems, []);
  });
}

const button = (page, name) =>
  page.locator('.own-editor').getByRole('button', { name, exact: true });
const codeIn = (page) => page.$eval('.CodeMirror', (view) => view.CodeMirror.getValue());
const setCode = (page, text) =>
  page.$eval('.CodeMirror', (view, value) => view.CodeMirror.setValue(value), text);
const status = (page) => page.textContent('.own-status');
const report = (page) => page.textContent('.own-report');
// The page wraps reports anew, and leaves out the scenario's file.
const words = (text) => text.trim().split(/\s+/).join(' ')
  .replace(/\((?:\S+\.raft|saved scenario), (line \d+)\)/, '($1 of the scenario)');
const menu = (page) => page.getByLabel('Level', { exact: true });
const score = (page) => page.textContent('.own-score');
const markedLine = async (page) =>
  Number(await page.textContent('.own-error-line .CodeMirror-linenumber'));
const finished = (page) =>
  page.waitForSelector('.own-editor[data-running=false]', { timeout: 20 * patience });

/** Without a task, runs all levels. */
async function start(page, code, task) {
  await setCode(page, code);
  if (task) await menu(page).selectOption(String(task));
  await button(page, task ? 'Run' : 'Run all levels').click();
}

async function run(page, code, task) {
  await start(page, code, task);
  await finished(page);
}

async function exported(page) {
  const [download] =
    await Promise.all([page.waitForEvent('download'), button(page, 'Export').click()]);
  const file = join(workshop(), download.suggestedFilename());
  await download.saveAs(file);
  return file;
}

/** Resolves to the output of `raft own-raft` on the exported raft.js. */
const terminal = (...args) =>
  new Promise((resolve) => {
    const command = ['own-raft', '--command', 'node raft.js', ...args];
    execFile(raft, command, { cwd: workshop(), maxBuffer: 2 ** 28 }, (_, text) => resolve(text));
  });
const terminalVerdict = async (level) =>
  JSON.parse((await terminal('--level', String(level))).match(/^\{.*/gm).at(-1));

async function watch(page) {
  await button(page, 'Watch this run').click();
  const player = page.frameLocator('.own-replay iframe');
  await player.locator('#begin').waitFor();
  return player;
}

/** The selectors whose element is not wholly in the window. */
const outOfSight = (page, ...selectors) =>
  page.evaluate((all) => all.filter((selector) => {
    const { top, bottom, left, right, height } =
      document.querySelector(selector).getBoundingClientRect();
    return height < 16 || top < 0 || left < 0 || bottom > innerHeight || right > innerWidth;
  }), selectors);

// The code that the five steps of level 1 ask for.
const timer = `this.reply.wakeAt = this.now +
  this.random(this.settings.electionTimeoutMin, this.settings.electionTimeoutMax);`;
const firstLines = `this.state.currentTerm += 1;
this.state.role = "candidate";
this.state.votedFor = this.id;
for (const to of this.peers) this.send({ type: "RequestVote", to,
term: this.state.currentTerm, lastLogIndex: 0, lastLogTerm: 0 });`;
// Edits of the code for each later step, as [text, what to put before it].
const laterSteps = [
  [['// Each message has', `const { state } = this, { type, from, term } = message;
    if (term > state.currentTerm) {
      Object.assign(state, { currentTerm: term, role: "follower", votedFor: null, leader: null });
      /* stepped down */
    }
    const current = term === state.currentTerm, reply = { to: from, term: state.currentTerm };
    if (type === "RequestVote") {
      const voteGranted = current && (state.votedFor ?? from) === from;
      if (voteGranted) { state.votedFor = from; /* voted */ }
      this.send({ type: "RequestVoteReply", ...reply, voteGranted });
    }`]],
  [['this.state.currentTerm += 1', 'if (this.state.role === "leader") return;'],
    ['for (const to of this.peers)', `this.state.votes = [this.id]; this.state.leader = null;
      /* started */ this.count();`],
    ['// Each message has', `if (state.role === "candidate" && current && message.voteGranted) {
      if (!state.votes.includes(from)) state.votes.push(from);
      this.count();
    }`],
    ['get peers()', `count() {
      if (2 * this.state.votes.length <= this.voters.length) return;
      Object.assign(this.state, { role: "leader", leader: this.id }); /* won */
    }`]],
  [['/* won */', 'this.onHeartbeatTimeout();'],
    ['// Send heartbeats now', `if (this.state.role !== "leader") return;
      for (const to of this.peers) this.send({ type: "AppendEntries", to, entries: [],
        term: this.state.currentTerm, prevLogIndex: 0, prevLogTerm: 0, leaderCommit: 0 });`],
    ['// Each message has', `if (type === "AppendEntries") {
      if (current) { state.role = "follower"; state.leader = from; /* accepted */ }
      this.send({ type: "AppendEntriesReply", ...reply, success: current, matchIndex: 0 });
    }`]],
  [['// this.now has reached', 'this.onHeartbeatTimeout(); this.onElectionTimeout();'],
    ['// Send heartbeats now', 'this.reply.wakeAt = this.now + this.settings.heartbeatInterval;'],
    ...['// Set this.reply.wakeAt', '/* started', '/* voted', '/* accepted', '/* stepped down']
      .map((place) => [place, timer])],
];

inEditor('a newcomer passes level 1 step by step, on one screen', {}, async (page, host) => {
  const loaded = () => [...host.sent.keys()].some((url) => url.endsWith('raft-grader.js'));
  const runAndExpect = async (expected) => {
    await button(page, 'Run').click();
    await finished(page);
    assert.equal(await status(page), expected, await page.textContent('.own-result'));
  };
  assert.equal(await codeIn(page), starter);
  assert.ok(!loaded());
  await runAndExpect('Step 1: failed.');
  assert.ok(loaded());
  assert.ok(await page.isHidden('.own-map'));
  const panes = ['.own-task h2', '.own-hints button', '.own-protocol', '.own-code', '.own-report'];
  assert.deepEqual(await outOfSight(page, ...panes), []);

  await page.focus('.CodeMirror-code'); // the cursor is already in the first handler
  await page.keyboard.press('Enter');
  await page.keyboard.insertText(firstLines);
  // CodeMirror reads text that arrives without key events only 80 ms later.
  await page.waitForFunction((line) =>
    document.querySelector('.CodeMirror').CodeMirror.getValue().includes(line),
  firstLines.split('\n').at(-1).trim());
  await runAndExpect('Step 1: passed.');
  const preview = page.frameLocator('.own-preview iframe');
  await preview.locator('.is-asked').waitFor();
  await preview.locator('#scrub').press('End');
  await preview.locator('#ring').filter({ hasText: 'candidate' }).waitFor();
  assert.deepEqual(await outOfSight(page, '.own-preview', '.own-actions'), []);

  for (const [i, edits] of laterSteps.entries()) {
    await page.getByRole('button', { name: /^Next: / }).click();
    const name = i < 3 ? `Step ${i + 2}` : 'Level 1';
    await runAndExpect(`${name}: failed.`);
    await setCode(page, edits.reduce((text, [place, code]) =>
      replaced(text, place, `${code}\n${place}`), await codeIn(page)));
    await runAndExpect(`${name}: passed.`);
  }
  assert.equal(await score(page), '4 of 100 points');
  await exported(page);
  assert.ok((await terminalVerdict(1)).passed);
  await button(page, 'Next: Re-election').click();
  assert.equal(await page.evaluate(() => document.activeElement.textContent), 'Re-election');
});

inEditor('every level has its task, its hints one by one, and its protocol', {}, async (page) => {
  const protocol = () => page.locator('.own-protocol details[open]').allTextContents();
  const fields = { 2: 'voteGranted', 9: 'conflictIndex', 15: 'oldVoters', 16: 'commitIndex',
    18: 'InstallSnapshot', 21: 'cachedResult', 22: 'VerifyLeader', 23: 'RequestPreVote' };
  for (const [level, field] of Object.entries(fields)) {
    await menu(page).selectOption(level);
    const text = (await protocol()).join();
    assert.ok(text.includes(field), `level ${level} lacks ${field}`);
    assert.equal(text.includes('oldVoters') && Number(level) < 15, false);
  }
  await menu(page).selectOption('9');
  const facts = readFileSync(join(source, 'exercises/own-raft/levels/09-fast-back-up/level.toml'));
  assert.ok((await page.textContent('.own-task')).includes(/demands = "([\w ]+)/.exec(facts)[1]));
  const shown = () => page.locator('.own-hint:visible').count();
  assert.equal(await shown(), 0);
  await button(page, 'Show hint 1 of 3').click();
  assert.equal(await shown(), 1);
  await button(page, 'Show hint 2 of 3').click();
  assert.equal(await shown(), 2);
});

inEditor('results survive a reload, and are marked once the code changes', {}, async (page) => {
  await run(page, solution, 1);
  await button(page, 'Show hint 1 of 3').click();
  await page.reload();
  assert.equal(await page.locator('.own-hint:visible').count(), 1);
  assert.match(await page.textContent('.own-title'), /^Level 1 passed/);
  assert.ok(await page.isHidden('.own-result .own-old'));
  await watch(page);
  await page.keyboard.press('Escape');
  await page.waitForSelector('.own-replay', { state: 'detached' });
  assert.equal(await page.evaluate(() => document.activeElement.textContent), 'Watch this run');

  await setCode(page, `${solution}// changed`);
  await page.reload();
  assert.equal(await codeIn(page), `${solution}// changed`);
  assert.ok(await page.isVisible('.own-result .own-old'));
  assert.equal(await score(page), '4 of 100 points, 4 of them with older code');
  assert.ok(await button(page, 'Watch this run').isHidden()); // that code is gone
  await setCode(page, solution);
  assert.ok(await page.isHidden('.own-result .own-old'));
});

inEditor('code that the released page saved loads, and runs on all levels', {
  before: (page) => page.addInitScript(
    (text) => localStorage.setItem('raft-own-raft-source', text), releasedStarter),
}, async (page) => {
  assert.equal(await codeIn(page), releasedStarter);
  assert.equal(await menu(page).inputValue(), '1');
  await button(page, 'Run all levels').click();
  await finished(page);
  assert.equal(await status(page), 'Levels: 16 failed, 8 skipped.');
  await exported(page);
  assert.equal(words(await report(page)), words((await terminalVerdict(1)).report));
  await page.click('[data-level="17"]');
  assert.equal(words(await report(page)), words((await terminalVerdict(17)).report));
});

test('the grader also runs in a page that is opened from a file', { skip }, () =>
  visit(join(folder, path), { under: folder }, async (page) => {
    await run(page, solution, 1.1);
    assert.equal(await status(page), 'Step 1: passed.');
    await page.frameLocator('.own-preview iframe').locator('.is-asked').waitFor();
  }));

inEditor('a solution passes, and so does its exported file in the terminal', {}, async (page) => {
  const sameAsTerminal = async (level, verdict) => {
    assert.ok(verdict.passed, `level ${level}: ${verdict.report}`);
    const title = await page.textContent('.own-title');
    assert.ok(title.endsWith(`passed all ${verdict.runs} runs`), title);
  };
  await setCode(page, solution);
  assert.equal(readFileSync(await exported(page), 'utf8'), solution);
  if (!site) {
    const steps = join(source, 'exercises/own-raft/browser/steps');
    for (const file of readdirSync(steps).filter((name) => name.endsWith('.raft'))) {
      assert.match(await terminal(join(steps, file)), /^ok /m, file);
    }
    for (const level of [10, 18, 22]) {
      await run(page, solution, level);
      await sameAsTerminal(level, await terminalVerdict(level));
    }
    return;
  }
  await start(page, solution);
  const verdicts = new Map();
  for (let level = 1; level <= 24; level++) {
    // Level 19 takes minutes through a pipe.
    if (level !== 19) verdicts.set(level, await terminalVerdict(level));
  }
  await finished(page);
  assert.equal(await status(page), 'Levels: 24 passed.');
  assert.equal(await score(page), '100 of 100 points');
  for (const [level, verdict] of verdicts) {
    await page.click(`[data-level="${level}"]`);
    await sameAsTerminal(level, verdict);
  }
  await page.click('[data-level="16"]'); // its passing run comes from the fuzzer
  // The run is long, so the player opens on its timeline.
  await button(page, 'Watch this run').click();
  await page.frameLocator('.own-replay iframe').locator('#overview svg').first().waitFor();
});

const mistakes = [
  ['a second vote', 1, 'canVote && this', 'this'],
  ['a misspelled field', 1, 'this.reply.wakeAt =', 'this.reply.wakeUp ='],
  ['a number out of range', 1, 'this.reply.wakeAt =', 'this.reply.wakeAt = -7; this.unused ='],
  ['a fraction', 1, 'this.reply.wakeAt =', 'this.reply.wakeAt = 0.25 +'],
  ['a log that is kept in a global', 11, 'beginning, saved.log);',
    'beginning, []); this.log = (globalThis.logs ??= {})[server] ??= this.log;'],
  ['a commit past the request', 16, 'Math.min(leaderCommit, index)', 'Math.min(leaderCommit, 1)'],
  ['a session table that is never read', 21, 'latest && number <= latest.number', 'false'],
  ['a read without a quorum', 22, 'this.isQuorum([this.id, ...confirmed]) && ', ''],
];
inEditor('mistakes get the same reports as in the terminal', {}, async (page) => {
  for (const [name, level, right, wrong] of mistakes) {
    await run(page, replaced(solution, right, wrong), level);
    assert.equal(await status(page), `Level ${level}: failed.`, name);
    await exported(page);
    assert.equal(words(await report(page)), words((await terminalVerdict(level)).report), name);
  }
});

inEditor('NaN in a reply is an error', {}, async (page) => {
  await run(page, onTimeout('this.reply.wakeAt = this.now + this.timeout;'), 1);
  assert.match(await report(page), /wakeAt must be a non-negative integer, but it is "NaN"/);
});

inEditor('advice appears only if it is about the rule that the report names', {}, async (page) => {
  const advice = () => page.locator('.own-advice').allTextContents();
  const level1 = laterSteps.flat().reduce((text, [place, code]) =>
    replaced(text, place, `${code}\n${place}`), onTimeout(firstLines));
  await run(page, level1, 2);
  assert.match(await report(page), /broke the rule "Persist the term and vote"/);
  assert.deepEqual(await advice(), []);
  const withoutReset = (text, place) => replaced(text, `${timer}\n${place}`, place);
  await run(page, ['/* voted', '/* stepped down'].reduce(withoutReset, level1), 1);
  assert.match(await report(page), /broke the rule "Election timer"/);
  assert.match((await advice()).join(), /whenever you grant a vote/);
});

inEditor('level 2 fails a deposed leader that keeps its old deadline', {}, async (page) => {
  const level1 = laterSteps.flat().reduce((text, [place, code]) =>
    replaced(text, place, `${code}\n${place}`), onTimeout(firstLines));
  const level2 = replaced(replaced(level1, '// Set this.reply.wakeAt',
    'Object.assign(this.state, { currentTerm: saved.currentTerm, votedFor: saved.votedFor });\n//'),
  'get peers()', `save() {
    this.reply.save = { currentTerm: this.state.currentTerm, votedFor: this.state.votedFor };
  }
  get peers()`).replace(/\/\* (stepped down|voted|started) \*\//g, '$& this.save();');
  const noRestart =
    replaced(solution, 'if (this.role === "leader") this.resetElectionTimer();', '');
  const wrong = {
    "its next heartbeat's": replaced(level2, `${timer}\n/* stepped down`, '/* stepped down'),
    "its election's, with pre-vote": noRestart,
  };
  for (const [name, code] of Object.entries(wrong)) {
    await run(page, code, 2);
    assert.match(await report(page), /"Election timer".*ms after it stepped down/s, name);
    assert.match(await page.textContent('.own-advice'), /whenever a leader becomes a follower/);
  }
  const correct = {
    'restarts it when it steps down': level2,
    'restarts it with each heartbeat': replaced(noRestart, '  sendHeartbeats() {',
      '  sendHeartbeats() { this.resetElectionTimer();'),
    'keeps it running while it leads': replaced(noRestart, '  checkTimers() {', `  checkTimers() {
      if (this.role === "leader" && this.now >= this.electionDeadline) this.resetElectionTimer();`)
      .replace('this.quorumDeadline, changeDeadline', '$&, this.electionDeadline'),
  };
  for (const [name, code] of Object.entries(correct)) {
    for (const level of [2, 3]) {
      await run(page, code, level);
      assert.equal(await status(page), `Level ${level}: passed.`, name);
    }
  }
});

inEditor("a report's references are links, and it names no file", {}, async (page, host) => {
  const result = () => page.textContent('.own-result');
  await run(page, starter, 1);
  assert.match(await result(), /\(line \d+ of the scenario\).*"The first election" with seed 1/s);
  assert.doesNotMatch(await result(), /\.raft/);
  await run(page, onTimeout('throw 1;'), 1);
  assert.match(await result(), /During scenario 1 with seed 1/);
  await run(page, starter, 17);
  assert.deepEqual(await page.$$eval('.own-report a', (all) => all.map((a) => a.href)),
    ['chapters/08-compaction/chapter.html', 'exercises/own-raft/snapshots.html']
      .map((file) => host.url + file));
  await run(page, replaced(solution, 'canVote && this', 'this'), 1);
  const link = page.getByRole('link', { name: 'chapter 2, "One vote per term"' });
  assert.equal(await link.evaluate((one) => one.href),
    `${host.url}chapters/02-election/chapter.html#one-vote-per-term`);

  const links = JSON.parse(await page.getAttribute('.own-editor', 'data-links'));
  const rules = readFileSync(join(source, 'exercises/own-raft/battery/obligations.cpp'), 'utf8');
  const sections = [...rules.matchAll(/\{"[^"]+", \d+, (\d+),.*?"([^"]+)"\},/gs)];
  assert.ok(sections.length > 70);
  for (const [, chapter, title] of sections) {
    assert.ok(links[`chapter ${chapter}, "${title}"`], title);
  }
  for (const address of Object.values(links)) {
    const [file, id] = address.split('#');
    const html = readFileSync(join(folder, path, '..', file), 'utf8');
    assert.ok(!id || html.includes(` id="${id}"`), address);
  }
});

inEditor("a failure is accessible, and the player shows its run", {}, async (page) => {
  await run(page, replaced(solution, 'canVote && this', 'this'), 1);
  await button(page, 'Show hint 1 of 3').click();
  assert.deepEqual(await faultsOf(page), []);
  await exported(page);
  writeFileSync(join(workshop(), 'failed.raft'), (await terminalVerdict(1)).scenario.join('\n'));
  await terminal('failed.raft', '--trace', 'failed.jsonl');
  const lines = readFileSync(join(workshop(), 'failed.jsonl'), 'utf8').trim().split('\n');
  const essence = ({ t, kind, server }) => [t, kind, server];

  await setCode(page, starter); // the replay must use the code that was graded
  const player = await watch(page);
  const events = await player.locator('body').evaluate(() => window.player.events);
  assert.deepEqual(events.map(essence), lines.slice(1).map((line) => essence(JSON.parse(line))));
  await player.locator('#begin').click();
  await player.locator('#clock').filter({ hasNotText: /^0(\.0)? ms/ }).waitFor();
  await player.locator('#verdict').filter({ hasText: 'Vote Stability violated' }).click();
  await button(page, 'Close').click();
  await page.waitForSelector('.own-replay', { state: 'detached' });
});

const errors = {
  'a syntax error': ['let x = ; // here', /^Syntax error in line \d+, column 9:\nUnexp/],
  'an exception': ['this.votes.add(1); // here', /TypeError.*called from line.*"electionTimeout"/s],
  'a thrown string': ['throw "no" // here', /exception in line \d+:\nno\n/],
  'an endless recursion': ['const again = () => again(); again(); // here', /RangeError/],
  'an empty loop': ['for (;;); // here', /does not end/],
  'an outer loop': ['while (true) { // here\nfor (let i = 0; i < 96; i++);\n}', /not end/],
  'an inner loop': ['for (const id of this.voters) {\ndo {} while (id) // here\n}', /not end/],
  'a loop that allocates': ['while (true) this.send({ to: [1, 2] }); // here', /does not end/],
  'a loop whose error is caught': ['try {\nwhile (true) {} // here\n} catch {}', /does not end/],
};
inEditor('errors and endless loops are reported and marked with their line', {}, async (page) => {
  for (const [name, [code, expected]] of Object.entries(errors)) {
    const text = onTimeout(code);
    const line = lineOf(text, '// here');
    await run(page, text, 1);
    assert.match(await report(page), expected, name);
    assert.equal(Number(/in line (\d+)/.exec(await report(page))[1]), line, name);
    assert.equal(await markedLine(page), line, name);
  }
  await run(page, onTimeout('for (;;);'));
  assert.equal(await status(page), 'Levels: 1 failed, 23 not run.');
  await run(page, '', 1);
  assert.match(await report(page), /no function handle/);
  await run(page, 'import fs from "node:fs";', 1);
  assert.match(await report(page), /line 1.*without import or export/s);
  await run(page, onTimeout('this.reply.wakeAt = 1000 + Math.floor(Math.random() * 1e9);'), 1);
  assert.match(await report(page), /^Your program is not deterministic.*Second reply/s);
});

inEditor('guarding loops does not change what they do', {}, async (page) => {
  const loops = `const seen = [];
    a: b: for (let i = 0; i < 3; i++) for (const j of [0, 1]) { if (j) continue a; seen.push(i) }
    if (!seen) while (true) break; else seen.push("else")
    do seen.push("do"); while (false);for (var key in { k: 1 }) seen.push(key)
    try { for (;;) throw(seen.push("throw"), 7) } catch (error) { seen.push(error) }
    console.log(seen.join(), key);`;
  await run(page, `#!/usr/bin/env node\n${onTimeout(loops)}`, 1);
  assert.equal(await page.textContent('.own-output'), '0,1,2,else,do,k,throw,7 k');
});

const hang = onTimeout('/^(a+)+$/.test("a".repeat(99) + "b");');
inEditor('Stop and the watchdog end a hang outside any loop',
  { before: (page) => page.clock.install() },
  async (page) => {
    const started = () => page.locator('.own-progress').filter({ hasText: 'level 1' }).waitFor();
    await start(page, hang, 1);
    await started();
    await button(page, 'Stop').click();
    await finished(page);
    assert.match(await status(page), /^Stopped/);

    await start(page, hang, 1);
    await started();
    while ((await status(page)) === 'Running…') await page.clock.fastForward(31_000);
    assert.match(await status(page), /did not reply for 30 seconds/);
    await run(page, solution, 1.1);
    assert.equal(await status(page), 'Step 1: passed.');
  });

inEditor('output is bounded, and HTML in it stays text', {}, async (page) => {
  const markup = '</script><img src=x onerror="top.hacked=1">';
  await run(page, onTimeout(`for (let i = 0; i < 5000; i++) console.log(i, "x".repeat(9999));
    console.error(\`${markup}\`, new Set([1])); throw new Error(\`${markup}\`);`), 1);
  const output = await page.textContent('.own-output');
  assert.match(output, /^\(4801 earlier lines are not shown\)\n4801 x/);
  assert.ok(output.endsWith(`${markup} [1]`) && output.length < 110_000);
  assert.ok((await report(page)).includes(markup));
  assert.equal(await page.locator('.own-editor img').count(), 0);

  await run(page, replaced(solution, '({ command }))', `({ command: \`${markup}\` }))`), 4);
  const player = await watch(page);
  const events = await player.locator('body').evaluate(() => JSON.stringify(window.player.events));
  assert.ok(events.includes('</script><img'));
  assert.equal(await player.locator('img').count(), 0);
});

inEditor('the keyboard can type, run and leave', {}, async (page) => {
  await page.click('.CodeMirror');
  await page.keyboard.press('Control+Home');
  await page.keyboard.type('// mine\n');
  await page.keyboard.press('ArrowRight'); // elsewhere, this turns the page
  assert.equal(await codeIn(page), `// mine\n${starter}`);
  await page.click('.CodeMirror');
  await page.keyboard.press('Control+Enter');
  await finished(page);
  await page.keyboard.press('Escape');
  assert.equal(await page.evaluate(() => document.activeElement.textContent), 'Run');
});

inEditor('Open and Reset ask before they replace code', {}, async (page) => {
  const open = (buffer) =>
    page.setInputFiles('.own-editor [type=file]', { name: 'a.js', mimeType: 'text/plain', buffer });
  const answering = async (answer, action) => {
    await Promise.all([page.waitForEvent('dialog').then((dialog) => dialog[answer]()), action()]);
    return codeIn(page);
  };
  const openWindowsFile = () => open(Buffer.from('\ufeff// é\r\n// b\r\n'));
  const reset = () => button(page, 'Reset').click();
  await setCode(page, '// mine');
  assert.equal(await answering('dismiss', reset), '// mine');
  assert.equal(await answering('dismiss', openWindowsFile), '// mine');
  assert.equal(await answering('accept', openWindowsFile), '// é\n// b\n');
  const openLatin1File = () => open(Buffer.from('// ë\nlet a;', 'latin1'));
  assert.equal(await answering('accept', openLatin1File), '// \ufffd\nlet a;');
  await open(Buffer.from('// ü', 'utf16le')); // with a byte order mark, Chromium would decode it
  await page.getByRole('alert').filter({ hasText: 'a.js is not UTF-8' }).waitFor();
  assert.equal(await answering('accept', reset), starter);
});

test('a second tab follows the first, so it cannot save older code', { skip }, () =>
  visit(join(folder, path), { under: folder }, async (page) => {
    const other = await page.context().newPage();
    await other.goto(page.url());
    await setCode(page, '// mine');
    await other.locator('.CodeMirror-line').filter({ hasText: '// mine' }).waitFor();
  }));

test('a second tab keeps its cursor and its place while it follows', { skip }, () =>
  visit(join(folder, path), { under: folder }, async (page) => {
    await setCode(page, solution);
    const other = await page.context().newPage();
    await other.goto(page.url());
    const place = () => other.$eval('.CodeMirror', ({ CodeMirror: view }) =>
      [view.getCursor().line, view.getCursor().ch, view.getScrollInfo().top > 1000]);
    await other.$eval('.CodeMirror', ({ CodeMirror: view }) => view.setCursor(240, 4));
    assert.deepEqual(await place(), [240, 4, true]);
    await setCode(page, `// mine\n${solution}`);
    await other.waitForFunction(() =>
      document.querySelector('.CodeMirror').CodeMirror.getLine(0) === '// mine');
    assert.deepEqual(await place(), [241, 4, true]);
  }));

inEditor('the reader is told when the storage is full', {}, async (page) => {
  assert.ok(await page.isHidden('.own-unsaved'));
  await setCode(page, `// ${'x'.repeat(60)}\n`.repeat(100_000));
  assert.ok(await page.isVisible('.own-unsaved'));
  await setCode(page, starter);
  assert.ok(await page.isHidden('.own-unsaved'));
});

inEditor('on a dark phone, each pane fits, and a report is wrapped anew',
  { viewport: phone, colorScheme: 'dark' },
  async (page) => {
    assert.deepEqual(await outOfSight(page, '.own-editor', '.own-task h2', '.own-code'), []);
    await menu(page).selectOption('1');
    await setCode(page, replaced(solution, 'canVote && this', 'this'));
    await button(page, 'Run').click();
    await finished(page);
    assert.deepEqual(await outOfSight(page, '.own-title'), []);
    assert.equal(await page.evaluate(() => document.activeElement.textContent), 'Result');
    const rows = await page.locator('.own-report > span').allTextContents();
    assert.ok(rows.some((row) => row.length > 100), 'no lines were joined');
    const overflow = await page.$eval('.own-result', (box) => box.scrollWidth - box.clientWidth);
    assert.equal(overflow, 0);
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth));
    assert.deepEqual(await faultsOf(page), []);
  });

test('without JavaScript, the page keeps its sidebar and says what is missing', { skip }, () =>
  visit(join(folder, path), { under: folder, javaScriptEnabled: false }, async (page) => {
    assert.equal(await page.innerText('.own-editor'), 'The editor needs JavaScript.');
    assert.ok((await page.locator('.own-editor').boundingBox()).height < 100);
    assert.equal((await page.locator('.sidebar-drawer').boundingBox()).x, 0);
  }));
