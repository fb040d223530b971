// What a new cluster has done before the page shows it.

import { Conductor } from '../sim/conductor.ts';
import { memoryHosts } from '../sim/memory-hosts.ts';
import type { Plan, Recording } from '../sim/recording.ts';
import { replayOn } from '../sim/replay.ts';
import type { Micros } from '../tikv/ids.ts';

/** Runs a new cluster until just before something happens, or with `filled` until it has a leader and some data. */
export async function runOpening(conductor: Conductor, filled: boolean): Promise<void> {
  const plan = conductor.recording();
  if (filled) await replayOn(conductor, await firstWrites(plan), {});
  else await conductor.advance(await openingInstant(plan));
}

/** The keys that a first visit finds. They are raw, so that a write is one log entry. */
const FIRST_WRITES = { ann: '100', bob: '70', joe: '30' } as const;
const ANSWERED_WITHIN: Micros = 10_000_000;
/** This long after the last answer, every store has applied the write. */
const SETTLED: Micros = 600_000;

/** Writes them in memory, and returns the recording of that. */
export async function firstWrites({ edition, seed, cluster }: Plan): Promise<Recording> {
  let ended = 0;
  const conductor = await Conductor.start({
    edition,
    seed,
    cluster,
    hosts: memoryHosts(),
    onRecords: (records) => {
      ended += records.filter(({ event }) => event.type === 'client/op-ended').length;
    },
  });
  for (const [i, [key, value]] of Object.entries(FIRST_WRITES).entries()) {
    await conductor.give(
      { type: 'request', client: 'c1', request: { type: 'put', key, value } },
      { mark: { role: 'sample', isOpening: true } },
    );
    await conductor.advance(conductor.now + ANSWERED_WITHIN, () => ended > i);
  }
  await conductor.advance(conductor.now + SETTLED);
  return conductor.recording();
}

/** How long before the first election timeout a new cluster is first shown. */
const BEFORE_TIMEOUT: Micros = 150_000;
const OPENING_AT_MOST: Micros = 10_000_000;

/** Shortly before the first election of this cluster, found by running it in memory. */
async function openingInstant({ edition, seed, cluster }: Plan): Promise<Micros> {
  let first: Micros | null = null;
  const conductor = await Conductor.start({
    edition,
    seed,
    cluster,
    hosts: memoryHosts(),
    onRecords: (records) => {
      first ??= records.find(({ event }) => isCampaign(event.type))?.at ?? null;
    },
  });
  await conductor.advance(OPENING_AT_MOST, () => first !== null);
  return Math.max(0, (first ?? 0) - BEFORE_TIMEOUT);
}

const isCampaign = (type: string): boolean =>
  type === 'raft/became-pre-candidate' || type === 'raft/became-candidate';
