// node:test cases that pass and skip.
import assert from 'node:assert/strict';
import { describe, it } from 'node:test';

describe('sample', () => {
  it('passes', () => assert.equal(1 + 1, 2));
  it('draws', { skip: 'no chromium' }, () => assert.fail());
  it('plays', { skip: true }, () => assert.fail());
});
