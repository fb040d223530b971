// The page's way to look inside a store. Its replays start from the running cluster's savepoints, and let other calls in.

import { inspectorOf, lookInside } from '../../lab/look-inside.ts';
import { beginLine } from '../../lab/run-line.ts';
import type { ReplicaAsked, ReplicaDisk } from '../../projections/pictures/inside/replica-disk.ts';
import type { Cut } from '../../sim/replay.ts';
import { rareBreaths } from '../protocol/replay-calls.ts';
import type { Readers } from './readers.ts';
import type { Allowance } from '../../lab/commands/allowance.ts';

type Live = Pick<Readers, 'lab' | 'savepoints'>;

function withInspector({ lab, savepoints }: Live): Live['lab'] {
  inspectorOf(lab, {
    pointBefore: (at) => savepoints.before(at).newest,
    onProgress: rareBreaths(),
  });
  return lab;
}

export const inside = (live: Live, asked: ReplicaAsked, cut: Cut): Promise<ReplicaDisk> =>
  lookInside(withInspector(live), asked, cut);

/** Any line may be `inside`. */
export const beginOn = (
  live: Live,
  line: unknown,
  allowance?: Allowance,
): ReturnType<typeof beginLine> => beginLine(withInspector(live), line, allowance);
