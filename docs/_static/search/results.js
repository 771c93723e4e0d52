// Shows the results for the query in the page's address.

/* global searchBook, stemsOf */
/// <reference path="../../_ext/search_globals.d.ts" />

const RESULTS_AT_ONCE = 20;
const EXCERPT_WORDS = 45;
const LEADING_WORDS = 12; // of an excerpt, before its best match

/** @param {string} tag @param {object} properties @param {(Node | string)[]} children */
function element(tag, properties, ...children) {
  const made = Object.assign(document.createElement(tag), properties);
  made.append(...children);
  return made;
}

/** How many of the query's words a text has. @param {string} text @param {QueryWord[]} words */
function matchesIn(text, words) {
  const stems = [...stemsOf(text), ...text.match(/--[\w-]+|\w+_\w+/g) ?? []];
  return words.reduce((sum, word) => sum + Math.max(0, ...stems.map((s) => word.get(s) ?? 0)), 0);
}

/** The best paragraph, with marks. @param {PlacedPassage} passage @param {QueryWord[]} words */
function excerptOf({ title, paragraphs }, words) {
  const isAnswer = title.endsWith("?"); // it starts with the short answer
  const counts = paragraphs.map((text) => matchesIn(text, words));
  const all = (paragraphs[isAnswer ? 0 : counts.indexOf(Math.max(...counts))] ?? "").split(" ");
  // Two words at a time, so that a phrase of the query wins over one of its words.
  const matches = all.map((_, i) => matchesIn(all.slice(i, i + 2).join(" "), words));
  const first = isAnswer ? 0 : matches.indexOf(Math.max(...matches));
  const from = Math.max(0, Math.min(first - LEADING_WORDS, all.length - EXCERPT_WORDS));
  const to = from + EXCERPT_WORDS;
  const text = (from > 0 ? "\u2026 " : "") + all.slice(from, to).join(" ") +
    (to < all.length ? " \u2026" : "");
  return element("p", { className: "excerpt" }, ...text.split(/((?:--)?\w+(?:-\w+)*)/)
    .map((piece) => (matchesIn(piece, words) >= 1 ? element("mark", {}, piece) : piece)));
}

/** @param {PlacedPassage} passage @param {QueryWord[]} words */
function itemOf(passage, words) {
  const { page, pageTitle, anchor, title, part } = passage;
  const link = element("a", { href: `${page}.html${anchor && `#${anchor}`}` }, title);
  const place = [part.label, anchor && pageTitle].filter(Boolean)
    .join(/^\d/.test(pageTitle) ? " " : ": ");
  return element("li", {}, link, " ", element("small", {}, place), excerptOf(passage, words));
}

/** A list, and a button for more. @param {PlacedPassage[]} passages @param {QueryWord[]} words */
function listOf(passages, words) {
  const list = element("ul", { className: "search" });
  const more = element("button", {}, "More results");
  const extend = () => {
    const shown = list.children.length;
    list.append(...passages.slice(shown, shown + RESULTS_AT_ONCE).map((p) => itemOf(p, words)));
    more.hidden = list.children.length === passages.length;
    if (shown > 0) list.children[shown].querySelector("a").focus();
  };
  more.addEventListener("click", extend);
  extend();
  return [list, more];
}

/** @param {string} query */
function showResults(query) {
  for (const input of document.querySelectorAll("input[name=q]")) {
    input.setAttribute("value", query);
  }
  const { words, results, internals } = searchBook(query);
  const box = document.getElementById("search-results");
  box.append(...listOf(results, words));
  if (internals.length > 0) {
    const summary = element("summary", {}, `In the library's internals (${internals.length})`);
    const open = results.length === 0;
    box.append(element("details", { open }, summary, ...listOf(internals, words)));
  }
  const count = results.length + internals.length;
  box.querySelector(".search-summary").textContent = count === 0
    ? "Search finished with no results. Try other words."
    : `Search finished with ${count} ${count === 1 ? "result" : "results"}.`;
}

const typed = new URLSearchParams(location.search).get("q")?.trim();
if (typed) showResults(typed);
