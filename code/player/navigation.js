/**
 * Puts the player's jumps in the browser's history, so that Back returns. The address stays as it
 * is: a reader who runs their program again and reloads the page must get the new run's failure.
 */

import { momentText, readMoment } from '../drawing/moment.js';

export class Navigation {
  /** @param {any} player as in player.js */
  constructor(player) {
    this.player = player;
    addEventListener('popstate', ({ state }) => state && this.#restore(state));
  }

  /**
   * Goes to an event and selects it.
   * @param {number} n
   * @param {string} [source] a variable or a type of message, whose lines are marked
   */
  jump(n, source) {
    const from = this.#current();
    this.player.playback.pause();
    this.player.code?.select(null);
    this.player.pick({ kind: 'event', n, source }, true);
    if (this.#current().moment === from.moment) return;
    history.replaceState(from, '');
    history.pushState(this.#current(), '');
  }

  /** @returns {{ moment: string, source?: string }} */
  #current() {
    const { playback, pickedAt } = this.player;
    const choice = pickedAt === null ? null : this.player.choice;
    const moment = momentText({ n: Math.max(playback.n, 1), choice, question: '' });
    return { moment, source: choice?.source };
  }

  /** @param {{ moment: string, source?: string }} state */
  #restore({ moment, source }) {
    const found = readMoment(moment, this.player.model);
    if (!found) return;
    this.player.playback.pause();
    this.player.goTo(found.n);
    this.player.pick(found.choice && { ...found.choice, source });
  }
}
