/**
 * The choices above the stage: a scenario to begin with, the node and the rules left out of it, how
 * many servers, the seed, the network. Each writes itself into the text, but for the bugs: no
 * scenario names a bug, so one is let loose on whatever the text is.
 */

import { h } from '../drawing/html.js';
import { networks } from './actions.js';

const mostServers = 9; // as many as the ring has room for, and as there are keys to choose them
const noRoom = `This field allows at most ${mostServers} servers. With raft run, you can have 64.`;

export class Settings {
  /** `choose` hears a line for the beginning and what it is called, `act` one for now, `open` a
   * scenario to begin with, `letLoose` a bug, `chooseNode` a node of the catalogue. `extras` are
   * controls to show after the scenario. */
  constructor({ catalogue, presets, bugs, choose, chooseNode, act, open, letLoose, extras }) {
    Object.assign(this, { catalogue, bugs });
    this.scenarios = [...presets, ...bugs.filter(({ text }) => text)];
    const change = (make) => (event) => {
      this.key = null; // if the choice is rejected, the field must show the old value again
      make(event.target);
    };
    this.preset = h(
      'select',
      { change: change(({ value }) => value && open(this.scenarios[Number(value)])) },
      h('option', { value: '' }, 'Scenarios…'),
      presets.map(({ name, about }, i) => h('option', { value: i, title: about }, name)),
      byGroup(this.scenarios.slice(presets.length), ({ name, does }, i) =>
        h('option', { value: presets.length + i, title: does }, unhyphened(name)),
      ),
    );
    const nodeCalled = (wanted) => catalogue.nodes.find(({ name }) => name === wanted);
    this.node = h(
      'select',
      { change: change(({ value }) => chooseNode(nodeCalled(value))) },
      [...Map.groupBy(catalogue.nodes, familyOf)].map(([label, nodes]) =>
        h('optgroup', { label }, nodes.map(({ name }) => h('option', { value: name }, name))),
      ),
    );
    this.rule = h('select', {
      change: change(({ value }) => {
        if (value.startsWith('bug ')) letLoose(value.slice(4));
        else choose(`node ${this.node.value}${value ? ` without ${value}` : ''}`);
      }),
    });
    this.warning = h('p', { class: 'warning', role: 'alert', hidden: true });
    this.story = h('p', { class: 'bug-story', role: 'status', hidden: true });
    this.servers = h('input', {
      type: 'number',
      min: 1,
      max: mostServers,
      change: change(({ value }) => {
        const wanted = Math.max(Math.round(Number(value)) || 3, 1);
        choose(`servers ${Math.min(wanted, mostServers)}`);
        if (wanted > mostServers) this.warn(noRoom);
      }),
    });
    this.seed = h('input', {
      type: 'number',
      min: 0,
      max: 999999,
      change: change(({ value }) => choose(`seed ${Math.max(Math.round(Number(value)) || 0, 0)}`)),
    });
    this.dice = h(
      'button',
      {
        class: 'dice',
        title: 'Run again with another random seed',
        'aria-label': 'New random seed',
        click: () => choose(`seed ${(Number(this.seed.value) * 7 + 5) % 1000}`),
      },
      '⚄',
    );
    this.network = h(
      'select',
      {
        change: change((select) => {
          if (select.value) act(select.value);
          select.value = '';
        }),
      },
      h('option', { value: '' }, '…'),
      networks.map(([name, line]) => h('option', { value: line }, name)),
    );
    this.root = h(
      'div',
      { class: 'settings' },
      labelled('begin', 'Scenario', this.preset),
      extras,
      labelled('node', 'Node', this.node),
      labelled('without', 'Disable', this.rule),
      labelled('servers', 'Servers', this.servers),
      labelled('seed', 'Seed', this.seed, this.dice),
      labelled('network', 'Network', this.network),
      this.story,
      this.warning,
    );
  }

  /** Says what stands in the way of what the reader wanted, until the run is replaced. */
  warn(words) {
    this.warning.hidden = words === '';
    this.warning.textContent = words;
  }

