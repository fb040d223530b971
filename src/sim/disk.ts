// Determines when a write becomes durable in virtual time, and what a power loss destroys. A backend stores the bytes. A
// node has two write queues, raft and kv. A synced write becomes durable after an fsync, along with all earlier writes in
// its queue. An unsynced write becomes durable with the next synced one, or after half a second.
// (determinism.md#power-loss)

import { assert } from '../base/assert.ts';
import { between, type Rng } from '../base/rng.ts';
import { newList, NONE } from '../base/lists.ts';
import type { Micros } from '../tikv/ids.ts';
import type { DiskOp, DiskQueue, DiskWrite } from '../tikv/node/node.ts';
import type { DiskFullness } from '../tikv/raftstore/message.ts';
import type { RecordId } from './record-id.ts';

export const UNSYNCED_AFTER: Micros = 500_000;

export interface PendingWrite {
  readonly write: DiskWrite;
  dueAt: Micros;
  /** The journal record to name as the cause when the node is told that this write is persisted. */
  readonly cause: RecordId | null;
  /** Whether this is the real flush of a write that a lying disk has already reported as durable. */
  readonly flushed: boolean;
}

/**
 * A disk fault. With `slow`, every fsync takes `by` longer. With `stuck`, nothing completes. With `lying`, a synced write
 * is reported durable after its fsync but can still be lost for another half second.
 */
export type DiskFault =
  | { readonly type: 'none' }
  | { readonly type: 'slow'; readonly by: Micros }
  | { readonly type: 'stuck' }
  | { readonly type: 'lying' }
  /** The store accepts fewer writes, or none (tikv/raftstore/disk-usage.ts). Writes already in progress still complete. */
  | { readonly type: 'almost-full' }
  | { readonly type: 'full' };

/** The disk usage level that a store sees under this fault. */
export function usageOn({ type }: DiskFault): DiskFullness {
  if (type === 'full') return 'AlreadyFull';
  return type === 'almost-full' ? 'AlmostFull' : 'Normal';
}

/** A FIFO of pending writes, starting at index `first`. This avoids `shift`, which would move the whole array each time. */
interface Queue {
  writes: PendingWrite[];
  first: number;
}

/** A queue drops its completed writes once there are this many and they make up at least half of the queue. */
const DROP_THRESHOLD = 32;

const newQueue = (): Queue => ({ writes: newList(), first: 0 });

const headOf = ({ writes, first }: Queue): PendingWrite | undefined =>
  first < writes.length ? writes[first] : undefined;

function takeHead(queue: Queue, expected: PendingWrite): void {
  assert(queue.writes[queue.first++] === expected, 'writes of a queue complete in order');
  if (queue.first >= DROP_THRESHOLD && 2 * queue.first >= queue.writes.length) dropComplete(queue);
}

/** Removes completed writes from the queue. This is invisible to the node, and makes a saved state much smaller. */
export function dropComplete(queue: Queue): void {
  queue.writes = queue.writes.slice(queue.first);
  queue.first = 0;
}

/** A disk's state as plain data, saved and loaded with the node's loop. */
export interface DiskState {
  readonly fsync: Micros;
  readonly jitter: Micros;
  readonly rng: Rng;
  fault: DiskFault;
  readonly pending: Record<DiskQueue, Queue>;
  /** The writes that a lying disk has not really flushed yet, in order. */
  readonly unflushed: PendingWrite[];
}

/** The due time of a write on a stuck disk, later than any real time. */
const NEVER: Micros = 2 ** 52;

export function newDisk(
  { fsync, jitter, rng }: { fsync: Micros; jitter: Micros; rng: Rng },
  fault: DiskFault,
): DiskState {
  return {
    fsync,
    jitter,
    rng,
    fault,
    pending: { raft: newQueue(), kv: newQueue() },
    unflushed: newList(),
  };
}

const queueOf = ({ pending }: DiskState, { queue }: DiskWrite): Queue =>
  queue === 'raft' ? pending.raft : pending.kv;

/** Queues a write at `at`. Even unsynced writes draw a random fsync time, so that changing `sync` does not shift later draws. */
export function submit(
  disk: DiskState,
  write: DiskWrite,
  at: Micros,
  cause: RecordId | null,
): PendingWrite {
  const fsync = between(disk.rng, disk.fsync - disk.jitter, disk.fsync + disk.jitter);
  const { writes, first } = queueOf(disk, write);
  const previous = first < writes.length ? writes.at(-1) : undefined;
  assert(previous === undefined || previous.write.n < write.n, 'writes of a queue are numbered up');
  const slowdown = disk.fault.type === 'slow' ? disk.fault.by : 0;
  let dueAt = at + (write.sync ? fsync + slowdown : UNSYNCED_AFTER);
  if (disk.fault.type === 'stuck') dueAt = NEVER;
  else if (write.sync) {
    // A synced write waits for the previous synced write, and makes earlier unsynced ones durable too.
    let last = writes.length - 1;
    while (last >= first && !writes[last]!.write.sync) last--;
    if (last >= first) dueAt = Math.max(dueAt, writes[last]!.dueAt);
    for (let i = first; i < writes.length; i++)
      writes[i]!.dueAt = Math.min(writes[i]!.dueAt, dueAt);
  } else if (previous !== undefined) {
    dueAt = Math.max(dueAt, previous.dueAt);
  }
  const pending: PendingWrite = { write, dueAt, cause, flushed: false };
  writes.push(pending);
  return pending;
}

/** Returns the next write to complete, ordered by time and then by write number. */
export function nextCompletion(disk: DiskState): PendingWrite | undefined {
  const kv = headOf(disk.pending.kv);
  let first = headOf(disk.pending.raft);
  if (kv !== undefined) first = sooner(first, kv);
  if (disk.unflushed.length > 0) first = sooner(first, disk.unflushed[0] as PendingWrite);
  return first?.dueAt === NEVER ? undefined : first;
}

const sooner = (a: PendingWrite | undefined, b: PendingWrite): PendingWrite =>
  a === undefined || (b.dueAt - a.dueAt || b.write.n - a.write.n) < 0 ? b : a;

/** Removes a completed write from its queue and returns the operations that are now durable. */
export function completeWrite(disk: DiskState, pending: PendingWrite): readonly DiskOp[] {
  if (pending.flushed) {
    assert(disk.unflushed.shift() === pending, 'a lying disk writes in order');
    return pending.write.ops;
  }
  takeHead(queueOf(disk, pending.write), pending);
  const isLying = disk.fault.type === 'lying' || disk.unflushed.length > 0;
  if (!isLying) return pending.write.ops;
  const dueAt = Math.max(pending.dueAt + UNSYNCED_AFTER, disk.unflushed.at(-1)?.dueAt ?? 0);
  disk.unflushed.push({ ...pending, dueAt, flushed: true });
  return NONE;
}

/** Sets the disk's fault from `at` on. If the disk is no longer stuck, its stalled writes complete after one fsync. */
export function faultDisk(disk: DiskState, at: Micros, fault: DiskFault): void {
  disk.fault = fault;
  const { raft, kv } = disk.pending;
  for (const pending of [raft, kv].flatMap(({ writes, first }) => writes.slice(first))) {
    if (fault.type === 'stuck') pending.dueAt = NEVER;
    else if (pending.dueAt === NEVER) pending.dueAt = at + disk.fsync;
  }
}
