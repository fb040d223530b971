// Lets the page inspect a store's disk at any moment. The replays this needs start from the running cluster's savepoints,
// and yield to other calls.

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

export const inside = (live: Live, asked: ReplicaQuery, cut: Cut): Promise<ReplicaDisk> =>
  lookInside(withInspector(live), asked, cut);

/** Any console line may be an `inside` command, so the inspector is always set up. */
export const beginOn = (
  live: Live,
  line: unknown,
  allowance?: Allowance,
): ReturnType<typeof beginLine> => beginLine(withInspector(live), line, allowance);
