/**
 * Decides when the playground's time passes.
 *
 * `running` is what the Play button shows. A running clock still waits while a pointer is down, so
 * that nothing moves or is redrawn between the press and the click, and while it is off screen.
 */

const minFrame = 30; // milliseconds
const maxFrame = 250;

export class Clock {
  /**
   * @param {HTMLElement} root
   * @param {(seconds: number) => void} tick called with the real time that has passed
   * @param {() => boolean} mustWait any further reason to wait
   */
  constructor(root, tick, mustWait) {
    this.tick = tick;
    this.mustWait = mustWait;
    this.running = false;
    this.pressed = false;
    this.visible = true;
    this.frame = 0;
    root.addEventListener('pointerdown', ({ button, target }) => {
      // A native menu swallows the release.
      this.pressed = button === 0 && !(/** @type {Element} */ (target).closest('select'));
    }, true);
    for (const type of ['pointerup', 'pointercancel', 'contextmenu', 'blur']) {
      addEventListener(type, () => {
        this.pressed = false;
      });
    }
    // Some browsers report no release over a disabled button.
    addEventListener('pointermove', ({ buttons }) => {
      this.pressed &&= buttons !== 0;
    });
    new IntersectionObserver((changes) => {
      this.visible = changes.at(-1).isIntersecting;
    }).observe(root);
  }

  get waits() {
    return this.pressed || !this.visible || this.mustWait();
  }

  start() {
    if (this.running) return;
    this.running = true;
    let before = performance.now();
    const onFrame = (now) => {
      this.frame = requestAnimationFrame(onFrame);
      const passed = Math.min(now - before, maxFrame);
      if (passed < minFrame) return;
      before = now;
      if (!this.waits) this.tick(passed / 1000);
    };
    this.frame = requestAnimationFrame(onFrame);
  }

  stop() {
    this.running = false;
    cancelAnimationFrame(this.frame);
  }
}
