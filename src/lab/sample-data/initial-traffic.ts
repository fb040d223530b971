// Prepares the initial cluster for the Traffic page by writing its keys and starting the workload.

import { PEOPLE } from '../../base/people.ts';
import { FIRST_TRAFFIC } from '../../projections/topics/traffic/traffic-cluster.ts';
import type { ClusterStart, Recording } from '../../sim/recording.ts';
import { SECOND } from '../../tikv/ids.ts';
import { startWithRequests } from './cluster-copy.ts';
import { KEYS_MAX } from '../syntax/argument-limits.ts';

/** Records the Traffic page's initial run. Its keys are raw in every dialect, and never convert. */
export async function firstTraffic(plan: ClusterStart): Promise<Recording> {
  const pairs = PEOPLE.map((name) => [name, '100'] as const);
  const batches = [pairs.slice(0, KEYS_MAX), pairs.slice(KEYS_MAX)];
  const puts = batches.map((batch) => ({ type: 'batch-put', pairs: batch }) as const);
  const mark = { role: 'setup', isOpening: true } as const;
  const conductor = await startWithRequests(plan, puts, mark);
  // Traffic is counted per second, so start on a whole second to avoid a partial first count.
  await conductor.advance(Math.ceil(conductor.now / SECOND) * SECOND);
  const start = { type: 'load', client: 'c1', load: FIRST_TRAFFIC } as const;
  // Start and stop the workload during setup, so that the UI can still show it if the user undoes the real start.
  for (const command of [start, { type: 'load-stop', client: 'c1' } as const])
    await conductor.give(command, { mark });
  await conductor.give(start);
  return conductor.recording();
}
