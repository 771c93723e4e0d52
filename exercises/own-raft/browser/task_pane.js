/** The task with its hints, and the protocol's sections for it (docs/_ext/own_raft_tasks.py). */

import { h } from '../../../code/web/drawing/html.js';
import { button, scrollBox, titleOf, withCode } from './controls.js';

/** @typedef {import('./types.js').Task} Task */

export class TaskPane {
  task = scrollBox('div', 'own-task own-prose', 'Task');
  protocol = scrollBox('div', 'own-protocol own-prose', 'Protocol');
  #otherStarter = h('p', { class: 'own-old' }, "This step uses the starter file's this.state and " +
    'this.peers, which your code may not have. To follow it, press Reset. You can switch back.');
  #templates;
  #steps;
  #progress;

  /**
   * @param {HTMLTemplateElement[]} templates
   * @param {Task[]} tasks
   * @param {import('./progress.js').Progress} progress
   */
  constructor(templates, tasks, progress) {
    this.#templates = templates;
    this.#steps = tasks.filter(({ step }) => step).length;
    this.#progress = progress;
  }

  /** @param {Task} task */
  show(task) {
    const template = this.#templates.find(({ dataset }) => dataset.task === task.id);
    const [text, ...hints] = template ? document.importNode(template.content, true).children : [];
    const facts = [
      `Level ${task.level}`,
      task.step && `step ${task.step} of ${this.#steps}`,
      task.points && `${task.points} ${task.later ? 'extra ' : ''}points`,
    ];
    this.task.replaceChildren(
      h('p', { class: 'own-facts' }, facts.filter(Boolean).join(' · ')),
      h('h2', { tabindex: -1 }, titleOf(task)),
      this.#otherStarter,
      text,
      this.#hints(task.id, hints),
    );
    const key = withCode('In the starter file, each input calls a handler. `this.reply` is the ' +
      'reply, and `this.state` is its `state`.');
    this.protocol.replaceChildren(h('p', { class: 'own-facts' }, key),
      ...this.#sections(task.level));
    this.task.scrollTop = this.protocol.scrollTop = 0;
  }

  /** @param {Task} task @param {string} source */
  checkStarter(task, source) {
    this.#otherStarter.hidden = !task.scenario || /\bpeers\b/.test(source);
  }

  focus() {
    this.task.querySelector('h2')?.focus({ preventScroll: true });
  }

  /** @param {string} id @param {Element[]} hints */
  #hints(id, hints) {
    const boxes = hints.map((hint, i) =>
      h('div', { class: 'own-hint', tabindex: -1 }, h('b', {}, `Hint ${i + 1}`), hint));
    const draw = () => {
      const shown = this.#progress.hintsShown(id);
      boxes.forEach((box, i) => (box.hidden = i >= shown));
      next.hidden = shown >= boxes.length;
      next.textContent = `Show hint ${shown + 1} of ${boxes.length}`;
    };
    const next = button('', () => {
      this.#progress.showHint(id);
      draw();
      const box = boxes.findLast(({ hidden }) => !hidden);
      box.focus({ preventScroll: true }); // so that a screen reader reads it
      this.task.scrollTop = box.offsetTop - 8;
    });
    draw();
    return h('div', { class: 'own-hints' }, boxes, next);
  }

  /** The level's own sections come first and are open. Those of earlier levels are folded.
   * @param {number} level */
  #sections(level) {
    /** @param {HTMLTemplateElement} template */
    const isOwn = ({ dataset }) => dataset.levels?.split(' ').includes(String(level));
    const earlier = this.#templates.filter((template) =>
      !isOwn(template) && template.dataset.first && Number(template.dataset.first) <= level);
    return [...this.#templates.filter(isOwn), ...earlier].map((template) =>
      h('details', { open: isOwn(template) }, h('summary', {}, template.dataset.title),
        document.importNode(template.content, true)));
  }
}
