/**
 * The log entries that a violation is about. The trace has them only in the violation's facts
 * (code/analysis/invariants/invariants.cpp): each starts with a server, and may name an entry.
 */

/** @typedef {{ index: number, servers: Set<string> }} Conflict */

/**
 * @param {any} state the cluster, as in model.js
 * @returns {Conflict | null} null unless an invariant about a log entry is violated
 */
export function conflictOf({ violation, servers }) {
  const facts = (violation?.facts ?? []).map(parseFact);
  const index = facts.find((fact) => fact.index)?.index;
  if (!index) return null;
  const names = facts.map(({ server, term }) => {
    if (!term) return server;
    // If the server has overwritten the entry since, another one may still have a copy.
    return [server, ...servers.keys()]
      .find((name) => servers.get(name)?.log.at(index)?.term === term);
  });
  return { index, servers: new Set(names.filter(Boolean)) };
}

/**
 * Of two entries in a fact, the second is the one in which the logs differ.
 * @param {string} fact
 * @returns {{ server?: string, index: number, term: number }} 0 for what the fact does not name
 */
function parseFact(fact) {
  const [, index = 0, term = 0] = /.*\(index (\d+)(?:, term (\d+))?\)[^"]*$/.exec(fact) ?? [];
  return { server: /^S\d+/.exec(fact)?.[0], index: Number(index), term: Number(term) };
}
