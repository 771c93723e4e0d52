/**
 * Terms have colours, roles have shapes, the same as in the SVG figures
 * (code/analysis/rendering/svg_style.cpp). Twelve colours come in turn; a follower is an outline, a
 * candidate is dashed, a leader is filled. The colours themselves are in drawing.css, which every
 * page that draws must include. They follow the reader's preference; `data-theme="light"` or
 * `"dark"` on the html element decides otherwise.
 */

/** How many terms have colours of their own; more could not be told apart. */
export const colours = 12;

/** "t0" for term 0, then "t1" to "t12" in turn: the class that sets --c to the term's colour. */
export const termClass = (term) => `t${term === 0 ? 0 : ((term - 1) % colours) + 1}`;

/** The classes of a server: its term's colour, its role, and what is unusual about it. */
export function serverClass(server) {
  const names = [termClass(server.term), server.up ? server.role : 'down'];
  if (server.paused) names.push('paused');
  if (server.members?.learners.includes(server.name)) names.push('learner');
  return names.join(' ');
}
