// A detached picture draws the moment that it is given, such as one of another history. It neither shows nor changes what is
// selected in the live cluster.

import { createContext, useContext } from 'react';
import type { StoreApi, UseBoundStore } from 'zustand';
import type { World } from '../../../projections/state/world.ts';
import type { Micros, RegionId } from '../../../tikv/ids.ts';

export interface Detached {
  readonly world: World;
  readonly at: Micros;
  readonly openRow: (region: RegionId) => void;
}

export const DetachedContext = createContext<Detached | null>(null);

/** It is null wherever the live cluster is drawn. */
export const useDetached = (): Detached | null => useContext(DetachedContext);

type Selecting<State> = StoreApi<State> & (<T>(select: (state: State) => T) => T);

/** Inside a detached picture, the store's hook reads `blank` in place of those fields, so no part has to check. */
export function blankWhenDetached<State>(
  useStore: UseBoundStore<StoreApi<State>>,
  blank: Partial<NoInfer<State>>,
): Selecting<State> {
  function useSelected<T>(select: (state: State) => T): T {
    const isDetached = useDetached() !== null;
    return useStore(isDetached ? (state) => select({ ...state, ...blank }) : select);
  }
  return Object.assign(useSelected, useStore);
}
