// Lets a link carry what the user chose inside a view, such as the key of a Seek. The choice stays in the view, which
// gives it a short name. These names are in people's links, so none may change.

import { useEffect, useEffectEvent } from 'react';
import { create } from 'zustand';

let shown: string | undefined;

/** The name of the open view's choice, if the user has made one. */
export const focusNow = (): string | undefined => shown;

/** A link's choice waits here until its view has loaded. */
const useRequestedFocus = create<string | undefined>()(() => undefined);

export const requestFocus = (name: string | undefined): void =>
  useRequestedFocus.setState(name, true);

/**
 * Announces the view's choice. If a link brings a matching name, calls `restore` with the groups of `pattern`, as soon as
 * the view `isReady`.
 */
export function useViewFocus(
  name: string | undefined,
  pattern: RegExp,
  restore: (...fields: string[]) => void,
  isReady = true,
): void {
  useEffect(() => {
    shown = name;
    return () => void (shown = undefined);
  }, [name]);
  const requested = useRequestedFocus();
  const take = useEffectEvent((wanted: string): void => {
    const match = pattern.exec(wanted);
    if (match === null) return;
    requestFocus(undefined);
    restore(...match.slice(1).map((field: string | undefined) => field ?? ''));
  });
  useEffect(() => {
    if (requested !== undefined && isReady) take(requested);
  }, [requested, isReady]);
}
