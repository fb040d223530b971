// Parts of the page that the first picture does not need. They are fetched when they are shown, or else as soon as the page
// has nothing better to do, so that a click later finds them there.

import { createElement, lazy, useState, type ComponentType, type ReactNode } from 'react';
import {
  isStalled,
  NotLoaded,
  inBackground,
  settledOrStalled,
  tryOnce,
} from '../../browser/protocol/downloads.ts';

const loads: (() => Promise<unknown>)[] = [];
const loadOf = new Map<unknown, () => Promise<unknown>>();

let held: Promise<unknown> = Promise.resolve();
let isHeld = false;

/** No part is fetched until then, so that the first screen has the network to itself. */
export function holdLaterParts(until: Promise<unknown>): void {
  isHeld = true;
  held = until.finally(() => (isHeld = false));
}

/** A part that is shown must not leave its place blank while the styles wait for Try again. */
async function failIfHeldUp(): Promise<void> {
  if (!isStalled()) await settledOrStalled(held);
  if (isHeld) throw new NotLoaded();
}

export const afterFirstScreen = <Module>(load: () => Promise<Module>): Promise<Module> =>
  held.then(() => tryOnce(load));

/** `lazy` keeps its error, so each part that has failed leaves a function here that replaces it. */
const renewals: (() => void)[] = [];

export function forgetFailedParts(): void {
  for (const renew of renewals.splice(0)) renew();
}

/** A module that is no component. The function is returned as it is. */
export function fetchLater<Module>(load: () => Promise<Module>): () => Promise<Module> {
  loads.push(load);
  return load;
}

/** The component that a module exports as `name`. Render it inside a `Loading`. */
export function later<Name extends string, Module extends Record<Name, unknown>>(
  load: () => Promise<Module>,
  name: Name,
  { prefetch = true } = {},
): Module[Name] {
  let arrived: ComponentType | undefined;
  const fetchPart = async () => (arrived = (await load())[name] as ComponentType);
  if (prefetch) fetchLater(fetchPart);
  const newLazy = (): ComponentType =>
    lazy(async () => {
      try {
        await failIfHeldUp();
        return { default: await afterFirstScreen(fetchPart) };
      } catch (error) {
        renewals.push(() => (Lazy = newLazy()));
        throw error;
      }
    });
  let Lazy = newLazy();
  function Later(props: object): ReactNode {
    // `lazy` leaves a blank at first, even if its module is there. The choice is kept, because another type would lose its state.
    const [Part] = useState(() => arrived ?? Lazy);
    return createElement(Part, props);
  }
  loadOf.set(Later, fetchPart);
  return Later as Module[Name];
}

/** Fetches these components ahead of the rest, so that they open without delay and miss no key. */
export function fetchSoon(...parts: readonly unknown[]): void {
  for (const [part, load] of loadOf)
    if (parts.includes(part)) afterFirstScreen(load).catch(() => undefined);
}

export async function fetchTheRest(): Promise<void> {
  // One that fails is fetched again when it is shown, and says so there.
  for (const load of loads) await inBackground(load).catch(() => undefined);
}
