/**
 * How much room time gets in a figure's diagram: the whole run fits if its words still can be read,
 * or, in the strip beside the ring, its arrows. A longer one follows the reader.
 */

const large = [2.4, 2, 1.6, 1.3];
const withWords = [1.1, 0.95, 0.8, 0.7, 0.6, 0.55];
const arrowsOnly = [0.5, 0.4, 0.3];

/** Lays `diagram` (drawing/spacetime.js) out for the room that it has. */
export function fitted(diagram, model, names, isWhole) {
  const wide = diagram.div.clientWidth / names.length > 88; // pixels that a server's words need
  const zooms = isWhole ? [...large, ...withWords] : [...(wide ? withWords : []), ...arrowsOnly];
  for (const zoom of zooms) {
    diagram.zoom = zoom;
    diagram.load(model, names);
    if (diagram.isWhole) break;
  }
  if (!diagram.isWhole && !isWhole) {
    diagram.zoom = arrowsOnly[0];
    diagram.load(model, names);
  }
  for (const head of diagram.heads.children) head.tabIndex = -1;
}
