// Runs a short script on a test cluster, for tests that compare runs with a safety rule on and off.

import type { ClusterLab } from '../../../lab/lab.ts';
import { InvariantMonitor } from '../../../sim/judges/invariant-monitor.ts';
import { labOf, runAll } from './lab-of.ts';
import type { SettingChanges } from '../../../tikv/config.ts';

export type { ClusterLab };

/** A console line, or a wait in seconds. */
export type ScriptStep = string | number;

/** Runs the steps in a cluster where S1 is the leader and PD's balancing is off. */
export async function labAfter(
  steps: readonly ScriptStep[],
  broken: readonly string[],
  { stores = 3, ...more }: SettingChanges & { readonly stores?: number } = {},
): Promise<ClusterLab> {
  const settings = {
    'schedule.leader-schedule-limit': 0,
    'schedule.region-schedule-limit': 0,
    'raftstore.raft-heartbeat-ticks': 4,
    'client.max-backoff': 3000,
    ...more,
  };
  const lab = await labOf(1, { stores, settings, broken });
  // A multi-member PD has to elect a leader before the first Region can exist.
  const startup =
    (more['pd.members'] ?? 1) > 1 ? "wait until {count('raftstore/peer-started') >= 3}" : 0.2;
  for (const step of [startup, 'set-timer r1 s1 1100ms s2 1900ms s3 1900ms', 2.5, ...steps])
    if (typeof step === 'string') await runAll(lab, [step]);
    else await lab.pass(step * 1_000_000);
  return lab;
}

/** The Region's members, sorted by store, such as `1V 2V 4L`. */
export const membersOf = ({ world }: ClusterLab, region = 1): string =>
  (world.regions[region]?.region.peers ?? [])
    .map(({ storeId, role }) => `${storeId}${role[0]}`)
    .toSorted()
    .join(' ');

/** The names of the invariants that the run has broken. */
export const problemsOf = (lab: ClusterLab): string[] =>
  new InvariantMonitor().observe(lab.journal.since(0)).map(({ name }) => name);
