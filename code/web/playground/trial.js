/**
 * A rule on trial: a switch, and a run that is played without the rule or with it. It begins
 * without, so that one sees what the rule is for.
 *
 *     new Trial(root, { stage, yours })
 *
 * `root` is an element of the book (docs/_ext/trial.py) in which everything stands in its place, in
 * words, before this comes. `data-scenario`, `data-node` and `data-rule` say what is run,
 * `data-speed` how many seconds of its story pass in one, and `data-words` what is meant by
 * "book 7A Ada" and "ok". `stage` is an open module (module.js). `yours` hears the scenario that
 * the reader wants to lead himself, and its node.
 */

import { h } from '../drawing/html.js';
import { Ring } from '../drawing/ring.js';
import { Scene } from '../drawing/scene.js';
import { storyOf } from '../drawing/story.js';
import { make } from '../drawing/svg.js';
import { everyoneIn } from '../drawing/trace.js';
import { Playback } from '../player/playback.js';
import { nodeText, withBeginning } from './beginning.js';
import { runOf } from './trial_run.js';

const prefersStill = matchMedia('(prefers-reduced-motion: reduce)');
const enough = 0.5; // of the picture must be in sight before it begins
const parts = ['picture', 'caption', 'talk', 'switch', 'lamp', 'verdict', 'play', 'yours'];

export class Trial {
  constructor(root, { stage, yours }) {
    Object.assign(this, { root, stage, words: JSON.parse(root.dataset.words) });
    for (const name of parts) this[name] = root.querySelector(`.trial-${name}`);
    const svg = make('svg', { 'aria-hidden': 'true' }); // the captions tell it
    this.picture.replaceChildren(svg);
    this.ring = new Ring(svg, { pick: null, inRows: true });
    this.switch.addEventListener('click', () => this.decide(!this.on));
    this.play.addEventListener('click', () => this.playback.toggle());
    this.yours.addEventListener('click', () => yours(this.#beginning()));
    this.#load(false);
    this.#playInSight();
  }

  /** With the rule, or without it: the run begins anew. */
  decide(on) {
    this.playback.pause();
    this.#load(on);
    this.caption.scrollIntoView({ block: 'nearest' }); // on a phone the switch is far below
    this.playback.play();
  }

  #load(on) {
    const { scenario, node, rule } = this.root.dataset;
    this.on = on;
    this.run = runOf(this.stage, { scenario, node, rule: on ? '' : rule });
    const { model } = this.run;
    const story = storyOf(model);
    this.scene = new Scene(model, story);
    this.playback = new Playback(story, model.events, {
      opening: model.events.findIndex(({ kind }) => kind === 'caption') + 1,
      changed: () => this.draw(),
      still: () => prefersStill.matches,
      rests: () => 0,
    });
    this.playback.speed = Number(this.root.dataset.speed);
    this.draw();
  }

  // It plays by itself once, unless the reader wants nothing to move; and not while nobody looks.
  #playInSight() {
    let mayBegin = !prefersStill.matches;
    const seen = new IntersectionObserver(
      (changes) => {
        for (const { target, isIntersecting, intersectionRatio } of changes) {
          if (target === this.root && !isIntersecting) this.playback.pause();
          if (target === this.root || !mayBegin || intersectionRatio < enough) continue;
          mayBegin = false;
          this.playback.play();
        }
      },
      { threshold: [0, enough] },
    );
    seen.observe(this.root);
    seen.observe(this.picture);
  }

  // The same cluster, up to the moment at which the client has its promise, and a task.
  #beginning() {
    const { scenario, node, rule } = this.root.dataset;
    const lines = withBeginning(scenario, 'invariants on').split('\n');
    const [, second] = lines.flatMap((line, i) => (line.startsWith('note ') ? [i] : []));
    const task = `note "${this.words[this.on ? 'try with' : 'try without']}"`;
    return {
      text: `${[...lines.slice(0, second), task].join('\n')}\n`,
      node: nodeText(node, this.on ? '' : rule),
    };
  }

  // ---- what is seen

  draw() {
    if (!this.playback) return;
    const { playback, scene, run } = this;
    const { n, told, playing, atEnd, opening } = playback;
    const state = run.model.at(n);
    const broken = run.broken && n >= run.broken.seq;
    this.ring.draw({ ...state, violation: broken ? run.broken : null }, {
      names: everyoneIn(run.model),
      last: run.model.last,
      progress: (flight) => scene.progress(flight, told),
      falling: scene.falling(n, told, prefersStill.matches),
    });
    const key = [n, playing, this.on].join();
    if (key === this.drawn) return;
    this.drawn = key;
    say(this.caption, state.caption?.text ?? '');
    say(this.play, playing ? 'Pause' : atEnd ? 'Replay' : n > opening ? 'Resume' : 'Play');
    // When the invariant is violated, other logs still have the booking. The last response shows
    // that it is gone.
    const isLost = Boolean(broken) && n >= run.talk.at(-1).n;
    const warning = broken ? 'The leader lacks a confirmed booking' : 'No booking has been lost';
    say(this.lamp, isLost ? 'A confirmed booking is lost' : warning);
    say(this.verdict, broken ? this.words.without : atEnd ? this.words.with : '');
    this.switch.setAttribute('aria-checked', String(this.on));
    this.root.classList.toggle('is-at-risk', Boolean(broken) && !isLost);
    this.root.classList.toggle('is-broken', isLost);
    this.root.classList.toggle('is-over', atEnd);
    this.#showTalk(n, atEnd && !run.kept);
  }

  #showTalk(n, lost) {
    const said = this.run.talk.filter((one) => one.n <= n);
    if (said.length < this.talk.childElementCount) this.talk.replaceChildren();
    for (const { by, text } of said.slice(this.talk.childElementCount)) {
      const words = [`${this.words[text] ?? text} `, h('code', {}, text)];
      this.talk.append(h('li', { class: `by-${by}` }, words));
    }
    this.talk.lastElementChild?.classList.toggle('is-lost', lost);
  }
}

function say(element, text) {
  if (element.textContent !== text) element.textContent = text;
}
