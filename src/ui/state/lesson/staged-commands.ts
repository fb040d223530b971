// Remembers which of a cluster's commands Loom issued for the user, so that the page does not attribute them to “you”. A
// recording does not say who issued a command, so their times are stored separately.

import type { Session } from '../../../browser/protocol/session-types.ts';
import type { Recording } from '../../../sim/recording.ts';
import { readLocal, writeLocal } from '../../platform/web-storage.ts';
import { setScene, useScene, type Staged } from './scene-store.ts';
import { isRecord } from '../../../base/plain.ts';

/** The number of clusters to remember. The oldest are dropped first. */
const CLUSTERS_MAX = 50;
const ACTORS = ['storm', 'bank', 'referee'] as const;
type StagingActor = (typeof ACTORS)[number];

/** Set while Loom is issuing commands, whose times are not known yet. */
let inProgress: Staged | null = null;
let cached: { readonly cluster: string | undefined; readonly staged: Staged | null } | null = null;

function storedFor(cluster = ''): Staged | null {
  const stored = readLocal('localStorage', 'staged')?.[cluster];
  const { actor: name, at } = isRecord(stored) ? stored : {};
  const actor = ACTORS.find((each) => each === name);
  return actor === undefined || !Array.isArray(at) ? null : { actor, at: at.map(Number) };
}

function publishStaged(session: Session): void {
  const cluster = session.state().cluster?.id;
  if (cached === null || cached.cluster !== cluster)
    cached = { cluster, staged: storedFor(cluster) };
  const staged = inProgress ?? cached.staged;
  const state = useScene.getState();
  if (state.live === null && state.staged !== staged) setScene({ staged });
}

/** Keeps the scene store up to date while the user's own cluster is shown. */
export function followStaged(session: Session): void {
  session.subscribe(() => publishStaged(session));
  useScene.subscribe(() => publishStaged(session));
  publishStaged(session);
}

async function commandsOf(session: Session): Promise<Recording['commands']> {
  if (session.state().phase.name !== 'running') return [];
  return (JSON.parse(await session.exportRecording()) as Pick<Recording, 'commands'>).commands;
}

/** Runs `work` and attributes its commands to `actor`. If it opens another cluster, all commands there count too. */
export async function asActor<T>(
  session: Session,
  actor: StagingActor,
  work: () => Promise<T>,
): Promise<T> {
  const before = session.state().cluster?.id;
  const earlier = (await commandsOf(session)).length;
  inProgress = { actor, at: 'all' };
  publishStaged(session);
  try {
    const result = await work();
    const cluster = session.state().cluster?.id;
    const issued = (await commandsOf(session)).slice(cluster === before ? earlier : 0);
    if (cluster !== undefined && issued.length > 0) {
      cached = { cluster, staged: { actor, at: [...new Set(issued.map(({ at }) => at))] } };
      const others = Object.entries(readLocal('localStorage', 'staged') ?? {}).slice(-CLUSTERS_MAX);
      writeLocal('localStorage', 'staged', {
        ...Object.fromEntries(others),
        [cluster]: cached.staged,
      });
    }
    return result;
  } finally {
    inProgress = null;
    publishStaged(session);
  }
}
