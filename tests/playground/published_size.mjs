// Checks the download size of the published WebAssembly module, which every visitor of the site
// loads. A local build is larger and has no limit.
//
//   node tests/playground/published_size.mjs build/wasm-published/raft.wasm
//
// Exit status: 0 within the limit, 1 over it, 2 bad usage, 77 zopfli is missing.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

const limit = 450_000;
const sources = fileURLToPath(new URL('../../code/', import.meta.url));

function fail(status, message) {
  console.error(message);
  process.exit(status);
}

if (process.argv.length !== 3) fail(2, 'Usage: node tests/playground/published_size.mjs MODULE');
const file = process.argv[2];
if (!existsSync(file)) fail(2, `${file} is missing. Build the target playground-published.`);

// An absolute path would make the size depend on where the repository was cloned.
const bytes = readFileSync(file);
for (const path of [sources, `${dirname(resolve(file))}/`]) {
  if (bytes.includes(path)) fail(1, `${file} contains ${path}. Compile with -ffile-prefix-map.`);
}

// The same compression as in code/playground/assemble.py.
const zopfli = spawnSync('zopfli', ['--i1', '-c', file], { maxBuffer: Infinity });
if (zopfli.error) fail(77, 'Skipped: zopfli is missing (apt-get install zopfli).');
const size = zopfli.stdout.length;
if (zopfli.status !== 0 || size === 0) fail(2, `zopfli cannot compress ${file}: ${zopfli.stderr}`);

const report = `${file}: ${size} bytes compressed, limit ${limit}`;
if (size >= limit) fail(1, `${report}. Find what was added to the module.`);
console.log(report);
