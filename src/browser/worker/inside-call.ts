// Lets the page inspect a store's disk at any point in time. Past states are rebuilt by replaying from the running
// cluster's savepoints (in-memory snapshots). The replay yields to other calls.

import { inspectorOf, lookInside } from '../../lab/explain/look-inside.ts';
import { beginLine } from '../../lab/run-line.ts';
import type { ReplicaQuery, ReplicaDisk } from '../../projections/pictures/inside/replica-disk.ts';
import type { Cut } from '../../sim/replay.ts';
import { throttledYield } from '../protocol/replay-calls.ts';
import type { Readers } from './readers.ts';
import type { Allowance } from '../../lab/commands/allowance.ts';

type Live = Pick<Readers, 'lab' | 'savepoints'>;

function withInspector({ lab, savepoints }: Live): Live['lab'] {
  inspectorOf(lab, {
    pointBefore: (at) => savepoints.before(at).newest,
    onProgress: throttledYield(),
  });
  return lab;
}

export const inside = (live: Live, query: ReplicaQuery, cut: Cut): Promise<ReplicaDisk> =>
  lookInside(withInspector(live), query, cut);

/** Starts running a console line. It sets up the disk inspector first, in case the line is the `inside` console command. */
export const beginOn = (
  live: Live,
  line: unknown,
  allowance?: Allowance,
): ReturnType<typeof beginLine> => beginLine(withInspector(live), line, allowance);
