// The notes of a listing stand beside the lines that they are about, where there is room for both;
// one that is longer than the way to the next line pushes the next note down. And who copies a
// listing gets all of it: what is folded opens.

const WIDE_LISTING = 46; // rem, for code and notes side by side
const BETWEEN_NOTES = 10; // pixels between two notes
const NOTES = 14.5; // rem, as in book.css
const PADDING = 2.2; // rem, around the code
const COLUMN = 0.42; // rem, of one character in the smallest font of type.css

/** The width in rem that the listing's longest line needs, even if that line is folded. */
function widthOfCode(listing) {
  const parts = [...listing.querySelectorAll(".highlight pre")];
  const lines = parts.flatMap((part) => part.textContent.split("\n"));
  return PADDING + COLUMN * Math.max(...lines.map((line) => line.length));
}

function placeNotes(listing) {
  const rem = parseFloat(getComputedStyle(document.documentElement).fontSize);
  const needed = Math.max(WIDE_LISTING, widthOfCode(listing) + NOTES);
  const beside = listing.clientWidth >= needed * rem && matchMedia("screen").matches;
  listing.classList.toggle("has-margin", beside);
  const code = listing.querySelector('[class*="highlight-"]');
  code.style.minHeight = "";
  if (!beside) return;
  const top = listing.getBoundingClientRect().top;
  const notes = [...listing.querySelectorAll(".listing-notes > dd")]
    .map((note, i) => [note, listing.querySelector(`[data-note="${i}"]`)])
    .map(([note, line]) => ({ note, at: line.getBoundingClientRect().top - top }))
    .sort((a, b) => a.at - b.at);
  let free = 0;
  for (const { note, at } of notes) {
    const from = Math.max(at, free);
    note.style.top = `${from}px`;
    free = from + note.offsetHeight + BETWEEN_NOTES;
  }
  code.style.minHeight = `${free - (code.getBoundingClientRect().top - top)}px`;
}

for (const notes of document.querySelectorAll(".listing-notes")) {
  const listing = notes.parentElement;
  new ResizeObserver(() => placeNotes(listing)).observe(listing);
}

document.addEventListener("click", ({ target }) => {
  if (!target.closest(".copybtn")) return;
  const folds = target.closest(".listing")?.querySelectorAll("details") ?? [];
  for (const fold of folds) fold.open = true;
}, { capture: true });
