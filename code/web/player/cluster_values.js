/** Every server's main variables. They lead back from an event without a step, such as a stall. */

import { h } from '../drawing/html.js';
import { timedHeading } from '../step_panel/step_panel.js';
import { valuesRow } from '../step_panel/values_view.js';

const common = ['current_term', 'voted_for', 'commit_index', 'last_applied', 'log'];
const byRole = { candidate: ['votes'], leader: ['next_index', 'match_index'] };

/**
 * @param {import('../step_panel/origins.js').Origins} origins
 * @param {import('../step_panel/values_view.js').ValuesView} view
 * @param {number} n the number of events so far
 * @returns {HTMLElement}
 */
export function clusterValues(origins, view, n) {
  const { model, steps } = origins.recording;
  const { servers, time } = model.at(n);
  const rows = [...servers.values()].map(({ name: server, role, up }) => {
    const last = steps.findLastIndex((step) => step.server === server && step.events[0] <= n);
    const position = { server, time, index: last + 1 };
    const names = up ? ['role', ...common, ...(byRole[role] ?? [])] : common;
    const variables = names.flatMap((name) => {
      const value = name === 'role' ? role : origins.valueAt(position, name);
      return value === undefined ? [] : [view.variable(position, [name, value])];
    });
    return valuesRow(up ? server : `${server} (down)`, variables);
  });
  return h(
    'div',
    { class: 'cluster-values' },
    timedHeading(time, "The servers' variables"),
    h('p', { class: 'step-hint' }, 'Click a value that looks wrong to see the step that set it.'),
    rows,
  );
}
