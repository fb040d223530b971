// Parses one line of the console language, which is the same in the page, lessons, the command line and `lab.run`.
//
//   line = [ client ":" ] word { argument } [ "&" ] [ "#" remark ]

import { ALL_CLIENTS } from '../../sim/cluster-config.ts';
import { bytesOf } from '../../base/bytes.ts';
import { toHalfWidth } from '../../base/full-width.ts';
import { t } from '../../language/translate.ts';
import type { NodeId } from '../../tikv/ids.ts';
import { CURLY, straightened } from '../syntax/curly-quotes.ts';
import { readFullWidth } from './full-width-line.ts';
import { Args } from '../syntax/line-args.ts';
import { nodeOf, type ConsoleNames } from '../syntax/console-names.ts';
import { durationOf } from '../syntax/read-duration.ts';
import { LineProblem, readWords, type Token } from '../syntax/line-tokens.ts';
import type { LineRefused } from '../verbs/refusals.ts';
import { unknownWord, verbOf } from './all.ts';
import { looksLikeSchedule } from './schedule-shape.ts';
import type { LineAction } from '../verbs/verb.ts';

export type LineRead =
  | { readonly ok: true; readonly action: LineAction; readonly background: boolean }
  | Omit<LineRefused, 'at'>;

export const LINE_LENGTH_MAX = 100_000;

/** Matches a prefix such as `pd-ctl -u ADDRESS`, so that commands pasted from TiKV's documentation work. */
const CTL_PREFIX =
  /^\s*(?:(?:tiup|tikv-ctl|pd-ctl|ctl)(?::\S*)?\s+)+(?:(?:pd|tikv)\s+)*(?:(?:-u|--pd|--host|--data-dir|--config)\s+\S+\s+)*/i;

/** Matches `pd-ctl store` and `tiup ctl:v8 pd store`. */
const PD_CTL = /^\s*(?:pd-ctl|(?:tiup\s+)?ctl(?::\S*)?\s+pd)\s/i;

/** Blanks out a prefix such as `tiup ctl:v8 pd -u http://127.0.0.1:2379`, which is irrelevant with only one cluster. */
export const withoutTools = (line: string): string =>
  line.replace(CTL_PREFIX, (prefix) => ' '.repeat(prefix.length));

/** Parses a line, resolving names against `names`. Bad input never throws. */
export function readLine(line: string, names: ConsoleNames): LineRead {
  if (line.length > LINE_LENGTH_MAX)
    return {
      ok: false,
      kind: 'bad-line',
      reason: t('A line has at most {most} characters.', { most: LINE_LENGTH_MAX }),
      from: null,
      to: null,
    };
  const read = withQuoteRetry(line, (text) => readAsTyped(text, names));
  const result = read.ok || toHalfWidth(line) === line ? read : readInAnyWidth(line, names);
  if (result.ok || !looksLikeSchedule(line)) return result;
  const reason = t(
    'This looks like a schedule, which the console does not run. Give it to `loom schedule`, or paste it into the page’s palette.',
  );
  return { ...result, reason };
}

/** Parses a line, and retries with straight quotes if it fails and has curly ones. If both fail, returns the first error. */
function withQuoteRetry(line: string, parse: (line: string) => LineRead): LineRead {
  const read = parse(line);
  if (read.ok || !CURLY.test(line)) return read;
  const retry = parse(straightened(line));
  return retry.ok ? retry : read;
}

/** Parses a line with full-width characters. Retries with straight quotes, because CJK input methods also type curly ones. */
const readInAnyWidth = (line: string, names: ConsoleNames): LineRead =>
  withQuoteRetry(line, (typed) => readFullWidth(typed, (text) => readAsTyped(text, names, typed)));

