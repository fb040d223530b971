// Tests that saving a schedule's run as a lesson preserves its table, including names, expressions and timestamps.

import { assert, expect, test } from 'vitest';
import { MODES, type Mode } from '../sim/mark.ts';
import { savedLesson, tableOf } from '../testing/harness/drivers/saved-lesson.ts';
import { everyNth } from '../testing/harness/whole-matrix.ts';
import { NEWEST_EDITION } from '../tikv/editions.ts';
import { readSchedule } from './notation/read-schedule.ts';
import { playCrash } from './runs/crashes.ts';
import { SchedulePlayer } from './runs/schedule-player.ts';

const TEXTS = [
  'ann=100 r1(ann) r2(ann) w1(ann=ann-30) w2(ann=ann-20) c1 c2',
  'x=1 y=2 w1(x=5) w2(y=6) w1(y=7) w2(x=8) c1 c2',
  'x=1 s1(..) s2(..) i1(y=count+1) d2(x) a2 c1',
];

const CASES: readonly (readonly [Mode, string])[] = [
  // `b2` issues a plain `begin`, from which the locking-reads mode cannot be inferred.
  ['lock-reads', 'ann=100 bob=5 b2 r2(ann) r1(bob) w1(bob=bob*2) r1(ann) c2 c1'],
  // Both writes add to the value that was read, so the second does not build on the first.
  ['pessimistic', "x=1 y='é b' r1(x) w1(x=x+1) w1(x=x+1) r3(y) w3(x=y+'!') c1 c3"],
  ['none', 'x=1 b1 c1 r2(x) w2(x=0 if x==2) c2'],
  ...everyNth(
    2,
    TEXTS.flatMap((text) => MODES.map((mode) => [mode, text] as const)),
  ),
];

test.each(CASES)('%s: %s', { timeout: 60_000 }, async (mode, text) => {
  const read = readSchedule(text);
  assert(read.ok);
  const { schedule } = read;
  const player = await SchedulePlayer.start({ schedule, mode, edition: NEWEST_EDITION });
  await player.playAll();
  const { scene, table, buttons } = await savedLesson(player.lab);
  expect(table).toBe(tableOf(player.lab));
  expect(scene.picture).toBe('steps');
  expect(scene.script).toHaveLength(buttons.length + 1);
});

test.each(['client', 'leader'] as const)(
  'a crash of the %s in a commit',
  { timeout: 120_000 },
  async (type) => {
    const read = readSchedule('x=1 y=2 w1(x=5) w1(y=6) c1');
    assert(read.ok);
    const { player } = await playCrash(
      { schedule: read.schedule, mode: 'optimistic', edition: NEWEST_EDITION },
      { txn: 1, point: { type: 'commit', step: 'between-locks' }, victim: { type, key: 'x' } },
    );
    expect((await savedLesson(player.lab)).table).toBe(tableOf(player.lab));
  },
);
