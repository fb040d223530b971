// Plays a whole scene (a lesson or challenge) at full speed, with in-memory disks.

import type { World } from '../projections/state/world.ts';
import { Conductor } from '../sim/conductor.ts';
import { memoryHosts, type MemoryHosts } from '../sim/memory-hosts.ts';
import type { JournalRecord } from '../sim/record.ts';
import type { Micros } from '../tikv/ids.ts';
import { dialectOfScene } from './scene-dialect.ts';
import { editionOf, type Scene } from './scene-format.ts';
import { ClusterLab } from '../lab/lab.ts';
import { type Referee, refereeIn } from './referee.ts';
import {
  clusterOf,
  failureWords,
  SceneRun,
  type SceneStepResult,
  type StepDone,
} from './scene-run.ts';

export interface PlayedScene {
  /** Scores the scene's challenge, starting from the end of the last step. Null if there is no challenge. */
  readonly referee: Referee | null;
  /** The steps that were played. Only the last one can have failed. */
  readonly steps: readonly SceneStepResult[];
  /** The journal's hash at the end. */
  readonly hash: string;
  readonly lab: ClusterLab;
  readonly run: SceneRun;
}

export interface PlayOptions {
  /** Called when each step ends. */
  readonly onStep?: (step: SceneStepResult, lab: ClusterLab) => void;
  /** Called with each journal record, right after it has been applied to `lab`. */
  readonly onRecord?: (lab: ClusterLab, record: JournalRecord) => void;
  /** The number of steps to play. Defaults to all of them. */
  readonly steps?: number;
  /** Overrides the scene's engine version, so that a student's submission replays exactly as it originally ran. */
  readonly edition?: number;
  /** Pass your own hosts to get access to the disks, for example to copy them. */
  readonly hosts?: MemoryHosts;
}

export async function playScene(
  scene: Scene,
  {
    onStep,
    onRecord,
    steps: most = scene.script.length,
    edition = editionOf(scene),
    hosts = memoryHosts(),
  }: PlayOptions = {},
): Promise<PlayedScene> {
  const lab = new ClusterLab({ loom: 'scene', build: '', dialect: dialectOfScene(scene) });
  const referee = refereeIn(lab, scene, null);
  lab.attach(
    await Conductor.start({
      edition,
      seed: scene.seed,
      cluster: clusterOf(scene),
      hosts,
      onRecords: (records) => {
        for (const record of records) {
          lab.take([record]);
          onRecord?.(lab, record);
        }
      },
    }),
  );
  const run = new SceneRun(scene, lab);
  const steps: SceneStepResult[] = [];
  const addStep = (step: SceneStepResult): boolean => {
    steps.push(step);
    onStep?.(step, lab);
    return step.ok;
  };
  const failed = await run.begin();
  let isOk = failed === null || addStep(failed);
  while (isOk && run.done < most) isOk = addStep(await run.next());
  if (isOk && run.done === scene.script.length) referee?.endScript();
  return { steps, hash: lab.hash(), lab, run, referee };
}

/** Returns the result of a successful step. @throws if the step failed. */
export function mustBeDone(step: SceneStepResult): StepDone {
  if (!step.ok) throw new Error(failureWords(step));
  return step;
}

export interface SceneEnding {
  readonly scene: Scene;
  readonly steps: readonly StepDone[];
  readonly world: World;
  readonly at: Micros;
}

/** Plays a scene for a page that shows only its final state. */
export async function playToEnding(scene: Scene): Promise<SceneEnding> {
  const { lab, steps } = await playScene(scene);
  return { scene, steps: steps.map(mustBeDone), world: lab.world, at: lab.conductor.now };
}
