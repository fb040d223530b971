// Builds the model for the bank picture, where keys are accounts: each stored balance, what a read would return, and the
// transfers in progress.

import { pdLeader } from '../cluster/pd-group.ts';
import type { Bytes } from '../../../base/bytes.ts';
import type { Micros, NodeId, RegionId } from '../../../tikv/ids.ts';
import type { Operation } from '../../state/clients.ts';
import { canTalk } from '../cluster/reach.ts';
import { regionOfKey, versionsOfKey } from '../transactions/key-lookup.ts';
import { isBalance, type KeyVersions, type TrackedTxn, isVersion } from '../../state/mvcc.ts';
import { canDecide, isAlive, storesOf } from '../cluster/selectors.ts';
import {
  asksPrimary,
  missesCommit,
  readAt,
  settledRead,
  type LockResolution,
} from '../transactions/read-at.ts';
import type { World } from '../../state/world.ts';
import { expiryOf, isTorn, finishedAt, txnOf } from '../transactions/transaction.ts';

/** An account's state. `committed` and `undone` last only while the transfer that caused them is still shown. */
export type AccountState = 'free' | 'locked' | 'expired' | 'committed' | 'undone';

export interface BankAccount {
  readonly key: Bytes;
  /** The newest committed value on the leader, or null if there is none. */
  readonly stored: Bytes | null;
  /** What a new read would return under the current rules. Null if it would find nothing or get no response. */
  readonly read: Bytes | null;
  /** True if a new read would miss a commit, because a safety rule is switched off. */
  readonly isMisread: boolean;
  readonly state: AccountState;
  /** The transaction that put the account into this state. */
  readonly txn: TrackedTxn | null;
  /** Depending on the state, the value pending in the lock, the value before the commit, or the value that was rolled back. */
  readonly other: Bytes | null;
  /** When others may start to remove the lock, or null if there is no lock. */
  readonly expiresAt: Micros | null;
}

export interface Bank {
  readonly accounts: readonly BankAccount[];
  /** The transfers that are in progress or have just ended, in start order. */
  readonly transfers: readonly TrackedTxn[];
  readonly tellers: readonly Teller[];
  /** The sum of the stored balances and the sum that a read would return, or null if a value is not a number. */
  readonly stored: number | null;
  readonly read: number | null;
  /** Why the result of a new read cannot be predicted, or null if it can. */
  readonly outage: BankOutage | null;
  /** True if a read would see only part of a transaction. */
  readonly isWrong: boolean;
  /** False if a key holds something other than a number, in which case the keys are not accounts. */
  readonly isMoney: boolean;
}

/** Why a read is unpredictable: PD issues no timestamps, a Region has no majority, or a disabled rule causes a race. */
export type BankOutage =
  | { readonly type: 'pd' | 'race' }
  | { readonly type: 'region'; readonly key: Bytes };

/** A client, drawn as a teller in front of the accounts. */
export interface Teller {
  readonly client: NodeId;
  /** When the client died, or null if it is alive. */
  readonly deadSince: Micros | null;
  /** The client's current operation. */
  readonly op: Operation | null;
}

export function bankOf(world: World, now: Micros, keys: readonly Bytes[]): Bank {
  const transfers = transfersOf(world, keys);
  const outage = outageOf(world, keys);
  const accounts = keys
    .map((key) => accountOf(world, now, key, transfers))
    .map((account) => (outage === null ? account : { ...account, read: null }));
  return {
    accounts,
    transfers,
    tellers: tellersOf(world, transfers),
    stored: sumOf(accounts.map(({ stored }) => stored)),
    read: sumOf(accounts.map(({ read }) => read)),
    outage,
    isWrong: accounts.some(({ isMisread }) => isMisread) || transfers.some(isTorn),
    isMoney: accounts.every(({ stored }) => stored === null || isBalance(stored)),
  };
}

function outageOf(world: World, keys: readonly Bytes[]): BankOutage | null {
  const isUp = (node: NodeId) => world.nodes[node]?.status === 'up';
  if (pdLeader(world) === null) return { type: 'pd' };
  // Detect a race: a reader waits on each of an async commit's locks, and unless it checks the primary, it acts on
  // whichever lock expires first.
  const isAwaited = (key: Bytes) => {
    const lock = versionsOfKey(world, key)?.lock;
    return (
      lock?.useAsyncCommit === true && lock.primary === key && world.at < expiryOf(world, lock)
    );
  };
  if (!asksPrimary(world) && keys.some(isAwaited)) return { type: 'race' };
  const isServed = (region: RegionId | null) =>
    region === null ||
    storesOf(world).some(
      (store) =>
        isUp(store) &&
        canDecide(world, region, (voter) => isUp(voter) && canTalk(world, store, voter)),
    );
  const key = keys.find((each) => !isServed(regionOfKey(world, each)));
  return key === undefined ? null : { type: 'region', key };
}

