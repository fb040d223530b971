// The keys that a first visit finds. They are raw, so that a write is one log entry.

import { Conductor } from '../sim/conductor.ts';
import { memoryHosts } from '../sim/memory-hosts.ts';
import type { Plan, Recording } from '../sim/recording.ts';
import type { Micros } from '../tikv/ids.ts';

const FIRST_WRITES = { ann: '100', bob: '70', joe: '30' } as const;
const ANSWERED_WITHIN: Micros = 10_000_000;
/** This long after the last answer, every store has applied the write. */
const SETTLED: Micros = 600_000;

/** Writes them in memory, and returns the recording of that. */
export async function firstWrites({
  seed,
  cluster,
}: Pick<Plan, 'seed' | 'cluster'>): Promise<Recording> {
  let ended = 0;
  const conductor = await Conductor.start({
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
