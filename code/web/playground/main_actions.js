/**
 * The few actions of the first screen: those in the menu at a server or a message, and those below
 * the ring. The Actions pane has all the others (actions.js).
 */

import { leaderOf } from '../drawing/ring.js';
import { brief, roleText } from '../drawing/words.js';
import {
  clusterActions, messageActions, partitionActions, proposal, serverActions,
} from './actions.js';

/**
 * @typedef {import('./action_buttons.js').Action} Action
 * @typedef {object} Situation
 * @property {any} state the cluster, as in drawing/model.js
 * @property {any} stage the simulator's state, as in module.js
 * @property {string} text the scenario
 * @property {boolean} hasLogs false for the nodes of chapter 2
 * @property {boolean} manual whether the user delivers the messages
 * @property {any} challenge the open challenge, or null
 */

const customers = ['Ada', 'Bob', 'Cy', 'Dee', 'Eve', 'Flo'];
const withKeys = (actions, keys) => actions.filter(({ key }) => keys.includes(key));

/**
 * @param {any} choice the selected server or message
 * @param {Situation} situation
 * @returns {{ title: string, actions: Action[] } | null} null if there is nothing to act on
 */
export function menuFor(choice, situation) {
  const { state, stage, challenge } = situation;
  if (!choice || state.violation) return null;
  if (choice.kind === 'message') {
    const flight = stage.flights.find(({ msg }) => msg === choice.id);
    const sent = state.flights.get(choice.id)?.sent;
    if (!flight || !sent) return null;
    const actions = withKeys(messageActions(flight), challenge ? 'dx' : 'dxuo');
    const term = sent.term ? `, term ${sent.term}` : '';
    return { title: `${sent.from} → ${sent.to}: ${brief(sent)}${term}`, actions };
  }
  const server = state.servers.get(choice.name);
  if (!server) return null;
  const actions = [
    ...withKeys(serverActions(server, state, stage), stage.snapshots ? 'ctbs' : 'ctb'),
    ...(situation.manual ? [receive(server, state)] : []),
    ...proposals(server, situation),
    ...partitionActions(server.name, state),
  ];
  return { title: `${server.name}: ${roleText(server)}`, actions };
}

/**
 * @param {Situation} situation
 * @returns {Action[]}
 */
export function quickActions({ state, stage, text, hasLogs, manual, challenge }) {
  const keys = challenge ? 'DX' : manual ? 'Dh' : 'h';
  return [
    ...(hasLogs && !manual ? [bookingAtLeader([...state.servers.values()], text)] : []),
    ...withKeys(clusterActions(state, stage), keys),
  ].map((action) => ({ ...action, on: action.on && !state.violation }));
}

const receive = ({ name, up }, { flights }) => ({
  name: 'Receive messages',
  line: `deliver ->${name}`,
  title: 'Deliver every message that is in flight to this server',
  on: up && [...flights.values()].some(({ sent }) => sent.to === name),
});

function proposals({ name, up, role }, { text, hasLogs, challenge }) {
  if (!challenge) return hasLogs ? [{ ...booking(name, text), on: up }] : [];
  return (role === 'leader' ? challenge.commands : []).map((command) => ({
    name: `Propose ${command}`,
    line: proposal(name, command),
    title: 'Ask this server to append the command',
    on: up,
  }));
}

/** With several leaders, the button names the one that gets the booking. */
function bookingAtLeader(servers, text) {
  const leader = leaderOf(servers);
  const action = { ...booking(leader?.name ?? 'leader', text), id: 'book' };
  const rival = leaderOf(servers.filter((server) => server !== leader));
  return rival ? { ...action, name: `Book at ${leader.name}` } : action;
}

/** Books the first seat, from 7A on, that the scenario does not mention yet. */
function booking(server, text) {
  const seat = (i) => `${7 + Math.floor(i / customers.length)}${'ABCDEF'[i % customers.length]}`;
  let i = 0;
  while (text.includes(`book ${seat(i)} `)) ++i;
  return {
    name: 'Book a seat',
    line: proposal(server, `book ${seat(i)} ${customers[i % customers.length]}`),
    title: 'Send a client’s command, which books a theater seat',
    on: true,
  };
}
