// Copying a listing opens its folds first, so that the copy is complete.

document.addEventListener("click", ({ target }) => {
  if (!target.closest(".copybtn")) return;
  const folds = target.closest(".listing")?.querySelectorAll("details") ?? [];
  for (const fold of folds) fold.open = true;
}, { capture: true });
