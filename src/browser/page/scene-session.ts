// A scene's session: its own conductor thread, with a cluster in memory. The visitor's cluster is stopped meanwhile.
// The scene's commands bypass the session that views use, so the visitor's own commands can be told apart.

import { t } from '../../language/translate.ts';
import { editionOf, type Scene } from '../../scenes/scene-format.ts';
import { clusterOf } from '../../scenes/scene-run.ts';
import type { SceneLab } from '../../scenes/step-parts.ts';
import { RECORDING_FORMAT, type Recording } from '../../sim/recording.ts';
import type { PageSession } from './page-session.ts';
import type { BrowserLab } from '../protocol/browser-lab.ts';
import type { ConductorCalls } from '../protocol/protocol.ts';
import type { Caller } from '../protocol/rpc.ts';
import type { Done, Session } from '../protocol/session-types.ts';

/** How a scene moves time: so that one can watch, or as fast as it goes. */
export type ScenePace = 'shown' | 'fast';

/** How far the cluster has come: its time in milliseconds, and the number of commands that it was given. */
export interface Standing {
  readonly at: number;
  readonly commands: number;
}

export type SceneSession = ReturnType<typeof newSceneSession>;

/** `close` ends the thread. `addressEdition` is the edition that the page's address names, if any. */
export function newSceneSession(
  session: PageSession,
  { call }: Caller<ConductorCalls>,
  close: () => void,
  addressEdition?: number,
) {
  const reach = async (expression: string, within: string | number) => {
    const answer = call.reach(expression, { within });
    if (scene.pace === 'fast') {
      await call.hurry();
      return answer;
    }
    // When the page hears that it is there, further frames have been asked for.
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
  const lab: SceneLab = {
    run: call.run,
    runSetup: call.runSetup,
    until: (expression, { within }) => reach(expression, within),
    // A condition that never holds, for so long.
    pass: async (micros) => void (await reach('false', micros / 1000)),
    evaluate: call.evaluate,
    bind: call.bind,
    now: call.now,
  };
  let reportClosed = (): void => undefined;
  const scene = {
    /** What views use. */
    session: session as Session,
    pace: 'shown' as ScenePace,
    closed: new Promise<void>((resolve) => (reportClosed = resolve)),
    close(): void {
      close();
      reportClosed();
    },
    /** What frames move time towards is reached at once. */
    async hurry() {
      // No frame may move time on once it is there.
      await session.stand();
      await call.hurry();
    },
    lab,
    /** The scene's cluster at its first instant, in place of what there was. */
    async begin(of: Scene): Promise<Done> {
      await session.stand();
      // A challenge is graded, so an address must not bring back a bug that wins it.
      const edition = (of.challenge === null ? addressEdition : undefined) ?? editionOf(of);
      // The thread would otherwise upgrade the cluster before its first step.
      await call.chooseEdition(String(edition));
      return call.import(beginningOf(of, edition), 'beginning');
    },
    /** A run that was recorded elsewhere, at its end, in place of what there was. */
    async show(run: Recording): Promise<Done> {
      await session.stand();
      return call.import(run, 'end');
    },
    /** What has happened so far is the same in every history of this cluster. */
    fence: call.fence,
    /** Stops time, and says where. */
    async standing(): Promise<Standing> {
      await session.stand();
      const given = await call.evaluate("count('command/given')");
      return { at: await call.now(), commands: given.ok ? Number(given.value) : 0 };
    },
  };
  return scene;
}

/**
 * Returns a function that makes the scene's lab the page's, until the function that it returns is called. Only programs
 * hear that the cluster is in memory, because the page would take that for a failure of its storage and warn about it.
 */
export function labTaker(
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

const beginningOf = (scene: Scene, edition: number): Recording => ({
  format: RECORDING_FORMAT,
  edition,
  seed: scene.seed,
  cluster: clusterOf(scene),
  commands: [],
  end: null,
});
