// Turns text into stems, and a query into the stems that match each of its words. Lunr supplies the
// stemmer, and the matching of misspelled words.

/* global lunr */
/// <reference path="../../_ext/search_globals.d.ts" />

const SYNONYM_WEIGHT = 0.7; // if the word itself counts 1
const DIGIT_WEIGHT = 0.4; // most digits in the book number a figure, a term or an entry
const MAX_QUERY_WORDS = 30;
const MAX_GUESSES = 10; // for one unfinished or misspelled word

const STOP_WORDS = new Set(`
  a about actually after all also always am an and any are aren at be been before being between but
  by can cannot could did didn distributed do does doesn don during ever exactly for from get gets
  happen happens has have how i if in is isn it its just make makes me mean means much must my need
  needed needs no not of ok okay on only or possible really s should so still t than that the
  their there to too use versus very vs was way we were what when where which who why will with
  work works would you your as this these those they them then such some someone understand explain
  occur occurs exist exists please purpose reason necessary
  itself question algorithm protocol case used using because want handle handles handled mechanism
  anything anyone something either else even except instead rather whether while within into upon
  might may shall had having our us here ensure ensures ensured require requires required deal deals
  describe consider considered context
  getting got happening
`.trim().split(/\s+/));

// Each line has words that learners use for one idea. Stemming covers their regular forms.
// Add no word just to lead one question to its answer; use that word in the answer instead.
const SYNONYMS = [
  "server node machine member replica peer host",
  "leader lead leadership primary master",
  "crash die died dead down fail failure kill offline",
  "fail failure error exception throw",
  "majority quorum",
  "command write request operation task proposal",
  "choose prefer pick",
  "persist durable save store disk",
  "restart reboot",
  "rejoin reconnect recover return",
  "alive live",
  "memory volatile ram",
  "lose loss wipe",
  "delete discard truncate remove clean purge prune compact",
  "add join",
  "apply execute replay reapply",
  "retry retried duplicate twice once idempotent",
  "isolated partition disconnected",
  "grow increase increment rise large big huge",
  "stop prevent avoid",
  "limit bound cap",
  "forever unbounded endless indefinitely",
  "small shrink short",
  "clear reset",
  "old previous earlier late delayed",
  "random randomized jitter",
  "find discover locate",
  "read retrieve fetch query",
  "forward redirect proxy",
  "different difference compare",
  "faster speed throughput performance",
  "lie lies byzantine malicious",
  "clock time",
  "lock mutex",
  "witness arbiter tiebreaker",
  "synchronized sync",
  "skew drift",
  "stall stuck hang unavailable",
  "configuration config reconfiguration membership",
  "reject refuse deny",
  "reply response respond acknowledge ack",
  "message rpc packet",
  "higher high greater larger large bigger newer",
  "stale outdated",
  "behind lag slow",
  "conflict inconsistent diverge mismatch",
  "start bootstrap initial",
  "start begin trigger",
  "op noop",
  "two 2", "three 3", "four 4", "five 5",
];

// The stemmer knows only regular forms.
const BASE_FORMS = new Map(Object.entries({
  became: "become", began: "begin", begun: "begin", broke: "break", broken: "break",
  caught: "catch", chose: "choose", chosen: "choose", found: "find", gave: "give", given: "give",
  grew: "grow", grown: "grow", held: "hold", kept: "keep", knew: "know", known: "know", led: "lead",
  lost: "lose", newly: "new", overwritten: "overwrite", sent: "send", taken: "take", told: "tell",
  took: "take", won: "win", written: "write", wrote: "write",
}));

const WORDS = /[a-zA-Z\d]+(?:[-_][a-zA-Z\d]+)*/g;
const PART_BOUNDARY = /[-_ ]/;

/** @type {Map<string, string[]>} The stems of each word that has been seen. */
const knownWords = new Map();

/** commitIndex, commit_index and commit-index each have two parts. @param {string} word */
function stemsOfWord(word) {
  const parts = word.replace(/([a-z])([A-Z])/g, "$1 $2").toLowerCase().split(PART_BOUNDARY);
  const isIdentifier = /_|[a-z][A-Z]/.test(word); // votedFor must not become "vote"
  return parts.filter((part) => isIdentifier || !STOP_WORDS.has(part))
    .map((part) => String(lunr.stemmer(new lunr.Token(BASE_FORMS.get(part) ?? part))));
}

/** @param {string} text @returns {string[]} */
const wordsOf = (text) => text.replace(/\btim(e[ds]?|ing) out\b/gi, "timeout").match(WORDS) ?? [];

/** The stems of the words that carry meaning, in order. @param {string} text */
function stemsOf(text) {
  const stems = [];
  for (const word of wordsOf(text)) {
    const known = knownWords.get(word) ?? knownWords.set(word, stemsOfWord(word)).get(word);
    for (const stem of known) stems.push(stem);
  }
  return stems;
}

const synonyms = SYNONYMS.map(stemsOf);

/** @param {string} stem @returns {QueryWord} */
function withSynonyms(stem) {
  const word = new Map([[stem, /^\d$/.test(stem) ? DIGIT_WEIGHT : 1]]);
  for (const other of synonyms.filter((group) => group.includes(stem)).flat()) {
    if (other !== stem) word.set(other, SYNONYM_WEIGHT);
  }
  return word;
}

/**
 * The stems of the book's words that start with `text`, or else are one typing error away.
 * @param {string} text @returns {QueryWord}
 */
function guessesFor(text) {
  const words = [...knownWords.keys()].filter((word) => /^[A-Z]?[a-z]+$/.test(word))
    .map((word) => word.toLowerCase()).sort();
  let found = words.filter((word) => text.length > 2 && word.startsWith(text));
  if (found.length === 0 && /^[a-z]{5,20}$/.test(text)) {
    const typos = lunr.TokenSet.fromFuzzyString(text, 1);
    found = lunr.TokenSet.fromArray([...new Set(words)]).intersect(typos).toArray();
  }
  return new Map([...new Set(found.flatMap(stemsOfWord))].slice(0, MAX_GUESSES).map((s) => [s, 1]));
}

/** Call this after stemsOf has seen the book. @param {string} query @returns {QueryWord[]} */
function parseQuery(query) {
  const vocabulary = new Set([...knownWords.values()].flat());
  const compounds = new Map([...knownWords].filter(([word]) => /[-_]|[a-z][A-Z]/.test(word))
    .map(([word, stems]) => [word.toLowerCase().replace(/[-_]/g, ""), stems]));
  return wordsOf(query).flatMap((word) => {
    const [stems, text] = [stemsOfWord(word), word.toLowerCase()];
    if (stems.length !== 1 || vocabulary.has(stems[0])) return stems.map(withSynonyms);
    return compounds.get(text)?.map(withSynonyms) ?? [guessesFor(text)]; // as for "prevote"
  }).filter((word) => word.size > 0).slice(0, MAX_QUERY_WORDS);
}

Object.assign(globalThis, { stemsOf, parseQuery });
