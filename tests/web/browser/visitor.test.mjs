// The playground as a person uses it: the clock runs, a press takes 150 ms, and typing is slow.

import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';

import { faultsOf } from './access.mjs';
import {
  elected, hashOf, inPlayground, noBook, press, settled, source, stopTime,
} from './pages.mjs';

const laptop = { viewport: { width: 1366, height: 700 } };
const phone = { viewport: { width: 390, height: 760 }, hasTouch: true, isMobile: true };
const visitor = (name, options, act) =>
  inPlayground(name, { ...laptop, tools: false, paused: false, ...options }, act);

/** Presses where the target is now. Unlike locator.click(), it neither scrolls nor retries. */
async function push(target) {
  const page = target.page();
  await target.waitFor();
  const { x, y, width, height } = await target.boundingBox();
  const screen = page.viewportSize();
  assert.ok(x >= 0 && y >= 0 && x + width <= screen.width && y + height <= screen.height,
    `${target} is off the screen`);
  const point = { x: x + width / 2, y: y + height / 2 };
  const hasMouse = screen.width > phone.viewport.width;
  if (hasMouse) return page.mouse.click(point.x, point.y, { delay: 150 });
  const devtools = await page.context().newCDPSession(page);
  const touch = (type, ...touchPoints) =>
    devtools.send('Input.dispatchTouchEvent', { type, touchPoints });
  // Waiting for the page between the two would make it a long press on a busy machine.
  await Promise.all([touch('touchStart', point), sleep(150).then(() => touch('touchEnd'))]);
  await settled(page);
}

const button = (within, name) => within.getByRole('button', { name, exact: true });
const server = (page, name) => page.locator(`.disc[data-name=${name}] .face`);
const scenario = (page) =>
  page.evaluate(() => document.querySelector('.raft-playground').playground.rehearsal.text);
const told = (page, text) => page.locator('.now', { hasText: text }).waitFor();
const leader = (page) => page.locator('.server.leader .disc').getAttribute('data-name');

async function choose(page, name, action) {
  await push(server(page, name));
  await push(button(page.locator('.ring-menu'), action));
}

async function assertRunning(page) {
  await page.waitForFunction((before) => document.querySelector('.clock').textContent !== before,
    await page.textContent('.clock'));
}

async function assertStopped(page) {
  const before = await page.textContent('.clock');
  await page.waitForTimeout(700);
  assert.equal(await page.textContent('.clock'), before);
}

for (const [device, options] of Object.entries({ laptop, phone })) {
  visitor(`on a ${device}: a crash, an election, a booking, a partition and its healing`, options,
    async (page) => {
      await choose(page, await leader(page), 'Crash');
      assert.equal(await page.locator('.server.selected').count(), 0);
      await told(page, /S[2-5] wins the election/);
      await push(button(page, 'Book a seat'));
      await told(page, 'commits “book 7A Ada”');
      await page.locator('.log-grid .done text', { hasText: 'book 7A Ada' }).nth(3).waitFor();
      const isolated = await leader(page);
      await choose(page, isolated, 'Partition');
      await page.locator('.server.leader').nth(1).waitFor();
      const successor = await page.locator(`.server.leader .disc:not([data-name=${isolated}])`)
        .getAttribute('data-name');
      await push(button(page, `Book at ${successor}`));
      await told(page, `${successor} commits “book 7B Bob”`);
      await page.locator('.dialogue > *', { hasText: /Bob.*Confirmed/ }).waitFor();
      await push(button(page, 'Heal'));
      await told(page, new RegExp(`${isolated} learns of term \\d+ and steps down`));
    });
}

visitor('the first screen has few controls, and an accessible menu', {}, async (page) => {
  const controls = page.locator('.raft-playground :is(button, select, input, textarea):visible');
  assert.ok((await controls.count()) <= 12, (await controls.allInnerTexts()).join());
  await push(server(page, 'S2'));
  await press(page, 'Space');
  assert.deepEqual(await faultsOf(page), []);
});

visitor('on a phone, the menu covers no server, and the legend opens', phone, async (page) => {
  await push(server(page, 'S1'));
  const servers = await page.locator('.ring .servers').boundingBox();
  const menu = await page.locator('.ring-menu').boundingBox();
  assert.ok(menu.y >= servers.y + servers.height - 2, JSON.stringify({ menu, servers }));
  await push(button(page, 'Legend'));
  assert.match(await page.getByRole('dialog').innerText(), /a dropped message/);
  assert.deepEqual(await faultsOf(page), []);
});

