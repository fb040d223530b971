// Tries each row of limits.md at its limit and one past it. The numbers come from the page, not from the code.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { must } from '../base/assert.ts';
import { AUTHORED } from '../testing/limits/authored.ts';
import { CLUSTERS } from '../testing/limits/clusters.ts';
import { FILES } from '../testing/limits/files.ts';
import { KEPT } from '../testing/limits/kept.ts';
import { PLAYGROUND } from '../testing/limits/playground.ts';
import type { Trials } from '../testing/limits/trial.ts';

const TRIALS: Trials = { ...CLUSTERS, ...AUTHORED, ...FILES, ...PLAYGROUND, ...KEPT };

/** Sizes count in bytes, and times in milliseconds. */
const UNITS: Readonly<Record<string, number>> = {
  MiB: 2 ** 20,
  GiB: 2 ** 30,
  s: 1000,
  m: 60_000,
  min: 60_000,
  days: 86_400_000,
};

const page = readFileSync(new URL('limits.md', import.meta.url), 'utf8');
const ROWS = [...page.matchAll(/^\| (?!What \||---)(.+) \| (.+) \|$/gm)];

const withoutCommas = (text: string): string => text.replaceAll(/(?<=\d),(?=\d)/g, '');

test('every row has a trial, or the reason why it has none', () => {
  expect(Object.keys(TRIALS).toSorted()).toEqual(ROWS.map(([, what = '']) => what).toSorted());
});

for (const [, what = '', cell = ''] of ROWS) {
  const row = TRIALS[what] ?? {};
  if (typeof row === 'string') continue;
  const [, number, unit = ''] = must(/(\d+) ?(\w*)/.exec(withoutCommas(cell)), what);
  const limit = Number(number) * (UNITS[unit] ?? 1);
  const names = [number, limit, ...(/^[A-Z][^,]*/.exec(cell) ?? [])];
  for (const [way, trial] of Object.entries(row))
    test(`${what}: ${way}`, async () => {
      expect(await trial(limit), 'at the limit').toBeNull();
      expect(withoutCommas((await trial(limit + 1)) ?? 'It was accepted.'), 'past it').toMatch(
        new RegExp(`\\b(?:${names.join('|')})(?!\\d)`, 'i'),
      );
    });
}
