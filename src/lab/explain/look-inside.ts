// Reads a replica's disk contents, now or at a past moment, for the `inside` command. It changes nothing and is not
// recorded.

import {
  replicaDisk,
  type ReplicaQuery,
  type ReplicaDisk,
} from '../../projections/pictures/inside/replica-disk.ts';
import type { Conductor } from '../../sim/conductor.ts';
import { DiskInspector, type InspectorOptions } from '../../sim/disk-inspector.ts';
import type { Cut } from '../../sim/replay.ts';
import type { LabCore } from '../core/lab-core.ts';

/** One disk inspector per conductor (simulation driver), and therefore one per history. */
const inspectors = new WeakMap<Conductor, DiskInspector>();

/** Returns the cached disk inspector. `options`, such as savepoints, take effect only on the first call. */
export function inspectorOf({ conductor }: LabCore, options?: InspectorOptions): DiskInspector {
  const inspector = inspectors.get(conductor) ?? new DiskInspector(options);
  inspectors.set(conductor, inspector);
  return inspector;
}

export async function lookInside(
  lab: LabCore,
  query: ReplicaQuery,
  cut: Cut | null = null,
): Promise<ReplicaDisk> {
  const inspector = inspectorOf(lab);
  // Read the recording between lab calls, because in mid-call it may contain a command that has not run yet.
  const { recording, isPast } = await lab.serve(() => {
    const { conductor } = lab;
    const { at = Infinity, records = null } = cut ?? {};
    const isEarlier =
      at === conductor.now ? (records ?? Infinity) < conductor.records : at < conductor.now;
    return { recording: conductor.recording(), isPast: isEarlier };
  });
  return replicaDisk(await inspector.inspect(recording, isPast ? cut : null, query.store), query);
}
