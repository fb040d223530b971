// Parses a console command's arguments one by one. Each method knows what it expects, and its errors list the valid
// choices.

import { closestWord } from '../../base/closest-word.ts';
import { bytesOf, type Bytes } from '../../base/bytes.ts';
import { paragraph, t } from '../../language/translate.ts';
import { suggestion } from '../../projections/state/format.ts';
import type { Micros, NodeId, NodeKind } from '../../tikv/ids.ts';
import type { KeySpace } from '../../tikv/raftstore/key-space.ts';
import { ARGUMENT_NAMES, EXPECTED, type ArgumentName, type CheckedArg } from './argument-words.ts';
import {
  isLeader,
  nodeOf,
  parseRegion,
  REGION_NAME,
  resolveName,
  type ConsoleNames,
} from './console-names.ts';
import { LineProblem, type Token } from './line-tokens.ts';
import { KEYS_MAX, TXN_NAME } from './argument-limits.ts';
import { durationOf } from './read-duration.ts';
import { hasKeyword, usageFor } from './line-usage.ts';
import { EndOfLine, type ArgSlot } from './argument-slot.ts';

type LinePlace = Pick<Token, 'from' | 'to'>;

export class Args {
  readonly #tokens: Token[];
  /** The position in the line at which a missing argument is reported. */
  readonly #end: LinePlace;
  readonly #fullUsage: string;
  /** The tokens as typed, before options are split into their parts. */
  readonly #typed: readonly Token[];
  readonly names: ConsoleNames;
  /** Whether the line begins with `pd-ctl`, and so should get pd-ctl's output format. */
  readonly isPdCtl: boolean;
  readonly #expectedSlots: ArgSlot[] | null;
  #next = 0;
  #followsKeys = true;
  /** The Region that a bare `leader` refers to: the command's Region, or else the first. */
  #region: number | null = null;
  /** The last Region named in the line, including by `leader of r2`. The default is the first. */
  regionSoFar = 1;
  /** The kind of key that the line names, as with `--raw` or `--txn`. */
  namedKind: KeySpace | null = null;

  /** Passing `wants` turns on completion mode, which fills that array with the arguments that may come next. */
  constructor(
    tokens: readonly Token[],
    options: {
      end: number;
      usage: string;
      names: ConsoleNames;
      wants?: ArgSlot[];
      isPdCtl?: boolean;
    },
  ) {
    this.#tokens = tokens.flatMap(optionParts);
    this.#end = { from: options.end, to: options.end };
    this.#fullUsage = options.usage;
    this.#typed = tokens;
    this.names = options.names;
    this.isPdCtl = options.isPdCtl === true;
    this.#expectedSlots = options.wants ?? null;
  }

