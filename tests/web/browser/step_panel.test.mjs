// The step panel in the player. smoke.test.mjs has the basic case, and figures.test.mjs the book's.

import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';

import { faultsOf } from './access.mjs';
import { inPlayer, make, missing, player, press, source, visit, workshop } from './pages.mjs';

const skip = missing || false;
const scenario = '04-safety/restriction-on';
const denial = { scenario, hash: '#74ms', reducedMotion: 'reduce' };
const heading = (page) => page.locator('.step-heading').innerText();
const line = (page, hasText) => page.locator('.step-line', { hasText });

/** The scenario's replay, after `edit` has changed its recording and returned a diagnosis. */
function edited(name, edit) {
  const html = readFileSync(player(scenario), 'utf8');
  const data = JSON.parse(/id="steps">([^<]*)/.exec(html)[1]);
  const parts = { diagnosis: edit(data) ?? null, steps: data };
  const page = html.replace(/(?<=id="(steps|diagnosis)">)[^<]*/g,
    (_, id) => JSON.stringify(parts[id]).replaceAll('<', '\\u003c'));
  writeFileSync(join(workshop(), name), page);
  return join(workshop(), name);
}

inPlayer('the keyboard selects a line and finds its steps', denial, async (page) => {
  await page.getByRole('listbox', { name: 'Lines of handle_request_vote' }).focus();
  await press(page, 'ArrowDown', ',');
  assert.match(await heading(page), /S3 receives RequestVote from S1/);
  assert.match(await page.innerText('.step-line[aria-selected=true]'), /bool grant = true/);
  await press(page, '.');
  assert.match(await heading(page), /S2 receives RequestVote from S3/);
});

inPlayer('a selected server shows its last step until the run moves', denial, async (page) => {
  await press(page, '1');
  assert.match(await heading(page), /ms S1 receives AppendEntriesReply/);
  await press(page, 'ArrowLeft');
  assert.match(await heading(page), /ms S2 receives RequestVote/);
});

