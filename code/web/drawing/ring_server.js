/**
 * One server of the ring: a disc with its name, around it the timer and the votes, beside it what
 * it is and its log. Where many stand (spots.js), the log is in the grid (log_grid.js).
 */

import { serverClass } from './palette.js';
import { cellHeight, Strip } from './strip.js';
import { arc, Keyed, make, say, set } from './svg.js';
import { byNumber } from './trace.js';
import { roleText } from './words.js';

export const discRadius = 28;
const timerRadius = 34;
const voteRadius = 40;

/** An empty server, a button if it can be picked; drawServer fills it. */
export function makeServer(name, canBePicked = true) {
  const button = canBePicked ? { tabindex: 0, role: 'button' } : {};
  const disc = make('g', { class: 'disc', 'data-name': name, ...button });
  const votes = make('g', { class: 'votes' });
  const card = make('g', { class: 'card' });
  disc.append(
    make('circle', { class: 'halo', r: voteRadius + 8 }),
    make('circle', { class: 'timer-track', r: timerRadius }),
    make('path', { class: 'timer' }),
    make('circle', { class: 'face', r: discRadius }),
    make('text', { class: 'name', y: 6 }),
    votes,
  );
  const strip = make('g', { class: 'strip' });
  card.append(make('text', { class: 'role' }), make('text', { class: 'detail' }), strip);
  const group = make('g', { class: 'server' }, disc, card);
  group.parts = {
    disc,
    card,
    votes: new Keyed(votes, () => make('path')),
    strip: new Strip(strip),
    stripGroup: strip,
  };
  return group;
}

/** Shows `server` at `spot`. */
export function drawServer(group, server, spot, scene) {
  const { view, state } = scene;
  const picked = view.selected?.kind === 'server' && view.selected.name === server.name;
  const lit = view.lit?.servers.has(server.name) ? ' lit' : '';
  const acting = state.event?.server === server.name ? ' acting' : '';
  set(group, { class: `server ${serverClass(server)}${lit}${acting}${picked ? ' selected' : ''}` });
  drawDisc(group.parts, server, spot, scene);
  if (spot.isStacked) drawLine(group.parts, server, spot);
  else if (scene.racked) drawWords(group.parts, server, spot);
  else drawCard(group.parts, server, spot, scene);
}

function drawDisc({ disc, votes }, server, spot, { state, view }) {
  const [, track, timer, , name] = disc.children;
  const scale = spot.radius / discRadius;
  set(disc, {
    transform: `translate(${spot.x.toFixed(1)} ${spot.y.toFixed(1)}) scale(${scale})`,
    'aria-label': `${server.name}, ${roleText(server)}${server.paused ? ', paused' : ''}`,
  });
  say(name, server.name);
  set(name, { style: scale < 0.7 ? 'font-size: 19px' : null }); // legible in the smallest disc
  const patience = view.model?.patience(server, view.time ?? state.time) ?? null;
  set(track, { visibility: patience ? 'visible' : 'hidden' });
  set(timer, {
    d: patience ? arc(timerRadius, 1 - patience.used) : null,
    class: patience?.known ? 'timer known' : 'timer',
  });
  votes.show(
    votersOf(server, [...state.servers.keys()]),
    (vote) => vote.name,
    (dot, vote) => {
      set(dot, {
        class: `vote ${vote.said}`,
        d:
          vote.said === 'no'
            ? 'M-3.5 -3.5L3.5 3.5M3.5 -3.5L-3.5 3.5'
            : 'M-4 0a4 4 0 1 1 8 0a4 4 0 1 1 -8 0',
        transform:
          `translate(${(voteRadius * Math.sin(vote.angle)).toFixed(1)} ` +
          `${(-voteRadius * Math.cos(vote.angle)).toFixed(1)})`,
      });
    },
  );
}

// The votes of a candidate, one for each that may vote, around the disc.
function votersOf(server, everyone) {
  if (server.role !== 'candidate' || !server.up) return [];
  const members = server.members ?? { voters: everyone, outgoing: [] };
  const names = new Set([...members.voters, ...members.outgoing, ...server.votes.keys()]);
  const voters = [...names].sort(byNumber);
  return voters.map((name, i) => ({
    name,
    angle: (i * 2 * Math.PI) / voters.length,
    said: !server.votes.has(name) ? 'waiting' : server.votes.get(name) ? 'yes' : 'no',
  }));
}

const detailCharWidth = 6; // pixels, on average
const roleCharWidth = 7;
const tallCard = 89; // pixels from the disc, for the role, the detail, the log and its marks

