/**
 * The page of a running cluster. It asks a member who the members are, and then hears all of them;
 * so it goes on when the one is killed that it came from.
 *
 * On one machine a message takes less than a millisecond. It is drawn as if it took longer, or
 * nobody would see it; all else is shown as soon as it is known.
 */

import { Causes } from '../drawing/causes.js';
import { byId, h } from '../drawing/html.js';
import { Ring } from '../drawing/ring.js';
import { SpaceTime } from '../drawing/spacetime.js';
import { storyOf } from '../drawing/story.js';
import { TextLog } from '../drawing/textlog.js';
import { Timeline } from '../drawing/timeline.js';
import { sentence } from '../drawing/words.js';
import { Clients } from '../player/clients.js';
import { Inspector } from '../player/inspector.js';
import { Feed } from './feed.js';
import { Run } from './run.js';
import { ask, logIn } from './session.js';

const flight = 450; // milliseconds that a message is seen
const redraw = 700; // milliseconds between two drawings of the diagram

class Live {
  constructor(members) {
    const pick = (choice) => this.pick(choice);
    this.ring = new Ring(byId('ring'), { pick });
    this.diagram = new SpaceTime(byId('diagram'), { pick, seek: (n) => this.goTo(n) });
    this.log = new TextLog(byId('log'), { pick: (n) => this.pick({ kind: 'event', n }) });
    this.timeline = new Timeline((told) => this.goTo(this.story.after(told)));
    byId('timeline').replaceWith(this.timeline.root);
    this.clients = new Clients(() => {});
    this.meet(members);
    byId('hold').addEventListener('click', () => this.hold(this.held === null));
    byId('back').addEventListener('click', () => this.goTo(this.n - 1));
    byId('on').addEventListener('click', () => this.goTo(this.n + 1));
    document.addEventListener('keydown', (event) => this.#key(event));
    requestAnimationFrame((now) => this.#frame(now));
  }

  /** Shows a new member list. The history is kept unless the members or their feeds differ. */
  meet(members) {
    const feedsOf = (list) => JSON.stringify(list.map((one) => [one.seat, one.name, one.page]));
    const sameFeeds = feedsOf(members) === feedsOf(this.members ?? []);
    this.members = members;
    this.names = members.map(({ seat }) => seat);
    this.chips = new Map(members.map((member) => [member.seat, this.#chip(member)]));
    byId('members').replaceChildren(...this.chips.values());
    if (!sameFeeds) this.#begin();
  }

  /** The last event that is shown. */
  get n() {
    return this.held ?? this.run.model.length;
  }

  // All that is known begins anew, also after more has happened than a page can keep.
  #begin() {
    for (const feed of this.feeds ?? []) feed.end();
    this.run = new Run(this.names);
    this.flying = new Map();
    this.held = null; // or the event at which the picture is held
    this.choice = null;
    this.drawn = { length: -1, at: 0 };
    const reached = this.members.filter(({ page }) => page !== '');
    this.feeds = reached.map(
      ({ seat, name, page }) =>
        new Feed(page, {
          tell: (event) => this.run.hear(event),
          up: () => {},
          down: () => this.run.gone(seat, `${seat} (${name}) is unreachable`),
        }),
    );
  }

  // ---- drawing

  #frame(now) {
    requestAnimationFrame((next) => this.#frame(next));
    for (const sent of this.run.settle(now)) this.#fly(sent, now);
    for (const [id, { since }] of this.flying) {
      if (since < now - flight) this.flying.delete(id);
    }
    if (this.run.full && this.held === null) this.#begin();
    if (this.held === null) this.#drawNow(now);
  }

  // Heartbeats come many times a second: of those, one is seen on each link.
  // Retries to a member that is down are drawn the same way, so that their labels don't pile up.
  #fly(message, now) {
    const receiverIsDown = this.run.model.last.servers.get(message.to)?.up === false;
    const sent = receiverIsDown ? { ...message, quiet: true } : message;
    const same = (other) => other.quiet && other.from === sent.from && other.to === sent.to;
    if (sent.quiet && [...this.flying.values()].some((one) => same(one.sent))) return;
    this.flying.set(sent.msg, { sent, since: now });
  }

  #drawNow(now) {
    const { model } = this.run;
    const state = model.last;
    const flights = new Map(
      [...this.flying].map(([id, { sent }]) => [id, { id, sent, end: null, fate: 'under way' }]),
    );
    const progress = ({ id }) => (now - this.flying.get(id).since) / flight;
    this.#drawState({ ...state, flights }, { progress });
    if (model.length === this.drawn.length || now < this.drawn.at + redraw) return;
    this.drawn = { length: model.length, at: now };
    this.#load();
    this.diagram.show({ n: model.length, y: this.diagram.layout.y.at(-1) });
    this.diagram.follow();
    this.log.show({ n: model.length });
    this.log.follow();
  }

  #drawState(state, view = {}) {
    this.ring.draw(state, {
      model: this.run.model,
      names: this.names,
      last: this.run.model.last,
      time: state.time,
      selected: this.choice,
      ...view,
    });
    this.clients.show(state);
    for (const [seat, chip] of this.chips) {
      const server = state.servers.get(seat);
      chip.classList.toggle('leads', Boolean(server?.up && server.role === 'leader'));
      const followed = this.members.find((one) => one.seat === seat).page !== '';
      chip.classList.toggle('down', followed && !server?.up);
    }
    const words = state.event ? sentence(state.event) : 'No events yet.';
    if (byId('now').textContent !== words) byId('now').textContent = words;
    const seconds = (state.time / 1e6).toFixed(1);
    byId('clock').textContent = `${seconds} s`;
  }

  #load() {
    const { model } = this.run;
    this.story = storyOf(model);
    this.diagram.load(model, this.names);
    this.log.load(model);
    this.timeline.load(model, this.story);
    this.timeline.show(this.story.length, model.length);
  }

