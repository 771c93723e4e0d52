// Nothing that a reader typed in the playground is replaced without a way back.

import assert from 'node:assert/strict';

import { elected, hashOf, inBook, inPlayground, press, settled } from './pages.mjs';

const still = { reducedMotion: 'reduce' };
const scene = (name, visitor, options) =>
  inPlayground(name, { text: elected, ...still, ...options }, visitor);

const mine = '# Mine.\nservers 3\nnode raft\ntimeout S2\ndeliver all\n' +
  'repeat 2\n  heartbeat S2\nend\ncrash S3\n';
const typo = mine.replace('crash S3', 'crsh S1');

const editor = (within) => within.locator('.editor textarea');
const text = (within) => editor(within).inputValue();
const click = (within, name) => within.getByRole('button', { name, exact: true }).click();
const ready = (page) => page.waitForSelector('.raft-playground[data-state=ready]');
const showsOtherThan = (page, old) => page.waitForFunction((typed) =>
  document.querySelector('.editor textarea').value !== typed, old);
const follow = (page, hash) => page.evaluate((to) => location.assign(to), hash);

async function showScenario(within) {
  const more = within.getByRole('button', { name: 'More tools' });
  if (await more.isVisible()) await more.click();
  await within.getByRole('tab', { name: 'Scenario' }).click();
}

async function openEarlier(within, wanted) {
  await showScenario(within);
  const menu = within.getByLabel('Earlier versions');
  await menu.focus();
  const texts = await menu.locator('option').evaluateAll((all) => all.map(({ title }) => title));
  assert.ok(texts.includes(wanted), texts.join('\n----\n'));
  await menu.selectOption({ index: texts.indexOf(wanted) });
  assert.equal(await text(within), wanted);
}

async function onFirstScreen(page, name) {
  await click(page, 'Fewer tools');
  await click(page, name);
}

async function fillSetting(page, name, value) {
  await page.fill(`.setting-${name} input`, value);
  await press(page, 'Enter', 'Escape');
}

// These need a scenario that runs, so they leave one with an error as it is.
const changes = {
  Play: (page) => page.click('.buttons .play'),
  'Next event': (page) => click(page, 'Next event'),
  'a button': (page) => page.click('.cluster-actions [data-say="clients 3"]'),
  'a key': (page) => press(page, 'Escape', '1', 'c'),
  'a statement': async (page) => {
    await page.fill('.say .line', 'crash S1');
    await press(page, 'Enter', 'Escape');
  },
  'an action in the past': (page) => press(page, 'Escape', 'Home', '1', 't'),
  Network: (page) => page.selectOption('.setting-network select', { label: '10% loss' }),
  Node: (page) => page.selectOption('.setting-node select', 'plain-safety'),
  Disable: (page) => page.selectOption('.setting-without select', 'persist-vote'),
  Servers: (page) => fillSetting(page, 'servers', '5'),
  Seed: (page) => fillSetting(page, 'seed', '5'),
  'the dice': (page) => page.click('.dice'),
};

// These replace any text.
const replacements = {
  'a preset': (page) => page.selectOption('.setting-begin select', { label: 'Partition' }),
  "a bug's scenario": (page) =>
    page.selectOption('.setting-begin select', { label: 'votes twice' }),
  'a challenge': (page) => page.selectOption('.challenges', { index: 1 }),
  'a link': (page) => follow(page, hashOf('servers 4\n')),
  'a link with an error': (page) => follow(page, hashOf('srvers 4\n')),
  'a paste': (page) => editor(page).fill('servers 2\n'),
};

async function assertWaysBack(page, typed) {
  await showsOtherThan(page, typed);
  await press(page, 'Control+z');
  assert.equal(await text(page), typed, 'Ctrl+Z');
  await press(page, 'Control+Shift+z');
  assert.notEqual(await text(page), typed, 'Ctrl+Shift+Z');
  await page.reload();
  await ready(page);
  await openEarlier(page, typed);
}

for (const [name, change] of Object.entries({ ...changes, ...replacements })) {
  scene(`a typed scenario can be brought back after ${name}`, async (page) => {
    await press(page, 'End');
    await editor(page).fill(mine);
    await change(page);
    await assertWaysBack(page, mine);
  });
}

scene('no control that needs a run changes a scenario with a typo', async (page) => {
  await press(page, 'End');
  await editor(page).fill(typo);
  for (const [name, change] of Object.entries(changes)) {
    await change(page);
    await settled(page);
    assert.equal(await text(page), typo, name);
    assert.match(await page.innerText('.now'), /has not run\. Line 9: 'crsh'/, name);
    assert.equal(await page.getAttribute('.buttons .play', 'aria-label'), 'Play', name);
  }
  assert.equal(await page.inputValue('.setting-node select'), 'raft');
  await editor(page).fill(mine);
  await page.click('.buttons .play');
  await showsOtherThan(page, mine);
});

