/**
 * The same figure as a playground, in which the reader leads the run, and back again. The
 * playground (code/web/playground) and its module come when somebody wants them for the first time.
 * It begins at the moment at which the figure stands, and keeps what was done in it.
 */

import { h } from '../drawing/html.js';
import { readMoment } from '../drawing/moment.js';
import { fragmentOf, scenarioOf } from '../playground/share.js';
import { load } from '../drawing/load.js';

export class Live {
  constructor(figure, text, folder) {
    Object.assign(this, { figure, text, folder, isOpen: false });
    this.button = h('button', {
      type: 'button',
      class: 'figure-try',
      click: () => (this.isOpen ? this.close() : this.open()),
    });
    figure.controls.root.append(this.button);
    this.#say('Try it');
  }

  /** Puts the playground in the place of the recorded run. */
  async open() {
    const { root, playback } = this.figure;
    playback.pause();
    this.#say('Loading…', true);
    try {
      this.stage = await (this.begun ??= this.#begin());
    } catch (problem) {
      console.warn(`The playground cannot run here: ${problem.message}`);
      this.begun = null;
      return this.#say('The playground failed to load. Try again');
    }
    this.isOpen = true;
    root.classList.add('is-tried');
    this.#say('Back to the recorded run');
    this.stage.playground.goTo(playback.n);
    this.stage.playground.start();
  }

  /** Where the reader is, and `fork`: what he has made of the scenario, as an address holds it. */
  async moment() {
    this.stage.playground.pause();
    const { rehearsal, choice } = this.stage.playground;
    return { fork: `${(await fragmentOf(rehearsal)).slice(1)}&at=`, n: rehearsal.n, choice };
  }

  /** Opens such a fork, at the moment that follows it; false if either is damaged. */
  async openFork(address) {
    const { text, described } = (await scenarioOf(`#${address}`)) ?? {};
    if (!text) return false;
    await this.open();
    if (!this.isOpen) return true; // the button says why
    const { playground } = this.stage;
    playground.open(text, 'shared link', { described });
    if (playground.rehearsal.isUnreadable) return true; // the playground shows the error
    const moment = readMoment(address.split('&at=')[1], playground.rehearsal.model);
    if (!moment) return false;
    playground.goTo(moment.n);
    playground.select(moment.choice);
    return true;
  }

  async #begin() {
    await Promise.all([
      load(`${this.folder}/raft-playground.css`),
      load(`${this.folder}/raft-playground.js`),
    ]);
    const stage = h('div', { class: 'raft-playground', 'data-scenario': this.text });
    stage.dataset.full = `${this.folder}/playground.html`;
    this.figure.root.prepend(stage);
    // After a click the figure takes the focus, but the playground needs it for its own keys.
    const refocus = () =>
      document.activeElement === this.figure.root && stage.focus({ preventScroll: true });
    stage.addEventListener('click', refocus, { capture: true });
    await globalThis.startPlayground(stage);
    if (stage.playground) return stage;
    stage.remove();
    throw new Error('the WebAssembly module did not start');
  }

  close() {
    if (!this.isOpen) return;
    this.stage.playground.pause();
    this.isOpen = false;
    this.figure.root.classList.remove('is-tried');
    this.#say('Try it');
  }

  #say(text, isBusy = false) {
    this.button.ariaBusy = isBusy;
    this.button.textContent = text;
  }
}
