// Parts of the page that the first picture does not need. They are fetched when they are shown, or else as soon as the page
// has nothing better to do, so that a click later finds them there.

import { lazy, type ComponentType, type LazyExoticComponent } from 'react';

const loads: (() => Promise<unknown>)[] = [];

/** A component of a module. Whoever shows it has a `Suspense` around it. */
export function later<Module, Props>(
  load: () => Promise<Module>,
  pick: (module: Module) => ComponentType<Props>,
): LazyExoticComponent<ComponentType<Props>> {
  loads.push(load);
  return lazy(async () => ({ default: pick(await load()) }));
}

export async function fetchTheRest(): Promise<void> {
  // One that fails is fetched again when it is shown, and says so there.
  for (const load of loads) await load().catch(() => undefined);
}
