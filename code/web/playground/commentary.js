/**
 * Chooses the text around the cluster: the caption above it, and the status line below.
 */

import { milliseconds, sentence } from '../drawing/words.js';
import { captionStops } from './caption_stops.js';
import { currentCaption } from './expiry.js';
import { obstacleOf } from './rejection.js';
import { withdrawn } from './script.js';
import { suggestion } from './suggestion.js';

/** @typedef {any} Playground as in playground.js, with the parts that wiring.js adds */

const unsafeProgram = "These servers run chapter 3's program, which has neither the election " +
  'restriction nor the commit check of Figure 8.';

/**
 * @param {Playground} playground
 * @param {any} state
 * @param {any} moment
 */
export function say(playground, state, moment) {
  const { rehearsal, playback } = playground;
  const plays = playground.clock.running;
  const began = rehearsal.n > rehearsal.beginning;
  const sentences = playground.narrator.upTo(playback.n);
  const obstacle = obstacleOf(rehearsal);
  const isPaused = !plays && !state.violation && !playground.challenges.current && !obstacle;
  const error = playground.error || obstacle;
  playground.panels.show({
    caption: caption(playground, state, sentences),
    now: error || news(playground, state, sentences),
    isError: Boolean(error || state.violation),
    more: isPaused ? ' Paused: press ▶.' : '',
    clock: `${milliseconds(moment.time)} ms`,
    place: `${playback.n} / ${rehearsal.length}`,
    speed: playback.speed,
    plays,
    begins: !plays && !began && !rehearsal.atEnd && !obstacle,
    mistakes: mistakes(playground, state),
  });
  const stops = captionStops(rehearsal);
  const setsTask = playground.challenges.current || playground.opened.at;
  const isInScript = rehearsal.n <= rehearsal.scripted || currentCaption(rehearsal) !== '';
  playground.panels.showHeadline({
    notice: notice(playground),
    hasCaptions: stops.length > 1 && !setsTask && isInScript && !isAsked(playground),
    back: began,
    on: rehearsal.n < stops.at(-1),
  });
  playground.root.classList.toggle('is-past', !rehearsal.atEnd);
  playground.root.classList.toggle('has-no-captions', !rehearsal.model.last.caption);
  playground.root.classList.toggle('has-no-logs', !playground.hasLogs);
  const hasSnapshots = [...state.servers.values()].some(({ snapshot }) => snapshot > 0);
  playground.root.classList.toggle('has-snapshots', hasSnapshots);
  playground.root.classList.toggle('is-solved', playground.challenges.solved);
}

/**
 * @param {Playground} playground
 * @param {any} state
 * @param {{ topic: string, text: string }[]} sentences
 */
function caption(playground, state, sentences) {
  const { rehearsal } = playground;
  if (playground.challenges.current) return playground.challenges.caption;
  if (isAsked(playground)) return ''; // a caption announces what happens next
  // A task stays while the user works on it.
  const isTask = state.caption && state.caption.seq === playground.opened.at;
  if (isTask && !state.violation) return state.caption.text;
  const caption = state.caption ? currentCaption(rehearsal) : openingCaption(playground)?.text;
  if (caption) return caption;
  if (!playground.isSimple || obstacleOf(rehearsal)) return '';
  // Following a suggestion would discard the rest of the script.
  if (state.n < rehearsal.scripted) {
    const advice = playground.clock.running ? 'Watch it play' : 'Press ▶ to play it';
    const orStep = captionStops(rehearsal).length > 1 ? ', or step through its captions' : '';
    const title = rehearsal.follows && rehearsal.about.title;
    return `${title || 'This scenario has a script'}. ${advice}${orStep}.`;
  }
  // Suggestions assume Raft and a running clock.
  if (!state.violation && (playground.isManual || rehearsal.about.node.startsWith('naive-'))) {
    return 'Click a server or a message to act on it.';
  }
  const seen = new Set(sentences.map(({ topic }) => topic));
  return suggestion(state, seen, playground.hasLogs, rehearsal.model.header.servers);
}

/** @type {(playground: Playground) => boolean} */
const isAsked = ({ root }) => root.matches('.is-asked');

/**
 * Says how these servers differ from Raft, unless the settings or a challenge's task do.
 * @param {Playground} playground
 * @returns {string}
 */
function notice({ rehearsal, layout, isSimple, challenges }) {
  const { node, without, bug } = rehearsal.about;
  if (challenges.current || (layout === 'full' && !isSimple)) return '';
  if (bug) return layout === 'full' ? '' : 'These servers have a bug.';
  const notices = without.map((rule) => `The rule ${rule} is switched off.`);
  // A small playground is inside the chapter that explains its program.
  if (layout === 'full' && node.endsWith('replication')) notices.unshift(unsafeProgram);
  return notices.join(' ');
}

/**
 * @param {Playground} playground
 * @param {any} state
 * @param {{ n: number, topic: string, text: string }[]} sentences
 */
function news(playground, { n, event, violation, caption }, sentences) {
  if (violation) {
    const facts = playground.isSimple ? violation.facts : []; // otherwise the report has them
    return [`${violation.invariant} is violated.`, ...facts].join(' ');
  }
  if (n <= playground.rehearsal.beginning) {
    return playground.challenges.current ? 'Click a server to begin.' : 'Nothing has happened yet.';
  }
  if (playground.inspectsMessage && playground.clock.running) return 'Time waits while you choose.';
  // While the clock runs, votes follow each other too fast to read.
  const latest = sentences.findLast(({ topic }) => playground.isManual || topic !== 'voted');
  // Once the script has moved on to its next caption's events, older news would contradict it.
  const isStale = !latest ||
    (latest.n < caption?.seq && caption.seq < n && caption.text !== withdrawn);
  return (playground.isStepping && happened(event)) || (isStale ? '' : latest.text);
}

/**
 * A caption that comes before anything happens is shown before Play is pressed.
 * @param {Playground} playground
 */
export function openingCaption(playground) {
  const first = playground.rehearsal.model.events[playground.rehearsal.beginning];
  return first?.kind === 'caption' ? first : null;
}

/**
 * Those of the text; what a bug has broken is told by its lamp.
 * @param {Playground} playground
 * @param {any} state
 */
function mistakes(playground, { violation }) {
  const { bug, mistakes, isUnreadable } = playground.rehearsal;
  return bug && violation && !isUnreadable ? [] : mistakes.filter(({ said }) => !said);
}

// A caption is above the ring already, and a met expectation has its check mark in the editor.
const isShownElsewhere = ({ kind, met }) => kind === 'caption' || (kind === 'expectation' && met);
const happened = (event) =>
  isShownElsewhere(event) ? '' : `${sentence(event).replace(/\.$/, '')}.`;
