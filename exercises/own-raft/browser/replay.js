/** Shows the player (code/web/player): whole in a dialog, or its servers in a small preview. */

import { h } from '../../../code/web/drawing/html.js';
import { button } from './controls.js';

const previewStyle = `.top, .now, .jump, .speed, #caption-back, #caption-on { display: none }
  .js, .js body { height: 100%; overflow: hidden }
  .ring-box { min-height: 0 }
  .telling p { font-size: 13px }
  .buttons button { height: 32px }`;

/**
 * @param {HTMLElement} parent
 * @param {string} title
 * @param {(signal: AbortSignal) => Promise<string>} makePage returns the player's HTML
 */
export function showReplay(parent, title, makePage) {
  const closed = new AbortController();
  const close = button('Close', () => dialog.close());
  const bar = h('div', { class: 'own-bar' }, h('b', {}, title), close);
  const dialog = h('dialog', { class: 'own-replay', 'aria-label': title }, bar);
  dialog.addEventListener('close', () => {
    closed.abort();
    dialog.remove();
  });
  parent.append(dialog);
  dialog.showModal();
  appendPlayer(dialog, title, makePage(closed.signal), (frame) => {
    // Keys in a frame don't reach the dialog. The player's own help and selection close first.
    frame.addEventListener('keydown', (/** @type {KeyboardEvent} */ event) => {
      const inUse = frame.player.choice || frame.document.querySelector('dialog[open]');
      if (event.key === 'Escape' && !inUse) dialog.close();
    }, { capture: true });
    frame.focus();
  });
}

/**
 * Starts playing by itself, unless the reader prefers reduced motion.
 * @param {string} title @param {Promise<string>} html the player's page
 * @returns {HTMLElement}
 */
export function replayPreview(title, html) {
  const box = h('div', { class: 'own-preview' });
  appendPlayer(box, title, html, ({ document: page, player }) => {
    page.head.append(h('style', {}, previewStyle));
    page.getElementById('app').classList.add('is-asked'); // the layout with only the servers
    player.resized();
    if (!matchMedia('(prefers-reduced-motion: reduce)').matches) player.playback.play();
  });
  return box;
}

/**
 * @param {HTMLElement} parent @param {string} title @param {Promise<string>} page
 * @param {(frame: any) => void} loaded gets the player's window
 */
async function appendPlayer(parent, title, page, loaded) {
  const status = h('p', { role: 'status' }, 'Replaying…');
  parent.append(status);
  try {
    const frame = h('iframe', { title, srcdoc: await page });
    frame.addEventListener('load', () => {
      frame.contentDocument.getElementById('share').style.display = 'none'; // it has no address
      copyTheme(frame);
      loaded(frame.contentWindow);
    });
    status.replaceWith(frame);
  } catch (/** @type {any} */ error) {
    status.textContent = error.message;
  }
}

/** @param {any} frame */
function copyTheme({ contentDocument, contentWindow }) {
  const { theme } = document.body.dataset;
  const { dataset } = contentDocument.documentElement;
  if (theme === 'light' || theme === 'dark') dataset.theme = theme;
  else delete dataset.theme;
  contentWindow.player?.resized(); // repaints in that theme
}

new MutationObserver(() => document.querySelectorAll('.own-editor iframe').forEach(copyTheme))
  .observe(document.body, { attributeFilter: ['data-theme'] });
