// The playground says what a setting or an action did, and shows what its captions refer to.

import assert from 'node:assert/strict';

import { elected, hashOf, inPlayground, press, settled } from './pages.mjs';

const scene = (name, options, visitor) =>
  inPlayground(name, { text: elected, reducedMotion: 'reduce', ...options }, visitor);
const text = (page) => page.inputValue('.editor textarea');
const choose = (page, setting, value) => page.selectOption(`.setting-${setting} select`, value);
const click = (page, name) => page.getByRole('button', { name, exact: true }).click();
const warning = (page) => page.textContent('.warning');

scene('a disabled rule carries over to another node, or the page says so', {}, async (page) => {
  await choose(page, 'without', 'election-restriction');
  await choose(page, 'node', 'plain-safety');
  assert.match(await text(page), /^node plain-safety without election-restriction$/m);
  assert.equal(await warning(page), '');
  await choose(page, 'node', 'plain-election');
  assert.match(await warning(page), /election-restriction cannot be disabled in plain-election/);
});

scene('a bug, a rule or a preset names the setting that it replaces',
  { text: elected.replace('raft', 'plain-membership') }, async (page) => {
    await choose(page, 'without', 'persist-log');
    await choose(page, 'without', 'bug vote-not-saved');
    assert.match(await warning(page), /enables persist-log again/);
    assert.doesNotMatch(await text(page), /without/);
    await page.fill('.editor textarea', elected);
    await page.locator('.warning', { hasText: '“node raft” has no effect' }).waitFor();
    await choose(page, 'node', 'storage');
    assert.match(await warning(page), /bug vote-not-saved does not carry over/);
    await choose(page, 'without', 'persist-log');
    await choose(page, 'begin', { label: 'Partition' });
    assert.match(await warning(page), /“node storage without persist-log” does not carry over/);
    await choose(page, 'begin', { label: 'Figure 8' });
    assert.equal(await warning(page), '');
  });

scene('a node names the setup statements that it ignores',
  { text: 'node compaction\nlimits uncommitted 9\nsnapshots every 4 keep 1\n' }, async (page) => {
    await choose(page, 'node', 'plain-compaction');
    assert.match(await warning(page), /ignores “limits uncommitted 9”.*only the count after/);
    await choose(page, 'node', 'raft');
    assert.equal(await warning(page),
      'raft takes no snapshots, so it ignores “snapshots every 4 keep 1”.');
  });

scene('a booking that does not fit the new node is left out in words, and not as an error',
  { text: undefined }, async (page) => {
    await press(page, 'End', 'L');
    await click(page, 'Fewer tools');
    await click(page, 'Book a seat');
    await click(page, 'More tools');
    const booked = await text(page);
    await choose(page, 'node', 'raft');
    assert.match(await warning(page), /“propose S\d "book 7A Ada"”.*not leader\)\. Branch 1 /);
    assert.equal(await page.locator('.mistakes li').count(), 0);
    await page.click('.branches button:has-text("original")');
    assert.equal(await text(page), booked);
  });

for (const [node, effect, kept] of [
  ['plain-compaction', /discards the entries/, 0],
  ['compaction', /keeps entries 1 to 2 in its log/, 2],
]) {
  scene(`${node} takes a snapshot from the menu, and shows it`,
    { text: `${elected.replace('raft', node)}propose S1 x=1\ndeliver all\n` }, async (page) => {
      await press(page, 'End', '1');
      assert.equal(await page.locator('.strip .snapshot, .snapshot-legend:visible').count(), 0);
      await click(page.locator('.ring-menu'), 'Snapshot');
      assert.match(await text(page), /\ncompact S1\n$/);
      assert.match(await page.innerText('.now'), /^S1 takes a snapshot up to index 2/);
      assert.match(await page.innerText('.now'), effect);
      assert.match(await page.innerText('.values'), /snapshot up to index 2/);
      assert.ok(await page.isVisible('.snapshot-legend'));
      assert.equal(await page.locator('.log-grid [data-server=S1][data-index]').count(), kept);
      const box = await page.locator('.strip .snapshot').boundingBox();
      const cell = await page.locator('.log-grid [data-server=S2][data-index="2"]').boundingBox();
      assert.ok(Math.abs(box.x + box.width - cell.x - cell.width) < 6, 'the box ends at index 2');
      assert.ok(await page.isDisabled('.acts [data-say="compact S1"]'), 'nothing new is applied');
    });
}

scene('a node without snapshots names those that have them', {}, async (page) => {
  await press(page, 'End', '1', 's');
  assert.match(await page.innerText('.now'), /raft takes no snapshots\. Use plain-compaction/);
});

