/**
 * A server's variables and a message's fields, under the names that the book's code gives them.
 */

import { contentsOf } from '../drawing/contents.js';
import { byNumber, isPlainNode } from '../drawing/trace.js';
import { entryText, roleText, shortened } from '../drawing/words.js';

/**
 * @typedef {object} Values
 * @property {string} title
 * @property {Record<string, string | number | boolean>} fields
 * @property {[string, { next: number, match: number }][]} followers empty except for a leader
 */

const maxLength = 60; // of a list of entries

/**
 * @param {any} choice the selected server or message, or null
 * @param {any} state the cluster, as in drawing/model.js
 * @param {import('../drawing/model.js').Model} model
 * @returns {Values | null} null if the selection does not exist at this moment
 */
export function valuesOf(choice, state, { header, flights }) {
  const server = choice?.kind === 'server' && state.servers.get(choice.name);
  if (server) return serverValues(server, header);
  const flight = choice?.kind === 'message' && flights.get(choice.id);
  if (!flight || flight.sent.seq > state.n) return null;
  const { sent, fate } = flight;
  const status = state.flights.has(choice.id) ? '' : `, ${fate === 'refused' ? 'rejected' : fate}`;
  return {
    title: `${sent.from} → ${sent.to}: ${sent.type}${status}`,
    fields: { ...(hasTerms(header) && { term: sent.term }), ...messageFields(sent, header) },
    followers: [],
  };
}

/** @typedef {{ node: string }} Header of the trace */

// A trace has every field of a message, even if an early chapter's program lacks it.
/** @type {(header: Header) => boolean} */
const hasTerms = ({ node }) => !node.startsWith('naive-');
/** @type {(header: Header) => boolean} */
const hasLog = ({ node }) => !node.endsWith('election');
/** @type {(header: Header) => boolean} */
const votesCarryLog = (header) => hasLog(header) && header.node !== 'plain-replication';
/** @type {(header: Header) => boolean} */
const repliesCarryLog = (header) =>
  votesCarryLog(header) && !['plain-before-no-op', 'plain-safety'].includes(header.node);

/** @type {(server: any, header: Header) => Values} */
function serverValues(server, header) {
  const title = `${server.name}: ${roleText(server)}`;
  const persistent = ({ term, vote }) => ({ current_term: term, voted_for: vote ?? 'none' });
  if (!hasTerms(header)) return { title, fields: { entries: server.log.length }, followers: [] };
  if (!server.up) {
    return server.disk.used
      ? { title: `${title}. On its disk:`, fields: persistent(server.disk), followers: [] }
      : { title, fields: {}, followers: [] };
  }
  const votes = [...server.votes.keys()].filter((name) => server.votes.get(name)).sort(byNumber);
  const fields = {
    ...persistent(server),
    ...(server.role === 'candidate' && { votes: `{${votes.join(' ')}}` }),
    ...(hasLog(header) && { commit_index: server.commit }),
    ...(server.snapshot > 0 && { snapshot: `up to index ${server.snapshot}` }),
  };
  const followers = hasLog(header) ? [...server.progress] : [];
  return { title, fields, followers: followers.sort(([a], [b]) => byNumber(a, b)) };
}

/** @type {(sent: any, header: Header) => Values['fields']} */
function messageFields(sent, header) {
  switch (sent.type) {
    case 'RequestVote':
    case 'RequestPreVote':
      if (!votesCarryLog(header)) return {};
      return { last_log_index: sent.last_log.index, last_log_term: sent.last_log.term };
    case 'RequestVoteReply':
    case 'RequestPreVoteReply':
      return { vote_granted: sent.granted };
    case 'AppendEntries':
      return hasLog(header) ? appendFields(sent, header) : {};
    case 'AppendEntriesReply':
      return hasLog(header) ? { success: sent.success, ...replyFields(sent, header) } : {};
    case 'InstallSnapshot':
      return { last_index: sent.snapshot.last.index, last_term: sent.snapshot.last.term };
    default:
      return Object.fromEntries(contentsOf(sent));
  }
}

/** @type {(sent: any, header: Header) => Values['fields']} */
function appendFields({ prev, commit, entries: all }, header) {
  const entries = `[${shortened(all.map(entryText).join(', '), maxLength)}]`;
  if (!hasTerms(header)) return { entries };
  return { prev_log_index: prev.index, prev_log_term: prev.term, leader_commit: commit, entries };
}

/** @type {(sent: any, header: Header) => Values['fields']} */
function replyFields({ success, match, prev_index, conflict }, header) {
  if (success) return { match_index: match };
  if (isPlainNode(header)) return repliesCarryLog(header) ? { last_log_index: conflict.index } : {};
  return { prev_log_index: prev_index, conflict: `index ${conflict.index}, term ${conflict.term}` };
}
