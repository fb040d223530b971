// The shared setup of the lessons in which two clients race: their first steps, and the control for c2's start time.

import type { HandleSource, StepSource } from '../../scenes/scene-format.ts';
import { BANK, SPLIT, TWO_REGIONS } from './accounts.ts';

export const RACE_IN_BANK = { ...BANK, picture: 'race' } as const;

export const ACCOUNTS: StepSource = {
  ...TWO_REGIONS,
  highlight: ['key:ann', 'key:bob'],
  title: 'Two accounts hold 100 each.',
  say: 'The accounts [ann](key:ann) and [bob](key:bob) have 100 each. The total is 200, and no transfer may change it.',
};

/** Creates two accounts in different Regions. These steps use the `bank` picture, because the Race figure shows no Regions. */
export const ACCOUNTS_APART: readonly StepSource[] = [
  { ...ACCOUNTS, picture: 'bank' },
  {
    ...SPLIT,
    picture: 'bank',
    highlight: ['key:ann', 'key:bob'],
    title: 'They live in different Regions.',
    say: 'Now [ann](key:ann) and [bob](key:bob) are in different Regions. No single log entry can change both, so a transfer needs a transaction.',
  },
];

export const linesOf = (client: string, lines: readonly string[]): string[] =>
  lines.map((line) => `${client}: ${line}`);

/** A condition that holds once neither client has an operation in progress. */
export const ALL_DONE = "client('c1').open.length == 0 && client('c2').open.length == 0";

/** Creates the draggable control for c2's start time, in steps of 0.1 s. `WAIT_FOR_C2` then waits for that long. */
export function startOfC2(start: number, latest = 1): HandleSource {
  const values = Array.from({ length: Math.round(latest * 10) + 1 }, (_, tenths) => tenths / 10);
  const label = values.map((late) =>
    late === 0 ? 'c2 starts with c1' : `c2 starts ${late} s later`,
  );
  return { name: '$late', on: 'start:c2', values, start, label };
}

export const WAIT_FOR_C2 = 'wait {{$late}}s';
