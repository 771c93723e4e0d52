/** The result of the current task: a report for a failure, and a replay for a pass. */

import { h } from '../../../code/web/drawing/html.js';
import { button, nameOf, scrollBox, signs, titleOf, withCode } from './controls.js';
import { outcomeOf } from './progress.js';
import { reportView, withLinks } from './report_view.js';

/** @typedef {import('./types.js').Task} Task */
/** @typedef {import('./types.js').Verdict} Verdict */

export class Results {
  root = scrollBox('div', 'own-result', 'Result');
  /** @type {Record<string, string>} The addresses of the sections that reports refer to. */
  links = {};
  #old = h('p', { class: 'own-old', hidden: true },
    'This result is for older code. Press Run to check your changes.');
  #watch = button('Watch this run', () => this.#on.watch());
  #on;

  /** @param {{watch: () => void, goTo: (line: number) => void, choose: (task: Task) => void}} on */
  constructor(on) {
    this.#on = on;
  }

  /**
   * @param {Task} task @param {Verdict | undefined} verdict @param {Task | undefined} next
   * @param {HTMLElement} [preview] a replay of a passing run
   */
  show(task, verdict, next, preview) {
    const outcome = outcomeOf(verdict);
    this.root.dataset.outcome = outcome;
    if (!verdict) {
      this.root.replaceChildren(h('p', { class: 'own-empty' }, 'Press ', h('b', {}, 'Run'),
        ' to try your code on a simulated cluster.', h('small', {},
          'In the editor, Ctrl+Enter runs your code and Esc leaves it.')));
      return;
    }
    const runs = verdict.passed && Number(verdict.runs) > 1 ? ` all ${verdict.runs} runs` : '';
    this.#watch.textContent = preview ? 'Enlarge' : 'Watch this run';
    this.root.replaceChildren(...[
      this.#old,
      h('h2', { class: 'own-title', 'data-sign': signs[outcome] },
        `${nameOf(task)} ${outcome}${runs}`),
      ...(verdict.passed ? this.#success(next, preview) : this.#failure(verdict)),
      verdict.output && h('b', {}, 'Console output of the last run'),
      verdict.output && scrollBox('pre', 'own-output', 'Console output', verdict.output),
    ].filter(Boolean));
    this.root.scrollTop = 0;
  }

  /** @param {boolean} old whether the code has changed since @param {boolean} canReplay */
  setAge(old, canReplay) {
    this.#old.hidden = !old;
    this.#watch.hidden = !canReplay;
  }

  /** @param {Task | undefined} next @param {HTMLElement} [preview] */
  #success(next, preview) {
    const onward = next
      ? button(`Next: ${titleOf(next)}`, () => this.#on.choose(next), { class: 'own-primary' })
      : h('span', {}, 'That was the last level.');
    return [h('p', { class: 'own-actions' }, onward, this.#watch), preview];
  }

  /** @param {Verdict} verdict */
  #failure({ run, report, scenario, script, advice, line, ahead }) {
    const actions = [
      scenario?.length && this.#watch,
      line && button(`Go to line ${line}`, () => this.#on.goTo(line)),
    ].filter(Boolean);
    const lines = script?.trimEnd().split('\n').map((text) => h('li', {}, text));
    const title = /^title "(.+)"/m.exec(script ?? '')?.[1];
    // A run is named after its file, as in "levels/02-re-election/06-split-vote.raft with seed 3".
    const runName = run?.replace(/^(?:.*\/)?0?(\d+)-[\w-]+\.raft/,
      (_, number) => (title ? `"${title}"` : `scenario ${number}`));
    const adviceText = withCode(advice ?? '').flatMap((part) =>
      (typeof part === 'string' ? withLinks(part, this.links) : [part]));
    return [
      actions.length > 0 && h('p', { class: 'own-actions' }, actions),
      report && reportView(report, this.links),
      ahead && h('p', {}, withCode('In the starter file, that list is `FEATURES`.')),
      advice && h('p', { class: 'own-advice' }, h('b', {}, 'Advice. '), adviceText),
      lines
        ? h('details', { class: 'own-run' }, h('summary', {}, `The scenario: ${runName}`),
          h('ol', {}, lines))
        : run && h('p', { class: 'own-run' }, `During ${runName}`),
    ];
  }
}