const sumOf = (values: readonly (Bytes | null)[]): number | null =>
  values.every(isBalance) ? values.reduce((sum, value) => sum + Number(value), 0) : null;

function accountOf(
  world: World,
  now: Micros,
  key: Bytes,
  transfers: readonly TrackedTxn[],
): BankAccount {
  const versions = versionsOfKey(world, key);
  const base = { key, expiresAt: null, isMisread: false };
  if (versions === null)
    return { ...base, stored: null, read: null, state: 'free', txn: null, other: null };
  const { lock } = versions;
  const latestTs = Number.MAX_SAFE_INTEGER;
  const stored = valueAt(versions, latestTs, 'passed');
  if (lock !== null)
    return {
      ...base,
      stored,
      read: settledRead(world, versions, latestTs).value,
      isMisread: missesCommit(world, versions, latestTs),
      state: now >= expiryOf(world, lock) ? 'expired' : 'locked',
      txn: txnOf(world, lock.startTs),
      other: lock.lockType === 'Pessimistic' ? null : valueAt(versions, latestTs, 'committed'),
      expiresAt: expiryOf(world, lock),
    };
  return { ...base, stored, read: stored, ...lastChange(versions, transfers) };
}

function lastChange(
  versions: KeyVersions,
  transfers: readonly TrackedTxn[],
): Pick<BankAccount, 'state' | 'txn' | 'other'> {
  const endOf = ({ keys }: TrackedTxn) => keys.find(({ key }) => key === versions.key)?.end;
  const newest = versions.writes.find(isVersion);
  const committed = transfers.findLast(
    (txn) => endOf(txn) === 'committed' && txn.startTs === newest?.startTs,
  );
  if (committed !== undefined) {
    const at = committed.commitTs ?? committed.startTs;
    return { state: 'committed', txn: committed, other: valueAt(versions, at - 1, null) };
  }
  const undone = transfers.findLast((txn) => endOf(txn) === 'rolled-back');
  if (undone === undefined) return { state: 'free', txn: null, other: null };
  const [, other = null] = undone.buffer.find(([key]) => key === versions.key) ?? [];
  return { state: 'undone', txn: undone, other };
}

/** Reads the key at `ts`. A `passed` lock is ignored, and a `committed` lock supplies the value. */
function valueAt(versions: KeyVersions, ts: number, resolved: LockResolution | null): Bytes | null {
  const { result } = readAt(versions, ts, { resolved });
  return result.type === 'found' ? result.value : null;
}

/** Returns the latest transfer, and all those that overlapped it or have left locks behind. */
function transfersOf(world: World, keys: readonly Bytes[]): TrackedTxn[] {
  const all = world.transactions.list.filter((txn) => isTransfer(txn, keys));
  const newest = all.at(-1);
  if (newest === undefined) return [];
  return all.filter((txn) => {
    const endedAt = finishedAt(txn);
    return txn === newest || endedAt === null || endedAt > newest.begunAt;
  });
}

/**
 * Checks whether a transaction reads or locks accounts in order to change them. A write-only transaction just opens
 * accounts, so it counts only while it is in progress.
 */
function isTransfer(txn: TrackedTxn, keys: readonly Bytes[]): boolean {
  const { reads, buffer, phase, move } = txn;
  if (txn.pessimistic && txn.keys.some(({ key }) => keys.includes(key))) return true;
  if (buffer.length > 0)
    return (
      (reads.length > 0 || finishedAt(txn) === null) && buffer.some(([key]) => keys.includes(key))
    );
  if (phase !== 'open' && phase !== 'abandoned' && phase !== 'failed') return false;
  if (reads.length > 0) return reads.some(({ key }) => keys.includes(key));
  return move !== null && keys.includes(move.from);
}

/** Returns the total balance when a transaction began, or null if that is no longer known. */
export const totalBefore = (world: World, { accounts }: Bank, txn: TrackedTxn): number | null =>
  sumOf(
    accounts.map(({ key }) => {
      const versions = versionsOfKey(world, key);
      return versions === null ? null : valueAt(versions, txn.startTs, 'passed');
    }),
  );

/** The number of clients shown. Those with a transfer take priority. */
const TELLERS = 2;

function tellersOf(world: World, transfers: readonly TrackedTxn[]): Teller[] {
  const busy = transfers.map(({ client }) => client).toReversed();
  const clients = [...new Set([...busy, ...Object.keys(world.clients)])].slice(0, TELLERS);
  return clients.toSorted().map((client) => {
    const node = world.nodes[client];
    const isDead = node !== undefined && !isAlive(world, client);
    return {
      client,
      deadSince: isDead ? node.since : null,
      op: world.clients[client]?.open.at(-1) ?? null,
    };
  });
}
