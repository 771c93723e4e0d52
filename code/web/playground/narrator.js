/**
 * One sentence on the latest event that matters: an election, a fault, or a command's progress.
 * Heartbeats and single messages go by too fast to read about.
 */

import { connected } from '../drawing/model.js';
import { cellText, membersText } from '../drawing/words.js';

export class Narrator {
  /** @param {import('../drawing/model.js').Model} model a run, which may still grow */
  constructor(model) {
    this.model = model;
    this.read = model.beginning;
    /** @type {{ n: number, topic: string, text: string }[]} */
    this.sentences = [];
  }

  /**
   * @param {number} n
   * @returns {{ n: number, topic: string, text: string }[]} the sentences on the first n events
   */
  upTo(n) {
    for (; this.read < n; ++this.read) {
      const event = this.model.events[this.read];
      const describe = descriptions[event.kind];
      const before = describe && this.model.at(this.read);
      const text = describe?.(event, before.servers, before.links);
      if (text) this.sentences.push({ n: this.read + 1, topic: event.kind, text });
    }
    return this.sentences.filter((sentence) => sentence.n <= n);
  }
}

const list = new Intl.ListFormat('en-GB');
const commands = (entries) => entries.filter(({ kind }) => kind === 'command');
const andMore = ({ length }) => (length > 1 ? ` and ${length - 1} more` : '');
const quoted = (entries) => `“${entries[0].command}”${andMore(entries)}`;
/** @type {(entry: any) => string} */
const configurationText = (entry) => entry.outgoing?.length
  ? `the joint configuration of {${entry.outgoing.join(' ')}} and {${entry.voters.join(' ')}}`
  : `the configuration ${membersText(entry)}`;

/** @type {(server: string, verb: string, entries: any[]) => string} */
function configurationNews(server, verb, entries) {
  const entry = entries.findLast(({ voters }) => voters);
  return entry ? `${server} ${verb} ${configurationText(entry)}.` : '';
}

// Each takes an event, and the servers and links just before it. A sentence stays until the next
// one, so it may claim only what cannot change without another sentence.
const descriptions = {
  role_changed({ server, role, term }, servers) {
    const before = servers.get(server);
    if (role === 'candidate') return `${server} starts an election for term ${term}.`;
    if (role === 'leader') return term ? `${server} wins the election and leads term ${term}.` : '';
    if (before.role !== 'leader') return '';
    return `${server} ${term > before.term ? `learns of term ${term} and ` : ''}steps down.`;
  },
  voted: ({ server, candidate, term }) =>
    server === candidate ? '' : `${server} votes for ${candidate} in term ${term}.`,
  appended({ server, entries }, servers) {
    const added = commands(entries);
    if (servers.get(server).role !== 'leader') return '';
    if (added.length === 0) return configurationNews(server, 'appends', entries);
    return `${server} appends ${quoted(added)} to its log, and starts to replicate it.`;
  },
  committed({ server, index }, servers) {
    const { role, term, log, commit, members, progress } = servers.get(server);
    const entries = commands(log.range(commit + 1, index));
    if (role !== 'leader') return '';
    if (entries.length === 0)
      return configurationNews(server, 'commits', log.range(commit + 1, index));
    // More servers may have the entry by now, but the leader goes by the replies that it has.
    const voters = members?.voters ?? [...servers.keys()];
    const copies = voters.filter((name) => name === server || progress.get(name)?.match >= index);
    const verdict = 2 * copies.length > voters.length ? 'a majority' : 'not a majority';
    const count = `once it knows of copies on ${copies.length} of ${voters.length} servers, ` +
      `which is ${verdict}`;
    // Counting copies commits only an entry of the leader's own term, as Figure 8 shows.
    if (entries[0].term < term && log.at(index)?.term === term) {
      return `${server} commits index ${index}, from its own term, ${count}. ` +
        `That also commits ${quoted(entries.filter((entry) => entry.index < index))}.`;
    }
    return `${server} commits ${quoted(entries)} ${count}.`;
  },
  truncated({ server, first }, servers) {
    const entries = servers.get(server).log.range(first);
    if (entries.length === 0) return '';
    return `${server} deletes “${cellText(entries[0]).replace(/:-$/, ':no-op')}”` +
      `${andMore(entries)}, because the leader’s log differs at index ${first}.`;
  },
  crashed({ server }, servers, links) {
    const { role, term } = servers.get(server);
    if (role !== 'leader') return `${server} crashes.`;
    const others = [...servers.values()].filter(({ name }) => name !== server);
    if (others.some((other) => other.term > term)) {
      return `${server}, the leader of the outdated term ${term}, crashes.`;
    }
    const wasHeard = others.some(({ name, up, paused, leader }) =>
      up && !paused && leader === server && connected(links, server, name));
    const effect = ' Its heartbeats stop, so the election timers run down.';
    return `The leader, ${server}, crashes.${wasHeard && term > 0 ? effect : ''}`;
  },
  stopped: ({ server }) => `${server} stops.`,
  restarted: ({ server }) => `${server} restarts from its disk.`,
  paused: ({ server }) => `${server} is frozen, with its timers.`,
  resumed: ({ server }) => `${server} resumes.`,
  joined: ({ server }) => `A new server, ${server}, starts.`,
  change_abandoned: ({ server }) => `${server} abandons the membership change.`,
  snapshot_taken({ server, snapshot: { last }, log_start: start }) {
    const taken = `${server} takes a snapshot up to index ${last.index}`;
    if (start >= last.index) return `${taken}, and discards the entries that it covers.`;
    const kept = start + 1 < last.index ? `entries ${start + 1} to` : 'entry';
    return `${taken}. It keeps ${kept} ${last.index} in its log, for slow followers.`;
  },
  snapshot_installed: ({ server }) => `${server} installs the leader’s snapshot.`,
  link_cut: ({ from, to }) => `Messages from ${from} no longer reach ${to}.`,
  link_mended: ({ from, to }) => `The link from ${from} to ${to} is restored.`,
  partitioned: ({ groups }) =>
    `A partition separates ${groups.map((group) => list.format(group)).join(' from ')}.`,
  healed: () => 'The network heals: every link is restored.',
};
