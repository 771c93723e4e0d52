/** The two ways to choose a task: a menu, and a map of the levels with the score. */

import { h } from '../../../code/web/drawing/html.js';
import { button, nameOf, signs, titleOf } from './controls.js';
import { outcomeOf } from './progress.js';

/** @typedef {import('./types.js').Task} Task */

export class LevelList {
  menu = h('select', { 'aria-label': 'Level' });
  #score = h('p', { class: 'own-score' });
  #buttons = h('div', { class: 'own-levels', role: 'group', 'aria-label': 'Levels' });
  map = h('div', { class: 'own-map' }, this.#score, this.#buttons);
  #tasks;
  #levels;
  #progress;

  /**
   * @param {Task[]} tasks
   * @param {import('./progress.js').Progress} progress
   * @param {(task: Task) => void} choose
   */
  constructor(tasks, progress, choose) {
    this.#tasks = tasks;
    this.#levels = tasks.filter(({ scenario }) => !scenario);
    this.#progress = progress;
    this.menu.append(...tasks.map(({ id }) => new Option('', id)));
    this.menu.addEventListener('change', () => choose(tasks[this.menu.selectedIndex]));
    this.#buttons.append(...this.#levels.map((task) =>
      button(task.id, () => choose(task), { 'data-level': task.id })));
  }

  /** @param {Task} current @param {string} code the fingerprint of the editor's code */
  draw(current, code) {
    this.#tasks.forEach((task, i) => {
      const sign = signs[outcomeOf(this.#progress.result(task.id)?.verdict)];
      const name = task.step ? `Level ${task.level}, step ${task.step}` : nameOf(task);
      this.menu.options[i].text = `${name}: ${titleOf(task)} ${sign}`;
    });
    this.menu.value = current.id;
    const points = { all: 0, earned: 0, old: 0 };
    this.#levels.forEach((task, i) => {
      const result = this.#progress.result(task.id);
      const outcome = outcomeOf(result?.verdict);
      const old = Boolean(result) && result?.code !== code;
      const cell = this.#buttons.children[i];
      Object.assign(cell.dataset, { outcome, old });
      cell.title = `${nameOf(task)}, ${task.title}: ${outcome}${old ? ' with older code' : ''}`;
      cell.ariaLabel = cell.title;
      cell.ariaCurrent = String(task.level === current.level);
      if (task.later) return;
      points.all += task.points;
      if (outcome === 'passed') points.earned += task.points;
      if (outcome === 'passed' && old) points.old += task.points;
    });
    this.#score.replaceChildren(h('b', {}, `${points.earned} of ${points.all} points`),
      points.old ? `, ${points.old} of them with older code` : '');
    // A newcomer needs no map until there is something on it.
    const tried = this.#levels.filter(({ id }) => this.#progress.result(id));
    this.map.hidden = tried.length < 2 && points.earned === 0;
  }
}