/** The elements of `selector` that the menu, or the edge of the Actions pane, hides a part of. */
const hiddenOf = (page, selector) => page.locator(selector).evaluateAll((all) =>
  all.filter((element) => {
    const { left, top, right, bottom } = element.getBoundingClientRect();
    const menu = document.querySelector('.ring-menu').getBoundingClientRect();
    const pane = element.closest('.acts')?.getBoundingClientRect();
    return bottom > (pane?.bottom ?? Infinity) ||
      (left < menu.right && menu.left < right && top < menu.bottom && menu.top < bottom);
  }).map((element) => element.parentElement.dataset.name ?? element.textContent));

for (const servers of [3, 5, 7]) {
  visitor(`no menu covers one of ${servers} servers`,
    { text: `servers ${servers}\nnode plain-election\ntimeout S1\ntimeout S3\n`, paused: true },
    async (page) => {
      const playground = await page.evaluateHandle(() =>
        document.querySelector('.raft-playground').playground);
      const choices = await playground.evaluate((one) => {
        one.startsManual = true; // the messages wait beside their receivers
        one.goTo(one.rehearsal.length);
        const { servers: names, flights } = one.rehearsal.model.last;
        return [...[...names.keys()].map((name) => ({ kind: 'server', name })),
          ...[...flights.keys()].map((id) => ({ kind: 'message', id }))];
      });
      assert.equal(choices.length, servers + 2 * (servers - 1));
      for (const choice of choices) {
        await playground.evaluate((one, picked) => one.pick(picked), choice);
        assert.ok(await page.isVisible('.ring-menu:not(.is-bar)'));
        assert.deepEqual(await hiddenOf(page, '.disc .face'), [], JSON.stringify(choice));
      }
    });
}

visitor('every action fits above every tab', { text: elected }, async (page) => {
  await push(server(page, await leader(page)));
  await push(button(page, 'Show code'));
  await push(button(page, 'More tools'));
  for (const [width, height] of [[1366, 768], [1200, 650]]) {
    await page.setViewportSize({ width, height });
    for (const name of ['C++', 'Scenario']) {
      await page.getByRole('tab', { name }).click();
      for (const key of ['Escape', '1']) {
        await press(page, key);
        await settled(page);
        assert.ok(await button(page, 'Deliver next').isVisible());
        assert.deepEqual(await hiddenOf(page, '.acts :is(button, input, select):visible'), []);
      }
    }
  }
});

visitor('the status line keeps up with the captions', {}, async (page) => {
  await page.selectOption('.setting-begin select', { label: 'Joint consensus' });
  await push(button(page, 'Pause'));
  const news = [];
  while (await button(page, 'Next caption').isEnabled()) {
    await push(button(page, 'Next caption'));
    news.push((await page.innerText('.now')).replace(/ ?Paused.*/, ''));
  }
  assert.deepEqual(news.slice(-4), [
    'S1 appends the joint configuration of {S1 S2 S3} and {S1 S4 S5}.',
    '',
    'S1 appends the configuration {S1 S4 S5}.',
    'S1 commits the configuration {S1 S4 S5}.',
  ]);
});

visitor('no click or key is lost in the Actions pane', { text: elected, tools: true },
  async (page) => {
    await push(server(page, await leader(page)));
    for (let i = 0; i < 20; i++) await push(button(page, 'Propose'));
    assert.equal((await scenario(page)).match(/^propose S1 x=/gm).length, 20);
    await push(page.locator('.command'));
    await press(page, 'Control+a');
    await page.keyboard.type('y=123456\n', { delay: 200 });
    assert.match(await scenario(page), /^propose S1 y=123456$/m);
    await assertRunning(page);
  });

visitor('typing in the scenario loses no key', { tools: true }, async (page) => {
  await leader(page);
  await push(page.locator('.editor textarea'));
  await press(page, 'Control+End');
  await page.keyboard.type('crash S2', { delay: 500 });
  await page.waitForSelector('.server.down');
  assert.match(await scenario(page), /ms\ncrash S2$/);
});

visitor('a server has its menu while a script plays, and the run goes on', {}, async (page) => {
  await page.selectOption('.setting-begin select', { label: 'A booking survives a crash' });
  // An earlier crash would also drop the script's `timeout S1`, and any server could win.
  await page.waitForSelector('.server:is(.candidate, .leader) .disc[data-name=S1]');
  await choose(page, 'S3', 'Crash');
  assert.doesNotMatch(await scenario(page), /crash S1/);
  assert.equal(await leader(page), 'S1');
  assert.doesNotMatch(await page.innerText('.telling'), /Five servers run Raft/);
});

