// Starts a cluster with an elected leader, the starting point for most whole-store tests.

import { NO_SPLITS, QUIET_PD } from '../../../storm/run/quiet-pd.ts';
import type { ClientRequest } from '../../../tikv/client/request.ts';
import { TestCluster, type ClusterOptions } from './test-cluster.ts';

export const put = (key: string, value = key): ClientRequest => ({ type: 'put', key, value });

/** Starts a cluster in which S1 leads and these keys are written. Automatic splits and balancing are off. */
export async function ledCluster(
  { settings = {}, ...options }: ClusterOptions = {},
  keys: readonly string[] = [],
): Promise<TestCluster> {
  const world = await TestCluster.start({
    ...options,
    settings: { ...QUIET_PD, ...NO_SPLITS, ...settings },
  });
  await world.lead('s1');
  for (const key of keys) await world.do(put(key));
  return world;
}
