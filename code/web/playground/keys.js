/**
 * The keyboard. Everything that a hand can point at has a key; the buttons name theirs.
 */

import { h } from '../drawing/html.js';
import { LetterKeys } from '../drawing/letter_keys.js';
import { captionBeside, captionStops } from './caption_stops.js';

const moves = [
  ['Space', 'play or pause'],
  ['← →', 'previous or next event'],
  ['Shift+← Shift+→', 'previous or next caption'],
  ['PageUp PageDown', 'the same, or by event where there is no caption'],
  ['Home End', 'go to the start or the end'],
  ['1 … 9', 'select server 1 to 9'],
  ['[ ]', 'select the previous or next message in flight'],
  ['c', 'crash or restart the selected server'],
  ['p', 'pause or resume the server'],
  ['t', 'fire the server’s election timeout'],
  ['b', 'send a heartbeat, if the server is the leader'],
  ['s', 'take a snapshot'],
  ['r', 'type a command to propose'],
  ['i', 'isolate the server'],
  ['a', 'move the server to the other side of a partition'],
  ['m', 'add the server as a voter, or remove it'],
  ['d', 'deliver the selected message, or else the next one'],
  ['x', 'drop the selected message'],
  ['u', 'duplicate the message'],
  ['o', 'hold or release the message'],
  ['w', 'hold all messages of this type on this link, including future ones'],
  ['D X O', 'deliver, drop or release all messages'],
  ['h', 'heal every link'],
  ['l', 'start or stop three clients'],
  ['L', 'run until a leader is elected'],
  ['+', 'add a server'],
  ['/', 'type a scenario statement'],
  ['Ctrl+Z Ctrl+Shift+Z', 'undo or redo any change to the scenario’s text'],
  ['Esc', 'clear the selection'],
  ['?', 'show this help'],
];

export class Keys {
  /** Listens on `where`: the whole page, or only inside one of several playgrounds. */
  constructor(playground, where) {
    this.playground = playground;
    this.letterKeys = new LetterKeys();
    this.sheet = h(
      'dialog',
      { class: 'sheet', 'aria-label': 'Keyboard shortcuts' },
      h('form', { method: 'dialog' }, h('button', { title: 'Close (Esc)' }, 'Close')),
      h('h2', {}, 'Keyboard shortcuts'),
      this.letterKeys.root,
      h(
        'dl',
        { class: 'keys' },
        moves.flatMap(([keys, words]) => [
          h(
            'dt',
            {},
            keys.split(' ').map((key) => h('kbd', {}, key)),
          ),
          h('dd', {}, words),
        ]),
      ),
    );
    playground.root.append(this.sheet);
    where.addEventListener('keydown', (event) => this.#heard(event));
  }

  #heard(event) {
    if (this.#undoes(event)) return event.preventDefault();
    if (event.ctrlKey || event.metaKey || event.altKey || event.defaultPrevented) return;
    // The Scenario menu keeps the focus after a choice, and PageDown would choose again.
    const menus = event.key.startsWith('Page') ? '' : ', select';
    const typing = event.target.closest?.(`input:not([type=range]), textarea${menus}`);
    if (event.key === 'Escape') return this.#escape(event.target);
    if (typing || this.sheet.open || this.letterKeys.ignores(event)) return;
    // A button or a slider that has the focus keeps its own keys.
    const own = event.target.closest?.('button, summary')
      ? [' ', 'Enter']
      : event.target.type === 'range'
        ? ['ArrowLeft', 'ArrowRight', 'ArrowUp', 'ArrowDown', 'Home', 'End']
        : [];
    if (own.includes(event.key)) return;
    if (this.#perform(event)) event.preventDefault();
  }

  #undoes({ key, ctrlKey, metaKey, altKey, shiftKey, target }) {
    const by = { z: shiftKey ? 1 : -1, y: ctrlKey ? 1 : 0 }[key?.toLowerCase()];
    const hasOwnUndo = target.closest?.('input:not([type=range]), dialog');
    if (!by || !(ctrlKey || metaKey) || altKey || hasOwnUndo) return false;
    this.playground.pause(); // this brings the editor up to date
    this.playground.editor.stepHistory(by);
    return true;
  }

  #perform({ key, shiftKey }) {
    const { playground } = this;
    const move = this.#moves(shiftKey)[key];
    if (move) {
      move();
      return true;
    }
    if (key.length > 1) return false;
    if (/^[1-9]$/.test(key)) return this.#server(`S${key}`);
    playground.settle();
    const action = playground.acts.actionFor(key);
    if (action) playground.act(action.line);
    return Boolean(action);
  }

  #moves(shiftKey) {
    const { playground } = this;
    const step = (by) => (shiftKey ? playground.stepCaption(by) : playground.step(by));
    // A presenter's remote sends these. Inside a chapter, they scroll the page.
    const turn = (by) =>
      captionStops(playground.rehearsal).length > 0 && captionBeside(playground.rehearsal, by)
        ? playground.stepCaption(by)
        : playground.step(by);
    const pageKeys = { PageUp: () => turn(-1), PageDown: () => turn(1) };
    return {
      ' ': () => playground.toggle(),
      ArrowLeft: () => step(-1),
      ArrowRight: () => step(1),
      ...(playground.layout === 'full' && pageKeys),
      Home: () => playground.goTo(0),
      End: () => playground.goTo(playground.rehearsal.length),
      '[': () => this.#message(-1),
      ']': () => this.#message(1),
      r: () => playground.choice?.kind === 'server' && playground.showActions().command?.focus(),
      '/': () => playground.showActions().field.focus(),
      '?': () => this.sheet.showModal(),
    };
  }

  #server(name) {
    const { playground } = this;
    if (!playground.rehearsal.model.at(playground.rehearsal.n).servers.has(name)) return false;
    if (playground.choice?.name !== name) playground.pick({ kind: 'server', name });
    return true;
  }

  #message(by) {
    const { playground } = this;
    const ids = [...playground.rehearsal.model.at(playground.rehearsal.n).flights.keys()];
    if (ids.length === 0) return;
    const at = ids.indexOf(playground.choice?.kind === 'message' ? playground.choice.id : null);
    const id = ids[at < 0 ? (by > 0 ? 0 : ids.length - 1) : (at + by + ids.length) % ids.length];
    if (playground.choice?.id !== id) playground.pick({ kind: 'message', id });
  }

  #escape(target) {
    if (this.sheet.open) return;
    if (target.closest?.('input, textarea, select')) {
      target.blur();
      this.playground.root.focus({ preventScroll: true });
    } else if (this.playground.choice) this.playground.pick(null);
  }
}
