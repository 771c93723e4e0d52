/**
 * What the reader has done in the book's pages. It stays in this browser, under one name, and can
 * leave it as a file, which `./learn exercise import` takes into my/, and come back from there.
 *
 *     { '02-election/03-split-vote': { solved: '2026-12-21', hints: 1, seen: true, mine: '...' } }
 *
 * These are the words of my/progress.txt (exercises/tutor/progress.py), and what was written.
 * `passing` is the latest answer that passed. `backups` lists other versions of `mine`, such as
 * those from an import or another tab. The file also carries the reader's own Raft, as
 * `ownRaft: { 'raft.js': '...' }`, with its `ownRaftProgress` and `ownRaftVersions`.
 */

const place = 'raft-exercises';
const heading = 'raft-exercises';
const types = {
  solved: 'string', hints: 'number', seen: 'boolean', best: 'number', mine: 'string',
  passing: 'string',
};

/** All that is kept; nothing where a browser keeps nothing. */
export function everything() {
  try {
    return JSON.parse(localStorage.getItem(place)) ?? {};
  } catch {
    return {};
  }
}

/** Returns false, and changes nothing, if the storage is disabled or full. */
function keep(all) {
  try {
    localStorage.setItem(place, JSON.stringify(all));
  } catch {
    return false;
  }
  dispatchEvent(new Event('exercises-changed'));
  return true;
}

/** What is kept of one exercise. */
export const progressOf = (name) => everything()[name] ?? {};

/** Replaces what is kept of one exercise. Returns whether it was saved. */
export const saveProgress = (name, facts) => keep({ ...everything(), [name]: facts });

/** Forgets every exercise. Returns whether that was saved. */
export const forget = () => keep({});

/** Everything as a file. */
export function asFile(all, raft = '', raftProgress = {}, raftVersions = []) {
  const file = { [heading]: 1, exercises: all };
  if (raft) file.ownRaft = { 'raft.js': raft };
  if (Object.keys(raftProgress).length > 0) file.ownRaftProgress = raftProgress;
  if (raftVersions.length > 0) file.ownRaftVersions = raftVersions;
  return `${JSON.stringify(file, null, 1)}\n`;
}

/** The own Raft in a file that fromFile accepts, or ''. */
export function ownRaftIn(text) {
  const source = JSON.parse(text).ownRaft?.['raft.js'];
  return typeof source === 'string' ? source : '';
}

/** What such a file holds; null if it is none. */
export function fromFile(text) {
  try {
    const { [heading]: version, exercises } = JSON.parse(text);
    const isValid = typeof exercises === 'object' && Object.values(exercises).every(areFacts);
    return version === 1 && isValid ? exercises : null;
  } catch {
    return null;
  }
}

function areFacts(facts) {
  const hasType = ([name, type]) => !(name in facts) || typeof facts[name] === type;
  return Object.entries(types).every(hasType) &&
    (facts.backups ?? []).every((text) => typeof text === 'string');
}

/** The names of the exercises for which this browser has a different text. */
export function conflictsWith(exercises) {
  const all = everything();
  return Object.keys(exercises).filter(
    (name) => all[name]?.mine && exercises[name].mine && all[name].mine !== exercises[name].mine,
  );
}

/** Takes in what a file holds, and loses no text of either side. Returns whether it was saved. */
export function takeIn(exercises, preferFile) {
  const all = everything();
  for (const [name, other] of Object.entries(exercises)) {
    all[name] = preferFile ? joined(other, all[name]) : joined(all[name], other);
  }
  return keep(all);
}

/** Both together: the earliest day of solving, and the first text. Other texts become backups. */
export function joined(first = {}, second = {}) {
  const days = [first.solved, second.solved].filter(Boolean).sort();
  const mine = first.mine || (second.mine ?? first.mine);
  const texts = new Set([second.mine, ...(first.backups ?? []), ...(second.backups ?? [])]);
  const passing = first.passing ?? second.passing;
  if (second.passing !== passing) texts.add(second.passing);
  const backups = [...texts].filter((text) => text && text !== mine);
  const both = {
    solved: days[0],
    hints: Math.max(first.hints ?? 0, second.hints ?? 0) || undefined,
    seen: first.seen || second.seen || undefined,
    best: Math.max(first.best ?? 0, second.best ?? 0) || undefined,
    mine,
    passing,
    backups: backups.length > 0 ? backups : undefined,
  };
  return Object.fromEntries(Object.entries(both).filter(([, value]) => value !== undefined));
}

/** Today, as the tutor writes it. */
export function today(now = new Date()) {
  const two = (number) => String(number).padStart(2, '0');
  return `${now.getFullYear()}-${two(now.getMonth() + 1)}-${two(now.getDate())}`;
}
