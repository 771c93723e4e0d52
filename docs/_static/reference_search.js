// Ranks the C++ reference's search results for excerpts.js: the book's program, then the library's
// public API, then its internals, which are folded away unless the query names one of them.

/* global Search */
/// <reference path="../_ext/search_globals.d.ts" />

const PROGRAM_PAGE = /^docs\/reference\/(index|plain-)/;
const PUBLIC_PAGE = /^docs\/reference\/(replica|lower-level)\b/;
const NAMED_SCORE = 480; // below the glossary, and above other prose
const UNNAMED_SCORE = -200;
const FOLDED_SCORE = -1000;

const rawQuery = new URLSearchParams(location.search).get("q") ?? "";
const cppName = rawQuery.trim().replace(/\(\)$/, "");
const looksLikeCode = /^\S*(_|::|[A-Z]|\.h|\.cpp|\(\))\S*$/.test(rawQuery.trim());

const isInternal = (page) => !PROGRAM_PAGE.test(page) && !PUBLIC_PAGE.test(page);

/** Whether the query is the name of this declaration, file or section ("Page > Section"). */
const isNamed = (title) =>
  ["::", "/", "> ", "&gt; "].some((separator) => `::${title}`.endsWith(separator + cppName));

// Sphinx would also list parameters, and every member of a class whose name matches.
let isNamedOutsideInternals = false;
const findObjects = Search.performObjectSearch;
Search.performObjectSearch = (word, words) => {
  if (/\.(h|cpp)$/.test(cppName)) return []; // "h" would be a word
  const found = findObjects(word, words).filter(([, name, , description]) =>
    !description.includes(" parameter,") && name.split("::").at(-1).toLowerCase().includes(word));
  isNamedOutsideInternals ||= found.some(([page, name]) => !isInternal(page) && isNamed(name));
  return found;
};

const foldedLinks = new Set();

/** The score of a result in the reference. `isTopic` says that the query is its heading. */
function referenceScore([page, title, anchor, , score], isTopic) {
  const isWanted = looksLikeCode && anchor && isNamed(title);
  if (!isInternal(page)) {
    const rank = PROGRAM_PAGE.test(page) ? 2 : 1;
    if (isWanted) return NAMED_SCORE + rank - title.split("::").length / 10; // a class comes first
    return UNNAMED_SCORE + rank + (isNamed(title) ? 10 : 0);
  }
  // One capitalized word, such as "Election", is more often a topic than an internal class.
  if (isWanted && !isNamedOutsideInternals) {
    return /^[A-Z][a-z]+$/.test(cppName) ? UNNAMED_SCORE : NAMED_SCORE - 1;
  }
  if (isTopic) return UNNAMED_SCORE;
  foldedLinks.add(`${page}.html${anchor}`);
  return FOLDED_SCORE + score + (isNamed(title) ? 100 : 0);
}

const fold = Object.assign(document.createElement("details"), {
  innerHTML: '<summary></summary><ul class="search"></ul>',
});

/** Labels a result with its part of the reference, and folds it away if its score says so. */
function placeReferenceResult(item, page) {
  if (fold.contains(item)) return;
  const link = item.querySelector("a");
  if (isInternal(page)) link.dataset.part = "library internals";
  else link.dataset.part = PUBLIC_PAGE.test(page) ? "library" : "the book's program";
  if (!foldedLinks.has(link.getAttribute("href"))) return;
  if (!fold.isConnected) {
    fold.open = !item.previousElementSibling;
    item.parentElement.after(fold);
  }
  const [summary, list] = fold.children;
  list.append(item);
  summary.textContent = `In the library's internals (${list.children.length})`;
}

Object.assign(globalThis, { referenceScore, placeReferenceResult }); // for excerpts.js
