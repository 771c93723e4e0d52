// Real members, and the page that shows them at work (code/web/live).

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import * as http from 'node:http';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { faultsOf } from './access.mjs';
import { emptyPage, missing, patience, source, workshop } from './pages.mjs';

const raftd = process.env.RAFTD ?? join(source, 'build', 'bin', 'raftd');
const skip = missing || (!existsSync(raftd) && 'no browser: raftd was not built');
const members = [];
let page;

// Below those that the system hands out: nobody else gets one while its member is down.
let nextPort = 10_000 + (process.pid % 100) * 100;
async function freePort() {
  const port = nextPort++;
  const server = createServer().listen(port, '127.0.0.1');
  if (!(await once(server, 'listening').catch(() => false))) return freePort();
  await once(server.close(), 'close');
  return port;
}

function start(member) {
  const url = (port) => `http://127.0.0.1:${port}`;
  const [client, peer, http] = member.ports;
  const all = members.map(({ name, ports }) => `${name}=${url(ports[1])}`).join();
  const words = ['--name', member.name, '--initial-cluster', all, '--listen-client-urls'];
  words.push(url(client), '--listen-peer-urls', url(peer), '--listen-client-http-urls', url(http));
  member.process = spawn(raftd, words, { cwd: workshop(), stdio: 'ignore' });
}

async function begin(names, host = '127.0.0.1') {
  for (const name of names) {
    members.push({ name, ports: [await freePort(), await freePort(), await freePort()] });
  }
  members.forEach(start);
  page = await emptyPage({ viewport: { width: 1280, height: 800 } });
  page.setDefaultTimeout(patience);
  const address = `http://${host}:${members[0].ports[2]}/`;
  for (let attempt = 0; attempt < patience / 100; ++attempt) {
    if (await page.goto(address).catch(() => null)) break;
    await sleep(100);
  }
  // The page begins anew until it knows where all of them are.
  await page.waitForFunction(() => window.live?.members.every((one) => one.page && one.clients[0]));
  await page.waitForSelector('.member.leads');
  await page.waitForFunction(() => !document.querySelector('.member.down'));
}
async function end() {
  for (const { process } of members.splice(0)) process?.kill('SIGKILL');
  await page?.close();
}
after(end);

// A busy machine can cost the leader its office at any time; a client then asks again, and may hear
// that its first request has been `done`.
async function call(member, path, request, done = /already exists/) {
  const url = `http://127.0.0.1:${member.ports[2]}/v3/${path}`;
  for (const until = Date.now() + patience; ; await sleep(100)) {
    const answer = await fetch(url, { method: 'POST', body: JSON.stringify(request) })
      .catch((error) => new Response(error.message, { status: 503 }));
    const said = await answer.text();
    if (answer.ok || done.test(said)) return;
    assert.ok(Date.now() < until, said);
  }
}
const put = (member, key) => call(member, 'kv/put', { key: btoa(key), value: btoa('hello') });

test('what a client writes is seen on all members', { skip }, async () => {
  await begin('abc');
  await put(members[0], 'greeting');
  await page.waitForFunction(() => {
    const servers = [...window.live.run.model.last.servers.values()];
    const entries = ({ log }) => Array.from({ length: log.length }, (_, i) => log.at(i + 1));
    const greets = (entry) => entry?.command === 'greeting=hello';
    return servers.length === 3 && servers.every((one) => entries(one).some(greets));
  });
  assert.match(await page.textContent('#clients'), /greeting=hello/);
});

