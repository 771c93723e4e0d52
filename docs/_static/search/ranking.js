// Orders the search results. The passages that the query names come first. The others follow by
// relevance, with the C++ reference last. The book outweighs the manuals, unless the query has a
// command, flag or identifier. docs/authoring.md says when a name of the library's API is first.

/* global PASSAGES, parseQuery, scorer, stemsOf */
/// <reference path="../../_ext/search_globals.d.ts" />

const [PROSE, REFERENCE, INTERNALS] = [0, 1, 2];
const BEFORE_DECLARATION = 3; // results, if a plain word such as "tick" is also a C++ name
const BEFORE_API = 2; // results, if the name is typed as ordinary words and does not come first
const LITERAL = /^(--\S+|\S+_\S+)$/; // a flag or an identifier
const LITERAL_WEIGHT = 2; // so that an excerpt prefers it to its separate words
const TECHNICAL_NAME =
  /--[\w-]+|\w+(?:_|::)\w+|\.\/learn(?: \w+)?|\b(?:raftd|etcdctl|etcdutl)\b/g;
const QUOTING_BOOST = 3; // of a manual's passage that has such a name from the query
const OVERVIEW = /^(Summary|Exercises|Discussion questions|The whole program)/;
const OVERVIEW_WEIGHT = 0.75; // these sections mention everything in their chapter
const LATER_CHAPTER_PENALTY = 0.015; // per chapter, because later ones build on earlier ones
const CITATION_BONUS = 0.15; // other pages link most to the sections that explain the main ideas
const MIN_SHARE_OF_BEST = 0.1; // a result with a lower score is left out

