// A hook for a run in which the user chooses which transaction goes next. A worker replays all turns after each choice,
// so Undo needs no extra state.

import { useMemo, useState } from 'react';
import { experimentThreads } from '../../../browser/page/experiment-threads.ts';
import type { TurnRequest, TurnPicture } from '../../../schedules/pictures/turn-picture.ts';
import type { RunPlan } from '../../../schedules/runs/prepared-cluster.ts';
import type { TurnChoice } from './turn-buttons.tsx';
import { useNewest, type NewestResult } from './use-newest.ts';

export interface Turns {
  /** The choices so far, with one digit per turn for the index of the transaction that ran. */
  readonly given: string;
  /** The latest computed picture. Just after a choice, it still shows the previous state. */
  readonly shown: NewestResult<TurnRequest, TurnPicture> | null;
  /** Whether `shown` has turns that were taken back, so that its words and its verdict no longer hold. */
  readonly isOutdated: boolean;
  /** The `turns` prop for a `ScheduleTableView`, or undefined until there is a picture. */
  readonly choice: TurnChoice | undefined;
  readonly undo: () => void;
  readonly restart: () => void;
}

const draw = (args: TurnRequest): Promise<TurnPicture> =>
  experimentThreads().work('scheduleTurns', args);

/** `plan` must have a stable identity, because a new plan restarts the run. The turns in `first` are played at the start. */
export function useTurns(plan: RunPlan, first = ''): Turns {
  const [chosen, choose] = useState<TurnRequest>({ plan, given: first });
  const args = useMemo(() => (chosen.plan === plan ? chosen : { plan, given: '' }), [chosen, plan]);
  const { given } = args;
  const result = useNewest(args, draw);
  const shown = result?.request.plan === plan ? result : null;
  const programs = shown?.answer?.programs;
  const takeTurn = (who: number): void => {
    // Count the clicks that the picture does not show yet, so that fast clicking cannot run past the end of a program.
    const pendingTurns = given.slice(shown?.request.given.length).split(`${who}`).length - 1;
    if (pendingTurns < (programs?.[who]?.steps.length ?? 0))
      choose({ plan, given: `${given}${who}` });
  };
  return {
    given,
    shown,
    isOutdated: shown !== null && !given.startsWith(shown.request.given),
    choice: programs && { programs, takeTurn },
    undo: () => choose({ plan, given: given.slice(0, -1) }),
    restart: () => choose({ plan, given: '' }),
  };
}
