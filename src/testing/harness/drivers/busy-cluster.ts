// Sets up the Traffic view's cluster with a given number of stores and Regions, for capacity tests.

import { evenSplitKeys, PEOPLE } from '../../../base/people.ts';
import type { InMemory } from '../../../lab/in-memory/in-memory.ts';
import type { ClusterLab } from '../../../lab/lab.ts';
import {
  measureTraffic,
  type TrafficMeasure,
} from '../../../projections/topics/traffic/measure.ts';
import { TRAFFIC_CLUSTER } from '../../../projections/topics/traffic/traffic-cluster.ts';
import type { SettingChanges } from '../../../tikv/config.ts';
import { labOf, runAll } from './lab-of.ts';

export interface BusyShape {
  readonly stores?: number;
  readonly regions?: number;
  readonly settings?: SettingChanges;
  readonly onRecords?: InMemory['onRecords'];
}

/** Returns once every key is written, the Regions are equal in size, and PD has had time to spread them. */
export async function busyCluster(seed: number, shape: BusyShape = {}): Promise<ClusterLab> {
  const { stores = 3, regions = 1, onRecords } = shape;
  const settings = { ...TRAFFIC_CLUSTER.settings, ...shape.settings };
  const lab = await labOf(seed, { ...TRAFFIC_CLUSTER, stores, settings }, onRecords);
  const halves = [PEOPLE.slice(0, 50), PEOPLE.slice(50)];
  await runAll(lab, [
    'wait 4s',
    ...halves.map((names) => `batch-put ${names.join(' 1 ')} 1`),
    'wait 1s',
  ]);
  const borders = evenSplitKeys(regions);
  if (regions > 1) await runAll(lab, [`split-at-leader r1 ${borders.join(' ')}`, 'wait 25s']);
  return lab;
}

/** Starts traffic with these options, lets the queues fill, and then measures for 15 seconds. */
export async function underTraffic(lab: ClusterLab, options: string): Promise<TrafficMeasure> {
  await runAll(lab, [`load traffic ${options}`, 'wait 20s']);
  return measureTraffic(lab.world, 15);
}
