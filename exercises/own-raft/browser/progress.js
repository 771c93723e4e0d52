/** What a reload must not lose: the current task, the hints shown, and each task's last result. */

/** @typedef {import('./types.js').Verdict} Verdict */
/** @typedef {{verdict: Verdict, code: string}} Result `code` is the graded code's fingerprint. */
/** @typedef {'passed' | 'failed' | 'undecided' | 'skipped' | 'not run'} Outcome */

const prefix = 'raft-own-raft-progress/';

/** The length and the FNV-1a hash. The code itself, once per level, could fill the storage.
 * @param {string} source */
export function fingerprint(source) {
  let hash = 0x811c9dc5;
  for (let i = 0; i < source.length; i++) hash = Math.imul(hash ^ source.charCodeAt(i), 0x1000193);
  return `${source.length}-${hash >>> 0}`;
}

/** @param {Verdict} [verdict] @returns {Outcome} */
export function outcomeOf(verdict) {
  if (!verdict) return 'not run';
  if (verdict.passed) return 'passed';
  if (verdict.ahead) return 'skipped';
  return verdict.undecided ? 'undecided' : 'failed';
}

/** Each value has its own key, so that two tabs don't overwrite each other's results. */
export class Progress {
  /** @type {Map<string, any>} Also serves a browser whose storage is full or disabled. */
  #cache = new Map();
  /** @type {Set<string>} The names of the values that the storage has rejected. */
  #unsaved = new Set();

  /** @param {() => void} changedElsewhere called when another tab has recorded a result */
  constructor(changedElsewhere) {
    addEventListener('storage', ({ key }) => {
      if (!key?.startsWith(prefix)) return;
      this.#cache.delete(key.slice(prefix.length));
      if (key.startsWith(`${prefix}result/`)) changedElsewhere();
    });
    // A page that the Back button restores has missed the events.
    addEventListener('pageshow', ({ persisted }) => {
      if (!persisted) return;
      this.reload();
      changedElsewhere();
    });
  }

  /** Call this after other code in this tab has changed the storage. */
  reload() {
    for (const name of this.#cache.keys()) if (!this.#unsaved.has(name)) this.#cache.delete(name);
  }

  get hasUnsavedResults() {
    return [...this.#unsaved].some((name) => name.startsWith('result/'));
  }

  /** @returns {string | null} the ID of the task that the reader chose last */
  get current() {
    return this.#get('current');
  }

  set current(id) {
    this.#set('current', id);
  }

  /** @param {string} id @returns {number} */
  hintsShown(id) {
    return Number(this.#get(`hints/${id}`)) || 0;
  }

  /** @param {string} id */
  showHint(id) {
    this.#set(`hints/${id}`, this.hintsShown(id) + 1);
  }

  /** @param {string} id @returns {Result | undefined} */
  result(id) {
    const result = this.#get(`result/${id}`);
    return result?.verdict ? result : undefined;
  }

  /** @param {string} id @param {Verdict} verdict @param {string} code its fingerprint */
  record(id, verdict, code) {
    // The console's output can be large, and the reader's code needs the space more.
    const stored = { verdict: { ...verdict, output: undefined }, code };
    this.#set(`result/${id}`, { verdict, code }, stored);
  }

  /** @param {string} name */
  #get(name) {
    if (!this.#cache.has(name)) {
      try {
        this.#cache.set(name, JSON.parse(localStorage.getItem(prefix + name) ?? 'null'));
      } catch {
        this.#cache.set(name, null);
      }
    }
    return this.#cache.get(name);
  }

  /** @param {string} name @param {unknown} value @param {unknown} stored */
  #set(name, value, stored = value) {
    this.#cache.set(name, value);
    try {
      localStorage.removeItem(prefix + name); // if the next line fails, no outdated value remains
      localStorage.setItem(prefix + name, JSON.stringify(stored));
      this.#unsaved.delete(name);
    } catch {
      this.#unsaved.add(name); // the value lasts until the page is closed
    }
  }
}
