/**
 * What can be done here and now, as buttons and fields: with the cluster, with what is chosen, or
 * by a line of the scenario language.
 */

import { connected } from '../drawing/model.js';
import { termClass } from '../drawing/palette.js';
import { roleText } from '../drawing/words.js';
import { h } from '../drawing/html.js';
import { say } from '../drawing/svg.js';
import { ActionButtons } from './action_buttons.js';
import {
  clocks,
  clusterActions,
  disks,
  linksOf,
  messageActions,
  partitionActions,
  proposal,
  serverActions,
} from './actions.js';

export class ActPanel {
  /** `act` performs a line; `complete` says what could stand at the end of one. */
  constructor({ act, complete, choose }) {
    Object.assign(this, { act, complete, choose });
    this.cluster = new ActionButtons(act, {
      class: 'cluster-actions',
      role: 'group',
      'aria-label': 'Cluster actions',
    });
    this.chosen = h('div', { class: 'chosen-actions', role: 'group' });
    this.list = h('datalist', { id: `words-${++count}` });
    this.field = h('input', {
      class: 'line',
      list: this.list.id,
      placeholder: 'a statement, such as deliver S1->S2',
      'aria-label': 'Scenario statement',
      spellcheck: 'false',
      autocapitalize: 'off',
      autocomplete: 'off',
      input: () => this.#suggest(),
    });
    const form = h(
      'form',
      { class: 'say', submit: (event) => this.#said(event) },
      h('span', { 'aria-hidden': 'true' }, '›'),
      this.field,
      this.list,
      h('button', {}, 'Run'),
    );
    this.mistake = h('p', { class: 'mistake', role: 'alert', hidden: true });
    this.root = h('div', { class: 'acts' }, this.chosen, this.cluster.root, form, this.mistake);
    this.key = null;
  }

  /** Shows what can be done in `state`, with `stage` as the module tells it, with `choice`. */
  show(state, stage, choice, error) {
    this.mistake.hidden = !error;
    say(this.mistake, error);
    const chosen = state.violation ? null : choice;
    const server = chosen?.kind === 'server' && state.servers.get(chosen.name);
    const flight = chosen?.kind === 'message' && stage.flights.find(({ msg }) => msg === chosen.id);
    // Only a new selection replaces elements. The clock must not, or it would interrupt typing.
    const key = [server?.name, flight?.msg, Boolean(state.violation)].join();
    if (key !== this.key) this.chosen.replaceChildren(...this.#ofChoice(state, server, flight));
    this.key = key;
    this.actions = { cluster: state.violation ? [] : clusterActions(state, stage), chosen: [] };
    this.cluster.show(this.actions.cluster);
    if (server) this.#showServer(server, state, stage);
    if (flight) this.#showMessage(flight, state);
  }

  /** The action that belongs to a key, or null. */
  actionFor(key) {
    const { chosen, cluster } = this.actions ?? { chosen: [], cluster: [] };
    return [...chosen, ...cluster].find((one) => one.key === key && one.on) ?? null;
  }

  #ofChoice(state, server, flight) {
    if (!server && !flight) {
      const words = state.violation
        ? 'The run stopped at the violation. Step back to try something else.'
        : 'Click a server or a message to act on it. Drag a server away to partition the network.';
      return [h('p', { class: 'hint' }, words)];
    }
    this.heading = h('h3', {}, h('strong'), h('span'), this.#close());
    this.row = new ActionButtons(this.act, { class: 'row' });
    const more = server ? [this.#proposing(server.name), this.#links()] : [];
    return [this.heading, this.row.root, ...more];
  }

  #showServer(server, state, stage) {
    const { name, term, up, paused } = server;
    const actions = [...serverActions(server, state, stage), ...partitionActions(name, state)];
    this.#showChosen(term, name, `${roleText(server)}${paused ? ', paused' : ''}`, actions);
    for (const button of this.command.form.querySelectorAll('button')) button.disabled = !up;
    const cuts = linksOf(name, state, connected).map(({ from, to, works }) => ({
      name: `${from} → ${to}`,
      line: `cut ${from}->${to}`,
      title: works ? `Drop messages from ${from} to ${to}` : 'This link is cut',
      on: works,
    }));
    this.cuts.show(cuts);
    this.cuts.root.parentElement.hidden = cuts.length === 0;
  }

  #showMessage(flight, state) {
    const { term = 0, from = '', to = '' } = state.flights.get(flight.msg)?.sent ?? {};
    const words = `${flight.says}${flight.held ? ' (held until you release it)' : ''}`;
    this.#showChosen(term, `${from} → ${to}`, words, messageActions(flight));
  }

  #showChosen(term, name, words, actions) {
    this.heading.className = termClass(term);
    say(this.heading.children[0], name);
    say(this.heading.children[1], ` ${words}`);
    this.actions.chosen = actions;
    this.row.show(actions);
  }

  #proposing(name) {
    this.command ??= h('input', { class: 'command', value: 'x=1', ...plainText });
    this.command.setAttribute('aria-label', 'Command to propose');
    const propose = (event) => {
      event.preventDefault();
      const done = this.act(proposal(name, this.command.value || 'x=1'));
      if (done) this.command.value = next(this.command.value);
    };
    const read = () => {
      this.act(proposal(name, `get ${this.command.value.split('=')[0] || 'x'}`));
    };
    const button = (words, title, type, click) => h('button', { type, title, click }, words);
    return h(
      'form',
      { class: 'row propose', submit: propose },
      this.command,
      button('Propose', 'Ask this server to append the command (r)', 'submit'),
      button('Read', 'Propose a read of the command’s key', 'button', read),
      this.#menu('disk', disks, (how) => `disk ${name} ${how}`),
      this.#menu('clock', clocks, (how) => `clock ${name} ${how}`),
    );
  }

  #links() {
    this.cuts = new ActionButtons(this.act, { class: 'row' });
    return h(
      'details',
      {
        class: 'one-way',
        open: this.linksOpen,
        toggle: (event) => {
          this.linksOpen = event.target.open;
        },
      },
      h('summary', {}, 'Cut a link in one direction'),
      this.cuts.root,
    );
  }

  // ---- pieces

  #menu(name, choices, lineFor) {
    const choose = (event) => {
      const how = event.target.value;
      event.target.value = '';
      this.act(lineFor(how));
    };
    return h(
      'select',
      { 'aria-label': `Set the ${name} behavior`, change: choose },
      h('option', { value: '' }, `${name}…`),
      choices.map(([words, how]) => h('option', { value: how }, `${name}: ${words}`)),
    );
  }

  #close() {
    return h(
      'button',
      {
        class: 'close',
        title: 'Deselect (Esc)',
        'aria-label': 'Deselect',
        click: () => this.choose(null),
      },
      '×',
    );
  }

  #said(event) {
    event.preventDefault();
    const line = this.field.value.trim();
    if (line && this.act(line)) this.field.value = '';
  }

  #suggest() {
    const line = this.field.value;
    const before = line.slice(0, line.lastIndexOf(' ') + 1);
    this.list.replaceChildren(
      ...this.complete(line)
        .slice(0, 30)
        .map((word) => h('option', { value: before + word })),
    );
  }
}

let count = 0;
const plainText = { spellcheck: 'false', autocapitalize: 'off', autocomplete: 'off' };

// x=1, then x=2: a value that was used is not proposed again.
const next = (command) => command.replace(/\d+$/, (number) => String(Number(number) + 1));
