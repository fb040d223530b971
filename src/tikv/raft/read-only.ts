// Queues reads, in arrival order, until a quorum confirms the leader. Confirming one read confirms all earlier ones, so
// each heartbeat round has a token that is unique within the term. Otherwise a late response to an earlier round with the
// same context could confirm later reads. (TiKV: raft-rs read_only.rs)
//
// raft-rs uses the request's context instead of a token.

import { u64Bytes, type Bytes } from '../../base/bytes.ts';
import type { Message } from './message.ts';

export interface ReadIndexStatus {
  /** The requester's id for the read. */
  readonly ctx: Bytes;
  /** The id of the requesting peer, or 0 if requests are identified by their context alone. */
  readonly asker: number;
  /** The read's id in heartbeats and their responses, made of the context and a number. */
  readonly token: Bytes;
  readonly request: Message;
  /** The commit index when the read arrived. */
  readonly index: number;
  readonly acks: Set<number>;
}

const keyOf = ({ asker, ctx }: Pick<ReadIndexStatus, 'asker' | 'ctx'>): string => `${asker} ${ctx}`;

export class ReadOnly {
  /** The pending reads by token. A map preserves insertion order, so it also serves as the queue. */
  readonly #pending = new Map<Bytes, ReadIndexStatus>();
  readonly #tokens = new Map<string, Bytes>();
  #lastToken: Bytes = '';
  #rounds = 0;

  get size(): number {
    return this.#pending.size;
  }

  /** The token of the newest request, or null if none is waiting. */
  lastPendingToken(): Bytes | null {
    return this.#pending.size === 0 ? null : this.#lastToken;
  }

  /** Adds a request and returns its token. A request that is already waiting keeps its token. */
  add(request: Message, index: number, self: number, asker: number): Bytes {
    const ctx = readContext(request);
    const waiting = this.#tokens.get(keyOf({ asker, ctx }));
    if (waiting !== undefined) return waiting;
    const token = ctx + u64Bytes(++this.#rounds);
    this.#put({ ctx, asker, token, request, index, acks: new Set([self]) });
    return token;
  }

  #put(status: ReadIndexStatus): void {
    this.#pending.set(status.token, status);
    this.#tokens.set(keyOf(status), status.token);
    this.#lastToken = status.token;
  }

  /** Records a confirmation from `from`. Returns all peers that have confirmed the request, or null if it is not pending. */
  acknowledge(from: number, token: Bytes): ReadonlySet<number> | null {
    const status = this.#pending.get(token);
    if (status === undefined) return null;
    status.acks.add(from);
    return status.acks;
  }

  /** Removes and returns the request and all earlier ones. */
  advance(token: Bytes): ReadIndexStatus[] {
    const confirmed: ReadIndexStatus[] = [];
    if (!this.#pending.has(token)) return confirmed;
    for (const status of this.#pending.values()) {
      this.#pending.delete(status.token);
      this.#tokens.delete(keyOf(status));
      confirmed.push(status);
      if (status.token === token) break;
    }
    return confirmed;
  }

  /** Removes and returns all waiting requests. */
  clear(): ReadIndexStatus[] {
    const waiting = this.waiting();
    this.#pending.clear();
    this.#tokens.clear();
    return waiting;
  }

  waiting(): ReadIndexStatus[] {
    return [...this.#pending.values()];
  }

  get rounds(): number {
    return this.#rounds;
  }

  load(waiting: readonly ReadIndexStatus[], rounds: number): void {
    this.clear();
    for (const status of waiting) this.#put(status);
    this.#rounds = rounds;
  }
}

/** Returns the context that identifies a MsgReadIndex. */
export const readContext = (request: Message): Bytes => request.entries[0]?.data ?? '';
