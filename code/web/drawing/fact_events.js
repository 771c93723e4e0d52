/**
 * The elections, votes and commits that a violation is about. The trace has them only in the
 * violation's facts (code/analysis/invariants/invariants.cpp).
 */

/** @typedef {import('./model.js').Model} Model */

/**
 * @param {Model} model
 * @param {{ seq: number, facts: string[] }} violation
 * @returns {number[]} the numbers of the events
 */
export function factEvents(model, { seq, facts }) {
  const earlier = model.events.slice(0, seq - 1);
  return facts.flatMap((fact) => {
    const found = earlier.find((event) =>
      fact.startsWith(`${event.server} `) && describes(fact, event, model));
    return found ? [found.seq] : [];
  });
}

/** @type {(fact: string, event: any, model: Model) => boolean} */
function describes(fact, event, model) {
  if (event.kind === 'role_changed') {
    const [, term] = /^\w+ (?:became|had become) leader of term (\d+)/.exec(fact) ?? [];
    return event.role === 'leader' && event.term === Number(term);
  }
  if (event.kind === 'voted') {
    const [, candidate, term] = /^\w+ voted for (\w+) in term (\d+)/.exec(fact) ?? [];
    return event.candidate === candidate && event.term === Number(term);
  }
  if (event.kind !== 'committed') return false;
  const [, index, term] =
    /^\w+ (?:committed|marked) .*\(index (\d+), term \d+\)[^"]* in term (\d+)/.exec(fact) ?? [];
  return event.index >= Number(index) &&
    model.at(event.seq).servers.get(event.server).term === Number(term);
}
