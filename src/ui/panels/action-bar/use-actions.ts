// Actions for a bar or an open menu, which is drawn again only when they have changed.

import { useCallback, useRef, useSyncExternalStore } from 'react';
import { equalPlain } from '../../../base/plain.ts';
import type { Action } from '../../actions/table/action.ts';
import { watchActions } from '../../actions/table/table.ts';
import type { Cost } from '../../../projections/topics/status/cost-words.ts';
import { costOf } from '../../actions/tool-cost.ts';
import type { Aim } from '../../state/selection/aim-store.ts';
import { useLive, useModel, type Live } from '../../state/cluster/live.ts';

const dataOf = ({ run: _run, cost: _cost, ...data }: Action) => data;

export function useActions(list: (live: Live) => readonly Action[]): readonly Action[] {
  const live = useLive();
  const kept = useRef<{ actions: readonly Action[]; data: unknown; world: unknown } | null>(null);
  const subscribe = useCallback((changed: () => void) => watchActions(live, changed), [live]);
  return useSyncExternalStore(subscribe, () => {
    const actions = list(live);
    const data = actions.map(dataOf);
    // A cost reads the world that its action was made from, and the past has another one.
    const { world } = live.source;
    const last = kept.current;
    if (last !== null && last.world === world && equalPlain(last.data, data)) return last.actions;
    kept.current = { actions, data, world };
    return actions;
  });
}

/** What an action would cost now. It follows the cluster while the action is pointed at. */
export const useCost = (aim: Aim | null | undefined): Cost | null =>
  useModel(
    (world) => {
      const { cost, tool, thing } = aim ?? {};
      if (cost !== undefined) return cost();
      return tool && thing ? costOf(world, tool, thing) : null;
    },
    [aim],
  );
