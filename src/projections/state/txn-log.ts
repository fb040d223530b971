// Defines the log of recent transaction events, in journal order. The page loses its journal on reload, so the world
// keeps this excerpt. `topics/attempts` derives the Race figure and the steps table from it.

import type { Bytes } from '../../base/bytes.ts';
import type { StepMark } from '../../sim/mark.ts';
import type { ClientEvent } from '../../tikv/client/event.ts';
import type { Micros, NodeId } from '../../tikv/ids.ts';
import type { Region } from '../../tikv/raftstore/region.ts';
import type { TxnEvent } from '../../tikv/txn/event.ts';
import type { IssuedCommand } from './acts.ts';

/** A key and its value. A null value means that the key is missing or deleted. */
export type ReadPair = readonly [key: Bytes, value: Bytes | null];

export type WaitEvent = Extract<
  TxnEvent,
  { type: 'txn/lock-wait-started' | 'txn/lock-wait-ended' | 'txn/deadlock-found' }
>;

/** Each change is logged once, when the first replica applies it. `value` is absent if the key's value is unchanged. */
export type KeyEvent = Readonly<
  { key: Bytes; startTs: number } & (
    | { type: 'key/locked'; primary: Bytes; isPrewrite: boolean; value?: Bytes | null }
    /** `writer` is the client of a plain write. */
    | { type: 'key/committed'; commitTs: number; value?: Bytes | null; writer?: NodeId }
    | { type: 'key/unlocked' }
  )
>;

/** Something that happened to the cluster while transactions ran. */
export type Incident = Readonly<
  | { type: 'fault'; given: IssuedCommand }
  | { type: 'client-died' }
  | { type: 'elected' | 'split'; region: Region }
>;

export type LoggedEvent =
  | ClientEvent
  | WaitEvent
  | KeyEvent
  /**
   * A lock resolution request has just removed these locks. Any client may send one, and `by` is the client that got the
   * response.
   */
  | {
      readonly type: 'resolved';
      readonly keys: readonly Bytes[];
      readonly startTs: number;
      readonly by: NodeId | null;
    }
  /** All versions and locks of these keys were erased outside any transaction. */
  | { readonly type: 'erased'; readonly from: Bytes; readonly to: Bytes }
  | Incident
  /** Links an operation to the user's step. If `step` is null, Loom ran the operation to prepare the cluster. */
  | { readonly type: 'marked'; readonly op: number; readonly step: StepMark | null }
  /** An external program's events. Such a program has no client operations and may run many transactions at once. */
  | { readonly type: 'program'; readonly event: ClientEvent }
  | {
      readonly type: 'program-read';
      readonly startTs: number;
      readonly values: readonly ReadPair[];
    };

export interface TxnLogEntry<Event = LoggedEvent> {
  /** The entry's journal record number. */
  readonly n: number;
  readonly at: Micros;
  readonly node: NodeId;
  readonly event: Event;
}

/** The number of recent entries to keep, which is enough for about 80 transfers. */
export const LOGGED_KEPT = 1200;
