/**
 * A playground that has a page to itself, and the address of that page: the future that the reader
 * is in (share.js), and a moment of it (drawing/moment.js).
 */

import { h } from '../drawing/html.js';
import { momentText, noSuchMoment, readMoment } from '../drawing/moment.js';
import { ask, share } from '../drawing/sharing.js';
import { notRunText } from './rejection.js';
import { fragmentOf, plainFragmentOf } from './share.js';

export async function shareMoment(playground) {
  const { rehearsal, choice } = playground;
  playground.goTo(rehearsal.n); // stops it
  const scenario = await fragmentOf(rehearsal);
  const note = rehearsal.isUnreadable &&
    `${notRunText(rehearsal)} The link opens the text with this error, and no moment.`;
  share((question) => `${scenario}&at=${momentText({ n: rehearsal.n, choice, question })}`, note);
}

/** A link from a small playground to the full one at `url`, with the same scenario and moment. */
export function linkToFull(url, playground) {
  const update = () => {
    const { rehearsal, choice } = playground;
    const moment = momentText({ n: rehearsal.n, choice });
    link.href = `${url}${plainFragmentOf(rehearsal)}&at=${moment}`;
  };
  const events = { pointerdown: update, focus: update, click: update };
  const link = h('a', { class: 'to-full', href: url, ...events }, 'Open in the full playground');
  return link;
}

/** Goes to the moment that the address names; its scenario is open already. */
export function openMoment(playground) {
  const [, named] = location.hash.split('&at=');
  // The editor must stay visible, and the moment belongs to another text.
  if (playground.rehearsal.isUnreadable) {
    return showQuestion(playground, new URLSearchParams(named).get('ask'), false);
  }
  const moment = named === undefined ? undefined : readMoment(named, playground.rehearsal.model);
  showQuestion(playground, moment?.question, true);
  if (moment === null) playground.settings.warn(noSuchMoment);
  if (!moment) return;
  playground.goTo(moment.n);
  playground.select(moment.choice);
}

/** Shows a link's question until another scenario opens. `hidesTools` is for the first look. */
export function showQuestion(playground, question, hidesTools) {
  playground.opened.question = question;
  ask(playground.root, question, hidesTools ? () => playground.showAllPanes(true) : null);
}
