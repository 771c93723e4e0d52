/**
 * The page's end of the worker (worker.js).
 */

import { fromBase64, unpacked } from '../playground/share.js';

/** @typedef {{ text?: string, lastTerm?: number, seed?: number }} Request a drawing, or a seed */
/** @typedef {(number[] | null)[]} Logs the term of each entry; 0 is a hole */
/** @typedef {{ text: string, items: string[], logs?: Logs }} Paragraph */
/**
 * The JSON of `raft logs --json`, or just `error`.
 * @typedef {{ error?: string, possible?: boolean | null, last_term?: number, verdict?: string,
 *   servers?: string[], logs?: Logs, can_win?: string[], safe?: number, scenario?: string,
 *   marks?: { server: string, index: number }[], marks_meaning?: string,
 *   sections?: { title: string, paragraphs: Paragraph[] }[] }} Answer
 */

export class Checker {
  /** @type {Worker | null} */
  #worker = null;
  #isBusy = false;
  #compiled;
  #workerUrl;

  /**
   * @param {WebAssembly.Module} compiled
   * @param {string} workerSource
   */
  constructor(compiled, workerSource) {
    this.#compiled = compiled;
    // A page from a file may start a worker only from a blob.
    this.#workerUrl = URL.createObjectURL(new Blob([workerSource], { type: 'text/javascript' }));
  }

  /** @param {{ module: string, worker: string }} assets from assemble.py */
  static async load({ module, worker }) {
    return new Checker(await WebAssembly.compile(await unpacked(fromBase64(module))), worker);
  }

  /**
   * Cancels any earlier request, whose promise then never settles.
   * @param {Request} request
   * @returns {Promise<Answer>}
   */
  ask(request) {
    this.cancel();
    const worker = (this.#worker ??= new Worker(this.#workerUrl));
    this.#isBusy = true;
    return new Promise((resolve) => {
      worker.onmessage = ({ data }) => {
        this.#isBusy = false;
        resolve(data);
      };
      worker.onerror = () => resolve({ error: 'the browser could not start the checker' });
      worker.postMessage({ compiled: this.#compiled, request });
    });
  }

  /** Stops a search that is running. */
  cancel() {
    if (!this.#isBusy) return;
    this.#worker.onmessage = null;
    this.#worker.terminate();
    this.#worker = null;
    this.#isBusy = false;
  }
}
