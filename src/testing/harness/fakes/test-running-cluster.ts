// Creates a `RunningCluster` without a page. It uses the test's databases, and runs its nodes on the test's thread.

import { RunningCluster, type EngineOptions } from '../../../browser/worker/running-cluster.ts';
import type { ConductorEvent } from '../../../browser/protocol/protocol.ts';
import { noLocks } from '../../../browser/storage/locks.ts';

/** `news` collects every message that the page would receive, cloned when it is posted. */
export function testRunningCluster(options: Partial<EngineOptions> = {}): {
  readonly room: RunningCluster;
  readonly news: ConductorEvent[];
} {
  const news: ConductorEvent[] = [];
  const room = new RunningCluster({
    post: (each) => void news.push(structuredClone(each)),
    locks: noLocks,
    loom: '0',
    build: 'same',
    engine: 'same',
    wallMs: () => 0,
    checkpointEvery: Infinity,
    ...options,
  });
  return { room, news };
}

/** Creates a cluster that skips the replay of its stored history as soon as it can, as an impatient user would. */
export function replaySkippingCluster(): ReturnType<typeof testRunningCluster> {
  let ms = 0;
  const news: ConductorEvent[] = [];
  const { room } = testRunningCluster({
    wallMs: () => (ms += 100),
    post: (each) => {
      news.push(structuredClone(each));
      const phase = each.news === 'state' ? each.state.phase : null;
      if (phase?.name === 'rerunning' && phase.whose === 'own') room.endRerun('disks');
    },
  });
  return { room, news };
}