// Words outside the disc, and no log.
function drawWords({ card, strip }, server, spot) {
  const [role, detail] = card.children;
  const away = spot.radius + 20;
  const [across, along] = [Math.cos(spot.angle), Math.sin(spot.angle)];
  const side = Math.abs(across) < 0.3 ? 'middle' : across > 0 ? 'start' : 'end';
  const x = spot.x + (away + 4) * across;
  const y = spot.y + away * along + 4.5 + 7 * along * (side === 'middle');
  const beside = `text-anchor: ${side}`;
  const [words, more] = shortWords(server, spot.radius === discRadius);
  const up = along < -0.3 && more ? 15 : 0;
  // A role that is too long for the space beside the disc moves closer to it.
  const room = { start: spot.width - x, end: x, middle: Infinity }[side];
  const roleX = x - Math.sign(across) * Math.max(0, words.length * roleCharWidth - room);
  set(role, { x: roleX.toFixed(1), y: (y - up).toFixed(1), style: beside });
  say(role, words);
  // A detail that is too long moves inward, below the disc.
  const excess = Math.max(0, more.length * detailCharWidth - room);
  const detailX = x - Math.sign(across) * excess;
  const detailY = Math.max(y - up + 15, excess ? spot.y + spot.radius + 16 : -Infinity);
  set(detail, { x: detailX.toFixed(1), y: detailY.toFixed(1), style: beside });
  say(detail, more);
  set(strip.group, { display: 'none' });
}

/**
 * The same words in one line, above or below the disc.
 * @type {(parts: any, server: any, spot: any) => void}
 */
function drawLine({ card, strip }, server, spot) {
  const [role, detail] = card.children;
  const words = shortWords(server, false).filter(Boolean).join(', ');
  const x = Math.max(spot.x, words.length * detailCharWidth * 0.6 + 4);
  const y = spot.y + (spot.above ? -1 : 1) * (spot.radius + 15) + 4.5;
  say(set(role, { x: x.toFixed(1), y: y.toFixed(1), style: null }), words);
  say(detail, '');
  set(strip.group, { display: 'none' });
}

// "leader" and below it "term 3"; for the many only the term; and what is unusual.
function shortWords(server, hasRoom) {
  const term = server.up && server.term > 0 ? `term ${server.term}` : '';
  const plain = !hasRoom && server.up && server.role === 'follower';
  const role = plain ? term || 'follower' : server.up ? server.role : 'crashed';
  return [role, [plain ? '' : term, detailOf(server)].filter(Boolean).join(', ')];
}

function drawCard({ card, strip, stripGroup }, server, spot, scene) {
  const [role, detail] = card.children;
  const { columns } = scene;
  const wide = columns.length ? columns.at(-1).x + columns.at(-1).width : 0;
  // Without room for a second line, the detail joins the role, so that the marks stay in view.
  const unusual = detailOf(server);
  const joins = unusual && (spot.above ? spot.y : spot.height - spot.y) - spot.radius < tallCard;
  const words = joins ? `${roleText(server)}, ${unusual}` : roleText(server);
  const small = joins ? '' : unusual;
  const half = Math.max(wide / 2 + 14, 62, (words.length * roleCharWidth) / 2);
  const x = Math.min(Math.max(spot.x, half), spot.width - half);
  const away = spot.above ? -1 : 1;
  const first = spot.y + away * (spot.radius + 27); // the middle of the role's line
  set(stripGroup, { display: null });
  set(role, { x, y: first + 4.5, style: null });
  say(role, words);
  set(detail, { x, y: first + away * 16 + 4, style: null });
  say(detail, small);
  const rows = first + away * (small ? 28 : 13);
  const top = spot.above ? rows - cellHeight : rows;
  set(stripGroup, { transform: `translate(${(x - wide / 2).toFixed(1)} ${top.toFixed(1)})` });
  strip.draw(server, columns, {
    ...marksOf(server, scene),
    above: spot.above,
    conflict: scene.conflict,
    chosen: scene.view.selected?.kind === 'entry' ? scene.view.selected : null,
  });
}

// What is unusual about a server, in a few words.
function detailOf(server) {
  const words = [];
  if (server.members?.learners.includes(server.name)) words.push('learner');
  if (server.paused) words.push('paused');
  if (server.disk.how !== 'well') words.push(`disk ${server.disk.how}`);
  if (server.rate !== 1000) words.push(`clock ${server.rate / 10} %`);
  return words.join(', ');
}

// A leader shows who holds what; its followers show where it would go on sending.
function marksOf(server, { leader }) {
  const holders = new Map();
  if (server.up && server.role === 'leader') {
    for (const [name, { match }] of server.progress) {
      if (match > 0) holders.set(match, [...(holders.get(match) ?? []), name]);
    }
  }
  return { holders, next: leader?.progress.get(server.name)?.next ?? null };
}
