/**
 * The cluster as a ring of servers, at one moment: who is what, how far its patience has burnt
 * down, who votes for whom, what its log holds, and which messages are on their way.
 *
 *     const ring = new Ring(svg, { pick: (what) => ... });
 *     ring.draw(state, { model, names, time, progress, falling, lit, selected });
 *
 * `svg` is an empty svg element, `state` a State (drawing/model.js). All that follows is optional:
 *     last      the state at the end of the run, so that its logs have their room already
 *     logs      whether to keep room for logs, if the end of the run is not known yet
 *     names     all servers of the run, so that those to come have their place already
 *     time      the virtual time that the timers show; usually that of the state
 *     progress  how far a Flight has come, from 0 to 1; by default by virtual time, and in the
 *               middle if nobody knows when it ends
 *     waits     whether a message stands still on its way, because it is held
 *     falling   lost messages that are still seen: [{ flight, fall }], fall from 0 to 1
 *     lit       { servers: Set of names, messages: Set of numbers }: what is emphasised
 *     selected  { kind, ... } as given to `pick`, or null
 *     marksCompared  whether to frame the entry that a follower's consistency check compares
 *     wholeLogs whether the grid shows every index, in narrow columns, rather than leave some out
 * `pick` hears { kind: 'server', name }, { kind: 'message', id } or
 * { kind: 'entry', server, index }; null makes it a picture, in which nothing is a button. `inRows`
 * always draws the logs as a grid, beside or below the ring. If the svg has the CSS property
 * --below-logs, the grid is beside the ring, and leaves that many pixels free below it. With
 * --zoom, the picture is magnified that much, and the ring gives up its margins to stay as wide.
 */

import { conflictOf } from './conflict.js';
import { LogGrid } from './log_grid.js';
import { connected } from './model.js';
import { drawLink, makeLink } from './ring_link.js';
import { drawLabel, drawMessage, makeMessage } from './ring_message.js';
import { drawServer, makeServer } from './ring_server.js';
import { heightFor, placesOf, sizeFor } from './spots.js';
import { byNumber } from './trace.js';
import { columnsOf } from './strip.js';
import { Keyed, make, say, set } from './svg.js';
import { Taken } from './taken.js';
import { roleText } from './words.js';

const usualSize = { width: 600, height: 600 };
const noCuts = new Set();

export class Ring {
  constructor(svg, { pick = () => {}, inRows = false } = {}) {
    this.inRows = inRows;
    this.svg = svg;
    this.pick = pick;
    set(svg, { class: pick ? 'ring' : 'ring is-picture', role: pick ? 'group' : 'img' });
    new ResizeObserver(() => this.#measure()).observe(svg);
    this.#measure();
    const layer = (name) => svg.appendChild(make('g', { class: name }));
    this.links = new Keyed(layer('links'), makeLink);
    this.walls = new Keyed(layer('walls'), () => make('line', { class: 'wall' }));
    this.grid = new LogGrid(layer('log-grid'));
    const trails = layer('trails');
    this.servers = new Keyed(layer('servers'), (spot) => makeServer(spot.name, pick));
    this.messages = new Keyed(layer('messages'), ({ flight }) => makeMessage(flight, trails));
    this.wallText = svg.appendChild(make('text', { class: 'wall-text' }));
    if (!pick) return;
    svg.addEventListener('click', (event) => this.#picked(event));
    svg.addEventListener('keydown', (event) => {
      if (event.key === 'Enter' || event.key === ' ') this.#picked(event);
    });
  }

  draw(state, view = {}) {
    this.drawn = { state, view };
    const names = view.names ?? [...state.servers.keys()].sort(byNumber);
    const places = this.#placesOf(names, view.logs || hasLogs(state, view.last));
    const { spots } = places;
    if (!this.pick) set(this.svg, { 'aria-label': inWords(state) });
    this.#drawLinks(state, spots);
    this.#drawWalls(state, places);
    this.#drawServers(state, places, view);
    this.#drawMessages(state, spots, view);
  }

  // The ring is drawn in real pixels wherever it fits, so that words keep their size.
  #placesOf(names, logs) {
    const key = [names, logs, this.room.width, this.room.height, this.room.below].join();
    if (key === this.placedFor) return this.places;
    this.placedFor = key;
    this.size = sizeFor(names, this.room, logs, this.inRows);
    this.places = placesOf(names, this.size, logs, this.inRows);
    set(this.svg, { viewBox: `0 0 ${this.size.width} ${this.size.height}` });
    // A page that scrolls gives the picture as much as it needs.
    const { style, classList } = this.svg.parentElement ?? this.svg;
    style.setProperty('--rack', `${this.places.rows}px`);
    style.setProperty('--ring', `${heightFor(names, this.room.width, logs, this.inRows)}px`);
    style.setProperty('--middle', `${(50 * this.places.ring.width) / this.size.width}%`);
    classList.toggle('is-tight', this.places.ring.height < 320); // no room for a button in it
    return this.places;
  }

  #measure() {
    const { width, height } = this.svg.getBoundingClientRect();
    const property = (name) => parseFloat(getComputedStyle(this.svg).getPropertyValue(name));
    const [below, zoom] = [property('--below-logs') || 0, property('--zoom') || 1];
    const room = { width: width / zoom, height: height / zoom, below, magnified: zoom - 1 };
    this.room = width > 0 && height > 0 ? room : usualSize;
    if (this.drawn) this.draw(this.drawn.state, this.drawn.view);
  }

