// Plays a step's `try` exercise, in which the student moves controls called handles, on separate in-memory clusters. The
// lesson is played up to the fork point only once, and each attempt continues from a checkpoint there.

import { forkPoint } from '../lab/in-memory/fork.ts';
import type { ClusterLab } from '../lab/lab.ts';
import { isDrawnFrom } from '../projections/pictures/figures/kit/run.ts';
import { memoryHosts } from '../sim/memory-hosts.ts';
import type { JournalRecord } from '../sim/record.ts';
import { mustBeDone, playScene } from './play-scene.ts';
import type { Scene } from './scene-format.ts';
import { forkOf, playMoves, tryOf, type HandleMove, type TryResult } from './scene-try.ts';

export interface TryPlayer {
  /** The journal records up to the fork point, which all attempts share. */
  readonly before: readonly JournalRecord[];
  /** Plays these moves from the fork point. The returned run contains only the records after that point. */
  play(
    moves: readonly HandleMove[],
  ): Promise<{ readonly lab: ClusterLab; readonly tried: TryResult }>;
}

/** Plays the lesson up to the exercise's fork point. Only the journal records that `keeps` accepts are retained. */
export async function startTry(
  scene: Scene,
  step: number,
  keeps: (record: JournalRecord) => boolean = isDrawnFrom,
): Promise<TryPlayer> {
  const before: JournalRecord[] = [];
  const disks = memoryHosts();
  const {
    lab: atFork,
    steps,
    run: lesson,
  } = await playScene(scene, {
    steps: forkOf(scene, step),
    hosts: disks,
    onRecord: (_, record) => {
      if (keeps(record)) before.push(record);
    },
  });
  for (const each of steps) mustBeDone(each);
  const tried = tryOf(scene, step);
  const fork = await forkPoint(atFork, disks);
  return {
    before,
    async play(moves) {
      const records: JournalRecord[] = [];
      const lab = await fork((batch) => {
        for (const record of batch) if (keeps(record)) records.push(record);
      });
      const refused = await playMoves(lab, tried, moves, lesson);
      const run = { world: lab.world, records, now: lab.conductor.now };
      const found = tried.goal && lab.evaluate(tried.goal.when);
      const meetsGoal = refused === null && found?.ok === true && Boolean(found.value);
      return { lab, tried: { run, hash: lab.hash(), refused, meetsGoal } };
    },
  };
}
