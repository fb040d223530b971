// Gives the Requests control its state, and turns each change into one action.

import { useState } from 'react';
import { equalPlain } from '../../../../base/plain.ts';
import type { Session } from '../../../../browser/protocol/session-types.ts';
import { printTry } from '../../../../lab/commands/print-try-request.ts';
import { demandOf, type Demand } from '../../../../projections/pictures/cluster/demand.ts';
import { act, runLine } from '../../../actions/tools.ts';
import { postpone } from '../../../clock/timers.ts';
import { useLive, useModel } from '../../../state/cluster/live.ts';

/** How long to wait for a change to show in the cluster. A refused one never does. */
const PENDING_MS = 1000;

export interface Steering {
  readonly demand: Demand;
  /** Whether `demand` is a change that the cluster has yet to show. */
  readonly isPending: boolean;
  readonly change: (next: Demand) => void;
}

function issue(session: Session, demand: Demand): Promise<unknown> {
  if (demand.type === 'requests') return runLine(session, printTry(demand));
  const { client, load, rate } = demand;
  return act(session, rate === 0 ? { type: 'load-stop', client } : { type: 'load', client, load });
}

/** Shows a change at once, so that the next one builds on it even if the cluster has not responded yet. */
export function useDemand(steers: Demand['type']): Steering {
  const { session } = useLive();
  const actual = useModel((world) => demandOf(world, steers), [steers]);
  const [pending, setPending] = useState<Demand | null>(null);
  if (pending !== null && (pending.type !== actual.type || equalPlain(pending, actual)))
    setPending(null);
  const change = async (next: Demand): Promise<void> => {
    setPending(next);
    await issue(session, next);
    postpone(PENDING_MS, () => setPending((newest) => (newest === next ? null : newest)));
  };
  return {
    demand: pending ?? actual,
    isPending: pending !== null,
    change: (next) => void change(next),
  };
}
