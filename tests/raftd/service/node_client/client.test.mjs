// The members that ENDPOINTS names, used as the examples of the npm package etcd3 use etcd. Each
// test has keys of its own. node_client.py starts the members.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { after, test } from 'node:test';

import etcd3 from 'etcd3';

const hosts = process.env.ENDPOINTS.split(',');
const client = new etcd3.Etcd3({ hosts });
after(() => client.close());

test('keys are text, bytes or JSON', async () => {
  await client.put('foo').value('bar');
  assert.equal(await client.get('foo').string(), 'bar');
  await client.put('answer').value(42);
  assert.equal(await client.get('answer').number(), 42);
  await client.put('object').value(JSON.stringify({ a: [1] }));
  assert.deepEqual(await client.get('object').json(), { a: [1] });
  assert.equal(await client.get('nothing'), null);
  assert.equal((await client.delete().key('foo')).deleted, '1');
});

test('a namespace has its own keys', async () => {
  const users = client.namespace('users/');
  for (const name of ['c', 'a', 'b']) await users.put(name).value(name.toUpperCase());
  assert.deepEqual(await users.getAll().strings(), { a: 'A', b: 'B', c: 'C' });
  assert.deepEqual(await users.getAll().sort('Key', 'Descend').limit(2).keys(), ['c', 'b']);
  assert.equal(await client.getAll().prefix('users/').count(), 3);
  await users.delete().all();
  assert.equal(await users.getAll().count(), 0);
});

test('a condition is held against the value, the version or a revision', async () => {
  const create = () =>
    client
      .if('once', 'Create', '==', 0)
      .then(client.put('once').value('first'))
      .else(client.get('once'))
      .commit();
  assert.equal((await create()).succeeded, true);
  const second = await create();
  assert.equal(second.succeeded, false);
  assert.equal(second.responses[0].response_range.kvs[0].value.toString(), 'first');
});

test('software transactional memory counts right', async () => {
  await client.put('counter').value(0);
  const add = () =>
    client.stm({ retries: 100 }).transact(async (tx) => {
      await tx.put('counter').value((await tx.get('counter').number()) + 1);
    });
  await Promise.all(Array.from({ length: 10 }, add));
  assert.equal(await client.get('counter').number(), 10);
});

test('a lease keeps its keys for as long as its client lives', async () => {
  const lease = client.lease(3);
  await lease.put('alive').value('yes');
  await new Promise((done) => setTimeout(done, 4000));
  assert.equal(await client.get('alive').string(), 'yes');
  await lease.revoke();
  assert.equal(await client.get('alive'), null);
  const renewed = client.lease(60, { autoKeepAlive: false });
  await renewed.grant();
  await renewed.keepaliveOnce();
  await renewed.revoke();
});

test('a lock is held by one', async () => {
  const lock = await client.lock('mutex').acquire();
  await assert.rejects(client.lock('mutex').acquire(), etcd3.EtcdLockFailedError);
  await lock.release();
  assert.equal(await client.lock('mutex').do(async () => 'done'), 'done');
});

test('a watch is told of puts and deletes, and can begin in the past', async () => {
  const { header } = await client.put('watched/a').value('1');
  const watcher = client.watch().prefix('watched/').startRevision(header.revision).watcher();
  const told = [];
  watcher.on('put', (kv) => told.push(`${kv.key}=${kv.value}`));
  const deleted = once(watcher, 'delete');
  await client.put('watched/b').value('2');
  await client.delete().key('watched/a');
  await deleted;
  assert.deepEqual(told, ['watched/a=1', 'watched/b=2']);
  await watcher.cancel();
});

test('an election has one leader, and then the next', async () => {
  const election = client.election('office', 5);
  const first = election.campaign('first');
  await once(first, 'elected');
  assert.equal(await election.leader(), 'first');
  const second = client.election('office', 5).campaign('second');
  const elected = once(second, 'elected');
  const observer = await election.observe();
  assert.equal(observer.leader(), 'first');
  await first.proclaim('first, again');
  assert.equal(await election.leader(), 'first, again');
  await first.resign();
  await elected;
  assert.equal(await election.leader(), 'second');
  await observer.cancel();
  await second.resign();
});

test('errors are those of etcd', async () => {
  await assert.rejects(client.put('x').value('1').lease(4711), /requested lease not found/);
  await assert.rejects(client.leaseClient.leaseRevoke({ ID: '4711' }), etcd3.EtcdLeaseInvalidError);
  await assert.rejects(client.put('').value('1').exec(), /key is not provided/);
});
