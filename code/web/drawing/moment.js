/**
 * A moment of a run in an address, the same for a figure, the player and the playground:
 *
 *     17&on=S2&ask=Who+leads+next%3F
 *
 * First comes the number of an event, a time such as 62ms, or `end`. The rest is optional. `on` is
 * what is selected: a server (S2), an entry of its log (S2.3), a message (m7) or an event (e17).
 * `ask` is a question to whoever opens the address.
 */

/** The text for the moment after `n` events; `choice` is as the drawings report it (ring.js). */
export function momentText({ n, choice, question }) {
  const more = new URLSearchParams();
  if (choice) more.set('on', choiceText(choice));
  if (question) more.set('ask', question);
  return [n, more].join('&').replace(/&$/, '');
}

/** The { n, choice, question } that `text` names; null if the run in `model` has no such moment. */
export function readMoment(text, model) {
  const n = momentOf(text.split('&')[0], model.events);
  if (n === null) return null;
  const more = new URLSearchParams(text);
  const choice = more.has('on') ? choiceOf(more.get('on'), model, n) : null;
  return choice === undefined ? null : { n, choice, question: more.get('ask') ?? '' };
}

/** What a page says if readMoment finds none. */
export const noSuchMoment = 'This address is invalid: the run has no such moment.';

const choiceText = ({ kind, name, server, index, id, n }) =>
  ({ server: name, entry: `${server}.${index}`, message: `m${id}`, event: `e${n}` })[kind];

function choiceOf(text, model, n) {
  const [, letter, digits, index] = /^([Sme])(\d+)(?:\.(\d+))?$/.exec(text) ?? [];
  const [number, name] = [Number(digits), `S${digits}`];
  if (letter === 'm') return model.flights.get(number) && { kind: 'message', id: number };
  if (letter === 'e') return model.events[number - 1] && { kind: 'event', n: number };
  if (!model.last.servers.has(name)) return undefined;
  if (!index) return { kind: 'server', name };
  const term = model.at(n).servers.get(name)?.log.at(Number(index))?.term;
  return { kind: 'entry', server: name, index: Number(index), term };
}

/** How many events have happened at the moment `text`; null if the run has no such moment. */
export function momentOf(text, events) {
  if (text === 'end') return events.length;
  const [, number, ms] = /^(\d+(?:\.\d+)?)(ms)?$/.exec(text) ?? [];
  if (number === undefined) return null;
  if (!ms) return events[number - 1] ? Number(number) : null;
  const end = Number(number) * 1000 + (number.includes('.') ? 100 : 1000);
  const happened = events.filter(({ t }) => t < end).length;
  return happened < events.length || end <= events.at(-1).t + 1000 ? happened : null;
}
