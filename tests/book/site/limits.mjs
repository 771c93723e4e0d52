// The download limits of the published site, in bytes as static_server.mjs sends them.

import assert from 'node:assert/strict';

// The headroom is for other compilers, themes and hosts. The module needs less: it does not depend
// on the theme, clang 22 always compiles it, and it is compressed before the host sees it.
export const limits = {
  chapter: { bytes: 600_000, headroom: 0.1 },
  module: { bytes: 540_000, headroom: 0.02 },
};

/** Returns a line for the log. Throws if `bytes` leaves less than the headroom below the limit. */
export function checkSize(name, bytes, { bytes: limit, headroom }) {
  const spare = 1 - bytes / limit;
  const line = `${name}: ${bytes} bytes, ${(100 * spare).toFixed(1)}% under the limit of ${limit}`;
  assert.ok(spare >= headroom, `${line}. It must stay at least ${100 * headroom}% under.`);
  return line;
}
