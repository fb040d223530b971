// Streams snapshots between stores: first the Raft message without its data, then the data in chunks. A stream is
// ordered, as in gRPC, so an out-of-order chunk or a long silence breaks it. The receiver then discards what it has, and
// Raft learns of the failure and tries again. Streams exist only in memory, so restarting either side ends them. (TiKV:
// src/server/snap.rs send_snap, recv_snap; raftstore/src/store/snap.rs SnapManager)

import { drain } from '../../base/lists.ts';
import { must } from '../../base/assert.ts';
import type { Bytes } from '../../base/bytes.ts';
import { microsOf } from '../config.ts';
import {
  SECOND,
  storeNode,
  type Micros,
  type NodeId,
  type RegionId,
  type StoreId,
} from '../ids.ts';
import type { RaftMessage, SnapshotChunk, SnapshotMessage } from './message.ts';
import type { PeerOptions } from './peer-context.ts';

const SEND_TIMER = 'send-snapshot-chunk';
const TIMEOUT_TIMER = 'snapshot-patience';
/** A stream that is idle for this long counts as broken. (TiKV: server.grpc-keepalive-time, 10 s, and -timeout, 3 s) */
const STREAM_TIMEOUT: Micros = 3_000_000;
/** The maximum number of streams that a store can open between restarts. */
const STREAMS_MAX = 1_000_000;

/** An outgoing stream that still has data to send, or is waiting for the receiver's response. */
interface Sending {
  readonly stream: number;
  readonly to: StoreId;
  readonly head: RaftMessage;
  readonly data: Bytes;
  /** The number of data chunks. */
  readonly of: number;
  readonly chunkLen: number;
  /** The next chunk to send. It exceeds `of` once all have been sent. */
  next: number;
  /** The deadline for the response, or null while there are chunks to send. */
  deadline: Micros | null;
}

interface Receiving {
  readonly from: NodeId;
  readonly stream: number;
  readonly head: RaftMessage;
  readonly of: number;
  /** How long to wait for each chunk. */
  readonly patience: Micros;
  next: number;
  data: Bytes;
  deadline: Micros;
}

/** Tells Raft whether a snapshot was delivered. (SnapshotStatus) */
export interface SnapshotReport {
  readonly regionId: RegionId;
  readonly to: StoreId;
  readonly ok: boolean;
}

export type SavedStreams = ReturnType<SnapshotStreams['save']>;

/** How many ticks a slot stays reserved for a snapshot that has not arrived. (RECV_SNAP_CONCURRENCY_LIMITER_TTL_SECS) */
const RESERVED_TICKS = 60;

type StreamOptions = Pick<PeerOptions, 'sink' | 'settings' | 'incarnation'>;

export class SnapshotStreams {
  readonly #options: StreamOptions;
  #streams = 0;
  /** The outgoing streams, in the round-robin order in which they send chunks. */
  #sending: Sending[] = [];
  #receiving: Receiving[] = [];
  #reports: SnapshotReport[] = [];
  /** The Regions that have reserved a slot here, and when each reservation expires. */
  readonly #reserved: Map<RegionId, Micros>;

  constructor(options: StreamOptions, saved?: SavedStreams) {
    this.#options = options;
    this.#reserved = new Map(saved?.reserved);
    if (saved === undefined) return;
    this.#streams = saved.streams;
    this.#sending = saved.sending.map((each) => ({ ...each }));
    this.#receiving = saved.receiving.map((each) => ({ ...each }));
    this.#reports = [...saved.reports];
  }

  get receiving(): number {
    return this.#receiving.length;
  }

