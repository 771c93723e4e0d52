/**
 * What can be done here and now: with the whole cluster, with the chosen server, with the chosen
 * message. Each action is a line of the scenario language; the buttons, the keys and the text all
 * say the same.
 *
 * An action: { name, line, key?, title, on }. `on` is false where it would be refused.
 */

import { byNumber } from '../drawing/trace.js';
import { commandText } from '../drawing/words.js';
import { groupsOf, lineOf, otherSide } from './groups.js';

/** What can be done with the cluster. `stage` is what module.js says of the stage. */
export function clusterActions(state, stage) {
  const names = [...state.servers.keys()];
  const waiting = stage.flights.filter((flight) => !flight.held);
  const held = stage.flights.length > waiting.length;
  const clients = [...state.clients.values()].some(({ name }) => !name);
  const { links } = state;
  return [
    action(
      'Deliver next',
      waiting[0] ? `deliver ${waiting[0].which}` : 'deliver',
      'd',
      'Deliver the next message without firing any timer',
      waiting.length > 0,
    ),
    action(
      'Deliver all',
      'deliver all',
      'D',
      'Deliver messages until none is in flight, without firing any timer',
      waiting.length > 0,
    ),
    action('Drop all', 'drop', 'X', 'Drop every message in flight', stage.flights.length > 0),
    held && action('Release all', 'release', 'O', 'Release every held message', true),
    action(
      'Heal',
      'heal',
      'h',
      'Restore every network link',
      links.groups !== null || links.cuts.size > 0,
    ),
    action(
      `Add ${freeName(names)}`,
      `add ${freeName(names)}`,
      '+',
      'Start a new server and add it as a voter',
      stage.leader !== null,
    ),
    clients
      ? action('Stop clients', 'stop clients', 'l', 'Stop sending new requests', true)
      : action('Start clients', 'clients 3', 'l', 'Start three clients that read and write', true),
    action('Run until leader', 'run until leader', 'L', 'Run until a leader is elected', true),
  ].filter(Boolean);
}

/** What can be done with one server. */
export function serverActions(server, state, stage) {
  const { name, up, paused } = server;
  const acts = up && !paused;
  const leads = server.role === 'leader';
  const voters = stage.servers.find((one) => one.name === stage.leader)?.voters ?? [];
  const member = voters.includes(name);
  return [
    up
      ? action(
          'Crash',
          `crash ${name}`,
          'c',
          'Crash this server; it loses any state that is not on disk',
          true,
        )
      : action('Restart', `restart ${name}`, 'c', 'Restart this server from its disk', true),
    paused
      ? action('Resume', `resume ${name}`, 'p', 'Resume this server where it paused', true)
      : action('Pause', `pause ${name}`, 'p', 'Freeze this server and its timers', up),
    leads
      ? action('Heartbeat', `heartbeat ${name}`, 'b', 'Send a heartbeat to every follower', acts)
      : action(
          'Time out',
          `timeout ${name}`,
          't',
          'Fire the election timeout, so that this server starts an election',
          acts,
        ),
    action(
      'Snapshot',
      `compact ${name}`,
      's',
      'Take a snapshot of the applied state, so that the log can be compacted',
      acts && (!stage.snapshots || server.applied > server.snapshot), // or the rejection explains
    ),
    action('Isolate', `isolate ${name}`, 'i', 'Cut every link to and from this server', true),
    member
      ? action(
          'Remove',
          `remove ${name}`,
          'm',
          'Ask the leader to remove this server from the configuration',
          stage.leader !== null,
        )
      : action(
          'Add as voter',
          `add ${name}`,
          'm',
          'Ask the leader to add this server to the configuration',
          stage.leader !== null,
        ),
  ];
}

/** Moves a server to the other side of a partition, or back. Empty if it is the only server. */
export function partitionActions(name, state) {
  const groups = groupsOf(state);
  if (groups.flat().length < 2) return [];
  const line = lineOf(otherSide(groups, name));
  const [label, title] = line === 'heal'
    ? ['Rejoin', 'Reconnect this server to the others']
    : ['Partition', 'Move this server to the other side of a network partition'];
  return [action(label, line, 'a', title, true)];
}

/** What can be done with one message on its way; `flight` is what the stage says of it. */
export function messageActions(flight) {
  const one = /^(\d+(st|nd|rd|th)|last) /.test(flight.which) ? flight.which : `1st ${flight.which}`;
  return [
    action('Deliver now', `deliver ${flight.which}`, 'd', 'Deliver this message now', true),
    action('Drop', `drop ${flight.which}`, 'x', 'Drop this message', true),
    action('Duplicate', `duplicate ${flight.which}`, 'u', 'Send a second copy', true),
    flight.held
      ? action(
          'Release',
          `release ${flight.held_alone ? one : flight.like}`,
          'o',
          'Allow this message to be delivered',
          true,
        )
      : action('Hold', `hold ${one}`, 'o', 'Delay this message until you release it', true),
    !flight.held &&
      action('Hold all like it', `hold ${flight.like}`, 'w', `Hold every ${flight.like}`, true),
  ].filter(Boolean);
}

/** The one-way links of a server to the others, and whether each works. */
export function linksOf(name, state, connected) {
  const others = [...state.servers.keys()].filter((other) => other !== name).sort(byNumber);
  return others
    .flatMap((other) => [
      [name, other],
      [other, name],
    ])
    .map(([from, to]) => ({ from, to, works: connected(state.links, from, to) }));
}

/** `propose S1 "x=1"`, with quotes where the language wants them. */
export const proposal = (server, command) => `propose ${server} ${commandText(command)}`;

/** What a network can be chosen to be like, and the line that says so. */
export const networks = [
  ['10 ms delay', 'network delay 10ms loss 0% duplicate 0%'],
  ['5 to 15 ms delay', 'network delay 5..15ms loss 0% duplicate 0%'],
  ['1 to 60 ms, reordering', 'network delay 1..60ms loss 0% duplicate 0%'],
  ['10% loss', 'network delay 5..15ms loss 10% duplicate 0%'],
  ['5% loss, 10% duplicates', 'network delay 5..25ms loss 5% duplicate 10%'],
  ['100% loss', 'network delay 10ms loss 100% duplicate 0%'],
];

/** What a server's disk and clock can be made to be like. */
export const disks = [
  ['healthy', 'well'],
  ['slow, 20 ms', 'delay 20ms'],
  ['stuck', 'stuck'],
  ['ignores fsync', 'lies'],
  ['torn writes', 'tears'],
  ['fails once', 'fails'],
];
export const clocks = [
  ['normal', 'x1'],
  ['half speed', 'x0.5'],
  ['double speed', 'x2'],
];

function action(name, line, key, title, on) {
  return { name, line, key, title, on };
}

function freeName(names) {
  const highest = Math.max(0, ...names.map((name) => Number(name.slice(1))));
  return `S${highest + 1}`;
}
