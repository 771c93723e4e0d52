/**
 * Runs the WebAssembly module (exports.cpp) off the page's thread. Each message has the compiled
 * module and a request, and gets one answer.
 */

const notImplemented = () => 52; // WASI's ENOSYS: the module needs no system call

/** @type {Promise<any> | undefined} */
let instance;

/** @param {WebAssembly.Module} compiled */
async function instantiate(compiled) {
  const calls = WebAssembly.Module.imports(compiled).map(({ name }) => [name, notImplemented]);
  const imports = { wasi_snapshot_preview1: Object.fromEntries(calls) };
  const { exports } = /** @type {any} */ (await WebAssembly.instantiate(compiled, imports));
  exports._initialize();
  return exports;
}

/**
 * @param {any} wasm the module's exports
 * @param {import('./checker.js').Request} request
 * @returns {import('./checker.js').Answer}
 */
function answer(wasm, { text = '', lastTerm = -1, seed }) {
  const bytes = new TextEncoder().encode(text);
  const address = wasm.logs_input(bytes.length);
  new Uint8Array(wasm.memory.buffer, address, bytes.length).set(bytes);
  const length = seed === undefined ? wasm.logs_analyze(lastTerm) : wasm.logs_practice(seed);
  const output = new Uint8Array(wasm.memory.buffer, wasm.logs_output(), length);
  return JSON.parse(new TextDecoder().decode(output));
}

addEventListener('message', async ({ data: { compiled, request } }) => {
  try {
    instance ??= instantiate(compiled);
    postMessage(answer(await instance, request));
  } catch (error) {
    instance = undefined;
    postMessage({ error: `the checker stopped (${error.message}); try a smaller drawing` });
  }
});