  get #words(): string[] {
    return this.#typed.flatMap(({ type, text }) => (type === 'word' ? [text.toLowerCase()] : []));
  }

  /** The forms in the command's usage text that match this line. */
  get #usage(): string {
    return usageFor(this.#fullUsage, this.#words);
  }

  /** True if all words have been consumed. Always false during tab completion, so that the parser asks for the next argument. */
  get done(): boolean {
    return this.#expectedSlots === null && this.#atEnd;
  }

  #suggest(slot: ArgSlot): void {
    this.#expectedSlots?.push(slot);
  }

  get #atEnd(): boolean {
    return this.#next >= this.#tokens.length;
  }

  /** Takes the next word, whatever it is. `what` names it in the error if it is missing. */
  take(what: ArgumentName, slot: ArgSlot = { type: 'free', what }): Token {
    const token = this.#tokens[this.#next];
    if (token === undefined && this.#expectedSlots !== null) {
      this.#suggest(slot);
      throw new EndOfLine();
    }
    if (token === undefined) {
      const argument = ARGUMENT_NAMES[what]();
      const message = t('Missing {argument}: {usage}', { argument, usage: this.#usage });
      throw new LineProblem(message, this.#end);
    }
    this.#next += 1;
    return slot.type === 'duration' || slot.type === 'share' ? this.withUnit(token) : token;
  }

  /** Joins the number just consumed with the word at `place` if that word is its unit, as in `5 s` or `30 %`. */
  withUnit(token: Token, place = this.#next): Token {
    const unit = this.#tokens[place];
    if (unit?.type !== 'word' || !/^-?[\d.]+$/.test(token.text)) return token;
    if (unit.text !== '%' && durationOf(`1 ${unit.text}`) === null) return token;
    this.#tokens.splice(place, 1);
    return { ...token, text: `${token.text}${unit.text}`, to: unit.to };
  }

  /** Consumes all remaining words. `slot` describes them for completion. */
  rest(slot: ArgSlot): readonly Token[] {
    this.#suggest(slot);
    const rest = this.#tokens.slice(this.#next);
    this.#next = this.#tokens.length;
    return rest;
  }

  /** Consumes the next word if it equals `word` and is unquoted. `means` describes the word for completion. */
  has(word: string, means?: string): boolean {
    const found = this.isWord(word, means);
    if (found) this.#next += 1;
    return found;
  }

  /**
   * Removes `--name` and its value from the remaining words, and returns the value, or null if it is absent. `short` is
   * the one-letter form in TiKV's own tools, such as `-r`.
   */
  option(
    name: string,
    slot: ArgSlot = { type: 'free', what: 'value' },
    short?: string,
  ): Token | null {
    const place = this.#indexOf(name, short);
    if (place < 0) return null;
    const [, value] = this.#tokens.splice(place, 2);
    if (value === undefined && this.#expectedSlots !== null) {
      this.#expectedSlots.length = 0;
      this.#suggest(slot);
      throw new EndOfLine();
    }
    if (value === undefined) {
      const message = t('`--{name}` needs a value: {usage}', { name, usage: this.#usage });
      throw new LineProblem(message, this.#end);
    }
    return slot.type === 'duration' ? this.withUnit(value, place) : value;
  }

  /** Checks whether the next word equals `word` and is unquoted, without consuming it. */
  isWord(word: string, means?: string): boolean {
    if (this.#atEnd)
      this.#suggest({
        type: 'words',
        words: [word],
        ...(means !== undefined && { means: () => means }),
      });
    return this.peek() === word;
  }

  /**
   * Whether the next word looks like a Region, without consuming it. `r1` does, and so does a bare `1` if the following
   * word matches `after`, as in pd-ctl's `transfer-leader 1 2`.
   */
  isRegion(after: RegExp = /^s?\d+$/i): boolean {
    if (this.#atEnd) this.#suggest({ type: 'region' });
    const [token, next] = this.#tokens.slice(this.#next, this.#next + 2);
    if (token === undefined || token.type === 'quoted') return false;
    const resolved = token.type === 'braces' ? this.names.value?.(token.text) : token;
    if (resolved === undefined || 'problem' in resolved) return false;
    if (REGION_NAME.test(resolved.text)) return true;
    return /^[1-9][0-9]*$/.test(resolved.text) && next?.type === 'word' && after.test(next.text);
  }

  /** Returns the next word in lowercase, or null, without consuming it or offering it for completion. */
  peek(): string | null {
    const token = this.#tokens[this.#next];
    return token?.type === 'word' ? token.text.toLowerCase() : null;
  }

  /** The position of the next word, or the end of the line. */
  place(): LinePlace {
    return this.#tokens[this.#next] ?? this.#end;
  }

  /** Removes `--name` from the remaining words, and returns whether it was there. */
  flag(name: string): boolean {
    const place = this.#indexOf(name);
    if (place >= 0) this.#tokens.splice(place, 1);
    return place >= 0;
  }

  /** Rejects options that belong to other commands, which would otherwise be mistaken for keys in a key list. */
  refuseOptions(names: readonly string[], remedy: string): void {
    const token = this.#tokens
      .slice(this.#next)
      .find(
        ({ type, text }) =>
          type === 'word' && names.some((name) => text.toLowerCase() === `--${name}`),
      );
    if (token !== undefined)
      throw new LineProblem(
        paragraph([t('`{word}` does not apply here.', { word: token.text }), remedy]),
        token,
      );
  }

  /** The index of `--name` among the remaining words. If it is absent, returns −1 and offers it for completion. */
  #indexOf(name: string, short = ''): number {
    const place = this.#tokens.findIndex(
      ({ type, text }, i) =>
        i >= this.#next &&
        type === 'word' &&
        (text.toLowerCase() === `--${name}` || text === `-${short}`),
    );
    if (place < 0) this.#suggest({ type: 'option', name });
    return place;
  }

  /** @throws LineProblem if any words are left. */
  end(): void {
    if (this.#expectedSlots !== null) throw new EndOfLine();
    const token = this.#tokens[this.#next];
    if (token === undefined) return;
    const isKey = token.type === 'word' && /KEY|VALUE/.test(this.#usage);
    const { text: word } = token;
    const usage = hasKeyword(this.#fullUsage, this.#words) ? this.#usage : this.#fullUsage;
    const near = word.startsWith('--') ? closestWord(word, usage.match(/--[\w-]+/g) ?? []) : null;
    if (near !== null && near !== word) throw new LineProblem(suggestion(near, []), token);
    throw new LineProblem(
      isKey
        ? t(
            'Unexpected `{word}`: {usage}. If a key or a value contains a space, put it in quotes.',
            { word, usage },
          )
        : t('Unexpected `{word}`: {usage}', { word, usage }),
      token,
    );
  }

  bytes(what: ArgumentName): Bytes {
    return this.take(what).bytes;
  }

  /** Consumes a key or a key range boundary. */
  key(what: ArgumentName = 'key'): Token {
    return this.take(what, { type: 'key' });
  }

  /** Consumes a key and its kind. */
  keyInSpace(what: ArgumentName = 'key'): { readonly token: Token; readonly space: KeySpace } {
    this.readKind();
    const token = this.key(what);
    return { token, space: this.kindOf(token.bytes) };
  }

  /**
   * Removes `--raw` or `--txn` from the remaining words, and keeps it in `namedKind`. If the command needs all the
   * words that are left, such a word is a key or a value.
   */
  readKind(needed = 0): void {
    if (this.#expectedSlots === null && this.#tokens.length - this.#next <= needed) return;
    const isRaw = this.flag('raw');
    const isTxn = this.flag('txn');
    if (isRaw && isTxn) throw new LineProblem(t('Use either --raw or --txn, not both.'), null);
    if (isRaw || isTxn) this.namedKind = isRaw ? 'raw' : 'txn';
  }

  /** Returns the kind that the line means for this key, or for a range if it is null. */
  kindOf(key: Bytes | null): KeySpace {
    return this.namedKind ?? (this.#followsKeys ? this.names.kindOf?.(key) : null) ?? 'raw';
  }

  /** Makes the rest of the line ignore the kinds of the cluster's keys. */
  withoutKinds(): this {
    this.#followsKeys = false;
    return this;
  }

  /** Consumes an optional key, but rejects a word such as `--reverse`, which was almost certainly meant as an option. */
  optionalKey(what: ArgumentName = 'key'): Token {
    const token = this.key(what);
    if (token.type === 'word' && /^--[a-z]/i.test(token.text))
      throw new LineProblem(
        t('Unexpected `{word}`: {usage}. If you mean a key, put it in quotes.', {
          word: token.text,
          usage: this.#usage,
        }),
        token,
      );
    return token;
  }

  node(kinds: readonly NodeKind[], what: ArgumentName = 'node'): NodeId {
    // People write `store 3` for s3.
    if (this.peek() === 'store' && /^s?\d+$/i.test(this.#tokens[this.#next + 1]?.text ?? ''))
      this.#next += 1;
    const token = this.take(what, { type: 'node', kinds });
    const region = isLeader(token, kinds) ? this.#leadersRegion() : null;
    return nodeOf(token, kinds, this.names, region ?? this.#defaultRegion);
  }

  /** Consumes `r2`, `of r2` or `of KEY` after `leader`. Returns null if the line names no Region there. */
  #leadersRegion(): number | null {
    if (!this.has('of')) return this.isRegion(NEVER) ? this.#takeRegion() : null;
    const token = this.#tokens[this.#next];
    const isKey =
      token?.type === 'quoted' || (token?.type === 'word' && !/^r?\d+$/i.test(token.text));
    if (!isKey) return this.#takeRegion();
    const { bytes } = this.key();
    return (this.regionSoFar = this.names.regionOf?.(bytes) ?? this.#defaultRegion);
  }

  /** The Region named in the line, or else the oldest Region, which is r1 unless r1 was merged away. */
  get #defaultRegion(): number {
    const { regions } = this.names;
    return this.#region ?? (regions.includes(1) ? 1 : (regions[0] ?? 1));
  }

  /** `remedy` suggests what to write if the word does not look like a Region at all. */
  region(remedy?: (text: string) => string): number {
    return (this.#region = this.#takeRegion(remedy));
  }

  #takeRegion(remedy?: (text: string) => string): number {
    const token = this.take('region', { type: 'region' });
    return (this.regionSoFar = parseRegion(token, this.names, remedy));
  }

  /** Parses the next word with `read`. If that returns null, `invalid` builds the error message. */
  value<T>(
    slot: Extract<ArgSlot, { type: 'free' | ArgumentName }>,
    read: (text: string) => T | null,
    invalid: (word: string) => string,
  ): T {
    const token = this.take(slot.type === 'free' ? slot.what : slot.type, slot);
    const found = read(token.text);
    if (found !== null) return found;
    throw new LineProblem(invalid(token.text), token);
  }

  duration(): Micros {
    return this.value({ type: 'duration' }, durationOf, notADuration);
  }

  /** Also accepts negative durations, such as `-250ms`. */
  signedDuration(): Micros {
    const read = (text: string) => {
      const size = durationOf(text.replace(/^-/, ''));
      return size !== null && size > 0 && text.startsWith('-') ? -size : size;
    };
    return this.value({ type: 'duration' }, read, (word) =>
      t('`{word}` is not a duration. Try 500ms or -2s.', { word }),
    );
  }

  /** Parses a percentage into parts per million. */
  share(): number {
    const read = (text: string) => {
      const percent = Number(/^(\d{1,3}(?:\.\d{1,4})?)%$/.exec(text)?.[1] ?? NaN);
      return percent <= 100 ? Math.round(percent * 10_000) : null;
    };
    return this.value({ type: 'share' }, read, (word) =>
      t('`{word}` is not a share. Use 0% to 100%.', { word }),
    );
  }

  count(what: CheckedArg, most: number, least = 1): number {
    const read = (text: string) => {
      const value = /^-?\d{1,15}$/.test(text) ? Number(text) : NaN;
      return value >= least && value <= most ? value || 0 : null;
    };
    return this.value({ type: 'free', what }, read, (word) =>
      t('`{word}` is not {expected}. Use a whole number from {least} to {most}.', {
        word,
        expected: EXPECTED[what](),
        least,
        most,
      }),
    );
  }

  /** Parses a message id, such as `s1#42`. */
  message(): { node: NodeId; n: number } {
    return this.messageOf(this.take('message', { type: 'message' }));
  }

  messageOf(token: Token): { node: NodeId; n: number } {
    const named = token.type === 'braces' ? resolveName(token, this.names) : token.text;
    const parts = /^([a-z]+[0-9]*)#([0-9]{1,15})$/i.exec(named);
    const node = parts?.[1]?.toLowerCase();
    if (node !== undefined && this.names.nodes.includes(node))
      return { node, n: Number(parts?.[2]) };
    throw new LineProblem(
      t('`{word}` is not a message in this cluster. Name it by its sender and its number: s1#42', {
        word: named,
      }),
      token,
    );
  }

  transaction(): string {
    const read = (text: string) => (TXN_NAME.test(text) ? text : null);
    return this.value({ type: 'transaction' }, read, notATxnName);
  }

  /** Parses a timestamp, given either as its rank in issue order (as the UI shows it) or as PD's raw number. */
  timestamp(): number {
    const read = (text: string) => {
      const number = /^\d{1,16}$/.test(text) ? Number(text) : NaN;
      if (number > POSITION_MAX && Number.isSafeInteger(number)) return number;
      return this.names.timestamp?.(number) ?? null;
    };
    const invalid = (word: string) =>
      t('`{word}` is not a recent timestamp. Use its number from the event list, such as 12.', {
        word,
      });
    return this.value({ type: 'free', what: 'timestamp' }, read, invalid);
  }

  /** Throws if a request that already has `count` keys cannot take another. */
  checkRoomForKey(count: number): void {
    if (count < KEYS_MAX) return;
    throw new LineProblem(
      t('A line can have at most {most} keys. Send the rest in another line.', { most: KEYS_MAX }),
      this.place(),
    );
  }

  /** Parses one or more keys, stopping at the word `end` or the end of the line. */
  keys(end?: string): Bytes[] {
    const keys: Bytes[] = [];
    const isOver = () => this.done || (end !== undefined && this.isWord(end));
    do {
      this.checkRoomForKey(keys.length);
      const token = keys.length === 0 ? this.key() : this.optionalKey('another-key');
      if (token.bytes === '') throw new LineProblem(t('A key must have at least one byte.'), token);
      keys.push(token.bytes);
    } while (!isOver());
    return keys;
  }

  /** Parses one of the given keywords, suggesting the closest one on a mismatch. */
  oneOf<Word extends string>(
    words: readonly Word[],
    what: CheckedArg,
    means?: (word: Word) => string,
  ): Word {
    const slot = { type: 'words', words } as const;
    const token = this.take(
      what,
      means === undefined ? slot : { ...slot, means: (word) => means(word as Word) },
    );
    const wanted = token.text.toLowerCase();
    const found = words.find((word) => word === wanted);
    if (found !== undefined) return found;
    const near = closestWord(wanted, words);
    const invalid = t('`{word}` is not {expected}.', {
      word: token.text,
      expected: EXPECTED[what](),
    });
    throw new LineProblem(paragraph([invalid, suggestion(near, words)]), token);
  }
}

/** Larger numbers are raw PD timestamps rather than ranks, since raw timestamps reach 2^18 after one millisecond. */
const POSITION_MAX = 262_143;

/** Splits `--path=lease` into `--path lease`. */
function optionParts(token: Token): Token[] {
  const parts = token.type === 'word' ? /^(--[a-z][a-z-]*)=(.*)$/i.exec(token.text) : null;
  if (parts === null) return [token];
  const [, name = '', value = ''] = parts;
  const middle = token.from + name.length;
  return [
    { ...token, text: name, to: middle },
    { ...token, text: value, bytes: bytesOf(value), from: middle + 1 },
  ];
}

export const notATxnName = (word: string): string =>
  t('`{word}` is not a transaction name. Use a letter, then letters, digits and hyphens: t1', {
    word,
  });

export const notADuration = (word: string): string =>
  t('`{word}` is not a duration. Try 500ms or 2s.', { word });

/** Passed to `isRegion` so that only `r2` counts as a Region, not a bare `2`. */
const NEVER = /(?!)/;