  /** Shows what the text says; the network as it is now. */
  show({ node, without, bug, servers, seed }, network, { text, model }) {
    if (model !== this.model) this.warn('');
    this.model = model;
    const known = this.scenarios.findIndex(
      (one) => text.startsWith(one.text) && (one.does ? one.name : '') === bug,
    );
    // Setting the value while the menu is open would move the user's highlight.
    if (known !== this.known) this.preset.value = known < 0 ? '' : known;
    this.known = known;
    const key = JSON.stringify([node, without, bug, servers, seed, network]);
    if (key === this.key) return;
    this.key = key;
    this.node.value = node;
    const { rules } = this.catalogue.nodes.find(({ name }) => name === node);
    this.rule.replaceChildren(
      h('option', { value: '' }, rules.length ? 'no rule' : 'no optional rules'),
      ...(without.length > 1 ? [ruleOption(without, without.join(', '))] : []),
      ...rules.map((rule) => ruleOption([rule], rule)),
      ...ruleChanges(rules, without),
      ...this.#bugs(node),
    );
    this.rule.value = bug ? `bug ${bug}` : without.join(' without ');
    this.rule.disabled = rules.length === 0;
    this.rule.classList.toggle('lacks', without.length > 0 || bug !== '');
    this.#tell(this.bugs.find(({ name }) => name === bug));
    this.servers.value = servers;
    this.seed.value = seed;
    this.network.options[0].textContent = networkText(network);
  }

  #bugs(node) {
    return byGroup(this.bugs.filter((bug) => bug.node === node), ({ name, does }) =>
      h('option', { value: `bug ${name}`, title: does }, unhyphened(name)),
    );
  }

  // What a bug does, where it has been seen, and the lines that it changes.
  #tell(bug) {
    this.story.hidden = !bug;
    this.story.replaceChildren(
      ...(bug ? [h('strong', {}, bug.name), ` ${bug.does} `, h('small', {}, bug.origin)] : []),
      ...(bug?.diff ? [diffOf(bug.diff)] : []),
    );
  }
}

/** @type {(disabled: string[], label: string) => HTMLElement} */
const ruleOption = (disabled, label) => h('option', { value: disabled.join(' without ') }, label);

/**
 * Choosing a rule replaces those that are disabled. These groups add one, or take one back.
 * @param {string[]} rules
 * @param {string[]} disabled
 * @returns {HTMLElement[]}
 */
function ruleChanges(rules, disabled) {
  if (disabled.length === 0) return [];
  const more = rules.filter((rule) => !disabled.includes(rule))
    .map((rule) => ruleOption([...disabled, rule], `also ${rule}`));
  const fewer = disabled.length === 1 ? [] : disabled
    .map((rule) => ruleOption(disabled.filter((other) => other !== rule), `restore ${rule}`));
  return Object.entries({ 'Disable one more': more, 'Enable one again': fewer })
    .filter(([, options]) => options.length > 0)
    .map(([label, options]) => h('optgroup', { label }, options));
}

/** @type {(diff: string) => HTMLElement} */
const diffOf = (diff) =>
  h('span', { class: 'bug-diff', tabindex: 0 }, diff.trimEnd().split('\n').map(diffLine));

/** @type {(line: string) => HTMLElement} */
const diffLine = (line) =>
  h('code', { class: { '-': 'is-right', '+': 'is-wrong' }[line[0]] ?? 'is-place' }, line);

// "log_matching" as the group of a list.
const byGroup = (bugs, optionOf) => {
  const groups = Map.groupBy(
    bugs.map((bug, i) => [bug, i]),
    ([{ group }]) => group,
  );
  return [...groups].map(([group, members]) =>
    h(
      'optgroup',
      { label: `Bugs: ${group.replaceAll('_', ' ')}` },
      members.map(([bug, i]) => optionOf(bug, i)),
    ),
  );
};

function labelled(name, words, ...fields) {
  return h('label', { class: `setting-${name}` }, h('span', {}, words), ...fields);
}

function familyOf({ name }) {
  if (name.startsWith('naive-')) return 'Before Raft (chapter 1)';
  return name.startsWith('plain-') ? 'Plain Raft (chapters 2 to 10)' : 'Library';
}

/** "vote-not-saved" as words. */
const unhyphened = (name) => name.replaceAll('-', ' ');

function networkText({ delay_min: least, delay_max: most, loss, duplication }) {
  const ms = (time) => String(time / 1000);
  const delay = least === most ? `${ms(least)} ms` : `${ms(least)} to ${ms(most)} ms`;
  return (
    delay +
    (loss ? `, ${loss / 10000}% lost` : '') +
    (duplication ? `, ${duplication / 10000}% duplicated` : '')
  );
}
