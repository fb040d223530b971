// Chooses the cluster that the Traffic view opens, and restarts its workload. It reuses an existing cluster where
// possible, so that repeated visits neither pile up clusters nor overwrite one.

import { t } from '../../language/translate.ts';
import { trafficLoad } from '../../projections/topics/traffic/loads.ts';
import {
  FIRST_TRAFFIC,
  TRAFFIC_CLUSTER,
} from '../../projections/topics/traffic/traffic-cluster.ts';
import type { ClusterPlan, TrafficRequest } from '../protocol/session-types.ts';
import type { ClusterEntry } from '../storage/cluster-list.ts';
import type { LockClaim } from '../storage/locks.ts';
import type { RunningCluster } from './running-cluster.ts';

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

/**
 * Restarts the traffic after a page reload, which the simulation treats as a power cut that stops every client. Traffic
 * that the user had stopped is not restarted.
 */
export async function restartTraffic(
  { running, outbox, left }: RunningCluster,
  { id, isTraffic }: ClusterEntry,
): Promise<void> {
  if (running === null || trafficLoad(running.lab.state()) !== null) return;
  const { lab } = running;
  if (lab.hash() === left.get(id)?.hash) return;
  const loads = lab.conductor.commands.flatMap(({ command }) =>
    command.type === 'load' || command.type === 'load-stop' ? command : [],
  );
  const newest = new Map(loads.map((command) => [command.client, command]));
  // A history that started from stored disks has no load command to repeat, so use the default traffic.
  if (isTraffic && newest.size === 0)
    newest.set('c1', { type: 'load', client: 'c1', load: FIRST_TRAFFIC });
  for (const command of newest.values()) {
    if (command.type !== 'load' || command.load.kind !== 'traffic') continue;
    if (command.load.duration === null)
      await lab.give(command, { mark: { role: 'setup', isOpening: true } });
  }
  outbox.flush(lab.conductor.now);
}
