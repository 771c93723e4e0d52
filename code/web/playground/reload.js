/**
 * Brings a playground's run back after a reload, or after the browser's Back or Forward button.
 */

import { runPrefix } from '../exercise/playground_storage.js';
import { showQuestion } from './address.js';

/** @typedef {any} Playground as in playground.js, with the parts that wiring.js adds */

/** Saves the run for this tab whenever the reader leaves the page or its history entry. */
export class RunKeeper {
  #playground;
  #id;
  /** @type {string | null} The run as a reload would open it anyway, which is not saved. */
  #unchanged;
  /** @type {Map<string, string>} What was saved, for Back and Forward without storage. */
  #saved = new Map();

  /**
   * @param {Playground} playground
   * @param {string} id tells the runs of one page apart
   */
  constructor(playground, id) {
    this.#playground = playground;
    this.#id = id;
    this.#unchanged = this.#contents();
    addEventListener('pagehide', () => this.#save());
    // A phone may discard a hidden tab without any further event.
    document.addEventListener('visibilitychange', () => document.hidden && this.#save());
  }

  /** @returns {boolean} whether the page was loaded again, and had a run to restore */
  restoreAfterLoad() {
    return isReturnVisit() && this.#restore();
  }

  /**
   * Saves the run, and restores that of another history entry.
   * @param {string} id
   * @param {() => boolean} open for an entry without a run; returns whether it replaced the run
   */
  switchTo(id, open) {
    if (id === this.#id) return;
    this.#unchanged = null;
    this.#save();
    this.#id = id;
    if (!this.#restore() && open()) this.#unchanged = this.#contents();
  }

  get #key() {
    return `${runPrefix}${location.pathname}:${this.#id}`;
  }

  #contents() {
    const { text, bug, branches } = this.#playground.rehearsal;
    return JSON.stringify([text, bug, branches.length]);
  }

  #save() {
    this.#playground.editor.run();
    const { rehearsal, opened, isSimple, choice, root } = this.#playground;
    const state = JSON.stringify({ run: rehearsal.saved(), isSimple, choice,
      isAsked: root.classList.contains('is-asked'),
      opened: { ...opened, challenge: opened.challenge?.label } });
    this.#saved.set(this.#key, state);
    try {
      sessionStorage.removeItem(this.#key);
      if (this.#contents() !== this.#unchanged) sessionStorage.setItem(this.#key, state);
    } catch {
      // Without storage, drafts.js asks before typed text is lost.
    }
  }

  #restore() {
    const saved = this.#read();
    if (saved) restore(this.#playground, saved);
    return Boolean(saved);
  }

  #read() {
    try {
      return JSON.parse(this.#saved.get(this.#key) ?? sessionStorage.getItem(this.#key));
    } catch {
      return null;
    }
  }
}

/** @type {{ hash: string, id: string } | null} */
let lastEntry = null;

/**
 * Names the current history entry, for the full playground. The fragment alone would not do: a link
 * that is pasted a second time must open afresh, and not replace the first entry's run.
 * @returns {string}
 */
export function historyEntryId() {
  const { hash } = location;
  if (!history.state?.entry) {
    // A link to the current address replaces the entry, which keeps its run.
    const id = lastEntry?.hash === hash ? lastEntry.id : crypto.getRandomValues(new Uint32Array(2));
    history.replaceState({ entry: String(id) }, '');
  }
  lastEntry = { hash, id: history.state.entry };
  return lastEntry.id;
}

function isReturnVisit() {
  const [visit] = performance.getEntriesByType('navigation');
  return /** @type {PerformanceNavigationTiming} */ (visit)?.type !== 'navigate';
}

/** @type {(playground: Playground, saved: any) => void} */
function restore(playground, { run, opened, isSimple, choice, isAsked }) {
  const challenge = playground.props.challenges.find(({ label }) => label === opened.challenge);
  playground.open(opened.text, opened.label, { bug: opened.bug, challenge });
  playground.pause();
  playground.choice = choice;
  playground.rehearsal.restore(run);
  playground.showTools(!isSimple);
  if (opened.question) showQuestion(playground, opened.question, isAsked);
  playground.settings.warn('');
  if (playground.rehearsal.isUnreadable) playground.showScenario();
}