// As in Codespaces: the browser reaches one port under another name, and the proxy rewrites Host
// and Origin.
test('behind a forwarded port, the page follows its own member', { skip }, async (t) => {
  const host = `localhost:${members[1].ports[2]}`;
  const proxy = http.createServer((request, response) => {
    const headers = { ...request.headers, host };
    if (headers.origin) headers.origin = `http://${host}`;
    const { method } = request;
    const url = `http://127.0.0.1:${members[1].ports[2]}${request.url}`;
    const forwarded = http.request(url, { method, headers }, (answer) =>
      answer.pipe(response.writeHead(answer.statusCode, answer.headers)),
    );
    request.pipe(forwarded.on('error', () => response.destroy()));
    response.on('close', () => forwarded.destroy());
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  const remote = await emptyPage({ viewport: { width: 1280, height: 800 } });
  t.after(async () => {
    await remote.close();
    proxy.close().closeAllConnections();
  });
  remote.setDefaultTimeout(patience);
  await remote.goto(`http://127.0.0.1:${proxy.address().port}/`);
  await remote.waitForFunction(() => window.live?.run.model.last.servers.get('S2')?.log.length > 0);
  assert.ok(await remote.isVisible('#forwarded'));
  assert.equal(await remote.locator('.member.down').count(), 0);
  assert.equal(await page.isVisible('#forwarded'), false);
});

test('who is killed is seen as down, and the page goes on without it', { skip }, async () => {
  members[0].process.kill('SIGKILL');
  await page.waitForSelector('.member.down:has-text("S1")');
  await page.waitForSelector('.member.leads:not(.down)');
  await put(members[1], 'second');
  await page.waitForFunction(() => window.live.run.model.last.servers.get('S3').log.length >= 3);
  start(members[0]);
  await page.waitForSelector('.member:not(.down):has-text("S1")');
});

// A member that has just restarted may not know the other members' addresses yet.
test('the history survives a member list without addresses', { skip }, async () => {
  await page.evaluate(() => void (window.runBefore = window.live.run));
  const incomplete = await page.evaluate(() =>
    window.live.members.map((one) => ({ ...one, page: '', clients: [] })),
  );
  await page.route('**/members', (route) => route.fulfill({ json: incomplete }));
  await page.waitForFunction(() => window.live.members.every((one) => one.clients.length === 0));
  await page.unroute('**/members');
  await page.waitForFunction(() => window.live.members.every((one) => one.clients.length > 0));
  assert.ok(await page.evaluate(() => window.live.run === window.runBefore));
});

test('the picture can be held, and looked at', { skip }, async () => {
  // In one go: the picture begins anew whenever the page hears news of the members.
  await page.waitForFunction(() => {
    const space = new KeyboardEvent('keydown', { key: ' ', bubbles: true });
    const { servers } = window.live.run.model.last;
    if (servers.size === 3) document.body.dispatchEvent(space);
    return window.live.held !== null;
  });
  const held = await page.evaluate(() => window.live.n);
  await page.keyboard.press('ArrowLeft');
  assert.equal(await page.evaluate(() => window.live.n), held - 1);
  assert.deepEqual(await faultsOf(page), []);
  await page.click('#ring .disc');
  assert.match(await page.textContent('#details'), /commit index/);
  await page.click('#hold');
  assert.equal(await page.textContent('#hold'), 'Pause');
});

test('where users are enabled, it asks who looks, and forgets him', { skip }, async () => {
  const [one] = members;
  await call(one, 'auth/user/add', { name: 'root', password: 'correct-horse' });
  await call(one, 'auth/user/grant', { user: 'root', role: 'root' });
  await call(one, 'auth/user/add', { name: 'counter', password: 'battery-staple' });
  await call(one, 'auth/enable', {}, /user name is empty/);
  await page.waitForSelector('#who:not([hidden])');
  assert.equal(await page.isVisible('#app'), false);
  const logIn = async (name, password) => {
    await page.fill('#name', name);
    await page.fill('#password', password);
    await page.click('#who button');
  };
  await logIn('root', 'wrong');
  await page.waitForSelector('#refused:has-text("authentication failed")');
  await logIn('counter', 'battery-staple');
  await page.waitForSelector('#refused:has-text("permission to read all keys")');
  assert.equal(await page.inputValue('#password'), '');
  await logIn('root', 'correct-horse');
  await page.waitForSelector('#app:not([hidden]) .ring-box');
  // It hears the other members, too, and they know his token.
  await page.waitForFunction(() => window.live.run.model.length > 0);
  await page.waitForFunction(() =>
    [...window.live.run.model.last.servers.values()].every((server) => server.up),
  );
  assert.equal(await page.evaluate(() => localStorage.length + document.cookie.length), 0);
  await page.reload();
  await page.waitForSelector('#who:not([hidden])');
});

test('nine members are shown, also to whoever types localhost', { skip }, async () => {
  await end();
  await begin('jklmnopqr', 'localhost');
  assert.equal(await page.locator('#ring .disc').count(), 9);
  members[8].process.kill('SIGKILL');
  await page.waitForSelector('.member.down:has-text("S9")');
});
