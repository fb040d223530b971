// Replaces zustand in Node tests (vite.config.ts), so that all of the page's stores can be reset without listing them.

import { create as createHook } from 'zustand/react';
import type { StateCreator } from 'zustand/vanilla';

export * from 'zustand/react';
export * from 'zustand/vanilla';

const resets: (() => void)[] = [];

/** As in zustand, a call without an argument returns the function again. @public */
export function create<State>(first?: StateCreator<State>): unknown {
  if (first === undefined) return create;
  const store = createHook(first);
  resets.push(() => store.setState(store.getInitialState(), true));
  return store;
}

export function resetStores(): void {
  for (const reset of resets) reset();
}
