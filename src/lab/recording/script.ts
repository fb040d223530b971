// A script: a text file with the cluster first and console lines after it. Comments and empty lines are allowed.
//
//   edition 2
//   stores 5
//   seed 7
//   set network.latency 40
//
//   wait until {leader('r1')}
//   put ann 43

import { pdsProblem, withPds, type ClusterConfig } from '../../sim/cluster-config.ts';
import { SETTINGS, type SettingName } from '../../tikv/config.ts';
import { FIRST_EDITION, NEWEST_EDITION } from '../../tikv/editions.ts';
import { quotesNote } from '../syntax/curly-quotes.ts';
import { durationOf } from '../syntax/line-args.ts';
import type { RunAnswer } from '../verbs/answers.ts';
import {
  clusterProblem,
  editionProblem,
  refuse,
  seedProblem,
  type Read,
} from './recording-format.ts';

export interface Script {
  /** Null if none was named: the script then runs on the newest. */
  readonly edition: number | null;
  readonly seed: number;
  readonly cluster: ClusterConfig;
  readonly lines: readonly ScriptLine[];
  /** What its author should know before it runs. */
  readonly warnings: readonly string[];
}

export interface ScriptLine {
  /** From 1, as editors count. */
  readonly number: number;
  readonly text: string;
}

interface Head {
  stores: number;
  clients: number;
  seed: number;
  settings: Record<string, number | boolean>;
}

export const LINES_MAX = 100_000;

/** Reads a script. Its lines are checked only when they run. `given` is an edition that overrides the script's own. */
export function readScript(
  text: string,
  given: number | null = null,
): Read<{ readonly script: Script }> {
  const head: Head = { stores: 3, clients: 1, seed: 1, settings: {} };
  const lines: ScriptLine[] = [];
  const warnings: string[] = [];
  let named: number | null = null;
  const all = text.split(/\r\n?|\n/);
  if (all.length > LINES_MAX)
    return refuse(`The script has ${all.length} lines, and Loom reads at most ${LINES_MAX}.`);
  for (const [i, line] of all.entries()) {
    const number = i + 1;
    if (line.trim() === '' || line.trim().startsWith('#')) continue;
    const words = wordsOf(line);
    if (/^edition:?$/i.test(words[0] ?? '')) {
      const read = readEditionLine(words, { isInHead: lines.length === 0, named });
      if (!read.ok) return refuse(`Line ${number}: ${read.reason}`);
      named = read.edition;
      continue;
    }
    const isOldCommand =
      lines.length === 0 && (given ?? named) === FIRST_EDITION && wasCommand(words, head);
    if (isOldCommand)
      warnings.push(
        `Line ${number}: Edition 1 reads this line as a command, because its header is in lowercase. Later editions read it as part of the header.`,
      );
    const problem = lines.length === 0 && !isOldCommand ? readHead(head, words) : 'not a head';
    if (problem === null) continue;
    if (problem !== 'not a head') return refuse(`Line ${number}: ${problem}`);
    lines.push({ number, text: line });
  }
  const { seed, ...cluster } = head;
  const wrong = seedProblem(seed) ?? clusterProblem(cluster);
  if (wrong !== null) return refuse(wrong);
  if (lines.length === 0) warnings.push(EMPTY);
  return { ok: true, script: { edition: given ?? named, seed, cluster, lines, warnings } };
}

const EMPTY =
  'This script has no commands, so nothing happens. Add console lines after its header, such as: wait 3s';

const EARLIER_EDITIONS = Array.from(
  { length: NEWEST_EDITION - FIRST_EDITION },
  (_, i) => `edition ${FIRST_EDITION + i}`,
).join(' or ');

/** The reason for which a script stopped at a line, and the remedy that a script without an edition has. */
export const stopWords = ({ edition }: Script, reason: string): string =>
  edition === null
    ? `${reason}\nIf this script worked in an earlier version of Loom, name that version’s edition in its first line: ${EARLIER_EDITIONS}`
    : reason;

