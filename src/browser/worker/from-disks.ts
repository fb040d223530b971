// Restarts a cluster from its disks alone, if its history is unreadable, its replay was skipped, or the replay produced
// different data. The new history starts with the disks' data and any faults that were still active.

import type { Plain } from '../../base/plain.ts';
import type { ClusterConfig } from '../../sim/cluster-config.ts';
import { nodesOfCluster } from '../../sim/simulation.ts';
import { RECORDING_FORMAT, type ClusterStart } from '../../sim/recording.ts';
import { activeFaultCommands } from '../../sim/active-faults.ts';
import { NEWEST_EDITION } from '../../tikv/editions.ts';
import {
  nodeRank,
  parseNodeId,
  isPdNode,
  storeNode,
  type Micros,
  type NodeId,
} from '../../tikv/ids.ts';
import { settingsProblem, type SettingChanges } from '../../tikv/config.ts';
import type { StoredCluster } from '../storage/cluster-list.ts';
import {
  startAtBeginning,
  finishStartup,
  type LiveCluster,
  type ClusterEnv,
} from './live-cluster.ts';
import { clusterNow, type ReloadState } from './restart-cluster.ts';
import { imagesOf, lostDisksOf, type DiskImages } from '../storage/lost-disks.ts';
import type { StoredSession } from '../storage/session-db.ts';
import { databasesUnder } from '../storage/stored-rows.ts';

/** Builds a stand-in for an unreadable recording, from the cluster's original configuration plus every node that has a disk. */
export async function withoutRecording(
  { entry }: StoredCluster,
  plan: ClusterStart,
): Promise<StoredSession> {
  const names = await databasesUnder(`loom/${entry.id}/${entry.generation}/`);
  const planned = nodesOfCluster(plan.cluster);
  const joined = names
    .map((name) => name.slice(name.lastIndexOf('/') + 1))
    .filter((node) => parseNodeId(node) !== null && !planned.includes(node));
  const isStore = (node: NodeId) => parseNodeId(node)?.kind === 'store';
  const clients = plan.cluster.clients + joined.filter((node) => !isStore(node)).length;
  const cluster = { ...withStores(plan.cluster, joined.filter(isStore)), clients };
  const recording = { format: RECORDING_FORMAT, ...plan, cluster } as const;
  return { head: { recording, build: '' }, commands: [], clock: { at: 0, after: null } };
}

/** Adds these stores to the cluster. Their labels are left empty, because PD already has them. */
function withStores(cluster: ClusterConfig, stores: readonly NodeId[]): ClusterConfig {
  if (stores.length === 0) return cluster;
  const joined = [...(cluster.joined ?? []), ...stores.map((node) => [node, []] as const)];
  return { ...cluster, joined: joined.toSorted(([a], [b]) => nodeRank(a) - nodeRank(b)) };
}

/**
 * Starts a new history from the disks' contents. Nodes without a disk are marked as destroyed, because an empty store
 * that rejoined under its old ids could vote twice.
 */
export async function startFromDisks(
  databases: StoredCluster,
  { stored, disks }: Omit<ReloadState, 'checkpoint'>,
  environment: ClusterEnv,
): Promise<LiveCluster> {
  const base = imagesOf(disks);
  const destroyed = disks.filter(({ state }) => state === 'destroyed').map(({ node }) => node);
  const known = disks.map(({ node }) => node);
  const unrecorded = storesOfPd(base).filter((node) => !known.includes(node));
  const now = clusterNow(stored);
  const cluster = {
    ...withStores(now, unrecorded),
    settings: validSettings(now.settings),
    begins: boundOfPd(base),
  };
  const { seed, cluster: first } = stored.head.recording;
  const faults = await activeFaultCommands({
    seed,
    cluster: { ...first, settings: validSettings(first.settings) },
    commands: stored.commands,
  });
  const plan = { edition: NEWEST_EDITION, seed, cluster, base };
  return finishStartup(startAtBeginning(databases, plan, environment), async ({ conductor }) => {
    for (const node of [...destroyed, ...lostDisksOf(disks), ...unrecorded])
      await conductor.give({ type: 'destroy', node });
    for (const fault of faults) await conductor.give(fault);
  });
}

/** Drops invalid settings, because another version of Loom may have accepted some that this one rejects. */
function validSettings(changes: SettingChanges): SettingChanges {
  // Settings that depend on each other, such as a Region's limits, may be valid only together.
  if (settingsProblem(changes) === null) return changes;
  let valid: SettingChanges = {};
  for (const [name, value] of Object.entries(changes)) {
    const candidate = { ...valid, [name]: value };
    if (settingsProblem(candidate) === null) valid = candidate;
  }
  return valid;
}

/** Collects the rows of all PD members, because any one member may lag. */
const rowsOfPd = (base: DiskImages): [string, Plain][] =>
  base
    .flatMap(([node, image]) => (isPdNode(node) ? (image.meta ?? []) : []))
    .map(([key, row]) => [String(key), row]);

/** Lists every store that PD has ever known, even those missing from the recording, so that their ids are not reused. */
const storesOfPd = (base: DiskImages): NodeId[] =>
  rowsOfPd(base).flatMap(([key]) => {
    const store = /^store\/(\d+)$/.exec(key)?.[1];
    return store === undefined ? [] : [storeNode(Number(store))];
  });

/**
 * Returns the upper bound on timestamps that PD saved, which is where virtual time resumes. Starting from 0 would stall
 * timestamps until the clock caught up, so dead clients' locks would not expire.
 */
function boundOfPd(base: DiskImages): Micros {
  const bounds = rowsOfPd(base).map(([key, row]) =>
    key === 'timestamp' && typeof row === 'number' ? row : 0,
  );
  return Math.max(0, ...bounds) * 1000;
}
