/**
 * A row of buttons for actions (actions.js). Buttons are updated in place, because replacing one
 * would lose its focus, or a click that has begun on it.
 */

import { h } from '../drawing/html.js';
import { say, set } from '../drawing/svg.js';

/**
 * An action whose name can change needs a `key` or an `id`, to keep its button.
 * @typedef {{ name: string, line: string, key?: string, id?: string, title: string, on: boolean }}
 *     Action
 */

export class ActionButtons {
  /**
   * @param {(line: string) => void} act performs a scenario statement
   * @param {Record<string, string>} attributes of the row
   */
  constructor(act, attributes) {
    this.act = act;
    this.root = h('div', attributes);
    this.buttons = new Map();
  }

  /** @param {Action[]} actions those with one shortcut, like Crash and Restart, share a button */
  show(actions) {
    const wanted = new Map(actions.map((one) => [one.key ?? one.id ?? one.name, one]));
    for (const [id, button] of this.buttons) {
      if (wanted.has(id)) continue;
      button.remove();
      this.buttons.delete(id);
    }
    [...wanted].forEach(([id, { name, line, key, title, on }], position) => {
      const button = this.buttons.get(id) ?? this.#add(id, position);
      say(button, name);
      set(button, {
        title: `${title}\n${line}${key ? `   (${key})` : ''}`,
        disabled: on ? null : '',
        'data-say': line,
        'aria-keyshortcuts': key,
      });
    });
  }

  #add(id, position) {
    const button = h('button', { click: () => this.act(button.dataset.say) });
    this.buttons.set(id, button);
    return this.root.insertBefore(button, this.root.children[position] ?? null);
  }
}