const startOver = { 'Start over': (page) => onFirstScreen(page, 'Start over') };
for (const [name, replace] of Object.entries({ ...replacements, ...startOver })) {
  scene(`a scenario with a typo can be brought back after ${name}`, async (page) => {
    await editor(page).fill(typo);
    await replace(page);
    await assertWaysBack(page, typo);
    assert.match(await page.innerText('.mistakes'), /line 9 'crsh'/);
  });
}

scene('Play keeps the typed lines after one that fails', async (page) => {
  await press(page, 'End');
  for (const line of ['restart S1', 'propose S2 x=1']) {
    const typed = `${elected}${line}\ncrash S3\n`;
    await editor(page).fill(typed);
    await changes.Play(page);
    await changes['Next event'](page);
    assert.match(await page.innerText('.now'), /stops at line 6/);
    assert.equal(await text(page), typed);
  }
});

scene("a challenge's Undo has a way back", async (page) => {
  await replacements['a challenge'](page);
  await showScenario(page);
  await editor(page).fill(mine);
  await onFirstScreen(page, 'Undo');
  await assertWaysBack(page, mine);
});

scene('a branch keeps its typo, and a deleted branch is an earlier version', async (page) => {
  await page.click('.dice');
  await editor(page).fill(typo);
  await page.click('.branches button:has-text("original")');
  assert.equal(await text(page), elected);
  await page.click('.branches button:has-text("seed")');
  assert.equal(await text(page), typo);
  await page.click('.branches button:has-text("original")');
  await page.click('.branches .forget');
  await openEarlier(page, typo);
});

scene('opening an earlier version keeps the current one', async (page) => {
  await editor(page).fill(mine);
  await editor(page).fill('servers 2\n');
  await openEarlier(page, mine);
  await openEarlier(page, 'servers 2\n');
});

scene('typing in the middle keeps the caret, and can be undone', async (page) => {
  await editor(page).focus();
  await press(page, 'Control+Home');
  await page.keyboard.type('seed 4\n');
  await page.waitForFunction(() => document.querySelector('.setting-seed input').value === '4');
  await page.keyboard.type('#');
  assert.equal(await text(page), `seed 4\n#${elected}`);
  await press(page, 'Control+z');
  assert.equal(await text(page), `seed 4\n${elected}`);
});

for (const [name, texts, keys] of [
  ['Ctrl+Z', [mine, mine.replace('crash S3\n', '')], ['Control+z']],
  ['Ctrl+Shift+Z', [mine.replace('crash S3\n', ''), mine], ['Control+z', 'Control+Shift+z']],
]) {
  scene(`a line that ${name} brings back is stored`, async (page) => {
    for (const typed of texts) await editor(page).fill(typed);
    await press(page, ...keys);
    await replacements['a preset'](page);
    await openEarlier(page, mine);
  });
}

scene('one Ctrl+Z undoes Play, however long it has run', async (page) => {
  await press(page, 'End');
  await editor(page).fill(mine);
  await changes.Play(page);
  await showsOtherThan(page, mine);
  await showsOtherThan(page, await text(page));
  await press(page, 'Control+z');
  assert.equal(await text(page), mine);
});

scene('undoing and redoing does not push out older drafts', async (page) => {
  await editor(page).fill(mine);
  await replacements['a preset'](page);
  const countAfterRoundTrip = async () => {
    await press(page, 'Control+z', 'Control+Shift+z');
    return page.evaluate(() => localStorage.length);
  };
  assert.equal(await countAfterRoundTrip(), await countAfterRoundTrip());
});

/** @type {(page: any, move: () => Promise<unknown>) => Promise<string[]>} */
async function runAfter(page, move) {
  const before = await text(page);
  await move();
  await showsOtherThan(page, before);
  return [await text(page), ...await page.locator('.branches [aria-pressed]').allTextContents()];
}

for (const [name, start] of [['the default scenario', undefined], ['a link', elected]]) {
  scene(`Back and Forward return to the runs that started from ${name} and from a pasted link`,
    async (page) => {
      await editor(page).fill(mine);
      const first = await runAfter(page, () => page.click('.dice'));
      await runAfter(page, () => follow(page, hashOf('servers 4\n')));
      const second = await runAfter(page, () => page.click('.dice'));
      assert.deepEqual(await runAfter(page, () => page.goBack()), first);
      await page.reload();
      await ready(page);
      assert.deepEqual(await runAfter(page, () => page.goForward()), second);
      assert.deepEqual(await runAfter(page, () => page.goBack()), first);
    }, { text: start });
}