  #drawLinks(state, spots) {
    const present = [...spots.values()].filter(({ name }) => state.servers.has(name));
    const links = [];
    present.forEach((a, i) => {
      for (const b of present.slice(i + 1)) {
        const there = connected(state.links, a.name, b.name);
        const back = connected(state.links, b.name, a.name);
        const isParted = !connected({ ...state.links, cuts: noCuts }, a.name, b.name);
        links.push({ a, b, there, back, isParted });
      }
    });
    this.links.show(links, ({ a, b }) => a.name + b.name, drawLink);
  }

  // A wall stands wherever neighbours on the ring cannot hear each other.
  #drawWalls(state, { spots, ring: { width, height } }) {
    const { groups, among } = state.links;
    const ys = [...spots.values()].map(({ y }) => y);
    const centre = { x: width / 2, y: ys.reduce((sum, y) => sum + y, 0) / ys.length };
    const all = [...spots.values()].filter(({ name }) => (among ?? state.servers).has(name));
    const walls = [];
    if (groups && all.length > 1) {
      const groupOf = (name) => groups.findIndex((group) => group.includes(name));
      all.forEach((spot, i) => {
        const next = all[(i + 1) % all.length];
        if (groupOf(spot.name) === groupOf(next.name)) return;
        let angle = (spot.angle + next.angle) / 2;
        if (next.angle < spot.angle) angle += Math.PI;
        walls.push({ key: spot.name, angle });
      });
    }
    this.walls.show(
      walls,
      ({ key }) => key,
      (line, { angle }) => {
        set(line, {
          x1: centre.x,
          y1: centre.y,
          x2: centre.x + width * 0.47 * Math.cos(angle),
          y2: centre.y + (height - centre.y) * 0.94 * Math.sin(angle),
        });
      },
    );
    const { angle } = walls[0] ?? { angle: 0 };
    set(this.wallText, {
      x: centre.x + width * 0.2 * Math.cos(angle),
      y: centre.y + 4 + height * 0.2 * Math.sin(angle),
    });
    say(this.wallText, walls.length ? 'partition' : '');
  }

  #drawServers(state, { spots, rack, racked }, view) {
    const present = [...spots.values()].filter(({ name }) => state.servers.has(name));
    const all = [...state.servers.values()];
    const columns = racked ? [] : columnsOf(all, Math.min(190, this.size.width * 0.3));
    const conflict = conflictOf(state);
    const scene = { state, view, racked, columns, conflict, leader: leaderOf(all) };
    this.grid.draw(all, rack, scene.leader, { ...view, conflict });
    this.servers.show(
      present,
      ({ name }) => name,
      (group, spot) => {
        drawServer(group, state.servers.get(spot.name), spot, scene);
      },
    );
  }

  #drawMessages(state, spots, view) {
    const progress = view.progress ?? ((flight) => byTime(flight, view.time ?? state.time));
    const flying = [...state.flights.values()].map((flight) => ({ flight, fall: 0 }));
    const all = [...flying, ...(view.falling ?? [])].filter(
      ({ flight: { sent } }) => spots.has(sent.from) && spots.has(sent.to),
    );
    // A label covers no other label, no message, and no server with its timer.
    const around = ({ x, y }, r) => ({ left: x - r, right: x + r, top: y - r, bottom: y + r });
    const taken = new Taken([...spots.values()].map((spot) => around(spot, spot.radius * 1.3)));
    const labels = [];
    const crowded = (view.falling ?? []).length > 4;
    const loud = all.filter(({ flight }) => !flight.sent.quiet).length;
    const queue = this.#queued(state, flying, view.waits ?? (() => false));
    this.messages.show(
      all,
      ({ flight }) => flight.id,
      (group, { flight, fall }) => {
        const at = drawMessage(group, flight, {
          from: spots.get(flight.sent.from),
          to: spots.get(flight.sent.to),
          part: fall > 0 ? 1 : progress(flight),
          behind: queue.get(flight.id) ?? 0,
          fall,
          lit: view.lit?.messages.has(flight.id) ?? false,
          selected: view.selected?.kind === 'message' && view.selected.id === flight.id,
        });
        taken.add(around(at, 8));
        const labelled = loud <= 12 && !flight.sent.quiet && !(fall > 0 && crowded);
        labels.push({ group, at, words: labelled ? at.words : '' });
      },
    );
    for (const label of labels) drawLabel(label, taken);
  }

  // Those that wait on the same link stand one behind the other: how many stand before each.
  #queued(state, flying, waits) {
    const lengths = new Map();
    const queue = new Map();
    for (const { flight } of flying) {
      const { id, sent } = flight;
      if (!waits(id) && !state.servers.get(sent.to)?.paused) continue;
      const link = `${sent.from}>${sent.to}`;
      queue.set(id, lengths.get(link) ?? 0);
      lengths.set(link, queue.get(id) + 1);
    }
    return queue;
  }

  // The targets of messages overlap, so the topmost is not always the one that was meant.
  #nearestMessage({ clientX, clientY }) {
    const distance = (message) => {
      const { x, y, width, height } = message.firstChild.getBoundingClientRect();
      return Math.hypot(x + width / 2 - clientX, y + height / 2 - clientY);
    };
    return [...this.messages.all.values()].sort((a, b) => distance(a) - distance(b))[0];
  }

  #picked(event) {
    const { target } = event;
    const cell = target.closest('[data-index]');
    const message = target.closest('[data-msg]') && this.#nearestMessage(event);
    const server = target.closest('[data-name]');
    if (cell)
      this.pick({ kind: 'entry', server: cell.dataset.server, index: Number(cell.dataset.index) });
    else if (message) this.pick({ kind: 'message', id: Number(message.dataset.msg) });
    else if (server) this.pick({ kind: 'server', name: server.dataset.name });
    else return;
    event.preventDefault();
  }
}

// A picture for who does not see it.
const inWords = ({ servers }) =>
  [...servers.values()].map((server) => `${server.name}: ${roleText(server)}`).join('. ');

// Whether any log has an entry, now or at the end of the run: a picture that is going to hold logs
// keeps room for them from the beginning.
const hasLogs = (...states) =>
  states.some((state) => [...(state?.servers.values() ?? [])].some(({ log }) => log.length > 0));

// The leader whose word counts: of the latest term, if several believe that they lead.
export function leaderOf(servers) {
  const leaders = servers.filter(({ up, role }) => up && role === 'leader');
  return leaders.sort((a, b) => b.term - a.term)[0] ?? null;
}

function byTime({ sent, end }, time) {
  if (!end || end.t <= sent.t) return 0.5;
  return Math.min(Math.max((time - sent.t) / (end.t - sent.t), 0), 1);
}
