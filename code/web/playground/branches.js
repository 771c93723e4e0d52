/**
 * The futures: each time something else is done at a moment of the past, the run forks. Every
 * future is kept, and can be gone back to.
 */

import { h } from '../drawing/html.js';

export class Branches {
  constructor(rehearsal) {
    this.rehearsal = rehearsal;
    this.root = h('div', { class: 'branches', role: 'group', 'aria-label': 'Branches' });
  }

  show() {
    const { branches, branch } = this.rehearsal;
    const key = branches.map(({ label }) => label).join('\n') + branches.indexOf(branch);
    if (key === this.key) return;
    this.key = key;
    this.root.hidden = branches.length < 2;
    this.root.replaceChildren(
      ...branches.map((one, i) =>
        h(
          'span',
          { class: one === branch ? 'is-on' : '' },
          h(
            'button',
            {
              'aria-pressed': String(one === branch),
              title: one.label,
              click: () => this.rehearsal.switchTo(one),
            },
            h('b', {}, String(i + 1)),
            ` ${one.label}`,
          ),
          one === branch
            ? null
            : h(
                'button',
                {
                  class: 'forget',
                  title: 'Delete this branch',
                  'aria-label': `Delete branch ${i + 1}`,
                  click: () => this.rehearsal.forget(one),
                },
                '×',
              ),
        ),
      ),
    );
    const on = this.root.querySelector('.is-on');
    this.root.scrollLeft = on.offsetLeft + on.offsetWidth - this.root.clientWidth + 14;
  }
}
