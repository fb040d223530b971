// Answers why a key has its value or its lock: by the log entry that made it so, and the request behind that entry.

import { isInRange, type Bytes } from '../../base/bytes.ts';
import { paragraph, t } from '../../language/translate.ts';
import type { PlainTs } from '../../tikv/mvcc/timestamp.ts';
import type { KeySpace } from '../../tikv/raftstore/key-space.ts';
import { lifeLeft } from '../clients/versions-text.ts';
import { newest, present, type Asked } from '../journal/search.ts';
import type { AnyVerdict } from '../rules/rule-words.ts';
import { nodeName, shown } from '../state/format.ts';
import type { LockRow, Transaction } from '../state/mvcc.ts';
import type { World } from '../state/world.ts';
import { storedKey, undoes, type StoredKey } from '../picture/stored-key.ts';
import { txnOf } from '../transactions/transaction.ts';
import { tsWord, txnLabel } from '../transactions/txn-words.ts';
import { answer, cause, decided, decisive, type Cause, type Root } from './cause.ts';
import type { Claim } from './claims.ts';
import type { Explanation } from './explanation.ts';
import {
  askersOf,
  callBehind,
  isOnRecord,
  lockChangesOf,
  lossOf,
  onlyOperation,
  soFar,
  writesOf,
  type Applied,
  type KeyWrite,
  type LockChange,
} from './key-entries.ts';
import { commandBehind } from './obstacles.ts';
import { whyLost } from './recovery.ts';
import { requestOf } from './requests.ts';
import { mentions } from './rule-causes.ts';
import { explain } from './topic-brief.ts';
import type { Topic } from './topic.ts';
import { whyLocked } from './delays.ts';

/** What is known of a key in one key space. */
interface Findings {
  readonly space: KeySpace;
  readonly key: Bytes;
  /** Null if no replica is known to be up to date. */
  readonly stored: StoredKey | null;
  /** These two are oldest first, and include what an unsafe recovery has lost. */
  readonly writes: readonly KeyWrite[];
  readonly locks: readonly LockChange[];
}

/** Without `space`, the transactional key is meant if there is one, and a raw key of that name is told after it. */
export function whyKey(asked: Asked, key: Bytes, space?: 'raw'): Explanation {
  const raw = findingsOf(asked, 'raw', key);
  const txn = space === 'raw' ? null : findingsOf(asked, 'txn', key);
  const main = txn !== null && (exists(asked, txn) || !exists(asked, raw)) ? txn : raw;
  const lock = lockIn(asked, main);
  const topic = lock === null ? valueTopic(asked, main) : lockTopic(asked, main, lock);
  const roots = [
    topic.answer,
    ...(lock === null ? [] : blockedRead(asked, key, lock)),
    ...(main !== raw && typeof raw.stored?.value === 'string'
      ? [valueTopic(asked, raw).answer]
      : []),
  ];
  return explain(asked, {
    ...topic,
    roots,
    concerns: (violation) => mentions(violation, ['key'], key),
  });
}

const findingsOf = (asked: Asked, space: KeySpace, key: Bytes): Findings => ({
  space,
  key,
  stored: storedKey(asked.world, space, key),
  writes: writesOf(asked, space, key),
  locks: space === 'raw' ? [] : lockChangesOf(asked, key),
});

const exists = (asked: Asked, found: Findings): boolean =>
  found.writes.length > 0 || (found.stored?.value ?? lockIn(asked, found)) !== null;

const surviving = <Change extends { applied: Applied }>(
  asked: Asked,
  found: Findings,
  changes: readonly Change[],
): Change[] => changes.filter(({ applied }) => lossOf(asked, applied, found) === null);

const lockIn = (asked: Asked, found: Findings): LockRow | null =>
  found.stored === null
    ? (surviving(asked, found, found.locks).at(-1)?.lock ?? null)
    : found.stored.lock;

