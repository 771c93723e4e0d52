/**
 * The simulator's state at the moment that is shown. Finding a past state takes a replay, so the
 * last one is cached.
 */


/** @typedef {any} Playground as in playground.js, with the parts that wiring.js adds */

export const shortRun = 1500; // events whose diagram can be drawn anew while time goes on

/**
 * The stage at the end of the run, and at this moment; null while the film of the past goes by.
 * @param {Playground} playground
 */
export function stages(playground) {
  const { rehearsal } = playground;
  const end = (playground.endStage ??= playground.stage.stage());
  if (rehearsal.atEnd) return { end, here: end };
  const isPassing = playground.moves && !playground.settling && !playground.inspectsMessage;
  return { end, here: isPassing ? null : pastStage(playground) };
}

/** @param {Playground} playground */
export function stageAtEnd(playground) {
  return playground.rehearsal.atEnd ? playground.endStage : null;
}

/**
 * In a long run it takes a moment to find out: then it waits until one stays somewhere.
 * @param {Playground} playground
 */
export function pastStage(playground) {
  const { n, length } = playground.rehearsal;
  if (playground.past?.n === n) return playground.past.stage;
  if (length > shortRun && !playground.settling) {
    clearTimeout(playground.later);
    playground.later = setTimeout(() => playground.settle(), 120);
    return null;
  }
  playground.past = { n, stage: playground.stage.stageAt(playground.rehearsal.actionMoment) };
  return playground.past.stage;
}
