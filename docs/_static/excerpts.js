// Ranks the search results and quotes each of them. The chapter that introduces a term comes first,
// then an operations page named after it, the glossary, what the query names by its title, the
// common questions that match (questions.js), other prose, and last the C++ reference, unless
// the query is a C++ name (reference_search.js).
// PARAGRAPHS is written by docs/_ext/excerpts.py; Search, Scorer and Stemmer are Sphinx's.

const typed = (new URLSearchParams(location.search).get("q") ?? "").trim();
const wanted = typed.toLowerCase().replace(/\s+/g, " ").replace(/\[\]$/, ""); // as in nextIndex[]
const stems = wanted.split(" ").map((word) => new Stemmer().stemWord(word));

const introduces = ([, , ...bold]) => bold.includes(wanted) || bold.includes(`${wanted}s`);
const hasPhrase = ([text]) => text.toLowerCase().includes(wanted);
const hasStems = ([text]) => stems.every((stem) => text.toLowerCase().includes(stem));

// Sphinx finds only the pages that have every word of the query, so add the questions to them.
const questions = matchingQuestions(typed);
const findPages = Search.performTermsSearch;
Search.performTermsSearch = (...terms) => [
  ...questions.map(({ heading, anchor }) =>
    [QUESTIONS_PAGE, `Common questions > ${heading}`, `#${anchor}`, null, 0, "", "title"]),
  ...findPages(...terms),
];

/** The position of a result among the matching questions, or -1. */
const questionRank = (page, anchor) =>
  questions.findIndex((question) => page === QUESTIONS_PAGE && question.anchor === anchor);

/** Whether the query names a section ("Page > Section") or a page, and so asks for all of it. */
function isTopic(title) {
  const [page, section] = title.split(/ > | &gt; /);
  if (section) return section.toLowerCase() === wanted;
  const words = [...stemsOf(typed)];
  return words.length > 1 && words.every((stem) => match(stem, stemsOf(page)) > 0);
}

Scorer.score = (result) => {
  const [page, title, anchor, , score] = result;
  if (page.startsWith("docs/reference/")) return referenceScore(result, isTopic(title));
  if (anchor.toLowerCase() === `#term-${wanted.replaceAll(" ", "-")}`) return 500;
  const paragraphs = PARAGRAPHS[page] ?? [];
  const isChapter = page.startsWith("chapters/");
  if (isChapter && !anchor && paragraphs.some(introduces)) return 1000 + score;
  if (!anchor && `${page}-`.startsWith(`docs/operations/${wanted}-`)) return 900;
  const rank = questionRank(page, anchor.slice(1));
  if (rank >= 0) return 400 - rank;
  if (isTopic(title) && !page.startsWith("exercises/")) return isChapter ? 460 : 450;
  return score + (isChapter ? 10 : 0) + Math.min(paragraphs.filter(hasPhrase).length, 20);
};

/** The paragraph to quote from a page, or from its section or glossary entry `anchor`. */
function bestParagraph(page, anchor) {
  const paragraphs = (PARAGRAPHS[page] ?? []).filter(([, ids]) => !anchor || ids.includes(anchor));
  if (questionRank(page, anchor) >= 0) return paragraphs[0]; // it has the short answer
  const best = [introduces, hasPhrase, hasStems].map((test) => paragraphs.find(test)).find(Boolean);
  return best ?? (anchor ? paragraphs[0] : undefined);
}

function excerpt(text) {
  const places = [wanted, ...stems].map((words) => text.toLowerCase().indexOf(words));
  const at = places.find((place) => place >= 0) ?? 0;
  const from = text.lastIndexOf(" ", at - 80) + 1;
  const to = text.indexOf(" ", at + 140);
  return (from ? "\u2026 " : "") + (to < 0 ? text.slice(from) : `${text.slice(from, to)} \u2026`);
}

const listed = new Set();
new MutationObserver((changes) => {
  for (const item of changes.flatMap(({ addedNodes }) => [...addedNodes])) {
    if (item.tagName !== "LI") continue;
    const link = item.querySelector("a");
    const [file, anchor] = link.getAttribute("href").split("#");
    const page = file.split(".html")[0];
    if (page.startsWith("docs/reference/")) placeReferenceResult(item, page);
    const [text, [section] = []] = bestParagraph(page, anchor) ?? [];
    if (!text) continue;
    if (!anchor && section) link.setAttribute("href", `${file}#${section}`);
    if (listed.has(link.href)) item.remove(); // a page and its section can lead to the same place
    listed.add(link.href);
    const textContent = questionRank(page, anchor) >= 0 ? text : excerpt(text);
    item.append(Object.assign(document.createElement("p"), { className: "excerpt", textContent }));
  }
}).observe(document.getElementById("search-results"), { childList: true, subtree: true });