function valueTopic(asked: Asked, found: Findings): Topic {
  const { space, key, stored } = found;
  const write = surviving(asked, found, found.writes).at(-1);
  const isKnown = write !== undefined || isOnRecord(asked, space, key);
  const logged = write === undefined ? (isKnown ? null : undefined) : write.value;
  const destroyed = logged === null ? null : destroyedOrigin(asked, found, write);
  const isUndone = write !== undefined && undoes(asked.world, write.applied.event);
  const value = stored !== null ? stored.value : destroyed || isUndone ? undefined : logged;
  const isLogged = value !== undefined && value === logged && !isUndone;
  const origin = isLogged
    ? loggedOrigin(asked, found, write)
    : (destroyed ?? unknownOrigin(asked, key, write));
  const lost = lostCauses(asked, found);
  // The only write that the key ever had may be the lost one.
  const isTold = lost.length === 0 || write !== undefined;
  const wasLocked = found.locks.length > 0;
  const sentence = paragraph([
    value === undefined ? null : valueWords(found, value),
    wasLocked ? t('{key} is not locked.', { key: shown(key) }) : null,
    isTold ? (origin.remark ?? null) : null,
  ]);
  const claims: Claim[] = [
    ...(isTold ? origin.claims : []),
    ...(wasLocked
      ? [{ type: 'holds', key, startTs: null, op: null, at: asked.world.at } as const]
      : []),
  ];
  const root = { ...answer(null, sentence, () => [...lost, ...origin.causes]), claims };
  if (lost.length === 0) {
    const question =
      value === null
        ? t('Why does the key {key} have no value?', { key: shown(key) })
        : t('Why does the key {key} have this value?', { key: shown(key) });
    return { question, answer: root, effect: origin.effect };
  }
  const question = t('Why did the key {key} lose a write?', { key: shown(key) });
  return { question, answer: root, causes: lost };
}

function valueWords({ space, key }: Findings, value: Bytes | null): string {
  const name = shown(key);
  if (space === 'raw')
    return value === null
      ? t('The raw key {key} has no value.', { key: name })
      : t('The raw key {key} holds {value}.', { key: name, value: shown(value) });
  return value === null
    ? t('{key} has no committed value.', { key: name })
    : t('The newest committed value of {key} is {value}.', { key: name, value: shown(value) });
}

/** Empty unless an unsafe recovery lost the key's last write, or a lock that was still on it. */
function lostCauses(asked: Asked, found: Findings): Cause[] {
  const { key, writes, locks } = found;
  const write = writes.at(-1)?.applied;
  const lostWrite = write && lossOf(asked, write, found);
  if (lostWrite) return whyLost(asked, lostWrite, { does: 'write', key });
  const held = locks.at(-1);
  const isLast = held?.lock && held.applied.n > (write?.n ?? -1);
  const lostLock = isLast && lossOf(asked, held.applied, found);
  return lostLock ? whyLost(asked, lostLock, { does: 'lock', key }) : [];
}

/** Where a value comes from. */
interface Origin {
  readonly causes: readonly Cause[];
  readonly claims: readonly Claim[];
  /** What the request behind the causes led to. */
  readonly effect?: string;
  /** What to say if there is no such request. */
  readonly remark?: string;
}

const NOT_KEPT: Claim = { type: 'cannot-tell', isKept: false };

function loggedOrigin(asked: Asked, found: Findings, write: KeyWrite | undefined): Origin {
  const { space, key } = found;
  if (write === undefined)
    return {
      causes: [],
      claims: [{ type: 'unwritten', space, key }],
      remark: t('Nothing has ever written it.'),
    };
  const { applied, value = null } = write;
  const { region, index } = applied.event;
  const startTs = write.startTs === null ? null : Number(write.startTs);
  const wrote = { type: 'wrote', space, key, value, region, index, startTs } as const;
  const sentence = writeWords(asked.world, key, write);
  const call = callBehind(asked, applied);
  // Whoever resolves a lock only finishes the commit, so the value comes from the request that prewrote it.
  const isResolved = call?.does.startsWith('resolve-lock') === true;
  const prewrite = isResolved ? takers(found.locks, startTs, applied).slice(-1) : [];
  const isTraced =
    call !== null && (!isResolved || prewrite.some((each) => lockerOf(asked, each) !== null));
  const op = isTraced ? call.op : onlyOperation(askersOf(asked, key, write));
  const requests = [
    ...(isTraced ? prewrite.map((change) => lockCause(asked, key, change)) : []),
    ...(op === null ? [] : askerOf(asked, op)),
  ];
  const causes = [cause('applied', applied, sentence, () => requests)];
  if (requests.length === 0)
    return {
      causes,
      claims: [{ ...wrote, op: null }, NOT_KEPT],
      remark: t(
        'Entry {index} of Region {region} changed it last. Loom no longer keeps the request behind that entry.',
        { index, region },
      ),
    };
  const client = nodeName(call?.client ?? '');
  return {
    causes,
    claims: [{ ...wrote, op: call?.op ?? null }],
    effect: isResolved
      ? t('{client} finished that commit by resolving the lock on {key}', {
          client,
          key: shown(key),
        })
      : t('that made the last change to {key}', { key: shown(key) }),
  };
}