/** Parses a line without corrections. Keys and values come from `typed`, to keep any full-width characters. */
function readAsTyped(line: string, names: ConsoleNames, typed = line): LineRead {
  const { text, typedAt } = withBraces(withoutTools(line));
  try {
    const { tokens, background } = readWords(text);
    const withTypedBytes = (token: Token): Token =>
      token.type === 'word'
        ? { ...token, bytes: bytesOf(typed.slice(typedAt(token.from), typedAt(token.to))) }
        : token;
    const action = actionOf(typed === line ? tokens : tokens.map(withTypedBytes), names, {
      end: text.length,
      isPdCtl: PD_CTL.test(line),
    });
    const placed = action.type === 'until' ? { ...action, from: typedAt(action.from) } : action;
    return { ok: true, action: placed, background };
  } catch (error) {
    if (!(error instanceof LineProblem)) throw error;
    const { message: reason, from, to } = error;
    const place = (at: number | null) => (at === null ? null : typedAt(at));
    return { ok: false, kind: 'bad-line', reason, from: place(from), to: place(to) };
  }
}

const CONDITION = /^\s*(?:c\d+\s*:\s*)?(?:wait|sleep)\s+until\s+(?=[^{\s])/i;

/**
 * Adds the optional braces to `wait until x == 1`, whose expression runs to `within` or the end of the line. `typedAt`
 * maps a position in the result back to the original line.
 */
export function withBraces(line: string): { text: string; typedAt: (at: number) => number } {
  const from = CONDITION.exec(line)?.[0].length;
  if (from === undefined) return { text: line, typedAt: (at) => at };
  const words = [...line.slice(from).matchAll(/\S+/g)];
  const wordAt = (back: number) => (words.length > back ? (words.at(-back)?.[0] ?? '') : '');
  const isSpaced = /^within$/i.test(wordAt(3)) && durationOf(`${wordAt(2)}${wordAt(1)}`) !== null;
  // Exclude a trailing timeout, which is two words in `within 5s` and three in `within 5 s`.
  let timeoutWords = /^within$/i.test(wordAt(2)) ? 2 : 0;
  if (isSpaced) timeoutWords = 3;
  const last = words.at(-1 - timeoutWords);
  const to = from + (last === undefined ? 0 : last.index + last[0].length);
  return {
    text: `${line.slice(0, from)}{${line.slice(from, to)}}${line.slice(to)}`,
    typedAt: (at) => at - Number(at > from) - Number(at > to + 1),
  };
}

function actionOf(
  tokens: readonly Token[],
  names: ConsoleNames,
  line: { readonly end: number; readonly isPdCtl: boolean },
): LineAction {
  const words = [...tokens];
  const client = readClientPrefix(words, names);
  const word = words.shift();
  if (word === undefined) return { type: 'nothing' };
  const verb = word.type === 'word' ? verbOf(word.text.toLowerCase()) : null;
  if (verb === null) throw new LineProblem(unknownWord(word.text), word);
  const args = new Args(words, { usage: verb.usage, names, ...line });
  const action = verb.read(args, client);
  args.end();
  const problem =
    action.type === 'command' && names.kindProblem?.(action.command, args.namedKind !== null);
  if (problem) throw new LineProblem(problem, null);
  return action;
}

/** Parses a client prefix such as `c2:`. The default is c1. */
export function readClientPrefix(words: Token[], names: ConsoleNames): NodeId {
  const first = words[0];
  const parts = first?.type === 'word' ? /^([a-z]+\d*):(.*)$/i.exec(first.text) : null;
  if (first === undefined || parts === null) return 'c1';
  const [, client = '', rest = ''] = parts;
  const name = { ...first, text: client, to: first.from + client.length };
  words.shift();
  if (rest !== '') words.unshift({ ...first, text: rest, from: name.to + 1 });
  // `try step` may name a client that does not exist yet, because it starts that client itself.
  const isStep = words[0]?.text === 'try' && words[1]?.text === 'step';
  return nodeOf(name, ['client'], isStep ? { ...names, nodes: ALL_CLIENTS } : names);
}