scene('every moment before a violation accepts an action', { text: undefined }, async (page) => {
  await choose(page, 'begin', { label: 'Figure 8, without the rule' });
  for (let back = 1; back <= 6; ++back) {
    await press(page, 'Escape', 'End');
    while (await page.locator('.lamps .broken').count() > 0) await press(page, 'ArrowLeft');
    await press(page, ...Array(back - 1).fill('ArrowLeft'));
    await page.click('.cluster-actions [data-say="clients 3"]');
    assert.match(await text(page), /\nclients 3\n$/, `${back} steps back`);
    assert.equal(await page.locator('.lamps .broken').count(), 0);
    await page.locator('.branches button').first().click();
  }
});

for (const node of ['plain-membership', 'raft']) {
  scene(`${node} says why it rejects a second Add, and starts no server`,
    { text: elected.replace('raft', node) }, async (page) => {
      await press(page, 'End');
      await click(page, 'Add S4');
      await click(page, 'Add S5');
      assert.match(await page.innerText('.now'),
        /S1 rejects “add S5”, because an earlier membership change is still in progress/);
      assert.equal(await page.locator('.ring .server').count(), 4);
      assert.match(await text(page), /\nadd S4\n$/);
    });
}

scene("a link's question stays through a reload and Back, until another scenario opens",
  { text: undefined }, async (page) => {
    const follow = (hash) => page.evaluate((to) => location.assign(to), hash);
    const reload = async () => {
      await page.reload();
      await page.waitForSelector('.raft-playground[data-state=ready]');
    };
    const question = page.locator('.asked p');
    const asked = ['This link asks: Who wins?'];
    await follow(`${hashOf(elected)}&at=end&ask=Who+wins%3F`);
    await question.waitFor();
    await press(page, '1', 'c');
    await reload();
    assert.deepEqual(await question.allTextContents(), asked);
    assert.match(await text(page), /crash S1\n$/);

    await click(page.locator('.asked'), 'More');
    await follow(hashOf('servers 4\n'));
    await question.waitFor({ state: 'detached' });
    await page.goBack();
    await question.waitFor();
    assert.deepEqual(await question.allTextContents(), asked);
    assert.equal(await page.locator('.is-asked, .asked button').count(), 0);

    await choose(page, 'begin', { label: 'Partition' });
    await reload();
    assert.equal(await question.count(), 0);
  });

scene('no error names a file', {}, async (page) => {
  const file = /\.(md|cpp|h|raft)\b|\.\/learn/;
  await page.fill('.say .line', 'zzzzzz');
  await press(page, 'Enter');
  assert.match(await page.innerText('.mistake'), /The scenario language/);
  await page.selectOption('.challenges', { index: 1 });
  await click(page, 'More tools');
  await page.getByRole('tab', { name: 'Scenario' }).click();
  for (const line of ['zzzzzz', 'expect zzzzzz', 'restart S1']) {
    await page.fill('.editor textarea', `servers 5\nnode plain-election\n${line}\n`);
    await press(page, 'Control+Enter');
    assert.match(await page.innerText('.mistakes'), /line 3/);
    assert.doesNotMatch(await page.textContent('.mistakes'), file);
    assert.doesNotMatch(await page.textContent('.challenge'), file);
  }
  await choose(page, 'node', 'naive-copy');
  await page.getByRole('tab', { name: 'C++' }).click();
  assert.doesNotMatch(await page.innerText('.step-hint'), file);
});

// The log checker's longest drawing has 20 entries, and its scenario ends like this one.
const entries = Array.from({ length: 19 }, (_, i) => `x=${i}`);
const longLogs = `servers 7\nnode plain-safety\ntimeout S1\ndeliver all\n${
  entries.map((command) => `propose S1 ${command}\n`).join('')}deliver all\nnote "As drawn."\n` +
  `expect log S1 = [1:-, ${entries.map((command) => `1:${command}`).join(', ')}]\n`;
for (const width of [390, 1366]) {
  scene(`at ${width} pixels, a long drawing shows every entry`,
    { text: longLogs, tools: false, viewport: { width, height: 800 } }, async (page) => {
      await press(page, 'End');
      await settled(page);
      const cells = page.locator('.log-grid [data-server=S7][data-index]');
      assert.equal(await cells.count(), 20);
      const last = await cells.and(page.locator('[data-index="20"]')).boundingBox();
      assert.ok(last.x + last.width <= width, `it ends at ${last.x + last.width}`);
    });
}
