/**
 * One run of a rule's trial: what happens, what the client hears, and which promise breaks.
 *
 *     const run = runOf(stage, { scenario, node, rule });       // without the rule; '': with all
 *     run.model      everything that happened (drawing/model.js), also after a promise is broken
 *     run.broken     the event that broke an invariant, or null: run.broken.seq is its number
 *     run.kept       whether the scenario's last expectation was met
 *     run.talk       [{ n, by: 'client' | 'cluster', text }]: commands and answers, each with the
 *                    number of its event
 */

import { Model } from '../drawing/model.js';
import { parseLine } from '../drawing/trace.js';
import { withBeginning } from './beginning.js';

/** Runs it on `stage`, an open module (module.js). The same scenario is always the same run. */
export function runOf(stage, { scenario, node, rule }) {
  const told = (invariants) => {
    stage.openFor(node, rule, withBeginning(scenario, `invariants ${invariants}`));
    const [header, ...events] = stage.told().trimEnd().split('\n').map((line) => parseLine(line));
    const model = new Model(header);
    for (const event of events) model.append(event);
    return model;
  };
  // A run that is judged ends where a promise breaks; the other one shows what comes of that.
  const broken = told('on').last.violation;
  const model = told('off');
  const kept = model.events.findLast(({ kind }) => kind === 'expectation')?.met !== false;
  return { model, broken, kept, talk: talkOf(model.events) };
}

// A client speaks to the leader, which answers when it executes the command. Whoever executes it
// later answers nobody.
function talkOf(events) {
  const talk = [];
  const open = new Map(); // "command" -> the leader that was asked
  const known = new Set();
  for (const { seq, kind, server, entries = [], command, result } of events) {
    for (const asked of kind === 'appended' ? entries : []) {
      if (asked.kind !== 'command' || known.has(asked.command)) continue;
      known.add(asked.command);
      open.set(asked.command, server);
      talk.push({ n: seq, by: 'client', text: asked.command });
    }
    if (kind !== 'applied' || open.get(command) !== server) continue;
    open.delete(command);
    talk.push({ n: seq, by: 'cluster', text: result });
  }
  return talk;
}