visitor('the keyboard opens the menu, chooses, and gets the focus back', {}, async (page) => {
  // Until S2 has the leader's no-op, the others would deny it their votes.
  await page.locator('.log-grid .done').nth(4).waitFor();
  await page.locator('.disc[data-name=S2]').focus();
  for (const key of ['Enter', 'ArrowDown', 'Enter']) await page.keyboard.press(key, { delay: 300 });
  assert.equal(await page.getAttribute(':focus', 'data-name'), 'S2');
  await told(page, 'S2 wins the election');
});

visitor('a message waits while its menu is open', { text: 'network delay 140ms\ntimeout S1\n' },
  async (page) => {
    await page.waitForFunction(() => parseFloat(document.querySelector('.clock').textContent) > 5);
    await push(page.locator('.message .token').first());
    await assertStopped(page);
    await push(button(page, 'Drop'));
    assert.match(await scenario(page), /^drop S1->S2 /m);
    await assertRunning(page);
  });

visitor('a rejected booking is explained, and time goes on', {}, async (page) => {
  await leader(page);
  await choose(page, 'S2', 'Book a seat');
  await assertRunning(page);
  await told(page, 'S2 rejects the command, because it is not the leader');
  for (const name of ['S2', 'S3', 'S1']) await choose(page, name, 'Crash');
  await push(button(page, 'Book a seat'));
  await told(page, 'There is no leader to take the booking');
});

visitor('"no leader" goes when there is one, and so does a warning when its run does',
  { text: 'servers 3\nnode raft\n', reducedMotion: 'reduce', clock: true }, async (page) => {
    await stopTime(page); // or the message would simply time out
    await button(page, 'Book a seat').click();
    await told(page, 'There is no leader to take the booking');
    await press(page, 'L', 'End');
    assert.match(await page.innerText('.now'), /wins the election/);

    await button(page, 'More tools').click();
    await page.selectOption('.setting-begin select', { label: 'Figure 8' });
    await page.fill('.setting-servers input', '3');
    await press(page, 'Tab');
    assert.match(await page.innerText('.warning'), /cannot run with “servers 3”/);
    assert.equal(await page.inputValue('.setting-servers input'), '5');
    await page.click('.dice');
    assert.ok(await page.isHidden('.warning'));
  });

visitor('a disabled rule withdraws captions in every pane, and outlasts Start over',
  { reducedMotion: 'reduce', tools: true }, async (page) => {
    await page.selectOption('.setting-begin select', { label: 'Figure 8' });
    await page.selectOption('.setting-without select', 'commit-current-term');
    await press(page, ...Array(5).fill('PageDown'));
    assert.match(await page.innerText('.telling'), /differs from the script/);
    for (const [name, pane] of [['Diagram', '.diagram'], ['Events', '.log']]) {
      await page.getByRole('tab', { name }).click();
      await page.locator(pane, { hasText: 'differs from the script' }).waitFor();
      assert.doesNotMatch(await page.textContent(pane), /does not commit/);
    }
    await push(button(page, 'Fewer tools'));
    await push(button(page, 'Start over'));
    assert.match(await page.innerText('.notice'), /commit-current-term is switched off/);
    assert.doesNotMatch(await page.innerText('.telling'), /with the commit check/);
  });

visitor('a link whose scenario has a typo says that it has not run', { text: 'timout S1\n' },
  async (page) => {
    assert.match(await page.innerText('.warning'), /has not run\. Line 1: 'timout'/);
    assert.equal(await page.inputValue('.editor textarea'), 'timout S1\n');
  });

visitor('no lamp is green for an invariant that is not checked',
  { reducedMotion: 'reduce', tools: true }, async (page) => {
    await page.selectOption('.setting-begin select', { label: 'Figure 8, without the rule' });
    assert.deepEqual(await page.locator('.lamps .holds').allTextContents(),
      ['The one checked invariant holds', 'State Machine Safety']);
  });

visitor('a pause outlasts an action', {}, async (page) => {
  await leader(page);
  await push(button(page, 'Pause'));
  await choose(page, 'S1', 'Crash');
  await told(page, /crashes.*Paused/);
  await assertStopped(page);
});

visitor('a violation stops the clock and is explained', {}, async (page) => {
  await page.selectOption('[aria-label=Speed]', '16');
  await page.selectOption('.setting-begin select', { label: 'A forgotten vote' });
  await told(page, /is violated\. S\d/);
  await button(page, 'Play').waitFor();
  await push(button(page, 'Start over'));
  await assertRunning(page);
});

