/**
 * Downloads a playground's scenario or transcript.
 */

import { download } from '../drawing/download.js';
import { notRunText } from './rejection.js';

/** @typedef {any} Playground as in playground.js, with the parts that wiring.js adds */

/** @param {Playground} playground */
export function save(playground) {
  const name = (playground.rehearsal.about.title || 'scenario')
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-|-$/g, '');
  const { text, bug } = playground.rehearsal;
  const command = `raft run ${name}.raft${bug ? ` --bug ${bug}` : ''}`;
  download(`${name}.raft`, bug ? `# ${command}\n${text}` : text);
  const { rehearsal, panels } = playground;
  const advice = rehearsal.isUnreadable ? notRunText(rehearsal) : `To replay it: ${command}`;
  panels.tell(`Saved. ${advice}`);
}

/** @param {Playground} playground */
export function saveTranscript(playground) {
  if (playground.rehearsal.isUnreadable) {
    return playground.panels.tell(`There is no transcript. ${notRunText(playground.rehearsal)}`);
  }
  download('transcript.txt', playground.stage.transcript());
  playground.panels.tell('Saved transcript.txt.');
}