function writeWords(world: World, key: Bytes, { applied, value, startTs }: KeyWrite): string {
  const { region, index } = applied.event;

  if (startTs === null)
    return value === null
      ? t('Entry {index} of Region {region} deleted {key}.', { index, region, key: shown(key) })
      : t('Entry {index} of Region {region} wrote {key} = {value}.', {
          index,
          region,
          key: shown(key),
          value: shown(value ?? ''),
        });
  const txn = txnLabel(world, startTs);
  return value === null
    ? t('Entry {index} of Region {region} deleted {key} for transaction {txn}.', {
        index,
        region,
        key: shown(key),
        txn,
      })
    : t('Entry {index} of Region {region} committed {key} = {value} for transaction {txn}.', {
        index,
        region,
        key: shown(key),
        value: shown(value ?? ''),
        txn,
      });
}

/** Null unless a store has destroyed the key since its last write, and no replica that counts is known to have it. */
function destroyedOrigin(asked: Asked, found: Findings, write?: KeyWrite): Origin | null {
  const { space, key, stored } = found;
  if (space === 'raw' || typeof stored?.value === 'string') return null;
  const all = soFar(
    asked,
    'raftstore/range-destroyed',
    ({ n, event }) => n > (write?.applied.n ?? -1) && isInRange(key, event),
  );
  // A snapshot carries one store's destroyed range to another.
  const record = all.find(({ id }) => id.node === stored?.store) ?? all[0];
  if (record === undefined) return null;
  const sentence = t('{store} destroyed a range with {key} in it, without a log entry.', {
    store: nodeName(record.id.node),
    key: shown(key),
  });
  return { causes: [cause('applied', record, sentence)], claims: [], remark: sentence };
}

/** The entries on record do not explain what the store has. */
function unknownOrigin(asked: Asked, key: Bytes, write: KeyWrite | undefined): Origin {
  if (write?.value === undefined)
    return {
      causes: [],
      claims: [NOT_KEPT],
      remark: t('Loom cannot tell what changed {key} last: the events that it keeps do not say.', {
        key: shown(key),
      }),
    };
  return {
    causes: [cause('applied', write.applied, writeWords(asked.world, key, write))],
    claims: [{ type: 'cannot-tell', isKept: true }],
    remark: t(
      'Entry {index} of Region {region} is the last on record to change it, but the Region no longer has that change. Loom cannot tell more.',
      { index: write.applied.event.index, region: write.applied.event.region },
    ),
  };
}

/** A request of an outside program has a number too, but it is only passed on, and never starts as an operation. */
function askerOf(asked: Asked, op: number): Cause[] {
  const passed = newest(asked, 'client/outside-sent', ({ event }) => event.op === op);
  return passed === null ? requestOf(asked, op) : commandBehind(asked, passed);
}

/** The entries that gave a transaction the lock that it had last, or before `end`: the first, and a prewrite that replaced it. */
function takers(
  locks: readonly LockChange[],
  startTs: PlainTs | null,
  end?: Applied,
): LockChange[] {
  const before = locks.filter(({ applied }) => applied.n < (end?.n ?? Infinity));
  return before
    .slice(before.findLastIndex(({ lock }) => lock?.startTs !== startTs) + 1)
    .filter(({ lock }, i, held) => lock?.lockType !== held[i - 1]?.lock?.lockType);
}

/** The operation that asked for a lock. The oldest entry that is kept may only have renewed it. */
function lockerOf(asked: Asked, { applied }: LockChange): number | null {
  const call = callBehind(asked, applied);
  return call?.does === 'prewrite' || call?.does === 'acquire-pessimistic-lock' ? call.op : null;
}

function lockCause(asked: Asked, key: Bytes, change: LockChange): Cause {
  const { applied, lock } = change;
  const { region, index } = applied.event;
  const op = lockerOf(asked, change);
  const txn = txnLabel(asked.world, lock?.startTs ?? 0);
  const sentence =
    lock?.lockType === 'Pessimistic'
      ? t('Entry {index} of Region {region} locked {key} for transaction {txn}.', {
          index,
          region,
          key: shown(key),
          txn,
        })
      : t('Entry {index} of Region {region} prewrote {key} for transaction {txn}.', {
          index,
          region,
          key: shown(key),
          txn,
        });
  return cause('applied', applied, sentence, () => (op === null ? [] : askerOf(asked, op)));
}

