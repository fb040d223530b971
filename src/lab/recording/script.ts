// Parses scripts: text files that describe a cluster and then list console lines. Comments and empty lines are allowed.
//
//   edition 2
//   stores 5
//   seed 7
//   set network.latency 40
//
//   wait until {leader('r1')}
//   put ann 43

import { t } from '../../language/translate.ts';
import { withPds, type ClusterConfig } from '../../sim/cluster-config.ts';
import { SETTINGS, type SettingName } from '../../tikv/config.ts';
import { FIRST_EDITION } from '../../tikv/editions.ts';
import { durationOf } from '../syntax/read-duration.ts';
import {
  clusterProblem,
  readEdition,
  pdsProblem,
  refuse,
  seedProblem,
  type Read,
} from './recording-format.ts';

export interface Script {
  /** The engine version that the script asks for, or null for the newest. */
  readonly edition: number | null;
  readonly seed: number;
  readonly cluster: ClusterConfig;
  /** If true, the first line waits for the cluster to be ready, and each later line waits for the previous one to take effect. */
  readonly isInOrder: boolean;
  readonly lines: readonly ScriptLine[];
  /** Warnings to show the author before the script runs. */
  readonly warnings: readonly string[];
}

export interface ScriptLine {
  /** The line number, starting at 1. */
  readonly number: number;
  readonly text: string;
}

interface Header {
  stores: number;
  clients: number;
  seed: number;
  settings: Record<string, number | boolean>;
}

export const LINES_MAX = 100_000;

/** Marks a line that is not part of the header. */
const IS_COMMAND = Symbol('command');

/** Parses a script. Console lines are validated only when they run. `override` replaces the script's engine version. */
export function readScript(
  text: string,
  override: number | null = null,
): Read<{ readonly script: Script }> {
  const head: Header = { stores: 3, clients: 1, seed: 1, settings: {} };
  const lines: ScriptLine[] = [];
  const warnings: string[] = [];
  let declared: number | null = null;
  let isInOrder = false;
  const textLines = text.split(/\r\n?|\n/);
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
    const words = wordsOf(line);
    if (/^edition:?$/i.test(words[0] ?? '')) {
      const read = readEditionLine(words, { isInHead: lines.length === 0, declared });
      if (!read.ok) return refuse(inLine(number, read.reason));
      declared = read.edition;
      continue;
    }
    if (/^in-order:?$/i.test(words[0] ?? '')) {
      if (lines.length > 0 || words.length > 1)
        return refuse(
          inLine(number, t('Write in-order alone on a line, before the first command.')),
        );
      isInOrder = true;
      continue;
    }
    const isOldCommand =
      lines.length === 0 && (override ?? declared) === FIRST_EDITION && wasCommand(words, head);
    if (isOldCommand) {
      const warning = t(
        'Edition 1 reads this line as a command, because its header is in lowercase. Later editions read it as part of the header.',
      );
      warnings.push(inLine(number, warning));
    }
    const result = lines.length === 0 && !isOldCommand ? applyHeaderLine(head, words) : IS_COMMAND;
    if (result === null) continue;
    if (result !== IS_COMMAND) return refuse(inLine(number, result));
    lines.push({ number, text: line });
  }
  const { seed, ...cluster } = head;
  const invalid = seedProblem(seed) ?? clusterProblem(cluster);
  if (invalid !== null) return refuse(invalid);
  if (lines.length === 0)
    warnings.push(
      t(
        'This script has no commands, so nothing happens. Add console lines after its header, such as: wait 3s',
      ),
    );
  const edition = override ?? declared;
  return { ok: true, script: { edition, seed, cluster, isInOrder, lines, warnings } };
}

export const inLine = (number: number, problem: string): string =>
  t('Line {number}: {problem}', { number, problem });

const wordsOf = (line: string): string[] =>
  line
    .replace(/\s#.*$/, '')
    .trim()
    .split(/\s+/);

function readEditionLine(
  words: readonly string[],
  { isInHead, declared }: { readonly isInHead: boolean; readonly declared: number | null },
): Read<{ readonly edition: number }> {
  if (!isInHead)
    return refuse(t('edition belongs in the header. Move it before the first command.'));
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

/** Checks whether engine version 1 treated this capitalized header line as a command. For example, `Set a 1` wrote a key. */
function wasCommand([typed = '', ...args]: readonly string[], { stores }: Header): boolean {
  const word = typed.toLowerCase();
  if (word === typed) return false;
  return word === 'set' || (word === 'stores' && Number(args.join(' ') || NaN) <= stores);
}

/** Applies a header line. Returns null on success, an error message, or `IS_COMMAND`. */
function applyHeaderLine(
  head: Header,
  [typed = '', ...args]: readonly string[],
): string | null | typeof IS_COMMAND {
  const word = typed.toLowerCase();
  // For backward compatibility, capitalized `Stores` and `Stores s1` are console commands rather than header lines.
  if (word === 'stores' && typed !== word && !/^\d+$/.test(args.join(' '))) return IS_COMMAND;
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
