// Chooses the cluster that the Traffic view opens. It reuses an existing cluster where possible, so that repeated visits
// neither pile up clusters nor overwrite one.

import { t } from '../../language/translate.ts';
import { TRAFFIC_CLUSTER } from '../../projections/topics/traffic/traffic-cluster.ts';
import type { ClusterPlan, TrafficRequest } from '../protocol/session-types.ts';
import type { ClusterEntry } from '../storage/cluster-list.ts';
import type { LockClaim } from '../storage/locks.ts';

/** The seed to use if the URL gives none. It is fixed, so that all students who open the URL see the same cluster. */
const DEFAULT_SEED = 1;

type TrafficChoice =
  | { readonly open: ClusterEntry | ClusterPlan }
  /** The cluster is still locked, although no other tab has said that it has the cluster open. */
  | { readonly waitFor: ClusterEntry };

/**
 * Picks a Traffic view cluster that no other tab has open, or else plans a new one. `claim` acquires a cluster's lock,
 * and is null if the page runs without storage.
 */
export async function chooseTraffic(
  { seed, last }: TrafficRequest,
  entries: readonly ClusterEntry[],
  claim: ((entry: ClusterEntry) => Promise<LockClaim>) | null,
): Promise<TrafficChoice> {
  const candidates = entries
    .filter((entry) => entry.isTraffic && (seed === null || entry.seed === seed))
    .toSorted((a, b) => Number(b.id === last) - Number(a.id === last));
  for (const entry of candidates) {
    const claimed = await claim?.(entry);
    if (claimed?.status === 'unanswered') return { waitFor: entry };
    if (claimed?.status === 'granted') claimed.release();
    if (claimed?.status !== 'owned') return { open: entry };
  }
  const taken = new Set(entries.map((entry) => entry.name));
  let name = t('Traffic');
  for (let number = 2; taken.has(name); number++) name = t('Traffic {number}', { number });
  return { open: { ...TRAFFIC_CLUSTER, name, seed: seed ?? DEFAULT_SEED, isTraffic: true } };
}
