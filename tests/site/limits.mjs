// The download limits of the published site, in bytes as static_server.mjs sends them.

import assert from 'node:assert/strict';

export const limits = { chapter: 600_000, module: 450_000 };
const headroom = 0.1; // for other compilers, themes and hosts

/** Returns a line for the log. Throws if `bytes` leaves less than the headroom below `limit`. */
export function checkSize(name, bytes, limit) {
  const spare = 1 - bytes / limit;
  const line = `${name}: ${bytes} bytes, ${(100 * spare).toFixed(1)}% under the limit of ${limit}`;
  assert.ok(spare >= headroom, `${line}. It must stay at least ${100 * headroom}% under.`);
  return line;
}
