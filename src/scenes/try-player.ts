// Plays the handle moves of a step's `try` exercise on separate in-memory clusters. The scene is played up to the fork
// only once, and each try continues from a checkpoint there.

import { forkPoint } from '../lab/in-memory/fork.ts';
import type { ClusterLab } from '../lab/lab.ts';
import { isDrawnFrom } from '../projections/pictures/figures/kit/run.ts';
import { memoryHosts } from '../sim/memory-hosts.ts';
import type { JournalRecord } from '../sim/record.ts';
import { mustBeDone, playScene } from './play-scene.ts';
import type { Scene } from './scene-format.ts';
import { forkOf, playMoves, tryOf, type HandleMove, type TryResult } from './scene-try.ts';

export interface TryPlayer {
  /** The records up to the fork, which all tries share. */
  readonly before: readonly JournalRecord[];
  /** The returned run contains only the records since the fork. */
  play(
    moves: readonly HandleMove[],
  ): Promise<{ readonly lab: ClusterLab; readonly tried: TryResult }>;
}

/** Runs include only the records that `keeps` accepts. */
export async function startTry(
  scene: Scene,
  step: number,
  keeps: (record: JournalRecord) => boolean = isDrawnFrom,
): Promise<TryPlayer> {
  const before: JournalRecord[] = [];
  const disks = memoryHosts();
  const { lab: atFork, steps } = await playScene(scene, {
    steps: forkOf(scene, step),
    hosts: disks,
    onRecord: (_, record) => void (keeps(record) && before.push(record)),
  });
  const bound = steps.map(mustBeDone).at(-1)?.bound ?? {};
  const tried = tryOf(scene, step);
  const fork = await forkPoint(atFork, disks);
  return {
    before,
    async play(moves) {
      const records: JournalRecord[] = [];
      const lab = await fork((batch) => {
        for (const record of batch) if (keeps(record)) records.push(record);
      });
      const refused = await playMoves(lab, tried, moves, bound);
      const run = { world: lab.world, records, now: lab.conductor.now };
      const found = tried.goal && lab.evaluate(tried.goal.when);
      const meetsGoal = refused === null && found?.ok === true && Boolean(found.value);
      return { lab, tried: { run, hash: lab.hash(), refused, meetsGoal } };
    },
  };
}
