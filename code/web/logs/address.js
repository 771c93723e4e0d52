/**
 * The drawing in the page's address: #logs=1+2/1+2/1+3&term=3, or #practice=SEED.
 */

/** @typedef {{ text?: string, term?: string, seed?: number }} Shared */

/**
 * @param {string} fragment
 * @returns {Shared | null} null for another fragment, such as a section's
 */
export function readFragment(fragment) {
  const fields = new URLSearchParams(fragment.slice(1));
  if (fields.has('logs')) return { text: fields.get('logs'), term: fields.get('term') ?? '' };
  const seed = fields.get('practice') ?? '';
  return /^\d{1,9}$/.test(seed) ? { seed: Number(seed) } : null;
}

/** @param {Shared} shared */
export function fragmentOf({ text, term, seed }) {
  if (seed !== undefined) return `#practice=${seed}`;
  const fields = new URLSearchParams({ logs: text, ...(term ? { term } : {}) });
  return `#${String(fields).replaceAll('%2F', '/').replaceAll('%3A', ':')}`;
}

/** The published address if the page has one, so that a link from a local copy works for others. */
export function linkToShare() {
  const canonical = document.querySelector('link[rel=canonical]')?.getAttribute('href');
  return (canonical ?? location.href.split('#')[0]) + location.hash;
}
