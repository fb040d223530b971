// Hooks that supply the actions for a bar or an open menu, and rerender it only when they change.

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
    // A cost function reads the world that its action was built from, and viewing the past uses a different one.
    const { world } = live.source;
    const last = kept.current;
    if (last !== null && last.world === world && equalPlain(last.data, data)) return last.actions;
    kept.current = { actions, data, world };
    return actions;
  });
}

/** An action's current cost, kept up to date while the action is hovered. */
export const useCost = (aim: Aim | null | undefined): Cost | null =>
  useModel(
    (world) => {
      const { cost, tool, thing } = aim ?? {};
      if (cost !== undefined) return cost();
      return tool && thing ? costOf(world, tool, thing) : null;
    },
    [aim],
  );
