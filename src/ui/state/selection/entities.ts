// Helpers for entities that have actions (nodes, links, keys and so on). They map a selection to its entity, and track
// which entities' toolbars are on screen.

import { create } from 'zustand';
import type { Bytes } from '../../../base/bytes.ts';
import type { KeyEntity, Selection, Entity } from './viewer-store.ts';

export const keyEntity = (key: Bytes, space?: string): KeyEntity =>
  space === 'raw' ? { type: 'key', key, space } : { type: 'key', key };

/** Null for a selection that has no actions, such as an event or a log entry. */
export function entityOf(selection: Selection | null): Entity | null {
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
      return keyEntity(selection.key, selection.space);
    case 'transaction':
      return { type: 'transaction', startTs: selection.startTs };
    case 'region':
      return { type: 'region', region: selection.region };
    default:
      return null;
  }
}

/** Returns an id for the entity that is the same in every view. */
export function entityId(entity: Entity): string {
  switch (entity.type) {
    case 'node':
      return entity.node;
    case 'link':
      return entity.both
        ? [entity.from, entity.to].toSorted().join('-')
        : `${entity.from}>${entity.to}`;
    case 'message':
      return entity.id;
    case 'key':
      return `${entity.space ?? 'key'}/${entity.key}`;
    case 'transaction':
      return `txn/${entity.startTs}`;
    case 'region':
      return `r${entity.region}`;
  }
}

export const isSameEntity = (a: Entity | null | undefined, b: Entity | null | undefined): boolean =>
  a !== null && a !== undefined && b !== null && b !== undefined && entityId(a) === entityId(b);

/** The toolbars on screen. There can be two: one for the selection, and one for a message in the list below it. */
const bars = new Set<{ readonly entity: Entity }>();

/** Records that an entity's toolbar is on screen, until the returned function is called. */
export function registerBar(entity: Entity): () => void {
  const bar = { entity };
  bars.add(bar);
  return () => void bars.delete(bar);
}

/** The newest toolbar's entity. Shortcuts act only on it, so that they never affect a selection that is out of sight. */
export const barEntity = (): Entity | null => [...bars].at(-1)?.entity ?? null;

export interface FormRequest {
  /** Whether the client's form should take the focus as soon as it appears. */
  readonly isWanted: boolean;
  /** The operation that the form should show. */
  readonly verb?: 'put' | 'read --stale' | undefined;
  /** The key that the form should write or read, with its current value. */
  readonly pair?:
    | { readonly key: Bytes; readonly value: Bytes; readonly isRaw: boolean }
    | undefined;
}

export const useFormRequest = create<FormRequest>()(() => ({ isWanted: false }));
