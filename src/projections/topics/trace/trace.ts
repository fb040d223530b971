// Defines a trace: a tree of spans, derived from the journal, that shows where an operation or transaction spent time.

import type { Bytes } from '../../../base/bytes.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import type { IssuedCommand } from '../../state/acts.ts';
import type { PastState } from '../raft/past-state.ts';
import type { RefusalFacts } from './refusal-facts.ts';

/** The reason why the client, or a store on its behalf, waited instead of making progress. */
export type WaitReason =
  /** The client or the node that it called was paused. */
  | 'paused'
  /** The client was still busy with an earlier operation, given by `facts.op`. */
  | 'queue'
  /** The client was idle between two operations of a transaction. */
  | 'idle'
  /** The Region had no leader for some of this time. */
  | 'leader'
  /** The Region had a leader, but the client tried the wrong stores or had stale Region info. */
  | 'route'
  /** The leader was rejecting writes during a leader transfer. */
  | 'transfer'
  /** A store was still starting up and had not opened its replicas. */
  | 'start'
  /** The store had lost leadership, and held the request until it learned whether the entry was committed. */
  | 'deposed'
  /** A store did not answer. */
  | 'answer'
  /** A store delayed or temporarily rejected the request, for a reason that the journal does not show. */
  | 'store'
  /** The request was queued for a store's CPU. */
  | 'busy'
  /** The store rejected the request, because its CPU queue was full or too long for the request's deadline. */
  | 'room'
  | 'pd'
  | 'majority'
  /** The majority included a replica that first needed a snapshot. */
  | 'snapshot'
  /** The store had not yet applied the entries before the request. */
  | 'apply'
  /** An earlier request held the key's latch. */
  | 'latch'
  | 'lock'
  /** This attempt of the transaction hit a conflict and was discarded. */
  | 'conflict'
  /** A disk was full. */
  | 'full'
  | 'merge'
  | 'recovery'
  /** The client was backing off, as its protocol requires. */
  | 'backoff'
  /** A commit in step-by-step mode was waiting for the user's `continue` command. */
  | 'held'
  /** The journal does not show the reason, or the records have been discarded. */
  | 'unknown';

/** The category that a span's time is attributed to. */
export type SpanCost = 'network' | 'disk' | 'cpu' | WaitReason;

/** The kind of a span, which determines its color. */
export type SpanKind =
  /** Spans that group several calls: a transaction's operation, one attempt at a bank transfer, or a series of retries. */
  | 'operation'
  | 'attempt'
  | 'retries'
  /** Spans for a single RPC. A rejected or unanswered RPC is `failed`, regardless of its type. */
  | 'timestamp'
  | 'lookup'
  | 'read'
  | 'write'
  | 'lock'
  | 'commit'
  | 'rollback'
  | 'resolve'
  | 'failed'
  /** Spans inside an RPC: a message in transit, a leadership check, replication, disk or CPU work, or waiting. */
  | 'travel'
  | 'confirm'
  | 'replicate'
  | 'disk'
  | 'cpu'
  | 'wait';

export interface TraceSpan {
  readonly kind: SpanKind;
  /** The label, such as `Commit ann`. */
  readonly label: string;
  /** The location, such as `S3 to S4`. May be empty. */
  readonly where: string;
  /** A note on how real TiKV would behave differently here. */
  readonly note?: string;
  readonly from: Micros;
  /** The span's end time or, if it is still open, the time at which the trace was built. */
  readonly to: Micros;
  readonly isOpen: boolean;
  /** Whether the span is on the critical path. Such spans cover their parent without gaps or overlaps. */
  readonly isDeciding: boolean;
  /** The cost category of the whole span. If null, its children on the critical path are counted instead. */
  readonly cost: SpanCost | null;
  /** The number of the span's first journal record. */
  readonly n: number;
  /** The nodes involved. For a message, the sender comes first and the receiver second. */
  readonly nodes: readonly NodeId[];
  readonly facts: SpanFacts;
  readonly children: readonly TraceSpan[];
}

/** Details of a span that the “Why?” explanation uses to look up its causes. */
export interface SpanFacts {
  readonly region?: RegionId;
  /** The index of the log entry that the store was waiting for. */
  readonly index?: number;
  /** The operation that this span represents or waited for. */
  readonly op?: number;
  readonly lock?: { readonly key: Bytes; readonly startTs: number };
  /** The error that caused the call to fail or the client to back off: a TiKV error name, `timed-out` or `unreachable`. */
  readonly error?: string;
  /** The record number of the message in transit, the failed call, or the first encounter with a lock. */
  readonly record?: number;
  /** The number of the journal record in which the call entered its store's queue. */
  readonly queued?: number;
  /** The store's state when it rejected this call or began confirming this read. */
  readonly was?: PastState;
  readonly hidden?: RefusalFacts['hidden'];
}

/** A fault that was injected during the trace. It did not necessarily cost any time. */
export interface TraceMark {
  readonly given: IssuedCommand;
  readonly at: Micros;
  readonly n: number;
}

export interface Trace {
  /** The title, such as `c1: move 30 from ann to zoe`. */
  readonly title: string;
  /** The operation, or a transaction's latest operation. */
  readonly op: number;
  readonly client: NodeId;
  readonly from: Micros;
  readonly to: Micros;
  /** How the operation ended. `abandoned` means that its client died. */
  readonly end: 'ended' | 'open' | 'abandoned';
  /** Oldest first. Spans off the critical path, such as background work, may extend beyond `to`. */
  readonly spans: readonly TraceSpan[];
  readonly marks: readonly TraceMark[];
  /** When the last wait or slow message or disk write ended. Set only for “Why?” traces, which identify the slow spans. */
  readonly delayedUntil?: Micros;
}

/** The total time in one cost category. */
export interface TracePart {
  readonly cost: SpanCost;
  /** The label, such as `network` or `waiting for a leader`. */
  readonly label: string;
  readonly time: Micros;
}
