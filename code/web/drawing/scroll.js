/**
 * To scroll, a browser lays out what has changed. So views that are drawn in one frame scroll when
 * all of them are drawn, and the page is laid out once.
 */

/** Scrolls `element` to `top`, in pixels, before the next picture is shown. */
export function scrollLater(element, top) {
  queueMicrotask(() => {
    element.scrollTop = top;
  });
}
