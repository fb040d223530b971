// The named rules for reads. Each is a pure function from facts to a verdict that can be shown. Invariant: a rule
// decides only what its sentence asks, and switching one off by name is the only way to mutate reads.

import type { Plain } from '../../base/plain.ts';
import type { Bytes } from '../../base/bytes.ts';
import { ask, decidedBy, rewrittenByName, writtenIn } from '../rules/written-rules.ts';
import type { Lock } from './lock.ts';
import { physicalOf, plainTs, TS_MAX } from './timestamp.ts';
import type { Ts } from './timestamp.ts';
import type { Write } from './write.ts';

/** What a rule said, with all that it looked at. */
export interface Verdict {
  readonly rule: string;
  readonly holds: boolean;
  readonly facts: Readonly<Record<string, Plain>>;
}

/** Rules that are broken on purpose: by a mutation (`mut:M20`), or by their own names. */
export type Broken = readonly string[];

/** The verdict of an unbroken rule; with its mutation on, the rule says what its removal would say. */
export function verdict(
  rule: { readonly name: string; readonly mutation: string; readonly removed: boolean },
  broken: Broken,
  said: { readonly holds: boolean; readonly facts: Readonly<Record<string, Plain>> },
): Verdict {
  const { name, mutation, removed } = rule;
  const by = mutation === '' ? undefined : broken.find((id) => id === mutation || id === name);
  if (by === undefined) return rewrittenByName({ rule: name, ...said }, writtenIn(broken));
  return { rule: name, holds: removed, facts: { ...said.facts, broken: by } };
}

export interface ReadRequest {
  readonly key: Bytes;
  readonly ts: Ts;
  /** Locks of transactions that the client knows to be decided against this read: passed over. */
  readonly bypassLocks?: readonly Ts[];
  readonly isReplicaRead?: boolean;
  /** The store's max_ts, which is all that it knows of PD's time. Only a written rule looks at it. */
  readonly maxTs?: Ts | undefined;
}

const LOCK_BLOCKS_READ = { name: 'mvcc/lock-blocks-read', mutation: 'mut:M20', removed: false };

/** Must this read wait for what becomes of this lock? (tt/lock.rs check_ts_conflict_si) */
export function lockBlocksRead(lock: Lock, read: ReadRequest, broken: Broken): Verdict {
  const why = whyPassed(lock, read);
  const sound = verdict(LOCK_BLOCKS_READ, broken, {
    holds: why === null,
    facts: {
      key: read.key,
      readTs: plainTs(read.ts),
      lockTs: plainTs(lock.startTs),
      lockType: lock.type,
      minCommitTs: plainTs(lock.minCommitTs),
      passed: why,
    },
  });
  const written = writtenIn(broken);
  const rule = written?.get('lock');
  // A written rule is asked about other transactions' locks, by reads that have a real timestamp.
  if (!written || !rule || read.ts === lock.startTs || read.ts === TS_MAX) return sound;
  const now = physicalOf(Math.max(read.ts, read.maxTs ?? 0));
  const expired = physicalOf(lock.startTs) + lock.ttl < now;
  const facts = { lockStart: lock.startTs, readAt: read.ts, expired };
  const stops = ask(written, 'lock', facts, lock.startTs <= read.ts);
  if (stops && whyHarmless(lock, read) !== null) return sound;
  return decidedBy(sound, rule, facts, stops);
}

/** The reason for which a read passes the lock; null if it does not. */
function whyPassed(lock: Lock, read: ReadRequest): string | null {
  return lock.startTs > read.ts ? 'later-transaction' : whyHarmless(lock, read);
}

function whyHarmless(lock: Lock, read: ReadRequest): string | null {
  if (lock.type === 'Lock' || lock.type === 'Pessimistic') return 'changes-no-data';
  if (lock.minCommitTs > read.ts) return 'commits-later';
  if (read.bypassLocks?.includes(lock.startTs)) return 'resolved';
  if (read.ts !== TS_MAX || read.isReplicaRead === true) return null;
  const isPlainPrimary = lock.primary === read.key && !lock.useAsyncCommit && !lock.useOnePc;
  return isPlainPrimary ? 'latest-of-primary' : null;
}

/** Is this record still a version, or was its newer neighbour collected? (tt/write.rs, gc_fence) */
export function gcFencePassed(write: Write, readTs: Ts): Verdict {
  const { gcFence } = write;
  return {
    rule: 'mvcc/gc-fence-passed',
    holds: gcFence === null || gcFence === 0 || gcFence > readTs,
    facts: {
      gcFence: gcFence === null ? null : plainTs(gcFence),
      readTs: plainTs(readTs),
      startTs: plainTs(write.startTs),
    },
  };
}
