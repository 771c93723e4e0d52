/**
 * What can be done with the player: each action once, with its button and its keys.
 */

import { returnKeysAfterPointer } from '../drawing/focus.js';
import { byId } from '../drawing/html.js';
import { changeLight } from '../drawing/light.js';
import { momentText, noSuchMoment, readMoment } from '../drawing/moment.js';
import { ask, share } from '../drawing/sharing.js';
import { placeOf } from './difference.js';
import { listenToKeys } from './keys.js';

// The buttons of the page, by id, and the actions that they stand for.
const buttons = {
  first: 'first',
  back: 'back',
  play: 'play',
  on: 'on',
  last: 'last',
  begin: 'play',
  theme: 'theme',
  'whole-run': 'overview',
  share: 'share',
  help: 'help',
  verdict: 'failure',
  difference: 'difference',
  filters: 'filters',
  'caption-back': 'captionBack',
  'caption-on': 'captionOn',
  'zoom-in': 'zoomIn',
  'zoom-out': 'zoomOut',
  'zoom-usual': 'zoomUsual',
};

// These actions do not move the run, but need the panels that the timeline hides.
const inPanels = ['zoomIn', 'zoomOut', 'zoomUsual', 'search', 'filters', 'server', 'inspect'];

/** Connects the page's controls with the player. */
export function wire(player) {
  const actions = actionsOf(player);
  for (const name of inPanels) {
    const action = actions[name];
    actions[name] = (...values) => {
      player.showOverview(false);
      action(...values);
    };
  }
  listenToKeys(actions);
  returnKeysAfterPointer(document.body);
  for (const [id, action] of Object.entries(buttons)) {
    byId(id).addEventListener('click', () => actions[action]());
  }
  byId('speed').addEventListener('change', (event) => {
    player.playback.speed = Number(event.target.value);
  });
  for (const tab of document.querySelectorAll('[role=tab]')) {
    tab.addEventListener('click', () => player.tab(tab.dataset.tab));
  }
  wireJump(player);
  wireLog(player, actions);
  addEventListener('hashchange', () => history.state || openAddress(player));
  openAddress(player);
  let timer = 0;
  addEventListener('resize', () => {
    clearTimeout(timer);
    timer = setTimeout(() => player.resized(), 80);
  });
}

function wireJump(player) {
  byId('jump').addEventListener('submit', (event) => {
    event.preventDefault();
    player.jump(byId('jump-to').value);
    byId('jump-to').blur();
  });
  byId('jump-to').addEventListener('focus', (event) => event.target.select());
}

function openAddress(player) {
  if (location.hash.length < 2) return;
  const moment = readMoment(location.hash.slice(1), player.model);
  Object.assign(byId('damaged'), { hidden: moment !== null, textContent: noSuchMoment });
  if (!moment) return;
  player.goTo(moment.n);
  ask(byId('app'), moment.question, () => player.resized());
  const difference = Number(new URLSearchParams(location.hash).get('difference')) || undefined;
  player.pick(moment.choice && { ...moment.choice, difference });
}

function wireLog(player, actions) {
  byId('log').addEventListener('keydown', (event) => {
    if (event.key === 'ArrowDown') player.step(1);
    else if (event.key === 'ArrowUp') player.step(-1);
    else if (event.key === 'Enter') actions.inspect();
    else return;
    event.preventDefault();
  });
}

function actionsOf(player) {
  const { playback, diagram, captions, code, navigation } = player;
  return {
    play: () => playback.toggle(),
    back: () => player.step(-1),
    on: () => player.step(1),
    captionBack: () => captions.step(-1),
    captionOn: () => captions.step(1),
    first: () => player.goTo(player.opening),
    last: () => player.goTo(player.events.length),
    slower: () => playback.faster(-1),
    faster: () => playback.faster(1),
    jump: () => byId('jump-to').focus(),
    failure: () => player.failure && navigation.jump(player.failure.event),
    difference: () => code?.differences[0] && navigation.jump(...placeOf(code.differences[0])),
    zoomIn: () => diagram.zoomTo(diagram.zoom * 1.4),
    zoomOut: () => diagram.zoomTo(diagram.zoom / 1.4),
    zoomUsual: () => diagram.zoomTo(1),
    search: () => {
      player.tab('events');
      byId('search').focus();
    },
    filters: () => {
      const box = byId('filter-box');
      box.hidden = !box.hidden;
      byId('filters').setAttribute('aria-expanded', !box.hidden);
      player.tab('events');
    },
    server: (number) => {
      const name = `S${number}`;
      if (player.names.includes(name)) player.pick({ kind: 'server', name });
    },
    inspect: () => playback.n > 0 && player.pick({ kind: 'event', n: playback.n }),
    escape: () => {
      document.activeElement?.blur();
      player.pick(null);
      player.code?.select(null);
    },
    lineBack: () => player.code?.search.find(-1),
    lineOn: () => player.code?.search.find(1),
    // The timeline would give away the answer to a link's question.
    overview: () =>
      byId('app').matches('.is-asked') || player.showOverview(byId('overview').hidden),
    theme: () => {
      changeLight();
      player.timeline.paint();
    },
    share: () => {
      playback.pause();
      const n = Math.max(playback.n, 1);
      const { choice, pickedAt } = player;
      const more = pickedAt && choice?.difference ? `&difference=${choice.difference}` : '';
      share((question) => `#${momentText({ n, choice, question })}${more}`);
    },
    help: () => (byId('sheet').open ? byId('sheet').close() : byId('sheet').showModal()),
  };
}