for (const [why, options] of Object.entries({
  'with reduced motion': { reducedMotion: 'reduce' },
  'at a shared moment': { hash: `${hashOf(elected)}&at=8` },
})) {
  visitor(`it starts paused ${why}`, options, async (page) => {
    await told(page, 'Paused');
    await assertStopped(page);
  });
}

visitor('Figure 8 suggests no action, and says which rule is off even after one',
  { reducedMotion: 'reduce' }, async (page) => {
    await page.selectOption('.setting-begin select', { label: 'Figure 8, without the rule' });
    await press(page, 'Shift+ArrowRight');
    assert.match(await page.innerText('.telling'), /^\(a\)/);
    while (/^\(a\)/.test(await page.innerText('.telling'))) await press(page, 'ArrowLeft');
    assert.match(await page.innerText('.telling'), /^Figure 8 without the commit check/);
    await choose(page, await leader(page), 'Crash');
    assert.match(await page.innerText('.notice'), /commit-current-term is switched off/);
    assert.equal(await button(page, 'Next caption').count(), 0);
  });

for (const [device, options] of Object.entries({ laptop, phone })) {
  visitor(`on a ${device}, a message shows its term, and then the code that sent it`,
    { ...options, text: 'node plain-safety\ntimeout S1\n', reducedMotion: 'reduce' },
    async (page) => {
      await press(page, 'End');
      await push(page.locator('.message .token').first());
      assert.match(await page.innerText('.values'), /RequestVote[^]*term 1\s+last_log_index 0/);
      await push(button(page, 'Show code'));
      assert.match(await page.innerText('.step-panel'), /start_election/);
      assert.deepEqual(await faultsOf(page), []);
      await push(button(page, 'Hide code'));
      assert.ok(!(await page.isVisible('.step-panel')));
    });
}

// A step is a button, or a server or message and the item of its menu.
const receive = (...names) => names.map((name) => `${name}: Receive messages`);
const solutions = {
  '02-election/03-split-vote': ['S1: Time out', ...receive('S3'), 'S2: Time out', 'S5: Time out',
    'S2 S4: Deliver now', 'Deliver all', 'S5: Time out', 'Deliver all'],
  '02-election/12-stale-vote': ['S1: Time out', ...receive('S2'), 'S3: Time out', 'S3: Time out',
    ...receive('S2', 'S3'), 'S1: Time out', ...receive('S1')],
  '03-replication/02-overwritten': ['S4: Time out', 'Undo', 'S1: Time out', 'Deliver all',
    'S1: Propose x=1', 'Deliver all', 'S1: Propose x=2', ...receive('S3'), 'S1: Crash', 'Drop all',
    'S2: Time out', 'Deliver all', 'S2: Propose y=1', 'Deliver all', 'S2: Heartbeat',
    'Deliver all'],
  '04-safety/18-longest-log': ['S1: Time out', 'Deliver all', 'S1: Partition',
    ...Array(3).fill('S1: Propose x=1'), 'S2: Time out', 'Deliver all', 'S2: Propose y=1',
    'Deliver all', 'S1: Rejoin', 'S1: Heartbeat', 'Deliver all', 'S1: Time out', 'Deliver all'],
};

async function perform(page, step) {
  const [target, action] = step.split(': ');
  if (!action) return push(button(page, target));
  if (!target.includes(' ')) return choose(page, target, action);
  const id = await page.evaluate((link) => {
    const { flights } = document.querySelector('.raft-playground').playground.rehearsal.model.last;
    return [...flights.values()].find(({ sent }) => `${sent.from} ${sent.to}` === link).id;
  }, target);
  await push(page.locator(`.ring [data-msg="${id}"] .token`));
  await push(button(page, action));
}

const challenges = readFileSync(join(source, 'code/web/playground/challenges.json'), 'utf8');
JSON.parse(challenges).forEach(({ folder }, i) => {
  for (const [device, options] of Object.entries(i === 0 ? { laptop, phone } : { laptop })) {
    visitor(`on a ${device}, clicks alone solve ${folder}`, options, async (page) => {
      await page.selectOption('.challenges', { index: i + 1 });
      assert.match(await page.innerText('.challenge-status'), /^\d+ of \d+ conditions/);
      for (const step of solutions[folder]) await perform(page, step);
      assert.equal(await page.innerText('.challenge-status'), 'Solved!', await scenario(page));
      if (noBook) return;
      const link = new URL(await page.locator('.challenge a').evaluate(({ href }) => href));
      assert.ok(existsSync(link), link.href);
      const chapter = readFileSync(fileURLToPath(link), 'utf8');
      assert.ok(chapter.includes(`id="${link.hash.slice(1)}"`), link.href);
    });
  }
});
