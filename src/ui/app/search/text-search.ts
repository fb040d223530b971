// Full-text search for the palette and Help, built on MiniSearch. A name match always ranks first, whatever its score.

import MiniSearch, { type Query, type SearchResult } from 'minisearch';
import {
  matchesWord,
  formsIn,
  formsOf,
  isPrefix,
  isUnspaced,
  possibleWords,
  queryWords,
  stemOf,
  WORD,
  wordsOf,
} from './words.ts';
import { inNextTask } from '../../clock/timers.ts';

export interface Searchable {
  readonly title: string;
  /** Alternative names, comma-separated with the best first. Each language has its own line. */
  readonly keywords: string;
  readonly text: string;
  /**
   * The name of the item's parent, such as its page. It can match part of a query, as in “console kill”, but a match
   * here alone is not enough.
   */
  readonly context: string;
  /** A multiplier for the score. */
  readonly weight: number;
}

/**
 * Match quality, best first: the query is the item's name, its words are all in the title, they are all in the title or
 * keywords, or they appear anywhere.
 */
const FITS = ['name', 'title', 'keywords', 'text'] as const;

export type Fit = (typeof FITS)[number];

export interface SearchHit<Item> {
  readonly item: Item;
  readonly fit: Fit;
}

type Ranked<Item> = SearchHit<Item> & { readonly id: number; readonly score: number };

const FIELDS = ['title', 'keywords', 'text', 'context'] as const;
const BOOST = { title: 4, keywords: 3, context: 0.5 };
/** The number of items to index per batch, which takes a few milliseconds. */
const CHUNK = 25;
const WORDS_MAX = 12;
const PAIRS_MAX = 40;
/**
 * The fraction of a Chinese query's character pairs that a result must contain. It is low because about half of the
 * pairs straddle two words.
 */
const SHARE_MIN = 1 / 4;

/** Joins the stems with spaces, so that a phrase can be found as a substring. */
const phraseOf = (words: readonly string[]): string => ` ${words.map(stemOf).join(' ')} `;

export class TextIndex<Item extends Searchable> {
  readonly #items: readonly Item[];
  readonly #index = new MiniSearch<Searchable & { id: number }>({
    fields: [...FIELDS],
    tokenize: (text) => text.match(WORD) ?? [],
    processTerm: formsOf,
  });
  readonly #phrases = new Map<Item, string>();

  constructor(items: readonly Item[]) {
    this.#items = items;
  }

  /** Indexes the items in small batches, so that animations keep running. A search indexes the rest at once. */
  async prepare(): Promise<void> {
    while (this.#add(CHUNK)) await new Promise<void>(inNextTask);
  }

  /** Indexes up to `count` more items, and returns whether any are left. */
  #add(count: number): boolean {
    const from = this.#index.documentCount;
    for (const [i, item] of this.#items.slice(from, from + count).entries())
      this.#index.add({ ...item, id: from + i });
    return this.#index.documentCount < this.#items.length;
  }

  /**
   * Returns the items that contain every word of the query, best first. If there are none, it tolerates a typo in each
   * long word, and partial matches for a Chinese query.
   */
  search(query: string): SearchHit<Item>[] {
    const words = queryWords(query).slice(0, WORDS_MAX);
    if (words.length === 0) return [];
    this.#add(Infinity);
    const exact = this.#results(words, 'AND', false);
    const phrase = phraseOf(wordsOf(query));
    return (exact.length > 0 ? exact : this.#nearResults(query, words))
      .flatMap((result): Ranked<Item> | [] => {
        const id = result.id as number;
        const item = this.#items[id];
        const fields = Object.values(result.match).flat();
        if (item === undefined || fields.every((field) => field === 'context')) return [];
        const name = nameIndex(item, words);
        // Ignore MiniSearch's score for a name match, so that text length does not affect its ranking.
        if (name >= 0) return { item, id, fit: 'name', score: item.weight + 2 / (1 + name) };
        const isPhrase = words.length > 1 && this.#phrase(item).includes(phrase);
        const score = result.score * item.weight * (isPhrase ? 3 : 1);
        return { item, id, fit: fitOf(item, words), score };
      })
      .toSorted(
        (a, b) => FITS.indexOf(a.fit) - FITS.indexOf(b.fit) || b.score - a.score || a.id - b.id,
      );
  }

  #nearResults(query: string, words: readonly string[]): SearchResult[] {
    if (!words.some(isUnspaced)) return this.#results(words, 'AND', true);
    const possible = possibleWords(query).slice(0, PAIRS_MAX);
    return this.#results(possible, 'OR', true).flatMap((result) => {
      const share = result.queryTerms.length / possible.length;
      return share < SHARE_MIN ? [] : { ...result, score: result.score * share };
    });
  }

  #results(
    words: readonly string[],
    combineWith: 'AND' | 'OR',
    allowsTypos: boolean,
  ): SearchResult[] {
    const queries = words.map((word): Query => ({
      queries: [stemOf(word)],
      prefix: isPrefix(word),
      fuzzy: allowsTypos && /^\p{L}{6,}$/u.test(word) ? 0.2 : false,
    }));
    return this.#index.search(
      { combineWith, queries },
      { boost: BOOST, processTerm: (term) => term },
    );
  }

  #phrase(item: Item): string {
    const phrase =
      this.#phrases.get(item) ?? phraseOf(wordsOf([item.title, item.keywords, item.text].join()));
    this.#phrases.set(item, phrase);
    return phrase;
  }
}

/** Returns the query words that are not in the item's `context`. If that leaves none, returns all the words. */
function wordsBeyondContext({ context }: Searchable, words: readonly string[]): readonly string[] {
  const contextWords = [...wordsOf(context).map(stemOf), ...formsIn(context).filter(isUnspaced)];
  const remaining = words.filter((word) => !contextWords.includes(stemOf(word)));
  return remaining.length > 0 ? remaining : words;
}

/** Returns 0 if the query is the title, the keyword's position if it is a keyword, and otherwise -1. */
function nameIndex(item: Searchable, words: readonly string[]): number {
  const phrases = [phraseOf(words), phraseOf(wordsBeyondContext(item, words))];
  const matchesQuery = (name: string): boolean => phrases.includes(phraseOf(queryWords(name)));
  const indexes = item.keywords
    .split('\n')
    .map((line) => [item.title, ...line.split(/[,，、]/)].findIndex(matchesQuery));
  return indexes.find((index) => index >= 0) ?? -1;
}

function fitOf(item: Searchable, words: readonly string[]): Fit {
  const has = (text: string): boolean => {
    const forms = formsIn(text);
    return wordsBeyondContext(item, words).every((word) => matchesWord(forms, word));
  };
  if (has(item.title)) return 'title';
  return has([item.title, item.keywords].join()) ? 'keywords' : 'text';
}
