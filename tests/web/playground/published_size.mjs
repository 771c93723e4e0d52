// Checks the download size of the published WebAssembly module, which every visitor of the site
// loads: the script that carries it, as a host sends it. A local build is larger and has no limit.
//
//   node tests/web/playground/published_size.mjs build/site-playground/split/raft-module.js
//
// Exit status: 0 within the limit, 1 over it, 2 bad usage.
import { existsSync, readFileSync } from 'node:fs';

import { checkSize, limits } from '../../book/site/limits.mjs';
import { compressed } from '../../book/site/static_server.mjs';

function fail(status, message) {
  console.error(message);
  process.exit(status);
}

if (process.argv.length !== 3) {
  fail(2, 'Usage: node tests/web/playground/published_size.mjs MODULE');
}
const file = process.argv[2];
if (!existsSync(file)) fail(2, `${file} is missing. Build the target playground-published.`);

try {
  console.log(checkSize(file, compressed(readFileSync(file)).length, limits.module));
} catch (error) {
  fail(1, `${error.message} Find what was added to the module.`);
}
