// A script: a text file with the cluster first and console lines after it. Comments and empty lines are allowed.
//
//   stores 5
//   seed 7
//   set network.latency 40
//
//   wait until {leader('r1')}
//   put ann 43

import { pdsProblem, withPds, type ClusterConfig } from '../../sim/cluster-config.ts';
import { SETTINGS, type SettingName } from '../../tikv/config.ts';
import { durationOf } from '../syntax/line-args.ts';
import { clusterProblem, refuse, seedProblem, type Read } from './recording-format.ts';

export interface Script {
  readonly seed: number;
  readonly cluster: ClusterConfig;
  readonly lines: readonly ScriptLine[];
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

/** Reads a script. Its lines are checked only when they run. */
export function readScript(text: string): Read<{ readonly script: Script }> {
  const head: Head = { stores: 3, clients: 1, seed: 1, settings: {} };
  const lines: ScriptLine[] = [];
  const all = text.split(/\r\n?|\n/);
  if (all.length > LINES_MAX)
    return refuse(`The script has ${all.length} lines, and Loom reads at most ${LINES_MAX}.`);
  for (const [i, line] of all.entries()) {
    const number = i + 1;
    if (line.trim() === '' || line.trim().startsWith('#')) continue;
    const problem = lines.length === 0 ? readHead(head, line) : 'not a head';
    if (problem === null) continue;
    if (problem !== 'not a head') return refuse(`Line ${number}: ${problem}`);
    lines.push({ number, text: line });
  }
  const { seed, ...cluster } = head;
  const wrong = seedProblem(seed) ?? clusterProblem(cluster);
  return wrong === null ? { ok: true, script: { seed, cluster, lines } } : refuse(wrong);
}

/** Null if the line was taken as part of the head; 'not a head' if it is a command. */
function readHead(head: Head, line: string): string | null {
  const [typed = '', ...args] = line
    .replace(/\s#.*$/, '')
    .trim()
    .split(/\s+/);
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
