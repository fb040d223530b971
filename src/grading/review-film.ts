// Replays a student's run for the in-class review. It checks the goals again and captures a film: a series of cluster
// snapshots for the slide to animate.

import { must } from '../base/assert.ts';
import { equalPlain } from '../base/plain.ts';
import { ClusterLab } from '../lab/lab.ts';
import { keepWorld } from '../projections/state/copy-on-write.ts';
import type { World } from '../projections/state/world.ts';
import type { ChallengeAttempt } from '../scenes/attempt.ts';
import { attemptIn } from '../scenes/play-attempt.ts';
import { playScene } from '../scenes/play-scene.ts';
import { refereeIn } from '../scenes/referee.ts';
import { dialectOfScene } from '../scenes/scene-dialect.ts';
import type { Scene } from '../scenes/scene-format.ts';
import { actionsOf, type RunAction } from '../sim/actions.ts';
import { rebase } from '../sim/rebase.ts';
import type { JournalRecord } from '../sim/record.ts';
import { SECOND, type Micros } from '../tikv/ids.ts';
import type { YieldHook } from './grade.ts';
import { shotsOf, type Shot } from './review-pace.ts';
import { solvedTime, type StudentRun } from './review-runs.ts';

export interface FilmFrame extends Shot {
  readonly world: World;
  readonly attempt: ChallengeAttempt;
}

export interface Film {
  readonly actions: readonly RunAction[];
  readonly frames: readonly FilmFrame[];
}

/** Extra replay time to show the effect of the last action, since an unsolved run is usually saved right after it. */
const EXTRA_TIME: Micros = 15 * SECOND;

/**
 * Captures the run, or the scene's sample solution if there is no run. Returns null if the scene has no working sample,
 * or if anonymizing the student's typed text changed the run's result.
 */
export async function filmOf(
  scene: Scene,
  given: StudentRun | null,
  onYield: YieldHook = () => undefined,
): Promise<Film | null> {
  const run = given ?? (await sampleRun(scene));
  if (run === null) return null;
  const { recording, attempt } = run;
  const { scripted } = attempt;
  const actions = actionsOf(recording.commands.slice(scripted));
  const times = actions.map(({ at }) => at);
  const savedAt = recording.end?.at ?? 0;
  const end = solvedTime(attempt) ?? Math.max(savedAt, (times.at(-1) ?? 0) + EXTRA_TIME);
  const hasTraffic = recording.commands.some(({ command }) => command.type === 'load');
  const shots = shotsOf(times, end, hasTraffic);

  const lab = new ClusterLab({ loom: 'review', build: '', dialect: dialectOfScene(scene) });
  const referee = must(refereeIn(lab, scene, scripted), 'a referee');
  const frames: FilmFrame[] = [];
  const captureWhile = (isDue: (shot: Shot) => boolean): void => {
    for (let shot = shots[frames.length]; shot && isDue(shot); shot = shots[frames.length])
      frames.push({ ...shot, world: keepWorld(lab.world), attempt: referee.attempt });
  };
  let commands = 0;
  let actionsBegun = 0;
  const applyRecord = (record: JournalRecord): void => {
    if (record.event.type === 'command/given') {
      const timed = recording.commands[commands++];
      if (timed === actions[actionsBegun]?.own[0]) actionsBegun++;
    }
    captureWhile((shot) => shot.at < record.at || shot.actions < actionsBegun);
    lab.take([record]);
  };
  const { dropped } = await rebase({ ...recording, end: { at: end + 1, after: null } }, null, {
    onRecords: (records) => records.forEach(applyRecord),
    onProgress: onYield,
  });
  captureWhile(() => true);
  const mayDiffer = attempt.solvedAt === null && !run.hasStandIns;
  const isFaithful = mayDiffer || equalPlain(referee.attempt, attempt);
  return dropped.length === 0 && isFaithful ? { actions, frames } : null;
}

async function sampleRun(scene: Scene): Promise<StudentRun | null> {
  const played = await playScene(scene);
  await attemptIn(played, scene, scene.challenge?.solution[0] ?? []);
  const { attempt } = must(played.referee, 'a referee');
  if (attempt.solvedAt === null) return null;
  return { scene, recording: played.lab.conductor.recording(), attempt, hasStandIns: false };
}
