// Parses scripts: text files that describe a cluster and then list console lines. Story lines, such as `say` and
// `expect`, may come between them, and so may comments and empty lines.
//
//   title A write outlives its leader
//   stores 5
//   seed 7
//   set network.latency 40
//
//   put ann 43
//   kill leader
//   get ann
//   say Nothing is lost.

import { t } from '../../language/translate.ts';
import { CLIENTS_MAX, withPds, type ClusterConfig } from '../../sim/cluster-config.ts';
import { SETTINGS, type SettingName } from '../../tikv/config.ts';
import { FIRST_EDITION } from '../../tikv/editions.ts';
import type { KeySpace } from '../../tikv/raftstore/key-space.ts';
import type { Dialect } from '../../projections/state/dialect.ts';
import { usesTransaction } from '../console/uses-transaction.ts';
import { apiProblem, APIS, dialectOf, meaningsOfEdition } from '../dialects/meanings.ts';
import { normalizeLines } from '../files/line-ends.ts';
import { durationOf } from '../syntax/read-duration.ts';
import {
  clusterProblem,
  readEdition,
  pdsProblem,
  refuse,
  seedProblem,
  type Read,
} from '../recording/recording-format.ts';
import { inLine } from './in-line.ts';
import { storyLineOf, type StoryLine, type StoryWord } from '../syntax/story-line.ts';
import { storyLineProblem } from './story-rules.ts';

export interface Script {
  /** The engine version that the script asks for, or null for the newest. */
  readonly edition: number | null;
  readonly seed: number;
  readonly cluster: ClusterConfig;
  readonly dialect: Dialect;
  /** If true, the first line waits for the cluster to be ready, and each later line waits for the previous one to take effect. */
  readonly waits: boolean;
  /** If true, the script fails if it ends with an unanswered request whose line does not end in `&`. */
  readonly needsAnswers: boolean;
  /** If true, a request may still wait for a lock at the end, because `in-order` counts being blocked as its effect. */
  readonly mayEndBlocked: boolean;
  readonly lines: readonly ScriptLine[];
  /** Warnings to show the author before the script runs. */
  readonly warnings: readonly string[];
}

export interface ScriptLine {
  /** The line number, starting at 1. */
  readonly number: number;
  readonly text: string;
  /** Set if this is not a console line. */
  readonly story?: StoryLine;
}

/** What a script's header can choose, and a caller can override. */
export interface ScriptChoices {
  readonly edition?: number | null | undefined;
  readonly api?: KeySpace | undefined;
  readonly waits?: boolean | undefined;
}

interface Header {
  stores: number;
  clients: number | null;
  seed: number;
  settings: Record<string, number | boolean>;
}

export const LINES_MAX = 100_000;

/** Marks a line that is not part of the header. */
const IS_COMMAND = Symbol('command');

/** The story lines that say nothing about a moment of the run, and so may come before the header's other lines. */
const ALLOWED_IN_HEAD: readonly StoryWord[] = ['title', 'view', 'hide', 'show'];

/** Parses a script. Console lines are validated only when they run. */
export function readScript(
  text: string,
  overrides: ScriptChoices = {},
): Read<{ readonly script: Script }> {
  const head: Header = { stores: 3, clients: null, seed: 1, settings: {} };
  const lines: ScriptLine[] = [];
  let declared: number | null = null;
  let chosen: ScriptChoices = {};
  let isInHead = true;
  let isHidden = false;
  const textLines = normalizeLines(text).split('\n');
  // A trailing newline does not start another line.
  if (textLines.at(-1) === '') textLines.pop();
  if (textLines.length > LINES_MAX)
    return refuse(
      t('The script has {count} lines, and Loom reads at most {most}.', {
        count: textLines.length,
        most: LINES_MAX,
      }),
    );
  for (const [i, line] of textLines.entries()) {
    const number = i + 1;
    if (line.trim() === '' || line.trim().startsWith('#')) continue;
    const story = storyLineOf(line);
    if (story !== null) {
      const problem = storyLineProblem(story, isHidden);
      if (problem !== null) return refuse(inLine(number, problem));
      isHidden = story.word === 'hide' || (isHidden && story.word !== 'show');
      isInHead &&= ALLOWED_IN_HEAD.includes(story.word);
      lines.push({ number, text: line, story });
      continue;
    }
    const words = wordsOf(line);
    if (!isInHead && isHeaderOnly(words)) return refuse(inLine(number, misplacedWords(words)));
    if (/^edition:?$/i.test(words[0] ?? '')) {
      const read = readEditionLine(words, declared);
      if (!read.ok) return refuse(inLine(number, read.reason));
      declared = read.edition;
      continue;
    }
    const choice = readChoiceLine(words, chosen);
    if (choice !== null) {
      if (!choice.ok) return refuse(inLine(number, choice.reason));
      chosen = choice.chosen;
      continue;
    }
    const result = isInHead ? applyHeaderLine(head, words) : IS_COMMAND;
    if (result === null) continue;
    if (result !== IS_COMMAND) return refuse(inLine(number, result));
    lines.push({ number, text: line });
    isInHead = false;
  }
  const edition = overrides.edition ?? declared;
  const meanings = meaningsOfEdition(edition);
  const { seed, stores, clients, settings } = head;
  const cluster = {
    stores,
    clients: clients ?? (meanings.countsClients ? clientsUsedBy(lines) : 1),
    settings,
  };
  const invalid = seedProblem(seed) ?? clusterProblem(cluster);
  if (invalid !== null) return refuse(invalid);
  const warnings: string[] = [];
  if (lines.length === 0)
    warnings.push(
      t(
        'This script has no commands, so nothing happens. Add console lines after its header, such as: wait 3s',
      ),
    );
  const api = overrides.api ?? chosen.api;
  const wrongApi = apiProblem(api, edition);
  if (wrongApi !== null) return refuse(wrongApi);
  const isTransactional = lines.some((line) => usesTransaction(line.text));
  const dialect = dialectOf(meanings, { api, isTransactional });
  const waits = overrides.waits ?? chosen.waits ?? meanings.waits;
  const needsAnswers = waits && meanings.needsAnswers;
  const timing = { waits, needsAnswers, mayEndBlocked: chosen.waits === true };
  const script = { edition, seed, cluster, dialect, ...timing, lines, warnings };
  return { ok: true, script };
}

