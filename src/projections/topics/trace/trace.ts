// Defines a trace: a tree of spans that shows where an operation or a transaction spent its time. It is plain data,
// derived from the journal.

import type { Bytes } from '../../../base/bytes.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import type { IssuedCommand } from '../../state/acts.ts';
import type { PastState } from '../raft/past-state.ts';
import type { RefusalFacts } from './refusal-facts.ts';

/** The reason why the client, or a store on its behalf, waited instead of making progress. */
export type WaitReason =
  /** The client was paused, or `node` was. */
  | 'paused'
  /** The client was still busy with an earlier request, `op`. */
  | 'queue'
  /** Between two operations of a transaction, the client had no request. */
  | 'idle'
  /** The Region had no leader for some of this time. */
  | 'leader'
  /** The Region had a leader, but the client asked other stores or had an outdated Region. */
  | 'route'
  /** The leader took no writes, because it was handing its leadership over. */
  | 'transfer'
  /** A store had not opened its replicas yet. */
  | 'start'
  /** The store had lost its leadership, and kept the request until it learned what became of it. */
  | 'deposed'
  /** A store did not answer. */
  | 'answer'
  /** A store held the request or turned it away for now, and its records do not say what it was doing. */
  | 'store'
  /** The request was in the queue of a store's processor. */
  | 'busy'
  /** That queue was full, or too long for the request's deadline, so the store turned the request away. */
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
  /** The transaction met a conflict, and this attempt was thrown away. */
  | 'conflict'
  | 'full'
  | 'merge'
  | 'recovery'
  /** The client's protocol has a pause here. */
  | 'backoff'
  /** A step-by-step commit waited for `continue`. */
  | 'held'
  /** The records do not tell, or are no longer kept. */
  | 'unknown';

/** The category that a span's time is attributed to. */
export type SpanCost = 'network' | 'disk' | 'cpu' | WaitReason;

/** The kind of a span, which determines its color. */
export type SpanKind =
  /** These spans contain calls: an operation of a transaction, an attempt of a transfer, or the calls of one wait. */
  | 'operation'
  | 'attempt'
  | 'retries'
  /** These are calls. A call that was refused or never answered is `failed`, whatever it asked. */
  | 'timestamp'
  | 'lookup'
  | 'read'
  | 'write'
  | 'lock'
  | 'commit'
  | 'rollback'
  | 'resolve'
  | 'failed'
  /** These make up a call: a request or an answer on its way, a leader's check of its majority, and Raft's work. */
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
  /** A sentence about how real TiKV differs here. */
  readonly note?: string;
  readonly from: Micros;
  /** For an open span, the time at which the trace was taken. */
  readonly to: Micros;
  readonly isOpen: boolean;
  /** Whether the span is on the critical path. Such spans cover their parent without gaps or overlaps. */
  readonly isDeciding: boolean;
  /** The cost category of the whole span. If null, its children on the critical path are counted instead. */
  readonly cost: SpanCost | null;
  /** The number of the journal record with which the span begins. */
  readonly n: number;
  /** For a message, its sender and then its receiver. */
  readonly nodes: readonly NodeId[];
  readonly facts: SpanFacts;
  readonly children: readonly TraceSpan[];
}

/** The facts from which the search for a span's causes starts. */
export interface SpanFacts {
  readonly region?: RegionId;
  /** The entry that the store waited for. */
  readonly index?: number;
  /** The operation that this span represents or waited for. */
  readonly op?: number;
  readonly lock?: { readonly key: Bytes; readonly startTs: number };
  /** The error with which a call failed or a backoff began, under TiKV's name, or `timed-out` or `unreachable`. */
  readonly error?: string;
  /** The record number of the message in transit, the failed call, or the first encounter with a lock. */
  readonly record?: number;
  /** The number of the record with which the call joined its store's queue. */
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
  /** An `abandoned` trace ends with its client's death. */
  readonly end: 'ended' | 'open' | 'abandoned';
  /** Oldest first. Spans off the critical path, such as background work, may extend beyond `to`. */
  readonly spans: readonly TraceSpan[];
  readonly marks: readonly TraceMark[];
  /** When the last wait or slow hop ended. Only Why knows what is slow, so only its traces have this. */
  readonly delayedUntil?: Micros;
}

/** The total time in one cost category. */
export interface TracePart {
  readonly cost: SpanCost;
  /** The label, such as `network` or `waiting for a leader`. */
  readonly label: string;
  readonly time: Micros;
}
