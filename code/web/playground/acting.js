/**
 * The lines of C++ that acted: which pieces of the real source stand behind what happened at a
 * moment. The table (acting.json) says for each kind of event which pieces may be behind it, and
 * of each some words of the line that does it. A piece counts if its part belongs to the node, so
 * that a rule that was left out is never shown. Plain nodes need no table: they record their lines.
 */

/** The pieces behind `event`, which is event `n` of the model: [[name, words of the line]]. */
export function piecesOf(table, event, n, model) {
  const messageOf = ({ msg }) => model.flights.get(msg)?.sent;
  const sent = messageOf(event);
  const first = model.events[beginningOf(model, n) - 1];
  const cause = first.kind === 'delivered' ? messageOf(first) : null;
  const { role, vote } = model.at(n).servers.get(event.server) ?? {};
  const before = cause && model.at(first.seq).servers.get(event.server);
  const facts = {
    role: event.role ?? role,
    self: event.candidate === event.server,
    type: sent?.type,
    empty: sent?.entries?.length === 0,
    entry: event.entries?.at(-1)?.kind,
    yes: sent?.success,
    free: !vote || vote === sent?.to, // or else the logs are not even compared
    // Of the message with which the step began:
    cause: cause?.type,
    refusal: cause?.success === false,
    stale: cause?.term < before?.term,
  };
  const rule = (table[event.kind] ?? []).find(({ if: wanted = {} }) =>
    Object.entries(wanted).every(([name, value]) => facts[name] === value),
  );
  return Object.entries(rule?.show ?? {});
}

/** The pieces behind the last step up to event `n` in which a part acted: [{ name, now, ... }], in
 * the order in which they acted; `now` marks those of the step's last event, and `acted` has the
 * words of their lines. `parts` are those of the node. */
export function actingAt({ acting: table, pieces }, model, n, parts) {
  for (let last = n; last > Math.max(0, n - memory); --last) {
    const found = new Map();
    for (let m = beginningOf(model, last); m <= last; ++m) {
      for (const [name, words] of piecesOf(table, model.events[m - 1], m, model)) {
        const piece = pieces[name];
        if (!piece || (piece.part && !parts.includes(piece.part))) continue;
        const acted = [...(found.get(name)?.acted ?? []), words];
        found.delete(name);
        found.set(name, { name, ...piece, acted, now: m === last });
      }
    }
    if (found.size > 0) return [...found.values()];
  }
  return [];
}

const memory = 40; // events that something may lie back and still have just acted

// The first event of the step of event `n`.
function beginningOf(model, n) {
  let first = n;
  while (first > 1 && !model.events[first - 1].opens) --first;
  return first;
}
