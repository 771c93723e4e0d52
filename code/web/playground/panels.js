/**
 * The page around the pieces: the stage with its caption and its controls, and the panels beside
 * it, which are tabs where there is little room.
 *
 *     const panels = new Panels(pieces, does);
 *     root.replaceChildren(...panels.all);
 *     panels.show({ caption, now, more, clock, place, speed, plays, begins, mistakes });
 *
 * `pieces` are the parts of a Playground; `does` has a function for each control.
 */

import { h } from '../drawing/html.js';
import { say } from '../drawing/svg.js';
import { speeds } from '../player/playback.js';
import { fullLegend, legend } from './legend.js';
import { withPageTitle } from './rejection.js';

const views = {
  acts: ['Actions', 'Actions'],
  scenario: ['Scenario', 'Scenario'],
  source: ['C++', 'The C++ code that just ran'],
  diagram: ['Diagram', 'Space-time diagram'],
  events: ['Events', 'Events'],
};

export class Panels {
  constructor(pieces, does) {
    Object.assign(this, { pieces, does });
    this.tabs = Object.entries(views).map(([name, [words]]) =>
      h('button', { role: 'tab', 'data-tab': name, click: () => does.tab(name) }, words),
    );
    this.mistakes = h('ol', { class: 'mistakes', role: 'alert' });
    this.said = h('span', { class: 'said', role: 'status' });
    const { settings, lamps, acts, branches, editor, source, diagram, log } = pieces;
    this.panes = h('button', { class: 'link panes', click: does.panes }, 'Show all panes');
    const hideCode = h('button', { class: 'hide-code', click: does.hideCode }, 'Hide code');
    this.all = [
      settings.root,
      lamps.root,
      this.#stage(),
      pieces.challenges.root,
      h('div', { class: 'tabs', role: 'tablist', 'aria-label': 'Views' }, this.tabs),
      this.panes,
      panel('acts', lamps.report, acts.root),
      panel('scenario', branches.root, editor.root, this.mistakes, this.#file()),
      panel('source', hideCode, source.root),
      panel('diagram', diagram.div),
      panel('events', log.div),
    ];
  }

  /** Whether the panels are tabs, because there is little room. */
  get areTabs() {
    return this.tabs[0].offsetParent !== null;
  }
  /** Marks the tab that is open. */
  open(name) {
    for (const tab of this.tabs) {
      tab.setAttribute('aria-selected', String(tab.dataset.tab === name));
    }
  }

  show({ caption, now, isError, more, clock, place, speed, plays, begins, mistakes }) {
    if (this.caption.textContent !== caption) this.caption.textContent = caption;
    if (this.now.textContent !== now + more) this.now.replaceChildren(now, h('span', {}, more));
    this.now.classList.toggle('is-error', isError);
    this.now.setAttribute('aria-live', plays && !isError ? 'off' : 'polite');
    this.clock.textContent = clock;
    this.place.textContent = place;
    if (speed !== this.shownSpeed) this.speed.value = this.shownSpeed = speed;
    say(this.play, plays ? '❚❚' : '▶');
    this.play.setAttribute('aria-label', plays ? 'Pause' : 'Play');
    this.begin.hidden = !begins;
    this.#showMistakes(mistakes);
  }

  /** With the tools shown, there is no room for the values under the logs. */
  placeValues() {
    const { values, acts, isSimple } = this.pieces;
    if (isSimple) this.underLogs.prepend(values.root);
    else acts.root.before(values.root);
  }

  /** `back` and `on` are whether there is a caption to step to in each direction. */
  showHeadline({ notice, hasCaptions, back, on }) {
    say(this.notice, notice);
    Object.assign(this.captionBack, { hidden: !hasCaptions, disabled: !back });
    Object.assign(this.captionOn, { hidden: !hasCaptions, disabled: !on });
  }

  /** Says for a while what came of saving. */
  tell(words) {
    this.said.textContent = words;
    clearTimeout(this.later);
    this.later = setTimeout(() => this.said.replaceChildren(), 6000);
  }

  // ---- pieces

  #headline() {
    const { captionBack, captionOn } = this.does;
    const button = (look, words, key, click, ...label) =>
      h('button', { class: look, title: `${words} (${key})`, 'aria-label': words, click }, label);
    const next = h('span', {}, 'Next ');
    this.captionBack = button('caption-back', 'Previous caption', 'Shift+←', captionBack, '‹');
    this.captionOn = button('caption-on', 'Next caption', 'Shift+→', captionOn, next, '›');
    this.caption = h('p', { class: 'telling', 'aria-live': 'polite' });
    this.notice = h('p', { class: 'notice' });
    const all = [this.captionBack, this.caption, this.notice, this.captionOn];
    return h('div', { class: 'headline' }, all);
  }

