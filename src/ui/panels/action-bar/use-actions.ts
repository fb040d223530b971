// Hooks that supply the actions for a bar or an open menu, and rerender it only when they change.

import { useCallback, useRef, useSyncExternalStore } from 'react';
import { equalPlain } from '../../../base/plain.ts';
import type { Action } from '../../actions/table/action.ts';
import { watchActions } from '../../actions/table/action-table.ts';
import type { LossCost } from '../../../projections/topics/status/cost-words.ts';
import { costOf } from '../../actions/tool-cost.ts';
import type { PreviewTarget } from '../../state/selection/preview-store.ts';
import { useLive, useModel, type Live } from '../../state/cluster/live.ts';

const dataOf = ({ run: _run, cost: _cost, ...data }: Action) => data;

export function useActions(list: (live: Live) => readonly Action[]): readonly Action[] {
  const live = useLive();
  const cached = useRef<{ actions: readonly Action[]; data: unknown; world: unknown } | null>(null);
  const subscribe = useCallback((changed: () => void) => watchActions(live, changed), [live]);
  return useSyncExternalStore(subscribe, () => {
    const actions = list(live);
    const data = actions.map(dataOf);
    // Compare the cluster state too, because `cost` closes over it and viewing the past swaps in a different one.
    const { world } = live.source;
    const last = cached.current;
    if (last !== null && last.world === world && equalPlain(last.data, data)) return last.actions;
    cached.current = { actions, data, world };
    return actions;
  });
}

/** An action's current cost, kept up to date while the action is hovered. */
export const useCost = (aim: PreviewTarget | null | undefined): LossCost | null =>
  useModel(
    (world) => {
      const { cost, tool, entity } = aim ?? {};
      if (cost !== undefined) return cost();
      return tool && entity ? costOf(world, tool, entity) : null;
    },
    [aim],
  );
