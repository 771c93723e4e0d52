// The pages open the exported progress and the shared links of earlier releases.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

import { scenarioOf } from '../../code/web/playground/share.js';
import { importOwnRaftProgress, ownRaftProgress }
  from '../../code/web/exercise/own_raft_storage.js';
import { asFile, everything, fromFile, ownRaftIn, takeIn }
  from '../../code/web/exercise/progress.js';

// As in a browser, the keys are the storage's own properties.
class Storage {
  getItem(key) {
    return this[key] ?? null;
  }

  setItem(key, value) {
    this[key] = value;
  }
}

for (const release of ['8da6f341', '8c49f260']) {
  const fixture = (name) => readFileSync(new URL(`${release}/${name}`, import.meta.url), 'utf8');

  test(`exported progress of ${release} is imported whole`, () => {
    globalThis.localStorage = new Storage();
    globalThis.dispatchEvent = () => true;
    const file = fixture('raft-exercises.json');
    assert.ok(takeIn(fromFile(file), false));
    assert.ok(importOwnRaftProgress(JSON.parse(file).ownRaftProgress ?? {}, true));
    const exported = asFile(everything(), ownRaftIn(file), ownRaftProgress());
    assert.deepEqual(JSON.parse(exported), JSON.parse(file));
  });

  test(`a shared link of ${release} has its run`, async () => {
    for (const { fragment, ...run } of JSON.parse(fixture('links.json'))) {
      assert.deepEqual(await scenarioOf(fragment), run);
    }
  });
}
