// Adapts the cluster picture to lessons about locks. For each key of the newest writing transaction, it shows the lock or
// write record, and who has checked it.

import type { Bytes } from '../../../../base/bytes.ts';
import { t } from '../../../../language/translate.ts';
import type { Micros } from '../../../../tikv/ids.ts';
import type { PlainTs } from '../../../../tikv/mvcc/timestamp.ts';
import { boundOf } from '../../../../tikv/raftstore/key-space.ts';
import { isAlive } from '../../../topics/cluster/selectors.ts';
import { listed, series, shown } from '../../../state/format.ts';
import type { KeyVersions, LockRow, TrackedTxn } from '../../../state/mvcc.ts';
import { rowAt } from '../../../state/stored.ts';
import type { World } from '../../../state/world.ts';
import { txnOf } from '../../../topics/transactions/transaction.ts';
import { tsWord } from '../../../topics/transactions/txn-words.ts';
import { withTiles, type CardModel, type TileModel } from '../cards.ts';
import { clipBytes } from '../entry-label.ts';
import { saying, type ClientCard, type TileCaption, type ClientStep } from '../parts.ts';
import { versionsOf } from '../store-keys.ts';
import { clientStep } from '../txn-work.ts';
import type { PictureTopic } from './topic.ts';

const MAX_KEYS = 6;

const newestWriter = ({ transactions }: World): TrackedTxn | undefined =>
  transactions.list.findLast(({ asked }) => asked.length > 0);

const keysOf = ({ buffer, keys }: TrackedTxn): Bytes[] =>
  [...new Set([...buffer.map(([key]) => key), ...keys.map(({ key }) => key)])].toSorted();

/** The `min_commit_ts` of each lock in an async commit, in key order. */
const minCommitsOf = ({ keys }: TrackedTxn): PlainTs[] =>
  keys.toSorted((a, b) => (a.key < b.key ? -1 : 1)).flatMap(({ minCommitTs }) => minCommitTs ?? []);

function primaryLinkWords({ primary, secondaries, useAsyncCommit }: LockRow, key: Bytes): string[] {
  if (primary !== key) return [t('points to {key}', { key: shown(primary) })];
  if (!useAsyncCommit || secondaries.length === 0) return [t('primary')];
  const keys = series(secondaries.map(shown));
  return [
    t('primary, lists {keys}', { keys }),
    t('primary of {keys}', { keys }),
    t('lists {keys}', { keys }),
  ];
}

/** Describes the lock, commit record or rollback record that a transaction has left on one replica of a key. */
function captionOf(
  world: World,
  now: Micros,
  txn: TrackedTxn,
  row?: KeyVersions | null,
): TileCaption {
  if (row?.lock?.startTs === txn.startTs) {
    const trackedKey = txn.keys.find(({ key }) => key === row.key);
    const minCommit =
      trackedKey?.minCommitTs === undefined ? null : tsWord(world, trackedKey.minCommitTs);
    // Untranslated: these are TiKV’s identifiers.
    const fields =
      minCommit === null
        ? []
        : [`min_commit_ts ${minCommit}`, `commit_ts ≥ ${minCommit}`, `ts ≥ ${minCommit}`];
    const pointer = primaryLinkWords(row.lock, row.key);
    const expired =
      now >= (trackedKey?.expiresAt ?? Infinity)
        ? pointer.map((lock) => t('expired · {lock}', { lock }))
        : [];
    const lines = [[...expired, ...pointer], ...(fields.length > 0 ? [fields] : [])];
    return { kind: 'lock', lines };
  }
  const write = row?.writes.find(({ startTs }) => startTs === txn.startTs);
  if (write === undefined) {
    // Show no caption if another transaction has locked the key.
    if (row?.lock) return { kind: 'none', lines: [] };
    const isComing = world.flights.some(
      ({ from, message, doomed }) =>
        from === txn.client &&
        doomed === null &&
        message.type === 'txn-request' &&
        message.request.type === 'prewrite' &&
        message.request.mutations.some(({ key }) => key === row?.key),
    );
    const coming = isComing ? [[t('its prewrite has not arrived'), t('on its way')]] : [];
    return { kind: 'none', lines: [[t('no lock')], ...coming] };
  }
  const wasLocked = txn.keys.some(({ key, lockedAt }) => key === row?.key && lockedAt !== null);
  const purpose = wasLocked ? [] : [[t('a late prewrite will fail'), t('prewrites fail')]];
  if (write.writeType === 'Rollback') {
    const lines = [[t('Rollback record')], ...purpose];
    return { kind: 'rollback', wasMissing: !wasLocked, lines };
  }
  // Untranslated: these are TiKV’s identifiers.
  const field = `commit_ts ${tsWord(world, write.commitTs)}`;
  // Untranslated: this is TiKV’s identifier.
  const both = `start_ts ${tsWord(world, txn.startTs)} → ${field}`;
  return { kind: 'commit', lines: [[t('Commit record')], [both, field]] };
}

/** Describes what another client found when it checked this key, or returns null if there is nothing to show. */
function checkOf(txn: TrackedTxn, key: Bytes): string | null {
  const { checkedKeys, met, path, checked, keys } = txn;
  const checker = checkedKeys?.includes(key) === true ? met.at(-1)?.client : undefined;
  // Show nothing while an async commit is undecided. A reader's check of an unexpired primary lock settles nothing.
  if (checker === undefined || (path === 'async' && checked === null)) return null;
  if (checked === 'committed') return t('{checker} found a decision', { checker });
  return keys.some((each) => each.key === key && each.lockedAt !== null)
    ? t('{checker} found the lock', { checker })
    : t('{checker} found no lock', { checker });
}