inPlayer("a selected fault does not show another event's step", denial, async (page) => {
  await page.getByRole('tab', { name: 'Events' }).click();
  const crash = page.locator('#log').getByText('crashes and loses');
  for (let i = 0; i < 30 && !await crash.count(); ++i) await press(page, 'ArrowLeft');
  await crash.click();
  assert.match(await heading(page), /The servers' variables/);
});

inPlayer('a disabled rule is struck out', { ...denial, scenario: '04-safety/restriction-off' },
  async (page) => {
    const rule = line(page, 'rule: election-restriction').locator('code');
    assert.match(await rule.evaluate((code) => getComputedStyle(code).textDecoration), /through/);
    await rule.click();
    assert.match(await page.innerText('.line-search'), /ran in 0 steps/);
  });

inPlayer('a laptop shows why S1 does not commit in Figure 8, without scrolling',
  { scenario: '04-safety/figure-8-checked', hash: '#173ms' }, async (page) => {
    assert.match(await page.innerText('.step-summary'), /match_index \{S2: 3, S3: 0 → 2, S4: 0/);
    const rule = line(page, 'rule: commit-current-term');
    assert.match(await rule.innerText(), /yes/);
    const { y, height } = await rule.boundingBox();
    assert.ok(y + height < (await page.locator('.line-search').boundingBox()).y);
  });

for (const [width, height, colorScheme] of [[1366, 768, 'light'], [390, 844, 'dark']]) {
  inPlayer(`the panel fits ${width} pixels, and is accessible`,
    { ...denial, viewport: { width, height }, colorScheme }, async (page) => {
      if (width < 700) await page.getByRole('tab', { name: 'Code' }).click();
      await line(page, 'rule: election-restriction').click();
      assert.ok(await page.evaluate(() => [...document.querySelectorAll('html, .step-code')]
        .every(({ scrollWidth, clientWidth }) => scrollWidth <= clientWidth)));
      await page.evaluate(() => scrollTo(0, document.body.scrollHeight)); // past the sticky bars
      assert.deepEqual(await faultsOf(page), []);
    });
}

test('source and values stay text', { skip }, () => {
  const markup = '<i>x</i> &amp;';
  const file = edited('markup.html', ({ files: [{ lines }], values }) => {
    for (const number in lines) lines[number] += ` // ${markup}`;
    for (const value of values) value[1] = markup;
  });
  return visit(file, denial, async (page) => {
    for (const part of ['.step-summary', '.step-code'])
      assert.ok((await page.innerText(part)).includes(markup), part);
  });
});

function crashLastStep({ functions, paths, steps }) {
  const call = functions[paths[steps.at(-1)[3]][0]];
  call.marks = call.marks.replace('r', '!');
}

test('a replay that ends in a crash opens on that step', { skip }, () =>
  visit(edited('crash.html', crashLastStep), {}, async (page) => {
    assert.match(await page.innerText('.step-crash'), /raft\.h:\d+/);
    assert.ok(await page.isVisible('.step-line.is-crashed'));
  }));

const given = "Given the same state, the book's program does this differently:";

/**
 * A stall at the end, and three differences: in the one-line function `send`, which starts folded,
 * in a step without events, and in the step at which the stall is reported.
 */
function diagnose(data) {
  const { files, functions, inputs, steps } = data;
  const stepOf = (text) => steps.findLast((step) => inputs[step[1]][0] === text);
  const difference = (step, event, name, yours) => ({
    kind: 'behavior', step, event, text: `At 1 ms, S2 did this. ${given}`, yours, books: ['b'],
    note: 'It may be harmless.',
    lines: [{ path: files[0].path, line: functions.find((each) => each.name === name).line,
      reason: 'It ran <b>here</b>:' }],
  });
  const [[event]] = stepOf('S2 receives RequestVote from S3');
  const [, , ...rest] = stepOf('S1 reaches its election timeout');
  inputs.push(['S1 does nothing visible', []]);
  data.silent = [[900, 9, 'S1', 30_500, inputs.length - 1, ...rest]];
  const end = steps.at(-1)[0].at(-1);
  const others = [difference(900, steps[8][0].at(-1), 'start_election', ['ticks = 7']),
    difference(901, end, 'receive', ['votes = {}'])];
  return {
    failure: { kind: 'stall', event: end, label: 'Stalled',
      text: 'Nothing was committed.', advice: 'Check <b>this</b>.' },
    difference: { ...difference(899, event, 'send', ['<i>a</i>']), others },
  };
}

const isInView = (locator) => locator.evaluate((element) => {
  const { x, y, width, height } = element.getBoundingClientRect();
  return element.contains(document.elementFromPoint(x + width / 2, y + height / 2));
});

for (const [width, height, colorScheme] of [[1366, 768, 'dark'], [390, 664, 'light']]) {
  test(`a replay opens on the line that differs, at ${width} pixels`, { skip }, () =>
    visit(edited('differs.html', diagnose), { viewport: { width, height }, colorScheme },
      async (page) => {
        const marked = page.locator('.is-different');
        assert.match(await marked.innerText(), /^It ran <b>here[^]*void send\(/);
        assert.ok(await isInView(marked));
        assert.match(await page.innerText('.step-difference'), /^Given [^]*<i>a<\/i>[^]*harmless/);
        assert.match(await page.innerText('#caption'), /^Nothing was committed\.$/);
        await press(page, 'v');
        assert.match(await page.innerText('#caption'), /committed\. Check <b>this/);
        assert.match(await heading(page), /The servers' variables/);
        await page.click('#difference');
        assert.ok(await isInView(marked));
        await page.getByRole('link', { name: 'ticks = 7' }).click();
        assert.equal(await heading(page), '30.5 ms S1 does nothing visible');
        assert.match(await marked.innerText(), /void start_election\(/);
        assert.ok(await isInView(marked));
      }));
}

test("the verdict shows every server's variables, even if the last step differs", { skip }, () =>
  visit(edited('differs.html', diagnose), {}, async (page) => {
    await page.getByRole('link', { name: 'votes = {}' }).click();
    assert.match(await page.innerText('.is-different'), /void receive\(/);
    await page.click('#verdict');
    assert.match(await heading(page), /The servers' variables/);
    await page.goBack();
    assert.match(await page.innerText('.is-different'), /void receive\(/);
  }));

test('a step without events has an address, and its new values are links', { skip }, () =>
  visit(edited('differs.html', diagnose), { hash: '#20&on=S1&difference=2' }, async (page) => {
    await page.getByRole('link', { name: 'candidate', exact: true }).click();
    assert.match(await heading(page), /does nothing visible/);
    assert.match(await page.innerText('.is-source'), /role = Role::candidate/);
    assert.deepEqual(await faultsOf(page), []);
  }));

test('a crash wins over the difference, which is one click away', { skip }, () => {
  const file = edited('both.html', (data) => {
    const { failure, difference } = diagnose(data);
    crashLastStep(data);
    return { difference, failure: { ...failure, kind: 'crash' } };
  });
  return visit(file, {}, async (page) => {
    assert.ok(await isInView(page.locator('.step-line.is-crashed')));
    await page.click('#difference');
    assert.match(await heading(page), /S2 receives RequestVote from S3/);
  });
});

inPlayer('a new value leads to the line that wrote it', denial, async (page) => {
  await page.locator('.step-values span', { hasText: /^voted_for/ }).getByText('none').click();
  assert.match(await page.innerText('.is-source'), /voted_for\.reset\(\)/);
  assert.ok(await isInView(page.locator('.is-source')));
  assert.match(await heading(page), /S2 receives RequestVote from S3/);
});

test('an address wins over the difference', { skip }, () =>
  visit(edited('differs.html', diagnose), { hash: '#20' }, async (page) =>
    assert.equal(await page.inputValue('#jump-to'), '20')));

test("an unmet expectation has a verdict, and leads back through the servers' variables",
  { skip }, () => {
    writeFileSync(join(workshop(), 'unmet.raft'),
      'node plain-safety\nrun 400ms\nexpect no leader\n');
    assert.throws(() => make('unmet.html', 'run', 'unmet.raft', '-q', '--trace', 'unmet.html'));
    return visit(join(workshop(), 'unmet.html'), {}, async (page) => {
      assert.match(await page.innerText('#verdict'), /not met/);
      await page.getByRole('link', { name: 'leader', exact: true }).click();
      assert.match(await page.innerText('.is-source'), /role = Role::leader/);
      await press(page, 'v');
      assert.match(await heading(page), /The servers' variables/);
    });
  });

test('a JSON Lines trace opens without the panel', { skip }, () => {
  make('old.jsonl', 'run', join(source, `diagrams/${scenario}.raft`), '-q', '--trace', 'old.jsonl');
  const file = make('old.html', 'trace', 'old.jsonl', '--to', 'html', '-o', 'old.html');
  return visit(file, denial, async (page) => {
    assert.equal(await page.locator('.ring .server').count(), 3);
    assert.ok(await page.isHidden('#code'));
  });
});
