// The globals of the search page that docs/_static/questions.js and reference_search.js use.

declare const PARAGRAPHS: Record<string, [text: string, anchors: string[], ...bold: string[]][]>;
declare const QUESTIONS: [heading: string, anchor: string][];
declare const Search: {
  performObjectSearch(word: string, words: Set<string>):
    [page: string, name: string, anchor: string, description: string, score: number][];
};
declare class Stemmer {
  stemWord(word: string): string;
}
