// The globals that the scripts in docs/_static/search/ share. They cannot be modules, which a
// browser does not load from a file: address.

/** See passages.py. */
interface Passage {
  anchor: string;
  title: string;
  paragraphs: string[];
  terms: string[];
  subtitles: string[];
  links: string[];
  code: string;
  kind: string;
}

/** A part of the site. Results from a higher tier follow all those from a lower one. */
interface SitePart {
  pages: RegExp;
  label: string;
  weight: number;
  tier: number;
  isManual?: boolean;
  isApi?: boolean;
}

interface PlacedPassage extends Passage {
  page: string;
  pageTitle: string;
  part: SitePart;
}

/** One word of a query: the stems that match it, each with a weight of at most 1. */
type QueryWord = Map<string, number>;

declare const PASSAGES: Record<string, Passage[]>;
declare const lunr: any; // Debian's package has no types

declare function stemsOf(text: string): string[];
declare function parseQuery(query: string): QueryWord[];
declare function scorer(passages: PlacedPassage[], needsEveryWord: boolean):
  (words: QueryWord[]) => number[];
declare function searchBook(query: string):
  { words: QueryWord[]; results: PlacedPassage[]; internals: PlacedPassage[] };
