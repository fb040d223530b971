// One segment of a playground, and how the next one begins from its disks with the same faults and the same leaders.

import { Lab } from '../../lab/lab.ts';
import { pdLeader } from '../../projections/cluster/pd-group.ts';
import { leaderOf } from '../../projections/cluster/questions.ts';
import type { World } from '../../projections/state/world.ts';
import { clusterAfter } from '../../sim/cluster-after.ts';
import type { Command } from '../../sim/command.ts';
import { Conductor } from '../../sim/conductor.ts';
import { memoryHosts, type MemoryHosts } from '../../sim/memory-hosts.ts';
import type { JournalRecord } from '../../sim/record.ts';
import { planOf, type Plan } from '../../sim/recording.ts';
import { standingFaults } from '../../sim/standing-faults.ts';
import type { Micros, NodeId, RegionId } from '../../tikv/ids.ts';

export interface Segment {
  readonly lab: Lab;
  readonly hosts: MemoryHosts;
}

export type OnRecords = (records: readonly JournalRecord[]) => void;

/** The time that a new cluster gets to elect its leaders, and that a restarted one gets to bring them back. */
const FIRST_ELECTIONS: Micros = 600_000_000;
const REELECTIONS: Micros = 5_000_000;

export async function startSegment(plan: Plan, onRecords: OnRecords): Promise<Segment> {
  const lab = new Lab({ loom: 'playground', build: __BUILD_ID__, edition: plan.edition });
  const hosts = memoryHosts({ images: plan.base ?? [] });
  if (plan.base !== undefined) lab.begin(plan.base);
  const take: OnRecords = (records) => {
    lab.take(records);
    onRecords(records);
  };
  lab.attach(await Conductor.start({ ...plan, hosts, onRecords: take }));
  return { lab, hosts };
}

function pdKnowsLeader(world: World, region: RegionId): boolean {
  const known = world.pd.regions[region];
  const term = leaderOf(world, region)?.term;
  return pdLeader(world) !== null && known !== undefined && known.term === term;
}

/** Runs a new cluster, as fast as it goes, until PD knows every store and every leader. False if that never happens. */
export function getReady({ lab: { conductor, world } }: Segment): Promise<boolean> {
  const isReady = (): boolean =>
    Object.keys(world.pd.stores).length >= world.cluster.stores &&
    Object.keys(world.regions).length > 0 &&
    Object.keys(world.regions).every((region) => pdKnowsLeader(world, Number(region)));
  return conductor.advance(conductor.now + FIRST_ELECTIONS, isReady, 'window');
}

/**
 * Every node restarts from its disk, and the old leaders campaign at once. This runs faster than the wall clock while
 * the programs' requests wait, so they meet no election.
 */
export async function nextSegment({ lab, hosts }: Segment, onRecords: OnRecords): Promise<Segment> {
  const recording = lab.conductor.recording();
  const leaders = Object.keys(lab.world.regions).flatMap((id): [RegionId, NodeId][] => {
    const leader = leaderOf(lab.world, Number(id));
    return leader === null || !pdKnowsLeader(lab.world, leader.region)
      ? []
      : [[leader.region, leader.store]];
  });
  const cluster = {
    ...clusterAfter(recording.cluster, recording.commands),
    begins: lab.conductor.now,
  };
  const next = await startSegment(
    { ...planOf(recording), cluster, base: hosts.images() },
    onRecords,
  );
  const { conductor, world } = next.lab;
  const having = (status: string, type: 'destroy' | 'pause'): Command[] =>
    [...lab.conductor.nodes].flatMap(([node, each]) => (each === status ? [{ type, node }] : []));
  const faults = [
    ...having('destroyed', 'destroy'),
    ...(await standingFaults(recording)),
    ...having('paused', 'pause'),
  ];
  for (const fault of faults) await conductor.give(fault);

  const end = conductor.now + REELECTIONS;
  let waiting = leaders.filter(([, node]) => conductor.nodes.get(node) === 'up');
  const isBack = ([region]: [RegionId, NodeId]): boolean => pdKnowsLeader(world, region);
  // A store takes part only once it has registered with PD, so the first campaign may come too early.
  for (let pause = 5000; waiting.length > 0 && conductor.now < end; pause *= 2) {
    const until = Math.min(end, conductor.now + pause);
    await conductor.advance(until, () => waiting.every(isBack), 'window');
    waiting = waiting.filter((each) => !isBack(each));
    for (const [region, node] of waiting)
      if (leaderOf(world, region) === null)
        await conductor.give({ type: 'campaign', node, region });
  }
  return next;
}