  #stage() {
    this.now = h('p', { class: 'now', role: 'status' });
    const sign = h('span', { 'aria-hidden': 'true' }, '▶');
    this.begin = h('button', { class: 'begin', click: this.does.play }, sign, ' Play');
    const { ring, timeline, dialogue } = this.pieces;
    ring.root.append(this.begin, ...fullLegend());
    const controls = h('div', { class: 'transport' }, timeline.root, this.#buttons());
    const quick = h(
      'div',
      { class: 'quick' },
      this.pieces.quick.root,
      h('button', { class: 'undo', click: this.does.undo }, 'Undo'),
      h('button', { class: 'start-over', click: this.does.startOver }, 'Start over'),
    );
    this.underLogs = h('div', { class: 'under-logs' }, dialogue.root, legend());
    const cluster = h('div', { class: 'cluster' }, ring.root, this.underLogs);
    const status = h('div', { class: 'status-row' }, this.now, quick);
    const all = [this.#headline(), cluster, status, controls];
    return h('section', { class: 'stage-panel', 'aria-label': 'Cluster' }, all);
  }

  #buttons() {
    const { does } = this;
    const button = (sign, words, key, click, look = '') =>
      h('button', { class: look, title: `${words} (${key})`, 'aria-label': words, click }, sign);
    this.play = button('▶', 'Play', 'Space', does.toggle, 'play');
    this.speed = h(
      'select',
      { 'aria-label': 'Speed', title: 'Speed', change: () => does.speed(Number(this.speed.value)) },
      speeds.map((speed) => h('option', { value: speed }, `${speed}×`)),
    );
    this.place = h('span', { class: 'place' });
    this.clock = h('output', { class: 'clock', 'aria-live': 'off' });
    return h(
      'div',
      { class: 'buttons' },
      button('«', 'Go to the start', 'Home', does.first, 'to-edge'),
      button('‹', 'Previous event', '←', does.back),
      this.play,
      button('›', 'Next event', '→', does.on),
      button('»', 'Go to the end', 'End', does.last, 'to-edge'),
      this.speed,
      button('?', 'Keyboard shortcuts', '?', does.keys, 'keys-button'),
      this.place,
      this.clock,
    );
  }

  #file() {
    const button = (name, title, click) => h('button', { title, click }, name);
    // The address of a page of the book is not that of a scenario.
    const share = button('Share', 'Get a link to this moment', this.does.share);
    return h(
      'div',
      { class: 'file' },
      this.pieces.layout === 'full' ? share : null,
      button('Save', 'Download the scenario, for raft run FILE', this.does.save),
      button('Transcript', 'Download the run as text', this.does.transcript),
      this.pieces.drafts.menu,
      this.said,
    );
  }

  #showMistakes(mistakes) {
    const key = JSON.stringify(mistakes);
    if (key === this.shown) return;
    this.shown = key;
    this.mistakes.hidden = mistakes.length === 0;
    this.mistakes.replaceChildren(
      ...mistakes.map(({ line, message, hint }) => {
        const place = { class: 'link', click: () => this.does.line(line) };
        return h(
          'li',
          {},
          h('button', place, `line ${line}`),
          ` ${message}`,
          hint ? h('small', {}, withPageTitle(hint)) : null,
        );
      }),
    );
  }
}

function panel(name, ...content) {
  const title = views[name][1];
  const look = { class: `panel ${name}-panel`, 'data-panel': name, 'aria-label': title };
  return h('section', look, h('h2', {}, title), content);
}