  #chip({ seat, name, clients }) {
    const address = clients[0]?.replace(/^https?:\/\//, '') ?? '';
    return h('span', { class: 'member' }, h('b', {}, seat), ` ${name} ${address}`);
  }

  // ---- what the reader does

  /** Holds the picture, or shows again what happens now. */
  hold(held) {
    if (held === (this.held !== null)) return;
    this.held = held ? this.run.model.length : null;
    byId('hold').textContent = held ? 'Resume' : 'Pause';
    byId('state').textContent = held ? 'Display paused. The cluster is still running.' : '';
    if (held) {
      this.#load();
      this.inspector = new Inspector(
        byId('details'),
        this.run.model,
        new Causes(this.run.model),
        {
          pick: (choice, go) => this.pick(choice, go),
          goTo: (n) => this.goTo(n),
          close: () => this.pick(null),
        },
      );
      this.goTo(this.held);
    } else {
      this.choice = null;
      byId('details').replaceChildren();
      this.drawn.length = -1;
    }
  }

  goTo(n) {
    this.hold(true);
    const { model } = this.run;
    this.held = Math.min(Math.max(n, 0), this.story.at.length - 1);
    const state = model.at(this.held);
    this.#drawState(state);
    this.diagram.show({ n: this.held, selected: this.choice, lit: this.lit });
    this.log.show({ n: this.held });
    this.timeline.show(this.story.at[this.held], this.held);
    if (!this.diagram.inSight) this.diagram.follow();
    this.log.follow();
    this.inspector.show(this.choice, state);
  }

  pick(choice, go = false) {
    this.hold(true);
    this.choice = this.inspector.choose(choice, this.run.model.at(this.held));
    this.lit = this.inspector.lit(choice);
    this.goTo((go && choice?.n) || this.held);
  }

  #key(event) {
    const deeds = {
      ' ': () => this.hold(this.held === null),
      ArrowLeft: () => this.goTo(this.n - 1),
      ArrowRight: () => this.goTo(this.n + 1),
      Escape: () => this.hold(false),
    };
    if (!deeds[event.key] || event.target.closest('input, button')) return;
    event.preventDefault();
    deeds[event.key]();
  }
}

// Where users are enabled, the page shows nothing before it is told who looks at it, and nothing
// any more once his token has run out.
function askWho(unknown) {
  if (byId('who').hidden === !unknown) return;
  byId('who').hidden = !unknown;
  byId('app').hidden = unknown;
  if (unknown) byId('password').focus();
}
byId('who').addEventListener('submit', async (event) => {
  event.preventDefault();
  const say = (words) => (byId('refused').textContent = words);
  say('');
  try {
    await logIn(byId('name').value, byId('password').value);
    await meet();
    if (!byId('who').hidden) say('This user needs permission to read all keys.');
  } catch (error) {
    say(`Login failed: ${error.message}.`);
  }
  byId('password').value = '';
});

// A member that has just begun has not heard from the others yet where their pages are; later on
// somebody may come or go. As long as this page's own member lives, it is asked.
let known = [];
async function meet() {
  const answer = await ask('members');
  askWho(!answer.ok);
  if (!answer.ok) return;
  const told = await answer.json();
  // The members tell only the pages that they know, and to a browser localhost is another site.
  const byNumber = location.origin.replace('//localhost:', '//127.0.0.1:');
  if (byNumber !== location.origin && told.some(({ page }) => page === byNumber)) {
    location.replace(byNumber);
  }
  const before = (one) => known.find(({ seat, name }) => seat === one.seat && name === one.name);
  // Behind a forwarded port, the browser cannot use the URLs that the members publish, and the
  // other members would reject this page's origin.
  const own = told.find(({ self }) => self);
  const forwarded = own?.page && ![own.page, ...own.clients].includes(location.origin);
  const pageOf = (one) => {
    if (forwarded) return one.self ? '.' : '';
    return one.page || before(one)?.page || '';
  };
  const members = told.map((one) => ({ ...one, page: pageOf(one) }));
  byId('forwarded').hidden = !forwarded || told.length === 1;
  const held = Boolean(window.live) && window.live.held !== null;
  if (held || JSON.stringify(members) === JSON.stringify(known)) return;
  known = members;
  if (window.live) window.live.meet(members);
  else window.live = new Live(members);
}
const again = () => meet().catch(() => {});
again();
setInterval(() => byId('who').hidden && again(), 1000);
