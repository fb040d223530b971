// Answers why a key has its value or its lock: by the log entry that made it so, and the request behind that entry.

import { isInRange, type Bytes } from '../../base/bytes.ts';
import { paragraph, t } from '../../language/translate.ts';
import { isRaw } from '../../tikv/client/request.ts';
import type { PlainTs } from '../../tikv/mvcc/timestamp.ts';
import type { KeySpace } from '../../tikv/raftstore/key-space.ts';
import { lifeLeft } from '../clients/versions-text.ts';
import { requestWords } from '../clients/request-words.ts';
import { having, newest, present, type Asked, type RecordOf } from '../journal/search.ts';
import type { AnyVerdict } from '../rules/rule-words.ts';
import { nodeName, shown } from '../state/format.ts';
import type { LockRow } from '../state/mvcc.ts';
import type { World } from '../state/world.ts';
import { storedKey, undoes, type StoredKey } from '../picture/stored-key.ts';
import { txnOf } from '../transactions/transaction.ts';
import { tsWord, txnLabel } from '../transactions/txn-words.ts';
import { answer, cause, decided, decisive, type Cause, type Root } from './cause.ts';
import type { Claim } from './claims.ts';
import { explain, type Explanation, type Topic } from './explanation.ts';
import {
  callBehind,
  isOnRecord,
  lockChangesOf,
  lossOf,
  onlyAsker,
  onlyOperation,
  soFar,
  wantedBy,
  writesOf,
  type Applied,
  type KeyWrite,
  type LockChange,
} from './key-entries.ts';
import { commandBehind } from './obstacles.ts';
import { whyLost } from './recovery.ts';
import { requestOf } from './requests.ts';
import { mentions } from './rule-causes.ts';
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
  const main = txn !== null && weightOf(asked, txn) >= weightOf(asked, raw) ? txn : raw;
  const lock = lockIn(asked, main);
  const topic = lock === null ? valueTopic(asked, main) : lockTopic(asked, main, lock);
  const hasTwin = main !== raw && typeof raw.stored?.value === 'string';
  const roots = [
    topic.answer,
    ...(lock === null ? [] : blockedRead(asked, key, lock)),
    ...(hasTwin ? [valueTopic(asked, raw).answer] : []),
  ];
  return explain(asked, { ...topic, roots, concerns: (each) => mentions(each, ['key'], key) });
}

const findingsOf = (asked: Asked, space: KeySpace, key: Bytes): Findings => ({
  space,
  key,
  stored: storedKey(asked.world, space, key),
  writes: writesOf(asked, space, key),
  locks: space === 'raw' ? [] : lockChangesOf(asked, key),
});

/** A key that exists counts for more than one that somebody has only tried to write. */
function weightOf(asked: Asked, found: Findings): number {
  if (found.writes.length > 0 || (found.stored?.value ?? lockIn(asked, found)) !== null) return 2;
  return attemptOn(asked, found) === null ? 0 : 1;
}

/** The newest request to give the key a value. */
const attemptOn = (asked: Asked, { space, key }: Findings): RecordOf<'client/op-started'> | null =>
  newest(
    asked,
    'client/op-started',
    ({ event: { request } }) =>
      isRaw(request) === (space === 'raw') && typeof wantedBy(request, key) === 'string',
  );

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
  const told = write === undefined ? unwritten(asked, found) : loggedOrigin(asked, found, write);
  const origin = isLogged ? told : (destroyed ?? unknownOrigin(asked, key, write));
  const lost = lostCauses(asked, found);
  // The only write that the key ever had may be the lost one.
  const isTold = lost.length === 0 || write !== undefined;
  const wasLocked = found.locks.length > 0;
  const name = shown(key);
  const sentence = paragraph([
    value === undefined ? null : valueWords(found, value),
    wasLocked ? t('{key} is not locked.', { key: name }) : null,
    isTold ? (origin.remark ?? null) : null,
  ]);
  const unlocked: Claim = { type: 'holds', key, startTs: null, op: null, at: asked.world.at };
  const claims = [...(isTold ? origin.claims : []), ...(wasLocked ? [unlocked] : [])];
  const root = { ...answer(null, sentence, () => [...lost, ...origin.causes]), claims };
  if (lost.length > 0)
    return {
      question: t('Why did the key {key} lose a write?', { key: name }),
      answer: root,
      causes: lost,
    };
  const question =
    value === null
      ? t('Why does the key {key} have no value?', { key: name })
      : t('Why does the key {key} have this value?', { key: name });
  return { question, answer: root, effect: origin.effect };
}

