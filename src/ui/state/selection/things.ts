// Helpers for the entities that have actions (nodes, links, keys and so on): maps a selection to its entity, and tracks
// whose toolbar is on screen.

import { create } from 'zustand';
import type { Bytes } from '../../../base/bytes.ts';
import type { KeyThing, Selection, Target } from './viewer-store.ts';

export const keyThing = (key: Bytes, space?: string): KeyThing =>
  space === 'raw' ? { type: 'key', key, space } : { type: 'key', key };

/** Null for a selection that has no actions, such as an event or a log entry. */
export function thingOf(selection: Selection | null): Target | null {
  switch (selection?.type) {
    case 'node':
      return { type: 'node', node: selection.node };
    case 'link':
      return {
        type: 'link',
        from: selection.from,
        to: selection.to,
        both: selection.both === true,
      };
    case 'message':
      return { type: 'message', id: selection.id };
    case 'key':
      return keyThing(selection.key, selection.space);
    case 'transaction':
      return { type: 'transaction', startTs: selection.startTs };
    case 'region':
      return { type: 'region', region: selection.region };
    default:
      return null;
  }
}

/** An entity has the same id in every view. */
export function thingId(thing: Target): string {
  switch (thing.type) {
    case 'node':
      return thing.node;
    case 'link':
      return thing.both ? [thing.from, thing.to].toSorted().join('-') : `${thing.from}>${thing.to}`;
    case 'message':
      return thing.id;
    case 'key':
      return `${thing.space ?? 'key'}/${thing.key}`;
    case 'transaction':
      return `txn/${thing.startTs}`;
    case 'region':
      return `r${thing.region}`;
  }
}

export const isSameThing = (a: Target | null | undefined, b: Target | null | undefined): boolean =>
  a !== null && a !== undefined && b !== null && b !== undefined && thingId(a) === thingId(b);

/** One entry per toolbar: the selection's, and that of a message in a list below it. */
const bars = new Set<{ readonly thing: Target }>();

/** Records that an entity's toolbar is on screen, until the returned function is called. */
export function noteBar(thing: Target): () => void {
  const bar = { thing };
  bars.add(bar);
  return () => void bars.delete(bar);
}

/** Shortcuts act only on this entity, so that they never affect a selection that the user has forgotten about. */
export const thingWithBar = (): Target | null => [...bars].at(-1)?.thing ?? null;

export interface FormWanted {
  /** Whether the client's form should take the focus as soon as it appears. */
  readonly isWanted: boolean;
  /** The operation that the form should show. */
  readonly verb?: 'put' | 'read --stale' | undefined;
  /** The key that the form should write or read, with its current value. */
  readonly pair?:
    | { readonly key: Bytes; readonly value: Bytes; readonly isRaw: boolean }
    | undefined;
}

export const useFormWanted = create<FormWanted>()(() => ({ isWanted: false }));
