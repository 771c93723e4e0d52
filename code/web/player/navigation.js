/**
 * Puts the player's jumps in the browser's history, so that Back returns. The address stays as it
 * is: a reader who runs their program again and reloads the page must get the new run's failure.
 */

import { momentText, readMoment } from '../drawing/moment.js';

/**
 * @typedef {object} Focus what the code pane shows of a selection
 * @property {string} [source] a variable or a type of message, whose lines are marked
 * @property {number} [difference] the number of a difference from the book's program, from 1
 *
 * @typedef {Focus & { kind: string, n?: number, name?: string }} Choice
 * @typedef {Focus & { moment: string }} State
 */

export class Navigation {
  /** @param {any} player as in player.js */
  constructor(player) {
    this.player = player;
    addEventListener('popstate', ({ state }) => state && this.#restore(state));
  }

  /**
   * Goes to an event, and selects it or something else.
   * @param {number} n
   * @param {Choice} [choice]
   */
  jump(n, choice = { kind: 'event', n }) {
    const from = this.#current();
    this.player.playback.pause();
    this.player.code?.select(null);
    this.player.goTo(n);
    this.player.pick(choice);
    if (JSON.stringify(this.#current()) === JSON.stringify(from)) return;
    history.replaceState(from, '');
    history.pushState(this.#current(), '');
  }

  /** @returns {State} */
  #current() {
    const { playback, pickedAt } = this.player;
    const choice = pickedAt === null ? null : this.player.choice;
    const moment = momentText({ n: Math.max(playback.n, 1), choice, question: '' });
    return { moment, source: choice?.source, difference: choice?.difference };
  }

  /** @param {State} state */
  #restore({ moment, ...focus }) {
    const found = readMoment(moment, this.player.model);
    if (!found) return;
    this.player.playback.pause();
    this.player.goTo(found.n);
    this.player.pick(found.choice && { ...found.choice, ...focus });
  }
}
