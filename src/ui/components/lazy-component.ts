// Lazily loads the components that the first screen does not need. Each is loaded when it is first shown, usually from
// the offline copy. Running them all in advance would cost every visitor seconds of processor time.

import { createElement, lazy, useState, type ComponentType, type ReactNode } from 'react';
import {
  isStalled,
  NotLoaded,
  settledOrStalled,
  tryOnce,
} from '../../browser/protocol/downloads.ts';

const loadOf = new Map<unknown, () => Promise<unknown>>();

let gate: Promise<unknown> = Promise.resolve();
let isGateClosed = false;

/** Delays all lazy loading until `until` settles, so that the first screen has the network to itself. */
export function holdLazyParts(until: Promise<unknown>): void {
  isGateClosed = true;
  gate = until.finally(() => (isGateClosed = false));
}

/** Throws if lazy loading is blocked by a failed download, so that a visible component shows an error instead of a blank. */
async function failIfStalled(): Promise<void> {
  if (!isStalled()) await settledOrStalled(gate);
  if (isGateClosed) throw new NotLoaded();
}

export const afterFirstScreen = <Module>(load: () => Promise<Module>): Promise<Module> =>
  gate.then(() => tryOnce(load));

/** Callbacks that recreate the lazy components that failed to load, because React's `lazy` caches its error. */
const resets: (() => void)[] = [];

export function forgetFailedParts(): void {
  for (const reset of resets.splice(0)) reset();
}

const loadListeners = new Set<() => void>();

/** Calls `listener` whenever a component has loaded, until the returned function is called. */
export function onPartLoaded(listener: () => void): () => void {
  loadListeners.add(listener);
  return () => void loadListeners.delete(listener);
}

/** Lazily loads the component that a module exports as `name`. Render it inside a `Loading`. */
export function lazily<Name extends string, Module extends Record<Name, unknown>>(
  load: () => Promise<Module>,
  name: Name,
): Module[Name] {
  let loaded: ComponentType | undefined;
  const fetchPart = async (): Promise<ComponentType> => {
    loaded = (await load())[name] as ComponentType;
    for (const listener of loadListeners) listener();
    return loaded;
  };
  const newLazy = (): ComponentType =>
    lazy(async () => {
      try {
        await failIfStalled();
        return { default: await afterFirstScreen(fetchPart) };
      } catch (error) {
        resets.push(() => (Lazy = newLazy()));
        throw error;
      }
    });
  let Lazy = newLazy();
  function LazyPart(props: object): ReactNode {
    // Bypass `lazy` if the module is already loaded, to avoid a blank first render. Decide only once, because changing
    // the component type would reset its state.
    const [Part] = useState(() => loaded ?? Lazy);
    return createElement(Part, props);
  }
  loadOf.set(LazyPart, fetchPart);
  return LazyPart as Module[Name];
}

/** Loads these components in advance, so that they open without delay and miss no keystrokes. */
export function prefetch(...parts: readonly unknown[]): void {
  for (const [part, load] of loadOf)
    if (parts.includes(part)) afterFirstScreen(load).catch(() => undefined);
}
