// The copy button gives a listing's resulting code: its folds open first, and its removed lines
// leave the page until the button has handled the click.

document.addEventListener("click", ({ target }) => {
  const listing = target.closest(".copybtn")?.closest(".listing");
  if (!listing) return;
  for (const fold of listing.querySelectorAll("details")) fold.open = true;
  for (const line of listing.querySelectorAll(".removed")) {
    const place = document.createComment("");
    line.replaceWith(place);
    window.addEventListener("click", () => place.replaceWith(line), { once: true });
  }
}, { capture: true });

// A link into a typing step opens it, which not every browser does by itself.
for (const event of ["DOMContentLoaded", "hashchange"]) {
  window.addEventListener(event, () => {
    if (history.state?.place) return; // code/web/figure/place.js restores the folds
    const target = document.getElementById(location.hash.slice(1));
    const step = target?.closest(".typing-step > details:not([open])");
    if (!step) return;
    step.setAttribute("open", "");
    target.scrollIntoView();
  });
}
