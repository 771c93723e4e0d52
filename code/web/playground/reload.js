/**
 * Brings a playground's run back after a reload, or after the browser's Back or Forward button.
 */

/** @typedef {any} Playground as in playground.js, with the parts that wiring.js adds */

/**
 * Restores the run that this tab had in this playground, and saves it whenever the page is left.
 * @param {Playground} playground
 * @param {string} id tells the playgrounds of one page apart
 * @returns {boolean} whether there was a run to restore
 */
export function keepAcrossReloads(playground, id) {
  const key = `raft-playground-run:${location.pathname}:${id}`;
  const { rehearsal, layout } = playground;
  // The full playground's address names its scenario. Another address means another run.
  const address = () => (layout === 'full' ? location.hash : '');
  const contents = () => JSON.stringify([rehearsal.text, rehearsal.bug, rehearsal.branches.length]);
  const atFirst = contents();
  const saved = isReturnVisit() ? read(key) : null;
  const isRestored = saved?.address === address();
  if (isRestored) restore(playground, saved);

  const save = () => {
    playground.editor.run();
    const { opened, isSimple } = playground;
    const state = { address: address(), run: rehearsal.saved(), isSimple,
      opened: { ...opened, challenge: opened.challenge?.label } };
    try {
      sessionStorage.removeItem(key);
      if (contents() !== atFirst) sessionStorage.setItem(key, JSON.stringify(state));
    } catch {
      // Without storage, drafts.js asks before typed text is lost.
    }
  };
  addEventListener('pagehide', save);
  // A phone may discard a hidden tab without any further event.
  document.addEventListener('visibilitychange', () => document.hidden && save());
  return isRestored;
}

function isReturnVisit() {
  const [visit] = performance.getEntriesByType('navigation');
  return /** @type {PerformanceNavigationTiming} */ (visit)?.type !== 'navigate';
}

/** @type {(key: string) => any} */
function read(key) {
  try {
    return JSON.parse(sessionStorage.getItem(key));
  } catch {
    return null;
  }
}

/** @type {(playground: Playground, saved: any) => void} */
function restore(playground, { run, opened, isSimple }) {
  const challenge = playground.props.challenges.find(({ label }) => label === opened.challenge);
  playground.open(opened.text, opened.label, { bug: opened.bug, challenge });
  playground.pause();
  playground.rehearsal.restore(run);
  playground.showTools(!isSimple);
  playground.settings.warn('');
  if (playground.rehearsal.isUnreadable) playground.showScenario();
}
