// A transaction as at most five stages. A stage is done once a store has applied it, so the chips agree with the tiles.

import type { Bytes } from '../../../base/bytes.ts';
import { t } from '../../../language/translate.ts';
import type { ClientRequest } from '../../../tikv/client/request.ts';
import { capital, listed } from '../../state/format.ts';
import type { Transaction } from '../../state/mvcc.ts';
import type { World } from '../../state/world.ts';
import { regionOfKey } from '../../topics/transactions/key-home.ts';
import { keysEnded } from '../../topics/transactions/transaction.ts';
import { brief, briefKeys } from './entry-label.ts';
import type { Step } from './parts.ts';

export interface Stage extends Step {
  readonly keys: readonly Bytes[];
  readonly locks: boolean;
}

export const MOST_STEPS = 5;

export const fewKeys = (keys: readonly Bytes[]): string =>
  keys.length === 2 ? listed(keys.map(brief)) : briefKeys(keys);

export function keysNamed(request: ClientRequest): readonly Bytes[] {
  if (request.type === 'move') return [request.from, request.to];
  if ('pairs' in request) return request.pairs.map(([key]) => key);
  return 'keys' in request ? request.keys : 'key' in request ? [request.key] : [];
}

const VERBS = {
  read: (keys: string) => [t('read {keys}', { keys }), t('Read')],
  lock: (keys: string) => [t('lock {keys}', { keys }), t('lock')],
  prewrite: (keys: string) => [t('prewrite {keys}', { keys }), t('prewrite')],
  commit: (keys: string) => [t('commit {keys}', { keys }), t('commit')],
  primary: (key: string) => [t('Commit {key}, the primary', { key }), t('commit')],
  follow: (keys: string) => [t('commit {keys}', { keys }), t('Finish (context: a transaction)')],
  'one-phase': (keys: string) => [t('Commit {keys} in one phase', { keys }), t('commit')],
};

type Planned = readonly [verb: keyof typeof VERBS, keys: readonly Bytes[], isDone: boolean];

const distinct = (keys: readonly Bytes[]): Bytes[] => [...new Set(keys)];

const hasBegunCommit = (txn: Transaction): boolean =>
  txn.phase === 'prewriting' || txn.calls.length > 0;

const hasLocked = (txn: Transaction | null, keys: readonly Bytes[]): boolean =>
  keys.every((key) => txn?.keys.some((row) => row.key === key && row.lockedAt !== null));

/** `request` is the transfer, or else the statement that is under way or has failed. A transfer has stages before it begins. */
export function txnStages(
  world: World,
  txn: Transaction | null,
  request: ClientRequest | null,
): Stage[] {
  const reads = readStages(txn, request);
  const commits = commitStages(world, txn, request);
  const locks = lockStages(txn, request, MOST_STEPS - reads.length - commits.length);
  return [...reads, ...locks, ...commits].map(([verb, keys, isDone]) => {
    const named = request?.type === 'move' && keys.length === 2 ? t('both') : fewKeys(keys);
    const [words = '', shortWords = ''] = VERBS[verb](named).map(capital);
    const locks = verb === 'lock' || verb === 'prewrite';
    const done = verb === 'read' || locks ? 'done' : 'committed';
    return {
      words: keys.length === 0 ? shortWords : words,
      shortWords,
      keys,
      locks,
      state: isDone ? done : 'to-do',
    };
  });
}

function readStages(txn: Transaction | null, request: ClientRequest | null): Planned[] {
  const read = distinct(txn?.reads.map(({ key }) => key) ?? []);
  if (request?.type === 'move')
    return request.pessimistic ? [] : [['read', keysNamed(request), (txn?.buffer.length ?? 0) > 0]];
  if (request?.type === 'read' || request?.type === 'txn-get' || request?.type === 'txn-scan')
    return [['read', keysNamed(request), false]];
  return read.length === 0 ? [] : [['read', read, true]];
}

/** Each statement that locks has a stage while there is room. After that, the oldest share one. */
function lockStages(
  txn: Transaction | null,
  request: ClientRequest | null,
  room: number,
): Planned[] {
  if (request?.type === 'move')
    return request.pessimistic
      ? [['lock', keysNamed(request), hasLocked(txn, keysNamed(request))]]
      : [];
  if (!txn?.pessimistic) return [];
  const wanted = request?.type === 'lock' || request?.type === 'insert' ? keysNamed(request) : [];
  const seen = new Set(wanted);
  const statements = hasBegunCommit(txn) ? txn.asked.slice(0, -1) : txn.asked;
  const held = statements.map(({ keys }) =>
    keys.filter((key) => hasLocked(txn, [key]) && !seen.has(key) && seen.add(key)),
  );
  const groups = [...held, wanted].filter((keys) => keys.length > 0);
  if (groups.length > room) groups.unshift(groups.splice(0, groups.length - room + 1).flat());
  return groups.map((keys) => ['lock', keys, !keys.some((key) => wanted.includes(key))]);
}

function commitStages(
  world: World,
  txn: Transaction | null,
  request: ClientRequest | null,
): Planned[] {
  const move = request?.type === 'move' ? request : null;
  const buffered =
    move === null ? (txn?.buffer.map(([key]) => key) ?? []) : keysNamed(move).toSorted();
  const keys =
    txn !== null && hasBegunCommit(txn) ? (txn.asked.at(-1)?.keys ?? buffered) : buffered;
  if (keys.length === 0) return [];
  const primary = txn?.primary ?? keys[0] ?? '';
  const calls = txn?.calls ?? [];
  // The keys in the primary's Region are committed with it. The call still knows them after a split or a merge.
  const home = regionOfKey(world, primary);
  const first =
    calls.findLast((call) => call.keys.includes(primary))?.keys ??
    distinct([primary, ...keys]).filter((key) => regionOfKey(world, key) === home);
  const rest = keys.filter((key) => !first.includes(key));
  const path = txn?.path ?? (move?.onePc ? '1pc' : move?.asyncCommit ? 'async' : '2pc');
  const isCommitted = txn !== null && txn.committedAt !== null;
  if (path === '1pc' && (rest.length === 0 || isCommitted))
    return [['one-phase', keys, isCommitted]];
  const isPrewritten =
    isCommitted ||
    (txn?.committingAt ?? null) !== null ||
    keys.every((key) => calls.some((call) => call.hasSucceeded && call.keys.includes(key)));
  const prewrite: Planned = (txn ?? move)?.pessimistic
    ? ['prewrite', keys, isPrewritten]
    : ['lock', keys, isPrewritten || hasLocked(txn, keys)];
  const committed = txn === null ? [] : keysEnded(txn, 'committed');
  // A key that is only checked for its absence gets no lock, and needs no commit.
  const isOver = (key: Bytes): boolean =>
    committed.includes(key) || (isCommitted && !hasLocked(txn, [key]));
  if (path === 'async') return [prewrite, ['commit', keys, keys.every(isOver)]];
  if (rest.length === 0) return [prewrite, ['commit', keys, isCommitted]];
  return [
    prewrite,
    // A lesson asks which commit decides, so the step does not tell beforehand.
    [first.length === 1 && isCommitted ? 'primary' : 'commit', first, isCommitted],
    ['follow', rest, rest.every(isOver)],
  ];
}
