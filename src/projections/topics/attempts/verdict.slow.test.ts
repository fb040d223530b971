// Tests the serializability verdict for every interleaving of four classic examples, and for a transaction that stays
// open under load.

import { expect, test } from 'vitest';
import { MODES, type Mode } from '../../../sim/mark.ts';
import {
  byHand,
  stepLines,
  tableOf,
  stepsTextOf,
} from '../../../testing/harness/drivers/by-hand.ts';
import { runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { columnOf, nextHelp } from '../../explanations/actions/step-column.ts';
import { TRANSACTIONS_KEPT } from '../../state/mvcc.ts';

/** Every interleaving of programs that have these numbers of steps left, as lists of program indexes. */
const ordersOf = (left: readonly number[]): number[][] =>
  left.every((count) => count === 0)
    ? [[]]
    : left.flatMap((count, who) =>
        count === 0 ? [] : ordersOf(left.with(who, count - 1)).map((rest) => [who, ...rest]),
      );

/**
 * Runs the programs in this order and checks for an anomaly. A blocked step delays only its own program, and a deadlock
 * victim rolls back.
 */
async function hasAnomaly(
  programs: readonly string[],
  order: readonly number[],
  mode: Mode,
): Promise<boolean> {
  const lab = await byHand('wait 1ms');
  const left = programs.map((program) => [...program.split(', '), 'commit']);
  const turns = [...order];
  while (turns.length > 0) {
    const place = turns.findIndex((who) => columnOf(lab.world, `c${who + 1}`).state === 'ready');
    const [who = 0] = turns.splice(place, 1);
    const [step, seen] = left[who]!.shift()?.split(' if it read ') ?? [];
    const isDue =
      seen === undefined ||
      tableOf(lab).rows.some(({ client, value }) => client === `c${who + 1}` && value === seen);
    if (step === undefined || !isDue) continue;
    await runAll(lab, stepLines(`${who + 1} ${step}`, mode));
    const help = nextHelp(lab.world);
    if (help === null || !('request' in help)) continue;
    const victim = Number(help.request.client.slice(1));
    left[victim - 1] = [];
    await runAll(lab, stepLines(`${victim} rollback`));
  }
  expect(['c1', 'c2'].some((client) => columnOf(lab.world, client).isOpen)).toBe(false);
  return tableOf(lab).verdict?.type === 'wrong';
}

test.each([
  ['a lost update', [12, 18, 0, 18, 0], ['read ann, write ann -30', 'read ann, write ann -20']],
  ['read skew', [12, 3, 0, 0, 0], ['write ann 70, write bob 130', 'read bob, read ann']],
  [
    'write skew',
    [12, 18, 18, 18, 0],
    ['read bob, write ann 0 if it read 100', 'read ann, write bob 0 if it read 100'],
  ],
  ['a deadlock', [12, 0, 0, 0, 0], ['write ann 1, write bob 1', 'write bob 2, write ann 2']],
])(
  'of the 20 orders of %s, %j are wrong in the five modes',
  async (_, expected, programs) => {
    const counts = MODES.map(() => 0);
    for (const [place, mode] of MODES.entries())
      for (const order of ordersOf([3, 3]))
        if (await hasAnomaly(programs, order, mode)) counts[place]! += 1;
    expect(counts).toEqual(expected);
  },
  200_000,
);

test('an open transaction keeps its rows, mode and reads while many others finish', async () => {
  const lab = await byHand(
    `1 read joe, ${'c2: move 1 ann bob, c2: move 1 bob ann, '.repeat(TRANSACTIONS_KEPT / 2)}1 write joe +10`,
    'lock-reads',
  );
  expect(columnOf(lab.world, 'c1')).toMatchObject({ name: 'A', mode: 'lock-reads', isOpen: true });
  expect(stepsTextOf(lab)).toMatch(/A: Read joe.*A: Write joe = 0 \+ 10.*locked by A/s);
  await runAll(lab, stepLines('1 commit'));
  expect(tableOf(lab).verdict).toMatchObject({ why: 'many' });
}, 200_000);