scene('a link that is pasted again opens afresh, and Back still has its earlier run',
  async (page) => {
    await editor(page).fill(mine);
    await follow(page, hashOf(elected)); // the current address, which changes nothing
    await page.reload();
    await ready(page);
    assert.equal(await text(page), mine);
    await runAfter(page, () => follow(page, hashOf('servers 4\n')));
    assert.equal((await runAfter(page, () => follow(page, hashOf(elected))))[0], elected);
    assert.equal((await runAfter(page, () => page.evaluate(() => history.go(-2))))[0], mine);
  });

scene('Back returns to the unchanged default scenario, even without storage', async (page) => {
  const first = await text(page);
  await runAfter(page, () => follow(page, hashOf('servers 4\n')));
  assert.equal((await runAfter(page, () => page.goBack()))[0], first);
}, { text: undefined, without: 'sessionStorage' });

scene('a reload keeps the run, its branches, its moment and a typo', async (page) => {
  await page.selectOption('.setting-begin select', { label: 'Figure 8' });
  await page.selectOption('.setting-without select', 'commit-current-term');
  await press(page, 'Escape', ...Array(5).fill('PageDown'));
  const shown = async () => [await text(page), await page.innerText('.place'),
    await page.innerText('.branches'), await page.innerText('.telling')];
  const before = await shown();
  assert.match(before[3], /differs from the script/);
  await page.reload();
  await ready(page);
  assert.deepEqual(await shown(), before);

  await editor(page).fill(typo);
  await page.reload();
  await ready(page);
  assert.equal(await text(page), typo);
  assert.match(await page.innerText('.mistakes'), /line 9 'crsh'/);
});

scene('a new visit opens its link, and offers the earlier run', async (page) => {
  await press(page, 'End', '1', 'c');
  const address = page.url();
  await page.goto('about:blank');
  await page.goto(address);
  await ready(page);
  assert.equal(await text(page), elected);
  await openEarlier(page, `${elected}crash S1\n`);
});

scene('without storage, the page keeps earlier versions and asks before it closes',
  async (page) => {
    await editor(page).click();
    await editor(page).fill(mine);
    await replacements['a preset'](page);
    await openEarlier(page, mine);
    const asked = page.waitForEvent('dialog');
    await page.close({ runBeforeUnload: true });
    assert.equal((await asked).type(), 'beforeunload');
  }, {
    before: (page) => page.addInitScript(() => {
      Storage.prototype.setItem = () => {
        throw new DOMException('full', 'QuotaExceededError');
      };
    }),
  });

scene('a link to a scenario with a typo says so, and opens its text', async (page) => {
  await press(page, 'End');
  await editor(page).fill(typo);
  await click(page, 'Share');
  assert.match(await page.innerText('.sharing [role=alert]'), /Line 9: 'crsh'.*with this error/);
  await page.getByLabel('A question').fill('Why?');
  const address = await page.inputValue('.sharing [readonly]');
  await page.goto('about:blank');
  await page.goto(address);
  await ready(page);
  await changes.Play(page);
  assert.ok(await editor(page).isVisible());
  assert.equal(await text(page), typo);
  assert.match(await page.innerText('.warning'), /has not run\. Line 9/);
  assert.match(await page.innerText('.asked'), /Why\?/);
});

const figureId = '#scenario-02-election-basic-election';
inBook('a live figure keeps a typed scenario through its buttons, a reload and a link',
  'chapters/02-election/chapter.html', { hash: `${figureId}@11ms`, ...still }, async (page) => {
    const figure = page.locator(figureId);
    const tryIt = async () => {
      await click(figure, 'Try it');
      await figure.locator('.is-tried').waitFor();
    };
    await tryIt();
    await showScenario(figure);
    await editor(figure).fill(typo);
    await click(figure, 'Back to the recorded run');
    await tryIt();
    assert.equal(await text(figure), typo);

    await figure.getByRole('button', { name: 'Share' }).click();
    const { hash } = new URL(await page.inputValue('.sharing [readonly]'));
    await page.reload();
    await tryIt();
    assert.equal(await text(figure), typo);

    await editor(figure).fill(mine);
    await follow(page, hash);
    await showsOtherThan(page, mine);
    assert.equal(await text(figure), typo);
    assert.equal(await page.locator('.figure-warning').count(), 0);
    await openEarlier(figure, mine);
  });