function valueWords({ space, key: bytes, stored }: Findings, value: Bytes | null): string {
  const key = shown(bytes);
  if (value !== null)
    return space === 'raw'
      ? t('The raw key {key} holds {value}.', { key, value: shown(value) })
      : t('The newest committed value of {key} is {value}.', { key, value: shown(value) });
  if (space === 'raw') return t('The raw key {key} has no value.', { key });
  const version = stored?.writes.find(({ writeType }) => ['Put', 'Delete'].includes(writeType));
  return version?.writeType === 'Delete'
    ? t(
        '{key} has no value. Its newest version is a tombstone, a Delete record that hides any older version.',
        { key },
      )
    : t('{key} has no committed value.', { key });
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

function unwritten(asked: Asked, found: Findings): Origin {
  const attempt = attemptOn(asked, found)?.event;
  const remark = attempt
    ? t('Operation {op} asked to {request}, but that has not taken effect.', {
        op: attempt.op,
        request: requestWords(attempt.request),
      })
    : t('No write to it has taken effect.');
  return {
    causes: [],
    claims: [{ type: 'unwritten', space: found.space, key: found.key }],
    remark,
  };
}

function loggedOrigin(asked: Asked, { space, key, locks }: Findings, write: KeyWrite): Origin {
  const { applied, value = null } = write;
  const { region, index } = applied.event;
  const startTs = write.startTs === null ? null : Number(write.startTs);
  const wrote = { type: 'wrote', space, key, value, region, index, startTs } as const;
  const call = callBehind(asked, applied);
  // Whoever resolves a lock only finishes the commit, so the value comes from the request that prewrote it.
  const isResolved = call?.does.startsWith('resolve-lock') === true;
  const prewrite = isResolved ? takers(locks, startTs, applied).slice(-1) : [];
  const isTraced =
    call !== null && (!isResolved || prewrite.some((each) => lockerOf(asked, each) !== null));
  const requests = [
    ...(isTraced ? prewrite.map((change) => lockCause(asked, key, change)) : []),
    ...askerOf(asked, isTraced ? call.op : onlyAsker(asked, key, write)),
  ];
  const causes = [cause('fact', applied, writeWords(asked.world, key, write), () => requests)];
  if (requests.length === 0) {
    const remark = t(
      'Entry {index} of Region {region} changed it last. Loom no longer keeps the request behind that entry.',
      { index, region },
    );
    return { causes, claims: [{ ...wrote, op: null }, NOT_KEPT], remark };
  }
  const [client, name] = [nodeName(call?.client ?? ''), shown(key)];
  const effect = isResolved
    ? t('{client} finished that commit by resolving the lock on {key}', { client, key: name })
    : t('that made the last change to {key}', { key: name });
  return { causes, claims: [{ ...wrote, op: call?.op ?? null }], effect };
}

function writeWords(world: World, key: Bytes, { applied, value, startTs }: KeyWrite): string {
  const { region, index } = applied.event;
  const does = value === null ? 'delete' : startTs === null ? 'write' : 'commit';
  const txn = startTs === null ? '' : txnLabel(world, startTs);
  return t(
    'Entry {index} of Region {region} {does, select, delete {deleted {key}} write {wrote {key} = {value}} other {committed {key} = {value}}}{isOfTxn, select, true { for transaction {txn}} other {}}.',
    { index, region, does, key: shown(key), value: shown(value ?? ''), isOfTxn: txn !== '', txn },
  );
}

/** Null unless a store has destroyed the key since its last write, and no replica that counts is known to have it. */
function destroyedOrigin(asked: Asked, found: Findings, write?: KeyWrite): Origin | null {
  const { space, key, stored } = found;
  if (space === 'raw' || typeof stored?.value === 'string') return null;
  const since = soFar(asked, 'raftstore/range-destroyed', ({ n }) => n > (write?.applied.n ?? -1));
  const all = since.filter(({ event }) => isInRange(key, event));
  // A snapshot carries one store's destroyed range to another.
  const record = all.find(({ id }) => id.node === stored?.store) ?? all[0];
  if (record === undefined) return null;
  const sentence = t('{store} destroyed a range with {key} in it, without a log entry.', {
    store: nodeName(record.id.node),
    key: shown(key),
  });
  return { causes: [cause('fact', record, sentence)], claims: [], remark: sentence };
}

/** The entries on record do not explain what the store has. */
function unknownOrigin(asked: Asked, key: Bytes, write: KeyWrite | undefined): Origin {
  const untold = t(
    'Loom cannot tell what changed {key} last: the events that it keeps do not say.',
    { key: shown(key) },
  );
  if (write?.value === undefined) return { causes: [], claims: [NOT_KEPT], remark: untold };
  const { index, region } = write.applied.event;
  const remark = t(
    'Entry {index} of Region {region} is the last on record to change it, but the Region no longer has that change. Loom cannot tell more.',
    { index, region },
  );
  const causes = [cause('fact', write.applied, writeWords(asked.world, key, write))];
  return { causes, claims: [{ type: 'cannot-tell', isKept: true }], remark };
}

/** A request of an outside program has a number too, but it is only passed on, and never starts as an operation. */
function askerOf(asked: Asked, op: number | null): Cause[] {
  if (op === null) return [];
  const passed = newest(asked, 'client/outside-sent', having({ op }));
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
  const txn = txnLabel(asked.world, lock?.startTs ?? 0);
  const sentence = t(
    'Entry {index} of Region {region} {type, select, Pessimistic {locked} other {prewrote}} {key} for transaction {txn}.',
    { index, region, type: lock?.lockType ?? 'Put', key: shown(key), txn },
  );
  return cause('fact', applied, sentence, () => askerOf(asked, lockerOf(asked, change)));
}

function lockTopic(asked: Asked, found: Findings, lock: LockRow): Topic {
  const { world } = asked;
  const { key } = found;
  const { startTs } = lock;
  const changes = takers(surviving(asked, found, found.locks), startTs);
  const taken = changes.filter((change) => lockerOf(asked, change) !== null);
  const type = lock.lockType === 'Pessimistic' ? 'client/txn-locking' : 'client/txn-prewriting';
  const askers = soFar(asked, type, having({ startTs })).filter(({ event }) =>
    event.keys.includes(key),
  );
  const op = taken[0] === undefined ? onlyOperation(askers) : lockerOf(asked, taken[0]);
  const [name, txn] = [shown(key), txnLabel(world, startTs)];
  const sentence = paragraph([
    t(
      '{key} is locked by {phase, select, unknown {transaction {txn}} open {{txn}, which is open} prewriting {{txn}, which is locking its keys} committing {{txn}, which is committing} committed {{txn}, which is committed} failed {{txn}, which has failed} undetermined {{txn}, which has an unknown outcome} abandoned {{txn}, which lost its client} other {{txn}, which is rolled back}}.',
      { key: name, txn, phase: txnOf(world, startTs)?.phase ?? 'unknown' },
    ),
    primaryWords(world, key, lock),
    op === null ? t('Loom no longer keeps the request that took the lock.') : null,
  ]);
  // The lock's own request comes first, before any that its holder waits for.
  const root = answer(taken[0]?.applied ?? null, sentence, () => [
    ...(taken.length > 0 ? taken.map((each) => lockCause(asked, key, each)) : askerOf(asked, op)),
    ...whyLocked(asked, startTs, present(asked), key).filter(({ kind }) => kind !== 'action'),
  ]);
  const holds: Claim = { type: 'holds', key, startTs: Number(startTs), op, at: world.at };
  return {
    question: t('Why is the key {key} locked?', { key: name }),
    answer: { ...root, claims: op === null ? [holds, NOT_KEPT] : [holds] },
    effect: t('transaction {txn} still holds its lock on {key}', { txn, key: name }),
  };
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

/** The newest read that this very lock has blocked. */
function blockedRead(asked: Asked, key: Bytes, lock: LockRow): Root[] {
  const { world } = asked;
  const blocked = soFar(asked, 'mvcc/read-blocked', having({ key, lockTs: lock.startTs })).at(-1);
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
