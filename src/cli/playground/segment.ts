// Starts a playground's segments (consecutive recordings). Each new one begins from the previous one's disks, with the
// same faults and the same leaders.

import { ClusterLab } from '../../lab/lab.ts';
import { pdLeader } from '../../projections/topics/cluster/pd-group.ts';
import { leaderOf, replicasOf } from '../../projections/topics/cluster/selectors.ts';
import type { World } from '../../projections/state/world.ts';
import { clusterAfter } from '../../sim/cluster-after.ts';
import type { Command } from '../../sim/command.ts';
import { Conductor } from '../../sim/conductor.ts';
import type { Hosts } from '../../sim/host.ts';
import { memoryHosts, type MemoryHosts } from '../../sim/memory-hosts.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { planOf, type ClusterStart } from '../../sim/recording.ts';
import { activeFaultCommands } from '../../sim/active-faults.ts';
import { microsOf } from '../../tikv/config.ts';
import type { DiskImage } from '../../tikv/disk.ts';
import type { Micros, NodeId, RegionId } from '../../tikv/ids.ts';
import { advanceOneTurn, Breaks, nextTurn } from './turns.ts';

export interface PlaygroundSegment {
  readonly lab: ClusterLab;
  readonly hosts: MemoryHosts;
}

export type OnRecords = (records: readonly JournalRecord[]) => void;

/** The time limits for electing leaders in a new cluster, and for re-electing them after a restart. */
const FIRST_ELECTIONS: Micros = 600_000_000;
const REELECTIONS: Micros = 5_000_000;
/** How long to wait for every store to report a resolved timestamp, assuming the default intervals. */
const FIRST_ROUNDS: Micros = 5_000_000;
/** How long the stores take to register with a single PD when there are no faults. */
const STORE_START: Micros = 10_000;

/** Starts the cluster for one recording segment. `hosts` must already hold the plan's disks. */
export async function startSegment(
  plan: ClusterStart,
  onRecords: OnRecords,
  hosts = memoryHosts({ images: plan.base ?? [] }),
): Promise<PlaygroundSegment> {
  const breaks = new Breaks();
  const lab = new ClusterLab({ loom: 'playground', build: __BUILD_ID__, edition: plan.edition });
  if (plan.base !== undefined) lab.begin(plan.base);
  const take: OnRecords = (records) => {
    lab.take(records);
    onRecords(records);
  };
  // Yield before each node boots, because booting reads the node's whole disk.
  let beforeBoot = (): Promise<void> => breaks.take();
  const yieldingHosts: Hosts = {
    ...hosts,
    start: (...args) => beforeBoot().then(() => hosts.start(...args)),
  };
  lab.attach(await Conductor.start({ ...plan, hosts: yieldingHosts, onRecords: take }));
  await breaks.take();
  // A node that restarts later is not preceded by heavy work, so a short yield is enough.
  beforeBoot = nextTurn;
  return { lab, hosts };
}

function pdKnowsLeader(world: World, region: RegionId): boolean {
  const pdRegion = world.pd.regions[region];
  const term = leaderOf(world, region)?.term;
  return pdLeader(world) !== null && pdRegion !== undefined && pdRegion.term === term;
}

/** Runs a new cluster at full speed until PD knows every store and every leader. False if that never happens. */
export async function getReady({ lab: { conductor, world } }: PlaygroundSegment): Promise<boolean> {
  const isReady = (): boolean =>
    Object.keys(world.pd.stores).length >= world.cluster.stores &&
    Object.keys(world.regions).length > 0 &&
    Object.keys(world.regions).every((region) => pdKnowsLeader(world, Number(region)));
  // Also wait for resolved-ts, so that a client's first stale read finds a safe-ts on any replica.
  const isResolved = (): boolean =>
    !world.settings['resolved-ts.enable'] ||
    (world.pd.minResolvedTs > 0 && replicasOf(world, 1).every(({ safeTs }) => safeTs > 0));
  if (!(await conductor.advance(conductor.now + FIRST_ELECTIONS, isReady, 'window'))) return false;
  await conductor.advance(conductor.now + FIRST_ROUNDS, isResolved, 'window');
  return true;
}

export interface SegmentHandover {
  /** The virtual time at which the next recording segment begins. Defaults to the end of the current one. */
  readonly begins?: Micros;
  readonly firstReserved?: number | undefined;
}

