// Writes a new cluster's sample keys, and runs it up to the state in which the page first shows it.

import type { Dialect } from '../../projections/state/dialect.ts';
import type { Bytes } from '../../base/bytes.ts';
import type { Conductor } from '../../sim/conductor.ts';
import type { ClusterStart, Recording } from '../../sim/recording.ts';
import { replayOn } from '../../sim/replay.ts';
import type { Micros } from '../../tikv/ids.ts';
import { startCopy, startWithRequests } from './cluster-copy.ts';

/** How a new cluster starts out. `empty` stops just before the first election, while the others have a leader and data. */
export type Opening = 'empty' | 'samples' | 'traffic';

export async function runOpening(
  conductor: Conductor,
  opening: Opening,
  dialect: Dialect,
): Promise<void> {
  const plan = conductor.recording();
  if (opening === 'empty') {
    await conductor.advance(await openingInstant(plan));
    return;
  }
  const record =
    opening === 'samples' ? firstWrites : (await import('./initial-traffic.ts')).firstTraffic;
  await replayOn(conductor, await record(plan, dialect), {});
}

/** The sample keys that a new user sees. Each write is one log entry. */
const FIRST_WRITES = { ann: '100', bob: '70', joe: '30' } as const;
export const isSampleName = (key: Bytes): boolean => Object.hasOwn(FIRST_WRITES, key);

/** Writes the sample keys in an in-memory cluster, and returns its recording. */
export async function firstWrites(plan: ClusterStart, dialect: Dialect): Promise<Recording> {
  const kind = dialect.api ?? (plan.cluster.settings?.['client.raw-keys'] ? 'raw' : 'txn');
  const puts = Object.entries(FIRST_WRITES).map(
    ([key, value]) =>
      ({ type: 'put', key, value, ...(kind === 'txn' && { space: kind }) }) as const,
  );
  const mark = {
    ...(dialect.convertsSamples && ({ role: 'sample' } as const)),
    isOpening: true,
  } as const;
  return (await startWithRequests(plan, puts, mark)).recording();
}

/** A new cluster is first shown this long before its first election timeout. */
const BEFORE_TIMEOUT: Micros = 150_000;
const OPENING_MAX: Micros = 10_000_000;

/** Returns a time shortly before the cluster's first election, found by running it in memory. */
async function openingInstant(plan: ClusterStart): Promise<Micros> {
  let first: Micros | null = null;
  const conductor = await startCopy(plan, (records) => {
    first ??= records.find(({ event }) => isCampaign(event.type))?.at ?? null;
  });
  await conductor.advance(OPENING_MAX, () => first !== null);
  return Math.max(0, (first ?? 0) - BEFORE_TIMEOUT);
}

const isCampaign = (type: string): boolean =>
  type === 'raft/became-pre-candidate' || type === 'raft/became-candidate';