/** @type {SitePart[]} A page belongs to the first part that matches it. */
const PARTS = [
  { pages: /^chapters\/.*\/chapter$/, label: "chapter", weight: 1, tier: PROSE },
  { pages: /^docs\/questions$/, label: "", weight: 1.5, tier: PROSE },
  { pages: /^docs\/glossary$/, label: "", weight: 0.55, tier: PROSE },
  { pages: /^docs\/(conclusion|paxos|generals|lease-reads|membership-proof)$/,
    label: "", weight: 0.85, tier: PROSE },
  { pages: /^docs\/five-minutes$/, label: "", weight: 1.2, tier: PROSE },
  { pages: /^docs\/(one-evening|preface)$/, label: "", weight: 0.85, tier: PROSE },
  { pages: /^(docs\/)?exercises/, label: "exercise", weight: 0.5, tier: PROSE },
  { pages: /^docs\/reference\/(index|plain-)|\/program$/,
    label: "the book's program", weight: 1, tier: REFERENCE },
  { pages: /^docs\/reference\/(replica|testing)$/,
    label: "library", weight: 0.7, tier: REFERENCE, isApi: true },
  { pages: /^docs\/reference\/lower-level$/, label: "library", weight: 0.7, tier: REFERENCE },
  { pages: /^docs\/reference\//, label: "library internals", weight: 0.5, tier: INTERNALS },
  { pages: /^docs\/formats$/, label: "manual", weight: 0.35, tier: PROSE, isManual: true },
  { pages:
      /^(code\/|docs\/(contributing|architecture|authoring|figures|simulator|store-internals)$)/,
    label: "for contributors", weight: 0.35, tier: PROSE, isManual: true },
  { pages: /^/, label: "manual", weight: 0.5, tier: PROSE, isManual: true },
];

/** @type {PlacedPassage[]} */
const allPassages = Object.entries(PASSAGES).flatMap(([page, passages]) => {
  const part = PARTS.find(({ pages }) => pages.test(page));
  return passages.map((passage) => ({ ...passage, page, part, pageTitle: passages[0].title }));
});

/** @type {Map<string, number>} How many passages link to each section of a chapter. */
const citations = new Map();
for (const link of allPassages.flatMap(({ links }) => [...new Set(links)])) {
  citations.set(link, (citations.get(link) ?? 0) + 1);
}

// The reference's many short entries would distort the word frequencies of the prose.
const collections = [true, false].map((isProse) => {
  const passages = allPassages.filter(({ part }) => (part.tier === PROSE) === isProse);
  return { passages, score: scorer(passages, !isProse) };
});

/** @param {Passage} passage @param {string} name */
const quotes = ({ paragraphs, code }, name) => paragraphs.some((text) => text.includes(name)) ||
  (name.startsWith("--") && code.split(" ").includes(name));

/** @param {PlacedPassage} passage @param {string[]} names the query's technical names */
function weightOf(passage, names) {
  const { part, page, anchor, title, pageTitle } = passage;
  // The manuals often give a flag as its key in the configuration file, without the dashes.
  const spellings = names.flatMap((name) => [name, name.replace(/^--(?=\w+-)/, "")]);
  if (part.isManual && spellings.some((name) => quotes(passage, name))) {
    return QUOTING_BOOST * part.weight;
  }
  const earlierChapters = part.label === "chapter" ? parseInt(pageTitle, 10) - 1 : 0;
  const cited = citations.get(`${page}#${anchor}`) ?? 0;
  return part.weight * (1 - LATER_CHAPTER_PENALTY * earlierChapters) *
    (1 + CITATION_BONUS * Math.log1p(cited)) * (OVERVIEW.test(title) ? OVERVIEW_WEIGHT : 1);
}

/** @param {QueryWord[]} words @param {string[]} names @returns {PlacedPassage[]} */
const byRelevance = (words, names) => collections.flatMap(({ passages, score }) => {
  const scored = score(words)
    .map((value, i) => ({ passage: passages[i], value: value * weightOf(passages[i], names) }))
    .sort((a, b) => b.value - a.value);
  return scored.filter(({ value }) => value > MIN_SHARE_OF_BEST * scored[0].value)
    .map(({ passage }) => passage);
});

/** The internals list only headers, so a member leads to its class's. @param {string} name */
function headersDeclaring(name) {
  const outermost = name.replace(/^([a-z]+::)+/, "").split("::")[0];
  return allPassages
    .filter(({ part, terms }) => part.tier === INTERNALS && terms.includes(outermost));
}

/** @param {Passage} passage */
const depth = ({ title }) => title.split("::").length;

/** The declarations and files with this C++ name. @param {string} query */
function declarationsNamed(query) {
  const name = query.replace(/\(\)$/, "");
  const found = allPassages
    .filter(({ part, page, title }) => part.tier !== PROSE && !page.startsWith("chapters/") &&
      (`::${title}`.endsWith(`::${name}`) || title.endsWith(`/${name}`)))
    .concat(headersDeclaring(name))
    .sort((a, b) => b.part.weight - a.part.weight || depth(a) - depth(b));
  const outside = found.filter(({ part }) => part.tier !== INTERNALS);
  // One word, such as "Election", is more often a topic than an internal name.
  return outside.length > 0 || /^[A-Z]?[a-z]+$/.test(query) ? outside : found;
}

/** The same for "Read index" and "read-indexes". @param {string} text */
const nameOf = (text) => stemsOf(text.replace(/^\d+\. /, "")).join(" ");

/** The same for "nextIndex[]" and "nextindex", or "term" and "terms". @param {string} text */
const spellingOf = (text) => text.toLowerCase().replace(/[\s[\]-]/g, "").replace(/s$/, "");

/**
 * The prose that the query names: a term's introduction, a page, a definition, or a heading. Stop
 * words are no part of a name, so "What is a term in Raft?" names the same as "term".
 * @param {string} query @param {PlacedPassage[]} found
 */
function proseNamed(query, found) {
  const [name, spelling] = [nameOf(query), spellingOf(query)];
  const subject = name.replace(/^raft | raft\b/g, "");
  const isNamed = (/** @type {string} */ text) => [name, subject].includes(nameOf(text));
  const prose = found.filter(({ part }) => part.tier === PROSE && part.label !== "exercise");
  const withTerm = prose
    .filter(({ terms }) => terms.some((term) => spellingOf(term) === spelling || isNamed(term)))
    .sort((a, b) => Number(b.terms.includes(query)) - Number(a.terms.includes(query)));
  const definitions = withTerm.filter(({ page }) => page === "docs/glossary");
  const introduction = withTerm.find(({ part }) => part.label === "chapter") ??
    allPassages.find(({ page, anchor }) => `${page}#${anchor}` === definitions[0]?.links[0]);
  const titled = prose.filter(({ title }) => [title, title.split(" and ")[0]].some(isNamed));
  return [
    ...(introduction ? [introduction] : []),
    ...titled.filter(({ anchor }) => !anchor),
    ...definitions,
    // A one-word term, such as "lease", is the heading of too many sections.
    ...(subject.includes(" ") || withTerm.length === 0 ? titled : []),
    ...prose.filter(({ subtitles }) => subtitles.some(isNamed)),
  ];
}

/**
 * The prose that has the query itself, if that is a flag or an identifier. Its words may all be
 * stop words, so this looks beyond the passages that were found, which come first.
 * @param {string} query @param {PlacedPassage[]} found
 */
function quoting(query, found) {
  if (!LITERAL.test(query)) return [];
  return [...new Set([...found, ...allPassages])]
    .filter((passage) => passage.part.tier === PROSE && quotes(passage, query));
}

/**
 * The declaration of the library's API that the query names, in any case and with any separators.
 * Of several, it prefers the exact spelling, a type or function, raft::net, and an outer scope.
 * @param {string} query @returns {{ passage: PlacedPassage, isFirst: boolean } | null}
 */
function apiNamed(query) {
  const name = query.replace(/\(\)$/, "").replace(/\.|->/g, "::");
  const squeezed = (/** @type {string} */ text) => text.toLowerCase().replace(/[\s_-]/g, "");
  const isExact = (/** @type {Passage} */ { title }) => `::${title}`.endsWith(`::${name}`);
  const isValue = (/** @type {Passage} */ { kind }) => ["var", "enumerator"].includes(kind);
  const isCode = (/** @type {Passage} */ passage) => isExact(passage) && /[A-Z_:(.]/.test(query);
  const [passage] = allPassages
    .filter(({ part, kind, title }) =>
      part.isApi && kind && squeezed(`::${title}`).endsWith(squeezed(`::${name}`)))
    .sort((a, b) => Number(isCode(b)) - Number(isCode(a)) ||
      Number(isValue(a)) - Number(isValue(b)) || a.page.localeCompare(b.page) ||
      Number(isExact(b)) - Number(isExact(a)) || depth(a) - depth(b));
  if (!passage) return null;
  const isReplicaMethod = passage.kind === "function" && /::Replica::/.test(passage.title);
  const isOrdinary = !isReplicaMethod && (isValue(passage) || isTopic(query));
  return { passage, isFirst: isCode(passage) || !isOrdinary };
}

/** Whether the book has these words in a heading, or as a term. @param {string} query */
function isTopic(query) {
  const name = nameOf(query);
  return allPassages.some(({ page, part, title, terms }) =>
    (part.label === "chapter" || /^docs\/(glossary|questions)$/.test(page)) &&
    (` ${nameOf(title)} `.includes(` ${name} `) || terms.some((term) => nameOf(term) === name)));
}

/** @param {string} query */
function searchBook(query) {
  const words = parseQuery(query);
  const found = byRelevance(words, query.match(TECHNICAL_NAME) ?? []);
  const declarations = declarationsNamed(query);
  const looksLikeCode = /^\S*(_|::|[A-Z]|\.h|\.cpp|\(\))\S*$/.test(query);
  const ranked = [...new Set([
    ...(/^--|_|::|\.h$|\.cpp$|\(\)/.test(query) ? [] : proseNamed(query, found)),
    ...(looksLikeCode ? declarations : []),
    ...quoting(query, found),
    ...found.filter(({ part }) => part.tier === PROSE).slice(0, BEFORE_DECLARATION),
    ...declarations.slice(0, 1),
    ...found.filter(({ part }) => part.tier !== INTERNALS),
  ])];
  const api = apiNamed(query);
  if (api) ranked.splice(api.isFirst ? 0 : BEFORE_API, 0, api.passage);
  const results = new Set(ranked);
  const internals = found.filter((each) => !results.has(each));
  const marked = LITERAL.test(query) ? [new Map([[query, LITERAL_WEIGHT]]), ...words] : words;
  return { words: marked, results: [...results], internals };
}

globalThis.searchBook = searchBook;
