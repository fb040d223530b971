// The keys of the newest transaction that writes: what each lock says, who has checked it, and what follows from them all.

import type { Bytes } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import {
  leaderOfKey,
  regionOfKey,
  versionsOfKey,
} from '../../../projections/transactions/key-home.ts';
import { isAlive } from '../../../projections/cluster/questions.ts';
import { listed, nodeName, shown } from '../../../projections/state/format.ts';
import { newestValue, ordinalOf, type Transaction } from '../../../projections/state/mvcc.ts';
import type { World } from '../../../projections/state/world.ts';
import type { PlainTs } from '../../../tikv/mvcc/timestamp.ts';
import type { Micros } from '../../../tikv/ids.ts';
import type { ProgressStep } from './picture-parts.tsx';

export interface LockCard {
  readonly key: Bytes;
  readonly isPrimary: boolean;
  readonly home: string;
  /** The newest committed value. */
  readonly value: string;
  readonly state: 'locked' | 'no lock' | 'committed' | 'rolled back';
  readonly title: string;
  /** What the lock or the record says. */
  readonly fields: readonly (readonly [name: string, value: string])[];
  /** Another client has asked this key's store about the transaction. */
  readonly check: string | null;
}

export interface Locks {
  readonly cards: readonly LockCard[];
  /** Keys that are left out. */
  readonly more: number;
  readonly head: string | null;
  readonly steps: readonly ProgressStep[];
  /** Explains a timestamp such as `12½`, if one is shown. */
  readonly note: string | null;
}

const LOCKS_KEYS_MAX = 6;

export function locksOf(world: World, now: Micros): Locks {
  const txn = world.transactions.list.findLast(({ asked }) => asked.length > 0);
  if (txn === undefined) return { cards: [], more: 0, head: null, steps: [], note: null };
  const keys = [...new Set([...txn.buffer.map(([key]) => key), ...txn.keys.map(({ key }) => key)])];
  const cards = keys
    .toSorted()
    .slice(0, LOCKS_KEYS_MAX)
    .map((key) => cardOf(world, now, txn, key));
  const between = cards
    .flatMap(({ fields }) => fields)
    .find(([name, value]) => name.endsWith('_ts') && value.endsWith('½'))?.[1];
  const written =
    keys.length > LOCKS_KEYS_MAX
      ? t('{count} keys', { count: keys.length })
      : listed(keys.map(shown));
  return {
    cards,
    more: keys.length - cards.length,
    head:
      txn.path === 'async'
        ? t('{client} writes {keys} in an async commit', { client: txn.client, keys: written })
        : t('{client} writes {keys} in a transaction', { client: txn.client, keys: written }),
    steps: stepsOf(world, txn),
    note:
      between === undefined
        ? null
        : t('{between} means just after timestamp {ts}.', { between, ts: between.slice(0, -1) }),
  };
}

const position = (world: World, ts: PlainTs): string =>
  ordinalOf(world.transactions, ts) ?? `${ts}`;

