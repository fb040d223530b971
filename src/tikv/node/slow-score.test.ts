// Tests a store's slow score, which rises while its disk writes are late and falls when they are not.

import { expect, test } from 'vitest';
import { SlowScore } from './slow-score.ts';

test.each(['raft', 'kv'] as const)(
  'a second with a late %s write doubles the score, and any other subtracts 10',
  (queue) => {
    let due = 0;
    const clock = { now: 0, timer: (_: string, at: number | null) => void (due = at ?? Infinity) };
    const score = new SlowScore(clock);
    const inspect = (times: number) => {
      for (let i = 0; i < times; i++) {
        clock.now = due;
        score.onTimer('inspect-disk');
      }
    };
    score.setEnabled(true);

    // A write is late once two inspections have found it pending.
    const scores = [2, 1, 2, 2, 2, 2, 2, 2, 2, 1, 0].map((pendingFor, i) => {
      score.onWrites([{ queue, sync: true, awaited: true, n: i + 1, ops: [] }]);
      inspect(pendingFor);
      score.onPersisted(queue, i + 1);
      inspect(10 - pendingFor);
      return score.stats.slowScore;
    });
    expect(scores).toEqual([2, 1, 2, 4, 8, 16, 32, 64, 100, 90, 80]);
    expect(clock.now).toBe(11e6);
  },
);
