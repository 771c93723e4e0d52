// The "Present" button of a chapter. The presentation view itself (present/) is loaded on first
// use, by the button or by an address that ends in #present or #present-N.

// Only the page of a single chapter has this line. The one-page book for the PDF has not.
const readingTime = document.querySelector('article > section > h1 + .reading-time');

if (readingTime) {
  const { src } = /** @type {HTMLScriptElement} */ (document.currentScript);
  const button = document.createElement('button');
  Object.assign(button, { className: 'present-button', textContent: 'Present',
    title: 'Show the figures and predictions as slides' });
  readingTime.append(button);

  /** @type {Promise<Event> | null} */
  let loading = null;

  /** @param {number} slide counted from 1 */
  const present = async (slide) => {
    loading ??= new Promise((onload, onerror) => {
      document.head.append(Object.assign(document.createElement('script'),
        { src: new URL('present/overlay.js', src).href, onload, onerror }));
    });
    try {
      await loading;
      button.textContent = 'Present';
    } catch {
      loading = null;
      button.textContent = 'The slides failed to load. Try again';
      return;
    }
    globalThis.raftPresent(slide, button);
  };

  const openAddress = () => {
    const found = /^#present(?:-(\d+))?$/.exec(location.hash);
    if (found) present(Number(found[1] ?? 1));
  };

  button.addEventListener('click', () => present(1));
  addEventListener('hashchange', openAddress);
  openAddress();
}
