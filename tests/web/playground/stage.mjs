// The module as the tests open it: from the file that the build made.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { openModule } from '../../../code/web/playground/module.js';

export const root = fileURLToPath(new URL('../../..', import.meta.url));
export const build = process.env.RAFT_BUILD ?? join(root, 'build');
const bytes = readFileSync(process.env.RAFT_MODULE ?? join(build, 'wasm/raft.wasm'));
export const compiled = new WebAssembly.Module(bytes);
export const openStage = () => openModule(compiled);