function cardOf(world: World, now: Micros, txn: Transaction, key: Bytes): LockCard {
  const versions = versionsOfKey(world, key);
  const value = versions && newestValue(versions);
  const leader = leaderOfKey(world, key);
  const own = txn.keys.find((each) => each.key === key);
  const isPrimary = key === txn.primary;
  const checker = txn.checkedKeys?.includes(key) === true ? txn.met.at(-1)?.client : undefined;
  const isUnlocked = (own?.lockedAt ?? null) === null;
  // The primary is also asked while its lock is alive, which settles nothing yet.
  const counts = txn.path !== 'async' || txn.checked !== null;
  const card = {
    key,
    isPrimary,
    home:
      leader === null
        ? t('Region {region}', { region: String(regionOfKey(world, key)) })
        : t('Region {region} on {store}', {
            region: String(regionOfKey(world, key)),
            store: nodeName(leader),
          }),
    value: value === null ? t('none') : shown(value),
    check:
      checker === undefined || !counts
        ? null
        : txn.checked === 'committed'
          ? t('{checker} found a decision', { checker })
          : isUnlocked
            ? t('{checker} found no lock', { checker })
            : t('{checker} found the lock', { checker }),
  };
  const least =
    own?.minCommitTs === undefined
      ? []
      : [['min_commit_ts', position(world, own.minCommitTs)] as const];
  const lock = versions?.lock?.startTs === txn.startTs ? versions.lock : null;
  if (lock !== null) {
    const written = txn.buffer.find(([each]) => each === key)?.[1];
    const fields = [
      ...(written === undefined
        ? []
        : [[t('new value'), written === null ? t('none') : shown(written)] as const]),
      isPrimary && lock.useAsyncCommit
        ? (['secondaries', lock.secondaries.map(shown).join(', ') || t('none')] as const)
        : (['primary', shown(lock.primary)] as const),
      ...least,
    ];
    const isExpired = now >= (own?.expiresAt ?? Infinity);
    return { ...card, state: 'locked', title: isExpired ? t('Expired lock') : t('Lock'), fields };
  }
  const write = versions?.writes.find(({ startTs }) => startTs === txn.startTs);
  // Untranslated: this is a state.
  const unlocked = 'no lock';
  // Untranslated: this is a state.
  const undone = 'rolled back';
  if (write === undefined) return { ...card, state: unlocked, title: t('No lock'), fields: [] };
  // Untranslated: this is TiKV’s identifier.
  const isRollback = write.writeType === 'Rollback';
  if (isRollback)
    return {
      ...card,
      state: undone,
      title: t('Rollback record'),
      fields: [[t('late prewrite'), t('will fail')]],
    };
  return {
    ...card,
    state: 'committed',
    title: t('Commit record'),
    fields: [['commit_ts', position(world, write.commitTs)]],
  };
}

function stepsOf(world: World, txn: Transaction): ProgressStep[] {
  const { client, met, checked, keys, buffer, commitTs, primary } = txn;
  const steps: ProgressStep[] = [];
  const add = (text: string, state: ProgressStep['state'] = 'done') => steps.push({ text, state });
  const locked = keys.filter(({ lockedAt }) => lockedAt !== null);
  const all = Math.max(buffer.length, locked.length);
  const meeting = met.at(-1);
  if (txn.phase === 'abandoned' || !isAlive(world, client))
    add(
      t('{client} died. {count} of {all} keys were prewritten', {
        client,
        count: locked.length,
        all,
      }),
      'failed',
    );
  else if (txn.path !== '1pc')
    add(
      t('{count} of {all} keys are prewritten', { count: locked.length, all }),
      locked.length < all ? 'waiting' : 'done',
    );
  if (meeting !== undefined && primary !== null)
    add(
      t('{client} meets the lock on {key}, and asks the primary, {primary}', {
        client: meeting.client,
        key: shown(meeting.key),
        primary: shown(primary),
      }),
    );
  const hasAsked = buffer.every(([key]) => txn.checkedKeys?.includes(key));
  if (checked === 'missing') add(t('A lock is missing, so it can never commit'), 'failed');
  if (checked === 'locked' && hasAsked) add(t('Every key is locked, so it is committed'));
  if (commitTs === null || !keys.some(({ end }) => end === 'committed')) return steps;
  const least = locked
    .toSorted((a, b) => (a.key < b.key ? -1 : 1))
    .flatMap(({ minCommitTs }) => minCommitTs ?? []);
  const isLargest = least.length <= LOCKS_KEYS_MAX && Math.max(...least.map(Number)) === commitTs;
  const at = position(world, commitTs);
  // Untranslated: this is a formula.
  const formula = `commit_ts = max(${least.map((ts) => position(world, ts)).join(', ')}) = ${at}`;
  add(isLargest ? formula : t('It committed at timestamp {at}', { at }));
  return steps;
}
