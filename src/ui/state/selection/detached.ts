// The React context for a detached picture, which draws a fixed cluster state (from another run, for example) and ignores
// the live cluster's selection.

import { createContext, useContext } from 'react';
import type { StoreApi, UseBoundStore } from 'zustand';
import type { World } from '../../../projections/state/world.ts';
import type { Micros } from '../../../tikv/ids.ts';

export interface Detached {
  readonly world: World;
  readonly at: Micros;
}

export const DetachedContext = createContext<Detached | null>(null);

/** Returns null wherever the live cluster is drawn. */
export const useDetached = (): Detached | null => useContext(DetachedContext);

type Selecting<State> = StoreApi<State> & (<T>(select: (state: State) => T) => T);

/** Wraps a store so that its hook reads the `blank` fields inside a detached picture, and no component has to check. */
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