function lockTopic(asked: Asked, found: Findings, lock: LockRow): Topic {
  const { world } = asked;
  const { key } = found;
  const taken = takers(surviving(asked, found, found.locks), lock.startTs).filter(
    (change) => lockerOf(asked, change) !== null,
  );
  const type = lock.lockType === 'Pessimistic' ? 'client/txn-locking' : 'client/txn-prewriting';
  const askers = soFar(
    asked,
    type,
    ({ event }) => event.startTs === lock.startTs && event.keys.includes(key),
  );
  const op = taken[0] === undefined ? onlyOperation(askers) : lockerOf(asked, taken[0]);
  const sentence = paragraph([
    lockWords(world, key, lock),
    op === null ? t('Loom no longer keeps the request that took the lock.') : null,
  ]);
  const root = answer(taken[0]?.applied ?? null, sentence, () => [
    ...whyLocked(asked, lock.startTs, present(asked), key).filter(({ kind }) => kind !== 'action'),
    ...taken.map((change) => lockCause(asked, key, change)),
    ...(taken.length === 0 && op !== null ? requestOf(asked, op) : []),
  ]);
  const holds: Claim = { type: 'holds', key, startTs: Number(lock.startTs), op, at: world.at };
  return {
    question: t('Why is the key {key} locked?', { key: shown(key) }),
    answer: { ...root, claims: op === null ? [holds, NOT_KEPT] : [holds] },
    effect: t('transaction {txn} still holds its lock on {key}', {
      txn: txnLabel(world, lock.startTs),
      key: shown(key),
    }),
  };
}

function lockWords(world: World, key: Bytes, lock: LockRow): string {
  const owner = txnOf(world, lock.startTs);
  return paragraph([
    owner === null
      ? t('{key} is locked by transaction {startTs}.', {
          key: shown(key),
          startTs: tsWord(world, lock.startTs),
        })
      : ownerWords(shown(key), owner),
    primaryWords(world, key, lock),
  ]);
}

/** Heartbeats renew only the primary's lock, and whoever meets another one asks there. */
function primaryWords(world: World, key: Bytes, own: LockRow): string {
  const { startTs } = own;
  const primary = shown(own.primary);
  const stored = storedKey(world, 'txn', own.primary);
  const lock = key === own.primary ? own : stored?.lock;
  if (lock?.startTs === startTs) {
    const time = lifeLeft(world, lock);
    return time === null
      ? t('Its primary is {primary}, whose lock has expired, so any client may resolve it.', {
          primary,
        })
      : t('Its primary is {primary}, whose lock expires in {time}.', { primary, time });
  }
  const end = stored?.writes.find((write) => write.startTs === startTs)?.writeType;
  if (end === undefined) return t('Its primary is {primary}.', { primary });
  return end === 'Rollback'
    ? t('Its primary, {primary}, is rolled back, so any client may resolve the lock.', { primary })
    : t('Its primary, {primary}, is committed, so any client may resolve the lock.', { primary });
}

function ownerWords(key: string, { name: txn, phase }: Transaction): string {
  switch (phase) {
    case 'open':
      return t('{key} is locked by {txn}, which is open.', { key: shown(key), txn });
    case 'prewriting':
      return t('{key} is locked by {txn}, which is locking its keys.', { key: shown(key), txn });
    case 'committing':
      return t('{key} is locked by {txn}, which is committing.', { key: shown(key), txn });
    case 'committed':
      return t('{key} is locked by {txn}, which is committed.', { key: shown(key), txn });
    case 'rolled-back':
      return t('{key} is locked by {txn}, which is rolled back.', { key: shown(key), txn });
    case 'failed':
      return t('{key} is locked by {txn}, which has failed.', { key: shown(key), txn });
    case 'undetermined':
      return t('{key} is locked by {txn}, which has an unknown outcome.', { key: shown(key), txn });
    case 'abandoned':
      return t('{key} is locked by {txn}, which lost its client.', { key: shown(key), txn });
  }
}

/** The newest read that this very lock has blocked. */
function blockedRead(asked: Asked, key: Bytes, lock: LockRow): Root[] {
  const { world } = asked;
  const blocked = soFar(
    asked,
    'mvcc/read-blocked',
    ({ event }) => event.key === key && event.lockTs === lock.startTs,
  ).at(-1);
  if (blocked === undefined) return [];
  const { readTs, lockTs, verdicts } = blocked.event;
  const statement = t('A read at {readTs} met lock {lockTs} and could not pass it', {
    readTs: tsWord(world, readTs),
    lockTs: tsWord(world, lockTs),
  });
  return [decided(blocked, statement, withPositions(world, decisive(verdicts, true)))];
}

/** The same verdict with its timestamps as they are shown everywhere else: by their position. */
export function withPositions(world: World, verdict: AnyVerdict | null): AnyVerdict | null {
  if (verdict === null) return null;
  const facts = Object.entries(verdict.facts).map(([name, value]) => [
    name,
    /^ts$|Ts$/.test(name) && typeof value === 'number' ? tsWord(world, value) : value,
  ]);
  return { ...verdict, facts: Object.fromEntries(facts) };
}
