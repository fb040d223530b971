// Parts of the page that the first picture does not need. They are fetched when they are shown, or else as soon as the page
// has nothing better to do, so that a click later finds them there.

import { createElement, lazy, useState, type ComponentType, type ReactNode } from 'react';

const loads: (() => Promise<unknown>)[] = [];

let held: Promise<unknown> = Promise.resolve();

/** No part is fetched until then, so that the first screen has the network to itself. */
export function holdLaterParts(until: Promise<unknown>): void {
  held = until;
}

export const afterFirstScreen = <Module>(load: () => Promise<Module>): Promise<Module> =>
  held.then(load);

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
  let arrived: ComponentType | undefined;
  const fetchPart = fetchLater(async () => (arrived = (await load())[name] as ComponentType));
  const Lazy = lazy(async () => ({ default: await afterFirstScreen(fetchPart) }));
  return function Later(props: object): ReactNode {
    // `lazy` leaves a blank at first, even if its module is there. The choice is kept, because another type would lose its state.
    const [Part] = useState(() => arrived ?? Lazy);
    return createElement(Part, props);
  } as Module[Name];
}

export async function fetchTheRest(): Promise<void> {
  // One that fails is fetched again when it is shown, and says so there.
  for (const load of loads) await load().catch(() => undefined);
}
