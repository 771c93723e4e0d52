/** The editor on the own-Raft page: connects the task, the code, the grader and the result. */

import { h } from '../../../code/web/drawing/html.js';
import { button, nameOf } from './controls.js';
import { GraderClient } from './grader_client.js';
import { LevelList } from './level_list.js';
import { PaneTabs } from './pane_tabs.js';
import { fingerprint, outcomeOf, Progress } from './progress.js';
import { replayPreview, showReplay } from './replay.js';
import { Results } from './results.js';
import { SourcePane } from './source_pane.js';
import { TaskPane } from './task_pane.js';

/** @typedef {import('./types.js').Task} Task */
/** @typedef {import('./types.js').Verdict} Verdict */

class Workbench {
  #root;
  /** @type {Task[]} */
  #tasks;
  #task;
  #grader;
  #editor;
  #taskPane;
  #levelList;
  /** @type {AbortController | undefined} */
  #job;
  /** @type {AbortController | undefined} */
  #preview;
  /** @type {Map<string, string>} By fingerprint, since a replay needs the code that was graded. */
  #gradedSources = new Map();

  #progress = new Progress(() => this.#drawResult());
  #tabs = new PaneTabs();
  #runAll = button('Run all levels', () => this.#runAllOrStop());
  #status = h('span', { class: 'own-status', role: 'status' });
  #runCount = h('span', { class: 'own-progress' });
  #unsavedResults = h('p', { class: 'own-unsaved-results', role: 'alert', hidden: true },
    "This browser's storage is full or disabled, so your results are not saved.");
  #results = new Results({
    watch: () => showReplay(this.#root, this.#replayTitle(), (signal) => this.#replay(signal)),
    goTo: (line) => {
      this.#tabs.show('Code');
      this.#editor.goTo(line);
    },
    choose: (task) => {
      this.#choose(task);
      this.#tabs.show('Task');
      this.#taskPane.focus();
    },
  });

  /** @param {HTMLElement} root */
  constructor(root) {
    const { starter = '', tasks = '[]', grader = '', links = '{}' } = root.dataset;
    this.#root = root;
    this.#tasks = JSON.parse(tasks);
    this.#results.links = JSON.parse(links);
    this.#grader = new GraderClient(grader);
    const templates = [...root.querySelectorAll('template')];
    this.#taskPane = new TaskPane(templates, this.#tasks, this.#progress);
    this.#levelList = new LevelList(this.#tasks, this.#progress, (task) => this.#choose(task));
    this.#editor = new SourcePane(this.#layOut(), starter, {
      change: () => this.#drawMarks(),
      run: () => this.#run([this.#task]),
      replaced: () => {
        this.#job?.abort(); // its results would count for the new code
        this.#progress.reload();
        this.#status.textContent = '';
        this.#drawResult();
      },
    }).editor;
    // A reader who arrives with code of their own skips the steps.
    const first = this.#editor.text === starter ? this.#tasks[0] : this.#levels()[0];
    this.#task = this.#tasks.find(({ id }) => id === this.#progress.current) ?? first;
    this.#tabs.show('Task');
    this.#editor.showHandler();
    this.#choose(this.#task);
    // The book's own shortcuts, such as the arrow keys, would leave the page.
    root.addEventListener('keydown', (event) => event.stopPropagation());
  }

  /** @returns {HTMLElement} the pane for the code */
  #layOut() {
    /** @param {any[]} children */
    const bar = (...children) => h('div', { class: 'own-bar' }, ...children);
    const tabs = this.#tabs;
    const state = h('p', { class: 'own-state' },
      h('b', {}, 'Result'), this.#status, ' ', this.#runCount);
    const panes = [
      tabs.add('Task', bar(this.#levelList.menu), this.#taskPane.task),
      tabs.add('Protocol', bar(h('b', {}, 'Protocol')), this.#taskPane.protocol),
      tabs.add('Code'),
      tabs.add('Result', bar(state, this.#runAll), this.#unsavedResults, this.#results.root,
        this.#levelList.map),
    ];
    this.#root.replaceChildren(h('div', { class: 'own-panes' }, tabs.root, panes));
    return panes[2];
  }

  #levels() {
    return this.#tasks.filter(({ scenario }) => !scenario);
  }

  /** @param {Task} task */
  #choose(task) {
    this.#task = task;
    this.#progress.current = task.id;
    if (this.#root.dataset.running !== 'true') this.#status.textContent = '';
    if (task.handler) this.#editor.showHandler(task.handler);
    this.#taskPane.show(task);
    this.#drawResult();
  }

  /** @param {boolean} withPreview whether a pass also shows the servers running */
  #drawResult(withPreview = false) {
    this.#preview?.abort();
    const { signal } = (this.#preview = new AbortController());
    const verdict = this.#progress.result(this.#task.id)?.verdict;
    const preview = withPreview && verdict?.passed
      ? replayPreview(this.#replayTitle(), this.#replay(signal))
      : undefined;
    const next = this.#tasks[this.#tasks.indexOf(this.#task) + 1];
    this.#results.show(this.#task, verdict, next, preview);
    this.#drawMarks();
  }

  /** Updates everything that depends on the code in the editor. */
  #drawMarks() {
    const code = fingerprint(this.#editor.text);
    this.#results.setAge(this.#progress.result(this.#task.id)?.code !== code,
      this.#gradedSource() !== undefined);
    this.#levelList.draw(this.#task, code);
    this.#taskPane.checkStarter(this.#task, this.#editor.text);
  }

  /** @returns {string | undefined} the code of the current result, unless a reload has lost it */
  #gradedSource() {
    const code = this.#progress.result(this.#task.id)?.code ?? '';
    const { text } = this.#editor;
    return code === fingerprint(text) ? text : this.#gradedSources.get(code);
  }

  #replayTitle() {
    return `Your servers in ${nameOf(this.#task).toLowerCase()}`;
  }

  /** Has its own worker, so that grading goes on meanwhile. @param {AbortSignal} signal */
  #replay(signal) {
    const lines = this.#progress.result(this.#task.id)?.verdict.scenario;
    return this.#grader.replay(this.#gradedSource() ?? '', this.#task, lines, signal);
  }

  #runAllOrStop() {
    if (this.#root.dataset.running === 'true') this.#job?.abort();
    else this.#run(this.#levels());
  }

  /** Stops the current job, if any. @param {Task[]} tasks */
  async #run(tasks) {
    this.#job?.abort();
    const job = (this.#job = new AbortController());
    /** @type {Verdict[]} */
    const verdicts = [];
    this.#editor.clearMark();
    this.#showState('Running…', true);
    this.#tabs.show('Result');
    const status = await this.#grade(tasks, verdicts, job.signal).then(
      () => summary(tasks, verdicts),
      (error) => (job.signal.aborted ? `Stopped. ${summary(tasks, verdicts)}` : error.message),
    );
    if (this.#job !== job) return;
    this.#showState(status, false);
    // The result's heading shows the same, but a screen reader announces only the status.
    this.#status.classList.toggle('own-repeated', tasks.length === 1 && verdicts.length === 1);
  }

  /** @param {Task[]} tasks @param {Verdict[]} verdicts filled in @param {AbortSignal} signal */
  #grade(tasks, verdicts, signal) {
    const source = this.#editor.text;
    const code = fingerprint(source);
    this.#gradedSources.set(code, source);
    const startedOn = this.#task;
    let hasFailed = false;
    return this.#grader.grade(source, tasks, signal, ({ progress, level, verdict }) => {
      if (progress) {
        this.#runCount.textContent = `level ${progress.level}, run ${Math.max(progress.runs, 1)}`;
      }
      const task = tasks.find((one) => one.level === level);
      if (!task) return;
      verdicts.push(verdict);
      this.#progress.record(task.id, verdict, code);
      this.#unsavedResults.hidden = !this.#progress.hasUnsavedResults;
      if (!hasFailed && !verdict.passed && !verdict.ahead) {
        hasFailed = true;
        if (this.#task === startedOn && level !== startedOn.level) this.#choose(task);
        if (verdict.line && source === this.#editor.text) this.#editor.mark(verdict.line);
      }
      if (task === this.#task) this.#drawResult(tasks.length === 1);
      else this.#drawMarks();
    });
  }

  /** @param {string} status @param {boolean} running */
  #showState(status, running) {
    this.#root.dataset.running = String(running);
    this.#runAll.textContent = running ? 'Stop' : 'Run all levels';
    this.#status.textContent = status;
    this.#status.classList.remove('own-repeated');
    this.#runCount.textContent = '';
  }
}

/** @param {Task[]} tasks @param {Verdict[]} verdicts of those that have finished */
function summary(tasks, verdicts) {
  if (tasks.length === 1) return `${nameOf(tasks[0])}: ${outcomeOf(verdicts[0])}.`;
  const outcomes = tasks.map((_, i) => outcomeOf(verdicts[i]));
  const counts = ['passed', 'failed', 'undecided', 'skipped', 'not run'].flatMap((outcome) => {
    const count = outcomes.filter((one) => one === outcome).length;
    return count > 0 ? [`${count} ${outcome}`] : [];
  });
  return `Levels: ${counts.join(', ')}.`;
}

const root = document.querySelector('.own-editor');
if (root instanceof HTMLElement) new Workbench(root);
