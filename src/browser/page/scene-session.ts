// The session for a scene (a lesson or challenge), with its own simulation thread and an in-memory cluster. The user's
// cluster is paused while it is open. The scene's commands bypass the session that views use, so they can be
// distinguished from the user's commands.

import { asWork, UNSEEN_WORK } from '../protocol/pending-work.ts';
import { MEANINGS } from '../../lab/dialects/meanings.ts';
import { t } from '../../language/translate.ts';
import { dialectOfScene } from '../../scenes/scene-dialect.ts';
import { editionOf, type Scene } from '../../scenes/scene-format.ts';
import { clusterOf } from '../../scenes/scene-run.ts';
import type { SceneLab } from '../../scenes/step-parts.ts';
import { RECORDING_FORMAT, type Recording } from '../../sim/recording.ts';
import type { PageSession } from './page-session.ts';
import type { BrowserLab } from '../protocol/browser-lab.ts';
import type { ConductorCalls } from '../protocol/protocol.ts';
import type { Caller } from '../protocol/rpc.ts';
import type { Done, Session } from '../protocol/session-types.ts';

/** Whether a scene advances time slowly enough to watch, or as fast as possible. */
export type ScenePace = 'shown' | 'fast';

/** The cluster's current time in milliseconds, and the number of commands issued so far. */
export interface SceneClock {
  readonly at: number;
  readonly commands: number;
}

export type SceneSession = ReturnType<typeof newSceneSession>;

/** Creates a scene's session. `close` ends its thread, and `addressEdition` is the URL's engine version, if any. */
export function newSceneSession(
  session: PageSession,
  { call }: Caller<ConductorCalls>,
  close: () => void,
  addressEdition?: number,
) {
  let isUnseen = false;
  /** Moves time, at the scene's pace, until the pending wait has its answer. */
  const played = async <Answer>(answer: Promise<Answer>): Promise<Answer> => {
    if (scene.pace === 'fast' || isUnseen) {
      await call.hurry();
      return answer;
    }
    // Prevent overshooting: by the time the page learns that the goal was reached, it has already requested more frames.
    session.onlyToGoal(true);
    session.play();
    const stopExpecting = session.expectViolations();
    try {
      return await answer;
    } finally {
      stopExpecting();
      session.stop();
      session.onlyToGoal(false);
    }
  };
  const reach = (expression: string, within: string | number) =>
    played(call.reach(expression, { within }));
  const lab: SceneLab = {
    run: call.run,
    runSetup: call.runSetup,
    until: (expression, { within }) => reach(expression, within),
    // Lets time pass by waiting for a condition that never holds.
    pass: async (micros) => {
      await reach('false', micros / 1000);
    },
    async awaitLine(wait) {
      // Check first, so that a line that need not wait does not start the clock.
      const now = await call.checkLine(wait);
      return now.end !== 'timed-out' || wait.within === 0 ? now : played(call.awaitLine(wait));
    },
    evaluate: call.evaluate,
    bind: call.bind,
    now: call.now,
    headline: call.headline,
    headlineAgain: call.headlineAgain,
    async unseen(work) {
      if (scene.pace === 'fast') return work();
      isUnseen = true;
      scene.onUnseen(true);
      return asWork(UNSEEN_WORK, work()).finally(() => {
        isUnseen = false;
        scene.onUnseen(false);
      });
    },
  };
  let reportClosed = (): void => undefined;
  const scene = {
    /** The session that views use. */
    session: session as Session,
    pace: 'shown' as ScenePace,
    /** Called when hidden lines begin and end in a step that is being watched. */
    onUnseen: (_isUnseen: boolean): void => undefined,
    closed: new Promise<void>((resolve) => (reportClosed = resolve)),
    close(): void {
      close();
      reportClosed();
    },
    /** Fast-forwards through the current step, which may have a wait for each of its lines. */
    async hurry() {
      scene.pace = 'fast';
      // Stop the clock first, so that no frame advances time past the goal.
      await session.stand();
      await call.hurry();
    },
    lab,
    /** Replaces the current cluster with the scene's cluster in its initial state. */
    async begin(target: Scene): Promise<Done> {
      await session.stand();
      // Ignore the URL's engine version for challenges, which are graded: a student could exploit an old version's bug.
      const edition = (target.challenge === null ? addressEdition : undefined) ?? editionOf(target);
      // Pin the engine version, or the thread would upgrade the cluster to the latest one before its first step.
      await call.chooseEdition(String(edition));
      await call.chooseDialect(dialectOfScene(target));
      return call.import(emptyRecordingOf(target, edition), 'beginning');
    },
    /** Replaces the current cluster with the final state of a run that was recorded elsewhere, for `target` if any. */
    async show(run: Recording, target?: Scene): Promise<Done> {
      await session.stand();
      await call.chooseDialect(target ? dialectOfScene(target) : MEANINGS.early.dialect);
      return call.import(run, 'end');
    },
    /** Prevents alternative histories from branching off before the current time. */
    fence: call.fence,
    /** Pauses the simulation and returns the current time and command count. */
    async standing(): Promise<SceneClock> {
      await session.stand();
      const commandCount = await call.evaluate("count('command/given')");
      return { at: await call.now(), commands: commandCount.ok ? Number(commandCount.value) : 0 };
    },
  };
  return scene;
}

/**
 * Returns an installer that sets `window.lab` to the scene's API and returns an undo function. The API reports in-memory
 * storage, but the session itself does not, because the page would then warn of a storage failure.
 */
export function labInstaller(
  lab: BrowserLab,
  putLab: (lab: BrowserLab) => BrowserLab,
): () => () => void {
  const inMemory: BrowserLab = {
    ...lab,
    status: () => ({
      ...lab.status(),
      storage: { kind: 'memory', reason: t('This cluster is only in memory.') },
    }),
  };
  return () => {
    const before = putLab(inMemory);
    return () => void putLab(before);
  };
}

const emptyRecordingOf = (scene: Scene, edition: number): Recording => ({
  format: RECORDING_FORMAT,
  edition,
  seed: scene.seed,
  cluster: clusterOf(scene),
  commands: [],
  end: null,
});