async function nextPlan(
  { lab, hosts }: PlaygroundSegment,
  { begins = lab.conductor.now, firstReserved }: SegmentHandover,
): Promise<ClusterStart> {
  const recording = lab.conductor.recording();
  const base: [NodeId, DiskImage][] = [];
  const breaks = new Breaks();
  for (const image of hosts.eachImage()) {
    base.push(image);
    await breaks.take();
  }
  const cluster = { ...clusterAfter(recording.cluster, recording.commands), begins };
  if (cluster.program !== undefined) {
    const { client, origin } = cluster.program;
    cluster.program = { client, origin, ...(firstReserved !== undefined && { firstReserved }) };
  }
  return { ...planOf(recording), cluster, base };
}

/** Starts the stores, yielding after each one, because a store counts all its data at startup, which is slow. */
async function startStores({ conductor, journal }: ClusterLab): Promise<void> {
  const end = conductor.now + STORE_START;
  const started = (): number => journal.ofType('raftstore/store-started').length;
  const breaks = new Breaks();
  for (let isMore = true; isMore;) {
    const before = started();
    isMore = await conductor.advance(end, () => started() > before);
    await breaks.take();
  }
}

/**
 * Starts the next recording segment. Every node restarts from its disk, and the old leaders campaign first. This is
 * fast-forwarded while requests wait, so clients see no election. The old segment loses its disks and must not run again.
 * A PD group elects its leader again. The followers lose their safe-ts, so stale reads fall back to the leader for
 * about two rounds of resolved-ts.
 */
export async function nextSegment(
  segment: PlaygroundSegment,
  onRecords: OnRecords,
  handover: SegmentHandover = {},
): Promise<PlaygroundSegment> {
  const { lab, hosts } = segment;
  const recording = lab.conductor.recording();
  const leaders = Object.keys(lab.world.regions).flatMap((id): [RegionId, NodeId][] => {
    const leader = leaderOf(lab.world, Number(id));
    if (leader === null || !pdKnowsLeader(lab.world, leader.region)) return [];
    return [[leader.region, leader.store]];
  });
  const next = await startSegment(await nextPlan(segment, handover), onRecords, hosts);
  next.lab.dialect = segment.lab.dialect;
  const { conductor } = next.lab;
  const commandsFor = (status: string, type: 'destroy' | 'pause'): Command[] =>
    [...lab.conductor.nodes].flatMap(([node, each]) => (each === status ? [{ type, node }] : []));
  const faults = [
    ...commandsFor('destroyed', 'destroy'),
    ...(await activeFaultCommands(recording)),
    ...commandsFor('paused', 'pause'),
  ];
  for (const fault of faults) await conductor.give(fault);

  await startStores(next.lab);
  await restoreLeaders(next.lab, leaders);
  return next;
}

async function restoreLeaders(
  { conductor, world }: ClusterLab,
  leaders: readonly [RegionId, NodeId][],
): Promise<void> {
  const { settings } = world;
  const tick = microsOf(settings['raftstore.raft-base-tick-interval']);
  // A store that has just started ignores vote requests for one election timeout, so campaigning earlier would be wasted.
  const votesFrom =
    (world.cluster.begins ?? 0) + settings['raftstore.raft-election-timeout-ticks'] * tick;
  const end = conductor.now + REELECTIONS;
  let unrestored = leaders.filter(([, node]) => conductor.nodes.get(node) === 'up');
  const hasLeader = ([region]: [RegionId, NodeId]): boolean => pdKnowsLeader(world, region);
  // Retry with backoff, because a store cannot take part in an election until it has registered with PD.
  for (let backoff = 5000; unrestored.length > 0 && conductor.now < end; backoff *= 2) {
    const until = Math.min(end, Math.max(votesFrom, conductor.now + backoff));
    const allHaveLeaders = (): boolean => unrestored.every(hasLeader);
    do await nextTurn();
    while (!(await advanceOneTurn(conductor, until, allHaveLeaders)));
    unrestored = unrestored.filter((each) => !hasLeader(each));
    for (const [region, node] of unrestored)
      if (leaderOf(world, region) === null)
        await conductor.give({ type: 'campaign', node, region });
  }
}