  /** Removes and returns the pending reports, oldest first. */
  takeReports(): readonly SnapshotReport[] {
    return drain(this.#reports);
  }

  // ---- the sender --------------------------------------------------------------------------------------------

  /** Starts streaming a snapshot that Raft has produced for a peer. */
  send(envelope: RaftMessage): void {
    const { sink, settings, incarnation } = this.#options;
    const snapshot = must(envelope.message.snapshot, 'the snapshot that is sent');
    const { data, metadata } = snapshot;
    const { regionId } = envelope;
    const to = envelope.toPeer.storeId;
    if (this.#sending.length >= settings['server.concurrent-send-snap-limit']) {
      this.#reports.push({ regionId, to, ok: false });
      return;
    }
    const chunkLen = settings['server.snap-chunk-len'];
    this.#streams += 1;
    const stream = incarnation * STREAMS_MAX + this.#streams;
    const message = { ...envelope.message, snapshot: { data: '', metadata } };
    const head = { ...envelope, message };
    const of = Math.ceil(data.length / chunkLen);
    const sending = { stream, to, head, data, of, chunkLen, next: 0, deadline: null };
    const { index } = metadata;
    sink.emit({
      type: 'raftstore/snapshot-sending',
      region: regionId,
      to: envelope.toPeer.id,
      stream,
      index,
      chunks: of,
      bytes: data.length,
    });
    const idle = !this.#sending.some((each) => each.deadline === null);
    this.#sending.push(sending);
    this.#sendChunk(sending);
    if (idle) this.#sendLater();
  }

  #sendChunk(sending: Sending): void {
    const { sink } = this.#options;
    const { stream, to, head, data, of, chunkLen, next: chunk } = sending;
    const from = (chunk - 1) * chunkLen;
    sink.send(storeNode(to), {
      type: 'snapshot-chunk',
      regionId: head.regionId,
      stream,
      chunk,
      of,
      bytes: data.length,
      head: chunk === 0 ? head : null,
      data: chunk === 0 ? '' : data.slice(from, from + chunkLen),
    });
    sending.next += 1;
    if (sending.next <= of) return;
    sending.deadline = sink.now + STREAM_TIMEOUT;
    this.#scheduleTimeout();
  }

  /** Schedules the next chunk, after a delay that simulates its transfer time. */
  #sendLater(): void {
    const { sink } = this.#options;
    const sending = this.#sending.find(({ deadline }) => deadline === null);
    if (sending === undefined) return sink.timer(SEND_TIMER, null);
    const bytes = Math.min(sending.chunkLen, sending.data.length);
    sink.timer(SEND_TIMER, sink.now + this.#transferTime(bytes));
  }

