// Tests the “Why?” explanations for two transfers that compete for one account.

// @ci
import { expect, test } from 'vitest';
import { must } from '../../../base/assert.ts';
import { queryOf } from '../../../lab/explain/why-context.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { headlineSubject } from '../actions/headline-subject.ts';
import { narrate } from '../narrator/narrate.ts';
import { why } from './why.ts';

/** Runs the lines until `loser`'s transfer has ended. */
async function race(loser: string, lines: readonly string[]) {
  const lab = await labOf(3, { clients: 2 }, () => undefined);
  await runAll(lab, ['wait 3s', 'begin', 'put ann 100', 'put bob 100', 'commit', 'wait 2s']);
  await runAll(lab, lines);
  await runAll(lab, [`wait until {client('${loser}').open.length == 0}`]);
  const { op } = must(lab.world.clients[loser]?.ended.at(-1), 'the transfer');
  return { lab, subject: { type: 'operation', op } as const };
}

test.each(['c1', 'c2'])(
  'the headline’s “Why?” link points to %s if it had to retry',
  async (loser) => {
    const { lab, subject } = await race(loser, [
      `latency ${loser} pd1 80ms`,
      'c1: move 30 ann bob',
      'c2: move 20 ann bob',
    ]);
    expect(headlineSubject(lab.world, narrate(lab.world, lab.conductor.now))).toEqual(subject);
  },
);

test('a transfer starts over after the commit that it conflicts with', async () => {
  const { lab, subject } = await race('c1', [
    'c2: move 20 ann bob',
    'wait 150ms',
    'c1: move 30 ann bob',
  ]);
  const { brief } = why(queryOf(lab.world, lab.journal, lab.conductor.now), subject);
  expect(brief.steps.map(({ sentence }) => sentence).join(' ')).toMatch(
    /^You asked c2 .* committed ann .* start over/,
  );
});