/** Counts the clients up to the last that begins a line. A script that joins a client itself is left to do so. */
function clientsUsedBy(lines: readonly ScriptLine[]): number {
  if (lines.some(({ text }) => /^\s*join\s+c\d/i.test(text))) return 1;
  const numberIn = ({ text }: ScriptLine): number => Number(/^\s*c(\d):/i.exec(text)?.[1] ?? 1);
  return Math.min(
    CLIENTS_MAX,
    lines.reduce((most, line) => Math.max(most, numberIn(line)), 1),
  );
}

const headerWordOf = ([typed = '']: readonly string[]): string =>
  typed.toLowerCase().replace(/:$/, '');

const isHeaderOnly = (words: readonly string[]): boolean =>
  ['edition', 'api', 'manual-time', 'in-order'].includes(headerWordOf(words));

const misplacedWords = (words: readonly string[]): string =>
  t('{word} belongs in the header. Move it before the first command.', {
    word: headerWordOf(words),
  });

/** Reads `api KIND`, `manual-time` or `in-order`. Returns null for any other line. */
function readChoiceLine(
  words: readonly string[],
  chosen: ScriptChoices,
): Read<{ readonly chosen: ScriptChoices }> | null {
  const word = headerWordOf(words);
  const args = words.slice(1);
  if (!['api', 'manual-time', 'in-order'].includes(word)) return null;
  const api = APIS.find((each) => each === args.join(' ').toLowerCase());
  if (word === 'api' && api === undefined) return refuse(t('Write api raw or api txn.'));
  if (word !== 'api' && args.length > 0)
    return refuse(t('Write {word} alone on its line.', { word }));
  const waits = word === 'in-order';
  const isContradiction = word === 'api' ? (chosen.api ?? api) !== api : chosen.waits === !waits;
  if (isContradiction)
    return refuse(t('An earlier line says the opposite. Keep only one of the two lines.'));
  return { ok: true, chosen: word === 'api' ? { ...chosen, api } : { ...chosen, waits } };
}

const wordsOf = (line: string): string[] =>
  line
    .replace(/\s#.*$/, '')
    .trim()
    .split(/\s+/);

function readEditionLine(
  words: readonly string[],
  declared: number | null,
): Read<{ readonly edition: number }> {
  if (words[0]?.endsWith(':'))
    return refuse(
      t('Write edition without a colon, such as edition {edition}.', { edition: FIRST_EDITION }),
    );
  if (words.length === 1)
    return refuse(
      t('edition needs a number, such as edition {edition}.', { edition: FIRST_EDITION }),
    );
  const read = readEdition(words.slice(1).join(' '));
  if (!read.ok || declared === null || declared === read.edition) return read;
  return refuse(
    t('The script already names edition {edition}. Keep only one of the two lines.', {
      edition: declared,
    }),
  );
}

/** Applies a header line. Returns null on success, an error message, or `IS_COMMAND`. */
function applyHeaderLine(
  head: Header,
  [typed = '', ...args]: readonly string[],
): string | null | typeof IS_COMMAND {
  const word = typed.toLowerCase();
  switch (word) {
    case 'stores':
    case 'clients':
    case 'seed': {
      const [value = ''] = args;
      if (args.length !== 1 || !/^\d{1,10}$/.test(value))
        return t('{word} needs a whole number, such as {word} 3.', { word });
      head[word] = Number(value);
      return null;
    }
    case 'pds': {
      if (args.length !== 1 || !/^\d{1,10}$/.test(args[0] ?? ''))
        return t('pds needs a whole number, such as pds 3.');
      head.settings = withPds(head.settings, Number(args[0]));
      return pdsProblem(Number(args[0]));
    }
    case 'set': {
      const [name = '', ...rest] = args.map((each) => each.toLowerCase());
      const isTime = Object.hasOwn(SETTINGS, name) && SETTINGS[name as SettingName].unit === 'ms';
      const time = isTime ? durationOf(rest.join(' ')) : null;
      return time !== null || rest.length === 1
        ? setSetting(head.settings, `${name}=${time === null ? rest[0] : time / 1000}`)
        : t('set needs a name and a value: set network.latency 40');
    }
    default:
      return IS_COMMAND;
  }
}

/** Applies `name=value`, or returns an error message. Unknown names are caught later, when the cluster is validated. */
export function setSetting(
  settings: Record<string, number | boolean>,
  text: string,
): string | null {
  const [, name, value] = /^([a-z][a-z.-]*)=(true|false|\d+(?:\.\d+)?)$/.exec(text) ?? [];
  if (name === undefined || value === undefined)
    return t('`{text}` is not a setting. Write name=value, such as network.latency=40.', { text });
  const isFlag = value === 'true' || value === 'false';
  settings[name] = isFlag ? value === 'true' : Number(value);
  return null;
}
