// Plays the moves of a step's `try` in clusters of their own, in memory. The scene is played to the fork only once, and each
// try goes on from a checkpoint there.

import { clonePlain } from '../base/plain.ts';
import { Lab } from '../lab/lab.ts';
import { isDrawnFrom } from '../projections/figures/kit/run.ts';
import { keepWorld } from '../projections/state/copy-on-write.ts';
import { Conductor } from '../sim/conductor.ts';
import { memoryHosts } from '../sim/memory-hosts.ts';
import type { JournalRecord } from '../sim/record.ts';
import { planOf } from '../sim/recording.ts';
import { playScene } from './play-scene.ts';
import type { Scene } from './scene-format.ts';
import { failureWords } from './scene-run.ts';
import { forkOf, playMoves, tryOf, type Move, type Tried } from './scene-try.ts';

export interface TryPlayer {
  /** The records up to the fork, which all tries share. */
  readonly before: readonly JournalRecord[];
  /** The run that it returns has only the records since the fork. */
  play(moves: readonly Move[]): Promise<{ readonly lab: Lab; readonly tried: Tried }>;
}

export async function startTry(scene: Scene, step: number): Promise<TryPlayer> {
  const before: JournalRecord[] = [];
  const disks = memoryHosts();
  const { lab: atFork, steps } = await playScene(scene, {
    steps: forkOf(scene, step),
    hosts: disks,
    onRecord: (_, record) => void (isDrawnFrom(record) && before.push(record)),
  });
  const last = steps.at(-1);
  if (last?.ok === false) throw new Error(failureWords(last));
  const bound = last?.bound ?? {};
  const recording = atFork.conductor.recording();
  const saved = clonePlain(await atFork.conductor.save());
  const images = disks.images();
  return {
    before,
    async play(moves) {
      const lab = new Lab(atFork.version);
      lab.load(atFork.save());
      // The two worlds share their parts now, so a fold has to copy each before it changes it.
      keepWorld(lab.world);
      lab.journal.recall(atFork.journal);
      const records: JournalRecord[] = [];
      const onRecords = (batch: readonly JournalRecord[]): void => {
        lab.take(batch);
        for (const record of batch) if (isDrawnFrom(record)) records.push(record);
      };
      const options = { ...planOf(recording), hosts: memoryHosts({ images }), onRecords };
      lab.attach(await Conductor.load(options, clonePlain(saved), recording.commands));
      const refused = await playMoves(lab, tryOf(scene, step), moves, bound);
      const run = { world: lab.world, records, now: lab.conductor.now };
      return { lab, tried: { run, hash: lab.hash(), refused } };
    },
  };
}
