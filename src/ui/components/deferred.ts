// Defers components that every screen uses but the start screen can briefly do without. One is the event list, which
// catches up on missed records later. They load with the full style sheet, right after the start screen and before any
// other screen renders. `extras.ts`, `picture-tools.ts` and `tour-parts.tsx` list them.

import { createElement, type ComponentType, type PropsWithChildren, type ReactNode } from 'react';
import { create } from 'zustand';

const loads: (() => Promise<void>)[] = [];

/** A store that holds the module once it has loaded. Call this at the top level of a file that the first screen imports. */
export function deferredModule<Module>(load: () => Promise<Module>) {
  const useModule = create<{ readonly code: Module | null }>(() => ({ code: null }));
  loads.push(async () => useModule.setState({ code: await load() }));
  return useModule;
}

/** Defers the component that a module exports as `name`. Until it has loaded, only its children are rendered. */
export function deferred<Name extends string, Module extends Record<Name, unknown>>(
  load: () => Promise<Module>,
  name: Name,
): Module[Name] {
  const useModule = deferredModule(load);
  return function Deferred(props: PropsWithChildren): ReactNode {
    const { code } = useModule();
    return code === null
      ? props.children
      : createElement(code[name] as ComponentType<PropsWithChildren>, props);
  } as Module[Name];
}

export const loadDeferredParts = (): Promise<unknown> => Promise.all(loads.map((load) => load()));
