/**
 * Chooses the text around the cluster: the caption above it, and the status line below.
 */

import { milliseconds, sentence } from '../drawing/words.js';
import { captionStops } from './caption_stops.js';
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
  const isPaused = !plays && !state.violation && !playground.challenges.current;
  playground.panels.show({
    caption: caption(playground, state, sentences),
    now: playground.error || news(playground, state, sentences),
    isError: Boolean(playground.error || state.violation),
    more: isPaused ? ' Paused: press ▶.' : '',
    clock: `${milliseconds(moment.time)} ms`,
    place: `${playback.n} / ${rehearsal.length}`,
    speed: playback.speed,
    plays,
    begins: !plays && !began && !rehearsal.atEnd,
    mistakes: mistakes(playground, state),
  });
  const stops = captionStops(rehearsal);
  const setsTask = playground.challenges.current || playground.opened.at;
  playground.panels.showHeadline({
    notice: notice(playground),
    hasCaptions: stops.length > 1 && !setsTask && !hasLeftScript(rehearsal),
    back: began,
    on: rehearsal.n < stops.at(-1),
  });
  playground.root.classList.toggle('is-past', !rehearsal.atEnd);
  playground.root.classList.toggle('has-no-captions', !rehearsal.model.last.caption);
  playground.root.classList.toggle('has-no-logs', !playground.hasLogs);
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
  const caption = state.caption ?? openingCaption(playground);
  // Once the user has changed the run, the script's caption no longer describes it.
  const isOutdated = hasLeftScript(rehearsal) && !playground.isManual;
  if (caption && !isOutdated) return caption.text;
  if (!playground.isSimple || playground.root.matches('.is-asked')) return '';
  // Following a suggestion would discard the rest of the script.
  if (state.n < rehearsal.scripted && !hasLeftScript(rehearsal)) {
    const advice = playground.clock.running ? 'Watch it play' : 'Press ▶ to play it';
    const orStep = captionStops(rehearsal).length > 1 ? ', or step through its captions' : '';
    return `${rehearsal.about.title || 'This scenario has a script'}. ${advice}${orStep}.`;
  }
  // Suggestions assume Raft and a running clock.
  if (!state.violation && (playground.isManual || rehearsal.about.node.startsWith('naive-'))) {
    return 'Click a server or a message to act on it.';
  }
  const seen = new Set(sentences.map(({ topic }) => topic));
  return suggestion(state, seen, playground.hasLogs);
}

/** @type {(rehearsal: any) => boolean} */
const hasLeftScript = ({ n, branch }) => n > branch.actedAt;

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
  const isStale = !latest || (latest.n < caption?.seq && caption.seq < n);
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
  const { bug, mistakes } = playground.rehearsal;
  return bug && violation ? [] : mistakes.filter(({ said }) => !said);
}

// A caption is above the ring already, and a met expectation has its check mark in the editor.
const isShownElsewhere = ({ kind, met }) => kind === 'caption' || (kind === 'expectation' && met);
const happened = (event) =>
  isShownElsewhere(event) ? '' : `${sentence(event).replace(/\.$/, '')}.`;
