// Starts an in-memory copy of a new cluster, on which its opening is worked out before the real one replays it.

import { Conductor } from '../../sim/conductor.ts';
import type { Mark } from '../../sim/mark.ts';
import { memoryHosts } from '../../sim/memory-hosts.ts';
import type { JournalRecord } from '../../sim/record.ts';
import type { ClusterStart } from '../../sim/recording.ts';
import type { ClientRequest } from '../../tikv/client/request.ts';
import type { Micros } from '../../tikv/ids.ts';

const ANSWER_TIMEOUT: Micros = 10_000_000;
/** How long to keep running after the last response, so that every store has applied the write. */
const SETTLE_TIME: Micros = 600_000;

export const startCopy = (
  { edition, seed, cluster }: ClusterStart,
  onRecords: (records: readonly JournalRecord[]) => void,
): Promise<Conductor> =>
  Conductor.start({ edition, seed, cluster, hosts: memoryHosts(), onRecords });

/** Starts an in-memory cluster and runs these requests on it, one after another. */
export async function startWithRequests(
  plan: ClusterStart,
  requests: readonly ClientRequest[],
  mark: Mark,
): Promise<Conductor> {
  let ended = 0;
  const conductor = await startCopy(plan, (records) => {
    ended += records.filter(({ event }) => event.type === 'client/op-ended').length;
  });
  for (const [i, request] of requests.entries()) {
    await conductor.give({ type: 'request', client: 'c1', request }, { mark });
    await conductor.advance(conductor.now + ANSWER_TIMEOUT, () => ended > i);
  }
  await conductor.advance(conductor.now + SETTLE_TIME);
  return conductor;
}