/** The ways in which a line that ran may not mean what it seems to. */
export const warningsOf = ({ number, text }: ScriptLine, answer: RunAnswer): string[] =>
  [quotesNote(text), 'warning' in answer ? answer.warning : null].flatMap((warning) =>
    warning ? [`Line ${number}: ${warning}`] : [],
  );

const wordsOf = (line: string): string[] =>
  line
    .replace(/\s#.*$/, '')
    .trim()
    .split(/\s+/);

/** The edition that a text such as `2` names. */
export function readEdition(text: string): Read<{ readonly edition: number }> {
  const edition = /^\d{1,9}$/.test(text) ? Number(text) : text;
  const problem = editionProblem(edition);
  return problem === null ? { ok: true, edition: Number(edition) } : refuse(problem);
}

function readEditionLine(
  words: readonly string[],
  { isInHead, named }: { readonly isInHead: boolean; readonly named: number | null },
): Read<{ readonly edition: number }> {
  if (!isInHead) return refuse('edition belongs in the header. Move it before the first command.');
  if (words[0]?.endsWith(':'))
    return refuse(`Write edition without a colon, such as edition ${FIRST_EDITION}.`);
  if (words.length === 1)
    return refuse(`edition needs a number, such as edition ${FIRST_EDITION}.`);
  const read = readEdition(words.slice(1).join(' '));
  return read.ok && named !== null && named !== read.edition
    ? refuse(`The script already names edition ${named}. Keep only one of the two lines.`)
    : read;
}

/** Whether edition 1 ran this header line as a command: `Set a 1` wrote a key, and `Stores 2` showed a store. */
function wasCommand([typed = '', ...args]: readonly string[], { stores }: Head): boolean {
  const word = typed.toLowerCase();
  if (word === typed) return false;
  return word === 'set' || (word === 'stores' && Number(args.join(' ') || NaN) <= stores);
}

/** Null if the line was taken as part of the head; 'not a head' if it is a command. */
function readHead(head: Head, [typed = '', ...args]: readonly string[]): string | null {
  const word = typed.toLowerCase();
  // With a capital, `Stores` and `Stores s1` have always been the console's command.
  if (word === 'stores' && typed !== word && !/^\d+$/.test(args.join(' '))) return 'not a head';
  switch (word) {
    case 'stores':
    case 'clients':
    case 'seed': {
      const [value = ''] = args;
      if (args.length !== 1 || !/^\d{1,10}$/.test(value))
        return `${word} needs a whole number, such as ${word} 3.`;
      head[word] = Number(value);
      return null;
    }
    case 'pds': {
      if (args.length !== 1 || !/^\d{1,10}$/.test(args[0] ?? ''))
        return 'pds needs a whole number, such as pds 3.';
      head.settings = withPds(head.settings, Number(args[0]));
      return pdsProblem(Number(args[0]));
    }
    case 'set': {
      const [name = '', ...rest] = args.map((each) => each.toLowerCase());
      const isTime = Object.hasOwn(SETTINGS, name) && SETTINGS[name as SettingName].unit === 'ms';
      const time = isTime ? durationOf(rest.join(' ')) : null;
      return time !== null || rest.length === 1
        ? setSetting(head.settings, `${name}=${time === null ? rest[0] : time / 1000}`)
        : 'set needs a name and a value: set network.latency 40';
    }
    default:
      return 'not a head';
  }
}

/** Sets `name=value`, or returns what is wrong with the text. The whole cluster’s check finds unknown names. */
export function setSetting(
  settings: Record<string, number | boolean>,
  text: string,
): string | null {
  const [, name, value] = /^([a-z][a-z.-]*)=(true|false|\d+(?:\.\d+)?)$/.exec(text) ?? [];
  if (name === undefined || value === undefined)
    return `\`${text}\` is not a setting. Write name=value, such as network.latency=40.`;
  settings[name] = value === 'true' ? true : value === 'false' ? false : Number(value);
  return null;
}
