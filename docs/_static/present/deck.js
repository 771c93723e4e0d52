// Shows one slide (slides.js) at a time, below a bar with its title, a counter and the buttons, and
// handles the keys. Runs in the frame that overlay.js creates.

{
  /** @type {(name: string, label: string, path: string) => string} */
  const button = (name, label, path) =>
    `<button class="deck-${name}" aria-label="${label}" title="${label}">
       <svg viewBox="0 0 20 20" aria-hidden="true"><path d="${path}"/></svg></button>`;

  const markup = `
    <header class="deck-bar">
      <h1 class="deck-title"></h1>
      <nav aria-label="Slides">
        ${button('previous', 'Previous slide', 'M12.5 4l-6 6 6 6')}
        <span class="deck-counter"></span>
        ${button('next', 'Next slide', 'M7.5 4l6 6-6 6')}
        ${button('help', 'Keys', 'M6.8 7a3.2 3.2 0 1 1 5 2.7c-1.2.8-1.8 1.3-1.8 2.8M10 16v.1')}
        ${button('screen', 'Full screen', 'M3.5 8V4H8M12 4h4.5v4M16.5 12v4H12M8 16H3.5v-4')}
        ${button('close', 'Leave the presentation', 'M5 5l10 10M15 5L5 15')}
      </nav>
    </header>
    <main><article></article></main>
    <dialog class="deck-keys" aria-label="Keys">
      <dl>
        <dt><kbd>→</kbd> <kbd>Page Down</kbd></dt>
        <dd>Play the next part of a run, show the answer, or go to the next slide</dd>
        <dt><kbd>←</kbd> <kbd>Page Up</kbd></dt><dd>Go back in the same way</dd>
        <dt><kbd>↓</kbd> <kbd>↑</kbd></dt><dd>Go directly to the next or previous slide</dd>
        <dt><kbd>Space</kbd></dt><dd>Play or pause a run; otherwise go forward</dd>
        <dt><kbd>Home</kbd> <kbd>End</kbd></dt><dd>Go to the first or last slide</dd>
        <dt><kbd>Esc</kbd></dt><dd>Return to the chapter</dd>
      </dl>
      <p>Click a figure, or press Tab, to use the figure's own keys as in the chapter.
        Page Down, Page Up and Esc always control the presentation.</p>
      <form method="dialog"><button>Close</button></form>
    </dialog>`;

  /** @type {(selector: string) => HTMLElement} */
  const find = (selector) => document.querySelector(selector);

  /**
   * @typedef {object} Overlay See overlay.js.
   * @property {(slide: number, source: HTMLElement) => void} shown
   * @property {() => void} toggleFullScreen
   * @property {() => void} close
   */

  class Deck {
    /**
     * @param {Document} chapter
     * @param {Overlay} overlay
     */
    constructor(chapter, overlay) {
      this.overlay = overlay;
      this.slides = globalThis.raftSlides(chapter);
      this.index = -1;
      document.body.insertAdjacentHTML('afterbegin', markup);
      const article = find('article');
      for (const { root } of this.slides) article.append(root);

      const help = /** @type {HTMLDialogElement} */ (find('.deck-keys'));
      this.#onClick('previous', () => this.show(this.index - 1));
      this.#onClick('next', () => this.show(this.index + 1));
      this.#onClick('help', () => help.showModal());
      this.#onClick('screen', () => overlay.toggleFullScreen());
      this.#onClick('close', () => overlay.close());
      find('.deck-screen').hidden = !chapter.fullscreenEnabled;

      // In the capture phase, because a figure stops every key event that reaches it.
      addEventListener('keydown', (event) => this.#onKey(event), { capture: true });
      // A figure would write its position into the frame's address, which cannot change.
      article.addEventListener('moment', (event) => event.stopPropagation());
      new ResizeObserver(() => this.slide?.fit()).observe(article);
    }

    get slide() {
      return this.slides[this.index];
    }

    /** @param {number} index counted from 0; an index out of range shows the nearest slide */
    async show(index) {
      const count = this.slides.length;
      const nearest = Math.min(Math.max(index, 0), count - 1);
      const isNew = nearest !== this.index;
      const keepsFocus = document.activeElement.closest('nav');
      if (this.slide && isNew) this.slide.root.hidden = true;
      this.index = nearest;
      const { slide } = this;
      this.overlay.shown(nearest + 1, slide.source);
      if (!isNew) return;

      const [chapter, ...sections] = slide.headings;
      const title = sections.pop() ?? chapter;
      const above = Object.assign(document.createElement('small'),
        { textContent: slide.headings.slice(0, -1).join(' · ') });
      find('.deck-title').replaceChildren(above, title);
      find('.deck-counter').textContent = `${nearest + 1} / ${count}`;
      find('.deck-previous').ariaDisabled = String(nearest === 0);
      find('.deck-next').ariaDisabled = String(nearest === count - 1);
      document.body.style.setProperty('--progress', `${(100 * (nearest + 1)) / count}%`);

      const ariaLabel = `Slide ${nearest + 1} of ${count}: ${title}`;
      Object.assign(slide.root, { hidden: false, ariaBusy: 'true', ariaLabel });
      slide.fit();
      find('.deck-counter').ariaLive = keepsFocus ? 'polite' : 'off';
      if (!keepsFocus) this.focus();
      await slide.enter();
      slide.root.ariaBusy = 'false';
    }

    focus() {
      this.slide.root.focus();
    }

    /**
     * @param {string} name
     * @param {() => void} action
     */
    #onClick(name, action) {
      find(`.deck-${name}`).addEventListener('click', ({ detail }) => {
        // After a click with the mouse, Space should play and not press the button again.
        if (detail > 0) this.focus();
        action();
      });
    }

    /** @param {KeyboardEvent} event */
    #onKey(event) {
      if (event.ctrlKey || event.metaKey || event.altKey || find('dialog[open]')) return;
      const action = this.slide && this.#actionFor(event.key);
      if (!action || !this.#takes(event)) return;
      event.preventDefault();
      event.stopPropagation();
      this.focus();
      action();
    }

    /**
     * @param {string} key
     * @returns {(() => void) | undefined}
     */
    #actionFor(key) {
      const { slide, index } = this;
      const forward = () => slide.forward() || this.show(index + 1);
      const back = () => slide.back() || this.show(index - 1);
      return {
        PageDown: forward,
        ArrowRight: forward,
        PageUp: back,
        ArrowLeft: back,
        ' ': () => slide.play() || this.show(index + 1),
        ArrowDown: () => this.show(index + 1),
        ArrowUp: () => this.show(index - 1),
        Home: () => this.show(0),
        End: () => this.show(this.slides.length - 1),
        Escape: () => this.overlay.close(),
      }[key];
    }

    /**
     * Whether the key is for the deck rather than for the element that has the focus.
     * @param {KeyboardEvent} event
     * @returns {boolean}
     */
    #takes({ key, shiftKey, target }) {
      const focused = /** @type {Element} */ (target);
      if (['PageDown', 'PageUp', 'Escape'].includes(key)) return true;
      if (key === ' ' && focused.closest('button')) return false;
      if (focused.closest('.guide-viewer')) return true;
      if (focused.closest('.raft-playground, .figure-still, .scenario-picture')) return false;
      if (!focused.closest('.figure:not(.is-tried)')) return true;
      if (['ArrowDown', 'ArrowUp'].includes(key)) return true;
      // A remote that sends arrow keys must not get stuck at either end of a run.
      const playback = this.slide.figure?.playback;
      if (!playback || shiftKey) return false;
      if (key === 'ArrowRight') return playback.atEnd;
      return key === 'ArrowLeft' && playback.n <= playback.opening;
    }
  }

  /**
   * Loads the chapter's script for figures into the frame, where it finds those of the slides.
   * @param {Document} chapter
   * @returns {Promise<unknown>}
   */
  const loadFigures = (chapter) => new Promise((onload, reject) => {
    /** @type {HTMLScriptElement | null} */
    const original = chapter.querySelector('script[src*="figures/page.js"]');
    if (!original) return onload(null);
    const { src } = original;
    const onerror = () => reject(new Error(`${src} is missing`));
    document.head.append(Object.assign(document.createElement('script'), { src, onload, onerror }));
  });

  /** @type {(chapter: Document, overlay: Overlay) => Promise<Deck>} */
  globalThis.raftDeck = async (chapter, overlay) => {
    const deck = new Deck(chapter, overlay);
    // Figures and predictions measure their text, so the fonts must be there first.
    const fonts = [...document.fonts].map((font) => font.load().catch(() => {}));
    await Promise.all([loadFigures(chapter), ...fonts]);
    return deck;
  };
}
