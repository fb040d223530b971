// The types that describe the parts of the cluster picture. They contain no geometry, so every layout can share them.

import type { Bytes } from '../../../base/bytes.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import type { MemberRole } from '../../topics/cluster/pd-group.ts';
import type { NodeStatus } from '../../state/cluster.ts';
import type { MapKey } from '../../topics/pd/ordered-map.ts';

/** A semantic color. Each tone is drawn in the same color everywhere in the picture. */
export type Tone = 'plain' | 'replication' | 'election' | 'lock' | 'commit' | 'fault';

/**
 * A card's vocabulary. `plain` uses no Raft terminology except the roles. `logs` adds notes on entries that will be
 * lost. `numbers` adds votes, and shows timers and leases at all times.
 */
export type CardDetail = 'plain' | 'usual' | 'logs' | 'numbers';

/** A key that at least one store has in its data, under a lock, or in its log. */
export interface ListedKey extends MapKey {
  /** The encoded key, which can be compared with Region bounds. */
  readonly bound: Bytes;
  readonly isLocked: boolean;
  /** Whether any replica has an unapplied write to the key, or the running stores disagree about its value. */
  readonly isChanging: boolean;
  readonly changedAt: Micros;
}

export type KeyState =
  | 'absent'
  | 'applied'
  /** `memory` and `disk` mean that a write to the key is in this replica's log but not yet applied. */
  | 'memory'
  | 'disk'
  | 'locked'
  /** A write was just committed, and readers now get its value. */
  | 'committed'
  /** A write was just rolled back or truncated from this replica's log. */
  | 'undone'
  /** The value is unknown, because the UI no longer retains this replica's data for the key. */
  | 'not-kept';

/** The state and value of a key on one replica. */
export interface ReplicaKey {
  readonly state: KeyState;
  /** The applied value, or null if there is none. */
  readonly value: Bytes | null;
  /** The value that is pending in the log or under the lock, or that was undone. Null means a delete. */
  readonly next?: Bytes | null;
  readonly lock?: { readonly startTs: number; readonly isPrimary: boolean };
}

/** A caption that describes a transaction's lock, commit record or rollback record on one replica's copy of a key. */
export interface TileCaption {
  readonly kind: 'lock' | 'none' | 'commit' | 'rollback';
  /** The key was rolled back without ever having been locked. */
  readonly wasMissing?: boolean;
  /** The caption's lines. Each is a list of alternative wordings, from longest to shortest. */
  readonly lines: readonly (readonly string[])[];
}

/** A short status label, such as “no leader” under a Region's name or “disk full” in a store's header. */
export interface Remark<Kind extends string = string> {
  readonly kind: Kind;
  readonly words: string;
  readonly tone: Tone;
  /** The fill level of the meter that is drawn with the label, from 0 to 1. */
  readonly share?: number;
}

export type RegionRemark = Remark<
  | 'no-majority'
  | 'no-leader'
  | 'two-leaders'
  | 'frozen'
  | 'splitting'
  | 'moving'
  | 'hot'
  | 'short'
  | 'new'
  | 'asleep'
>;

export type StoreRemark = Remark<
  'down' | 'destroyed' | 'paused' | 'disk' | 'lying' | 'clock' | 'cut-off' | 'retiring' | 'evicted'
>;

/** A PD-ordered move of a Region's replica from one store to another. */
export interface ReplicaMove {
  readonly region: RegionId;
  readonly from: NodeId;
  readonly to: NodeId;
}

/** One step of a request or a transaction. */
export interface ClientStep {
  readonly words: string;
  /** A shorter form of `words`, for narrow cards. */
  readonly shortWords: string;
  /** The form to use beside a step that is spelled out, if `shortWords` would read like that step. */
  readonly middleWords?: string;
  readonly state: 'to-do' | 'running' | 'blocked' | 'done' | 'committed' | 'failed';
}

/**
 * A line drawn from a client's card to what the client is waiting for, to a lock of its own that blocks another client,
 * or to a lock that it left behind when it died.
 */
export interface WaitLine {
  /** The meaning of the line. A `served` line is not a wait: it points to a store that answered a stale read locally. */
  readonly kind: 'no-answer' | 'waits' | 'holds' | 'left' | 'served';
  readonly words: string;
  /** The index of the step where the line starts. */
  readonly step: number;
  readonly node: NodeId;
  /** Set if the line leads to a lock. It identifies the locked transactional key on `node`. */
  readonly lock?: { readonly region: RegionId; readonly key: Bytes };
}

export interface ActorCaption {
  /** The phrase that follows a client's or PD's name, such as “moves 30 from ann to zoe”. */
  readonly doing: string;
  /** Complete wordings for narrower cards, from long to short. */
  readonly shorter: readonly string[];
}

export const saying = (doing: string, ...shorter: string[]): ActorCaption => ({ doing, shorter });

export interface ClientCard extends ActorCaption {
  /** The client's node ID, or the empty string for an external program that has no node yet. */
  readonly node: NodeId;
  /** The name to display on the card. It defaults to the node's id. */
  readonly name?: string;
  readonly status: NodeStatus;
  /**
   * A busy card's words keep changing, and an idle one has nothing to say. A sending one only runs Requests. The
   * others show a result or a fault.
   */
  readonly phase?: 'busy' | 'idle' | 'sending' | undefined;
  /** The start timestamp of the transaction that `steps` describes, or null if there is none. */
  readonly startTs: number | null;
  /** The steps of the client's request or transaction, at most five. The list is empty before the first request. */
  readonly steps: readonly ClientStep[];
  /** Whether the card shows only the request's result, in large type. */
  readonly isLarge?: boolean;
  /** Whether the client's newest open request has gone unanswered for three seconds. */
  readonly isLate?: boolean;
  readonly waits: readonly WaitLine[];
  /** The destination of the client's last request. */
  readonly asked?: { readonly store: NodeId; readonly region: RegionId };
  /** The replicas that have yet to answer the client's calls. */
  readonly awaits?: readonly { readonly store: NodeId; readonly region: RegionId }[];
  /** The keys that the client's request or transaction uses. */
  readonly keys: readonly MapKey[];
}

export const isSending = ({ phase }: ClientCard): boolean => phase === 'sending';

/** The card that the clients of Requests share. */
export interface SendersCard extends ActorCaption {
  /** The number of locked keys, or null if the load takes no locks. */
  readonly locked: number | null;
  /** The retries per second, if the clients compete for one account and the rate is known. */
  readonly retries: number | null;
}

export interface PdCard extends ActorCaption {
  /** The member that represents PD in the picture. */
  readonly node: NodeId;
  readonly status: NodeStatus;
  readonly tone: Tone;
  /** The members of a multi-member PD. Empty if PD is a single node. */
  readonly members: readonly PdMember[];
}

export interface PdMember {
  readonly node: NodeId;
  readonly name: string;
  readonly status: NodeStatus;
  readonly role: MemberRole;
  /** A short label for the member's fault if it has one, and otherwise for its role. */
  readonly words: string;
}

export interface MessageStyle {
  /** The message's label. It is null for heartbeats and routine reports, which are drawn as ticks. */
  readonly words: string | null;
  readonly tone: Tone;
}
