// Pairs each row of limits.md with the trials that test it. The limits are read from that manual page, not from the code.

import { readFileSync } from 'node:fs';
import { must } from '../../base/assert.ts';
import type { Trials } from './trial.ts';

/** Sizes are converted to bytes, and times to milliseconds. */
const UNITS: Readonly<Record<string, number>> = {
  MiB: 2 ** 20,
  GiB: 2 ** 30,
  s: 1000,
  m: 60_000,
  min: 60_000,
  days: 86_400_000,
};

const page = readFileSync(new URL('../../manual/limits.md', import.meta.url), 'utf8');
const ROWS = [...page.matchAll(/^\| (?!What \||---)(.+) \| (.+) \|$/gm)];

const withoutCommas = (text: string): string => text.replaceAll(/(?<=\d),(?=\d)/g, '');

export const ROW_NAMES = ROWS.map(([, what = '']) => what);

/** The limits whose tests are too slow to run on every change. */
const COSTLY = new Set([
  'All recorded commands of a cluster, as JSON',
  'Regions. At the limit, splits stop but writes continue',
  'Histories of a cluster, including undone ones',
  'Virtual seconds of one run',
  'Lines that the lists in one line give',
  'Virtual time of a graded attempt',
  'Your own lessons in one browser',
  'Keys in the picture `range-or-hash`',
  'A file',
  'What a zip archive unpacks to, with the archives in it',
  'Files and folders in a zip archive',
  'Lines in a script',
  'Virtual time of a script that the page opens',
  'A link with a lesson or an assignment that Loom makes',
  'A link that Loom opens, after its `#m=` or other mark',
]);

interface LimitCase {
  readonly title: string;
  readonly isCostly: boolean;
  /** Returns the messages that the user sees at the limit and just past it. Null means success. */
  readonly tryBoth: () => Promise<(string | null)[]>;
  /** Matches the limit's value, which the error message must mention. */
  readonly named: RegExp;
}

export const casesOf = (trials: Trials): LimitCase[] =>
  ROWS.flatMap(([, what = '', cell = '']) => {
    const row = trials[what];
    if (typeof row !== 'object') return [];
    const [, number, unit = ''] = must(/(\d+) ?(\w*)/.exec(withoutCommas(cell)), what);
    const limit = Number(number) * (UNITS[unit] ?? 1);
    const names = [number, limit, ...(/^[A-Z][^,]*/.exec(cell) ?? [])];
    return Object.entries(row).map(([way, trial]) => ({
      title: `${what}: ${way}`,
      isCostly: COSTLY.has(what),
      tryBoth: async () => [
        await trial(limit),
        withoutCommas((await trial(limit + 1)) ?? 'It was accepted.'),
      ],
      named: new RegExp(`\\b(?:${names.join('|')})(?!\\d)`, 'i'),
    }));
  });
