// Parts of the page that the first picture does not need. They are fetched when they are shown, or else as soon as the page
// has nothing better to do, so that a click later finds them there.

import { lazy, type ComponentType } from 'react';

const loads: (() => Promise<unknown>)[] = [];

/** A module that is no component. The function is returned as it is. */
export function fetchLater<Module>(load: () => Promise<Module>): () => Promise<Module> {
  loads.push(load);
  return load;
}

/** The component that a module exports as `name`. Render it inside a `Suspense`. */
export function later<Name extends string, Module extends Record<Name, unknown>>(
  load: () => Promise<Module>,
  name: Name,
): Module[Name] {
  loads.push(load);
  return lazy(async () => ({ default: (await load())[name] as ComponentType })) as Module[Name];
}

export async function fetchTheRest(): Promise<void> {
  // One that fails is fetched again when it is shown, and says so there.
  for (const load of loads) await load().catch(() => undefined);
}
