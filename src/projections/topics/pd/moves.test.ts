// Tests which leader and replica moves are credited with shifting load between stores.

import { expect, test } from 'vitest';
import type { ClusterLab } from '../../../lab/lab.ts';
import { labOf, runAll } from '../../../testing/harness/drivers/lab-of.ts';
import { creditSentences, moveCredits } from './moves.ts';

const settings = {
  'replication.max-replicas': 3,
  'schedule.leader-schedule-limit': 0,
  'schedule.region-schedule-limit': 0,
  'schedule.hot-region-schedule-limit': 0,
};

/** Runs a workload and these console lines on a cluster where S1 leads the only Region and PD's balancing is off. */
async function labAfter(load: string, lines: readonly string[]): Promise<ClusterLab> {
  const lab = await labOf(7, { stores: 3, settings });
  await runAll(lab, ['wait 4s']);
  await lab.run('transfer-leader r1 s1');
  await runAll(lab, ['wait 1s', load, ...lines.flatMap((line) => [line, 'wait 2s']), 'wait 3s']);
  return lab;
}

const READS = 'load traffic 5/s --reads 100';

test.each([
  [
    'two steps are one move',
    READS,
    ['transfer-leader r1 s2', 'transfer-leader r1 s3'],
    ['leader s1 s3'],
  ],
  ['a round trip is none', READS, ['transfer-leader r1 s2', 'transfer-leader r1 s1'], []],
  ['an election is none', READS, ['kill s1', 'wait 3s'], []],
  ['a follower carries no reads', READS, ['join s4', 'operator add transfer-peer r1 s2 s4'], []],
  [
    'a follower carries writes',
    'load traffic 5/s',
    ['join s4', 'operator add transfer-peer r1 s2 s4'],
    ['replica s2 s4'],
  ],
])('%s', async (_name, load, lines, moves) => {
  const { carried } = moveCredits((await labAfter(load, lines)).world, 0, Infinity);
  expect(carried.map(({ part, from, to }) => `${part} ${from} ${to}`)).toEqual(moves);
});

test('a move that the user requests from PD is credited to the user, with the Region’s measured rate', async () => {
  const { world } = await labAfter(READS, ['operator add transfer-leader r1 s2']);
  expect(creditSentences(moveCredits(world, 0, Infinity))).toEqual([
    'You moved the leader of “all keys” from S1 to S2, and with it 5 requests a second.',
  ]);
});

test('a move that follows one of PD’s is not claimed to have been needed', async () => {
  const { world } = await labAfter(READS, ['transfer-leader r1 s2']);
  const credits = moveCredits(world, 0, Infinity);
  const wordsWithPd = (offset: number): string => {
    const carried = credits.carried.flatMap((move) => [
      move,
      { ...move, by: 'pd' as const, at: move.at + offset },
    ]);
    return creditSentences({ ...credits, carried }).join(' ');
  };
  expect(wordsWithPd(-1)).toContain('PD moved first, and that may have been enough');
  expect(wordsWithPd(1)).not.toContain('enough');
});