/**
 * Adapts a client's card to lock resolution: a dead writer shows how far it got, and a reader shows what it found. No
 * lines are drawn, because each key already shows who checked its lock.
 */
function withResolution(world: World, usual: ClientCard): ClientCard {
  const card = { ...usual, waits: [] };
  const txn = newestWriter(world);
  if (txn === undefined) return card;
  const all = keysOf(txn).length;
  const locked = txn.keys.filter(({ lockedAt }) => lockedAt !== null);
  if (card.node === txn.client && card.status === 'down') {
    const words = t('prewrote {count} of {all} keys', { count: locked.length, all });
    const isUnsent = txn.path !== '1pc' && txn.calls.every(({ does }) => does !== 'commit');
    const rest = isUnsent ? [clientStep(t('sent no commit'), 'failed')] : [];
    return { ...card, steps: [clientStep(words, 'done'), ...rest] };
  }
  // Hide what a client did before this transaction.
  const { open = [], ended = [] } = world.clients[card.node] ?? {};
  if (card.status === 'up' && open.length === 0 && (ended.at(-1)?.endedAt ?? 0) < txn.begunAt)
    return { ...card, ...saying(t('is idle')), phase: 'idle', steps: [], startTs: null };
  const encounter = txn.met.at(-1);
  const isChecker = encounter?.client === card.node && card.status === 'up';
  if (!isChecker || txn.checked === null || txn.checked === 'committed') return card;
  const count = locked.filter(({ key }) => txn.checkedKeys?.includes(key)).length;
  const steps = [clientStep(t('found {count} of {all} locks', { count, all }), 'done')];
  if (txn.checked === 'missing')
    steps.push(clientStep(t('so it must roll back'), 'failed', t('roll back')));
  else if (count === all)
    steps.push(clientStep(t('so it is committed'), 'committed', t('committed')));
  const doing = t('met {key}’s lock, and asked every key', { key: clipBytes(encounter.key) });
  return { ...card, ...saying(doing, t('asked every key')), steps };
}

/** Adds `start_ts` as a transaction's first step and, for an async commit, the step at which success was reported. */
function withMilestones(world: World, card: ClientCard): ClientCard {
  const txn = card.startTs === null ? null : txnOf(world, card.startTs);
  if (txn === null) return card;
  // Untranslated: this is TiKV’s identifier.
  const words = `start_ts ${tsWord(world, txn.startTs)}`;
  const steps: ClientStep[] = [{ words, shortWords: words, state: 'done' }, ...card.steps];
  if (txn.path === 'async' && txn.phase === 'committed' && card.status === 'up')
    steps.splice(-1, 0, clientStep(t('Answer: committed'), 'committed'));
  return { ...card, steps };
}

export const LOCKS: PictureTopic = {
  name: 'locks',
  heading(world) {
    const txn = newestWriter(world);
    if (txn === undefined) return { title: t('The transaction’s locks'), about: '' };
    const { client, path } = txn;
    const all = keysOf(txn);
    const keys =
      all.length > MAX_KEYS ? t('{count} keys', { count: all.length }) : listed(all.map(shown));
    const between = minCommitsOf(txn)
      .map((ts) => tsWord(world, ts))
      .find((ts) => ts.endsWith('½'));
    return {
      title:
        path === 'async'
          ? t('{client} writes {keys} in an async commit', { client, keys })
          : t('{client} writes {keys} in a transaction', { client, keys }),
      about:
        between === undefined || txn.checked === 'missing'
          ? ''
          : t('{between} means just after timestamp {ts}.', { between, ts: between.slice(0, -1) }),
    };
  },
  keys(world) {
    const txn = newestWriter(world);
    return (txn ? keysOf(txn) : []).slice(0, MAX_KEYS).map((key) => boundOf('txn', key));
  },
  overview: (world, usual) => ({
    ...usual,
    // Hide the labels on slow links, because they would cover the prewrite traveling along the link.
    faults: usual.faults.filter(
      ({ from, to, tone }) => tone === 'fault' && isAlive(world, from) && isAlive(world, to),
    ),
    clients: usual.clients.map((card) => withResolution(world, withMilestones(world, card))),
  }),
  cards(world, now, { ranges, cards }) {
    const txn = newestWriter(world);
    if (txn === undefined) return { ranges, cards };
    const keys = keysOf(txn);
    const captioned = ({ store, region }: CardModel, tile: TileModel): TileModel => {
      const { space, key, state } = tile;
      if (space !== 'txn' || state === 'not-kept' || !keys.includes(key)) return tile;
      const leader = ranges.find((range) => range.region === region)?.lastLeader ?? store;
      if (leader !== store) return tile.outcome === null ? { ...tile, news: [] } : tile;
      const print = captionOf(world, now, txn, rowAt(versionsOf(world, store), key));
      return { ...tile, print, check: checkOf(txn, key) };
    };
    // Hide the log, to make room for the results of the reader's lock checks.
    const withCaptions = (card: CardModel) => withTiles(card, (tile) => captioned(card, tile));
    return { ranges, cards: cards.map(withCaptions) };
  },
};