  #transferTime(bytes: number): Micros {
    const rate = this.#options.settings['server.snap-io-max-bytes-per-sec'];
    return Math.max(1, Math.ceil((bytes * SECOND) / rate));
  }

  #onSendTimer(): void {
    const sending = this.#sending.find(({ deadline }) => deadline === null);
    if (sending === undefined) return;
    this.#sendChunk(sending);
    this.#sending = [...this.#sending.filter((each) => each !== sending), sending];
    this.#sendLater();
  }

  #endSending(stream: number, ok: boolean, why: string | null): void {
    const sending = this.#sending.find((each) => each.stream === stream);
    if (sending === undefined) return;
    const { to, head } = sending;
    const { regionId } = head;
    this.#sending = this.#sending.filter((each) => each !== sending);
    this.#reports.push({ regionId, to, ok });
    if (why !== null) this.#emitBroken(regionId, 'sender', stream, why);
  }

  #emitBroken(region: RegionId, side: 'sender' | 'receiver', stream: number, why: string): void {
    this.#options.sink.emit({ type: 'raftstore/snapshot-broken', region, side, stream, why });
  }

  // ---- the receiver ------------------------------------------------------------------------------------------

  /**
   * Handles a stream message. Returns the Raft message if it completes a snapshot, and null otherwise. A null `from`
   * means that one of this store's own messages was not delivered.
   */
  onMessage(from: NodeId | null, message: SnapshotMessage): RaftMessage | null {
    if (message.type === 'snapshot-chunk' && from !== null) return this.#onChunk(from, message);
    if (message.type === 'snapshot-chunk')
      this.#endSending(message.stream, false, 'the connection broke');
    else if (from !== null) this.#endSending(message.stream, message.ok, message.why);
    return null;
  }

  /** Reserves a slot, which a leader requests before it builds a snapshot. (snap.rs SnapRecvConcurrencyLimiter) */
  reserve(regionId: RegionId): boolean {
    const { sink, settings } = this.#options;
    const isComing = (id: RegionId) => this.#receiving.some(({ head }) => head.regionId === id);
    for (const [id, until] of this.#reserved)
      if (until <= sink.now && !isComing(id)) this.#reserved.delete(id);
    const limit = settings['server.concurrent-recv-snap-limit'];
    if (!this.#reserved.has(regionId) && this.#reserved.size >= limit) return false;
    const tick = microsOf(settings['raftstore.raft-base-tick-interval']);
    this.#reserved.set(regionId, sink.now + RESERVED_TICKS * tick);
    return true;
  }

  #onChunk(from: NodeId, message: SnapshotChunk): RaftMessage | null {
    const { stream, chunk, head } = message;
    const known = this.#receiving.find((each) => each.from === from && each.stream === stream);
    if (known === undefined) {
      if (head !== null) return this.#begin(from, message, head);
      this.#answer(from, message, 'the first chunk is missing');
      return null;
    }
    if (chunk === known.next) return this.#takeChunk(known, message);
    // A chunk with a lower number is a duplicate, and is ignored.
    if (chunk > known.next) this.#abortReceiving(known, `chunk ${known.next} is missing`);
    return null;
  }

  #begin(from: NodeId, message: SnapshotChunk, head: RaftMessage): RaftMessage | null {
    const { settings } = this.#options;
    const { stream, regionId, of, bytes } = message;
    for (const older of this.#receiving.filter((each) => each.head.regionId === regionId))
      this.#abortReceiving(older, 'a newer one began');
    if (this.#receiving.length >= settings['server.concurrent-recv-snap-limit']) {
      this.#answer(from, message, 'too many snapshots are arriving');
      return null;
    }
    const turns = settings['server.concurrent-send-snap-limit'];
    const patience =
      STREAM_TIMEOUT +
      turns * this.#transferTime(Math.min(settings['server.snap-chunk-len'], bytes));
    const receiving = { from, stream, head, of, patience, next: 0, data: '', deadline: 0 };
    this.#receiving.push(receiving);
    return this.#takeChunk(receiving, message);
  }

  #takeChunk(receiving: Receiving, { stream, chunk, of, data }: SnapshotChunk): RaftMessage | null {
    const { sink } = this.#options;
    const { from, head } = receiving;
    const snapshot = must(head.message.snapshot, 'the snapshot of the head');
    receiving.next += 1;
    receiving.data += data;
    receiving.deadline = sink.now + receiving.patience;
    const { index } = snapshot.metadata;
    const region = head.regionId;
    sink.emit({ type: 'raftstore/snapshot-receiving', region, stream, index, chunk, chunks: of });
    const complete = chunk === of;
    if (complete) this.#receiving = this.#receiving.filter((each) => each !== receiving);
    this.#scheduleTimeout();
    if (!complete) return null;
    this.#reserved.delete(region);
    this.#answer(from, { stream, regionId: region }, null);
    const { metadata } = snapshot;
    return { ...head, message: { ...head.message, snapshot: { data: receiving.data, metadata } } };
  }

  /** Aborts an incoming stream and discards its data. */
  #abortReceiving(receiving: Receiving, why: string): void {
    const { from, stream, head } = receiving;
    const { regionId } = head;
    this.#receiving = this.#receiving.filter((each) => each !== receiving);
    this.#emitBroken(regionId, 'receiver', stream, why);
    this.#answer(from, { stream, regionId }, why);
  }

  #answer(to: NodeId, chunk: Pick<SnapshotChunk, 'stream' | 'regionId'>, why: string | null): void {
    const { stream, regionId } = chunk;
    const ok = why === null;
    this.#options.sink.send(to, { type: 'snapshot-answer', regionId, stream, ok, why });
  }

  // ---- time --------------------------------------------------------------------------------------------------

  /** Handles a stream's timer. Returns false for any other timer. */
  onTimer(name: string): boolean {
    if (name === SEND_TIMER) this.#onSendTimer();
    else if (name === TIMEOUT_TIMER) this.#onTimeout();
    else return false;
    return true;
  }

  #scheduleTimeout(): void {
    const deadlines = [...this.#sending, ...this.#receiving].flatMap(
      ({ deadline }) => deadline ?? [],
    );
    this.#options.sink.timer(TIMEOUT_TIMER, deadlines.length === 0 ? null : Math.min(...deadlines));
  }

  #onTimeout(): void {
    const { now } = this.#options.sink;
    const late = ({ deadline }: { readonly deadline: Micros | null }) =>
      deadline !== null && deadline <= now;
    for (const { stream } of this.#sending.filter(late))
      this.#endSending(stream, false, 'no answer arrived');
    for (const receiving of this.#receiving.filter(late))
      this.#abortReceiving(receiving, 'the next chunk did not arrive in time');
    this.#scheduleTimeout();
  }

  save() {
    return {
      streams: this.#streams,
      sending: this.#sending.map((each) => ({ ...each })),
      receiving: this.#receiving.map((each) => ({ ...each })),
      reports: [...this.#reports],
      reserved: [...this.#reserved],
    };
  }
}
