// The Regions under the accounts, as cells of their replicas: the last log entries by what they do.

import { t } from '../../../language/translate.ts';
import type { Bytes } from '../../../base/bytes.ts';
import { byType, type ByType } from '../../../base/by-type.ts';
import {
  entryState,
  lastIndexOf,
  newestEntry,
  type EntryState,
} from '../../../projections/raft/entry.ts';
import { txnOf } from '../../../projections/transactions/transaction.ts';
import { regionOfKey } from '../../../projections/transactions/key-home.ts';
import { versionsOn } from '../../../projections/state/mvcc.ts';
import { isAlive, leaderOf, replicasOf, storesOf } from '../../../projections/cluster/questions.ts';
import type { Replica } from '../../../projections/state/raft.ts';
import {
  asksForVotes,
  replicaStatus,
  roleOf,
  standingOf,
} from '../../../projections/raft/replica-status.ts';
import { mapRegions } from '../../../projections/cluster/region-map.ts';
import { standingWord } from '../../../projections/raft/replica-words.ts';
import { letterOf } from '../../../projections/bank/account-words.ts';
import { nodeName } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import type { EntryContent } from '../../../tikv/raftstore/event.ts';
import { entryWord } from '../../../projections/raft/entry-abbreviation.ts';
import { storeStatus } from '../../../projections/cluster/store-status.ts';
import { outWords } from '../../../projections/status/alarm-words.ts';

export type EntryKind = 'plain' | 'lock' | 'commit' | 'undo';

export interface CellEntry {
  readonly index: number;
  readonly word: string | null;
  readonly kind: EntryKind;
  readonly state: EntryState;
}

export type BankRegions = ReturnType<typeof bankRegions>;
export type RegionModel = BankRegions['regions'][number];
export type ReplicaCell = RegionModel['cells'][number];

/** Entries in a cell; the last place waits for the next one. */
const ENTRIES = 4;

export function bankRegions(world: World, keys: readonly Bytes[]) {
  const stores = storesOf(world);
  const ids = [...new Set(keys.map((key) => regionOfKey(world, key)))];
  return {
    stores: stores.map((store) => {
      const led = ids.filter((id) => id !== null && leaderOf(world, id)?.store === store);
      return {
        store,
        name: nodeName(store),
        ...storeWords(world, store, led),
        down: !isAlive(world, store),
      };
    }),
    regions: ids.flatMap((id) => (id === null ? [] : [regionModel(world, id, stores, keys)])),
    others: mapRegions(world).length - ids.length,
  };
}

/** What a store does for the accounts, and the same for a narrow picture. A leader that is out leads nothing. */
function storeWords(world: World, store: NodeId, led: readonly (RegionId | null)[]) {
  const { kind } = storeStatus(world, store);
  const out = kind === 'cut-off' ? t('cut off') : outWords(world, store)?.[0];
  if (out !== undefined) return { does: out, shortDoes: out };
  if (led.length === 0) return { does: null, shortDoes: null };
  const does = t('{count, plural, =1 {leads R{first}} =2 {leads both} other {leads #}}', {
    count: led.length,
    first: led[0] ?? 0,
  });
  return { does, shortDoes: t('leads') };
}

function regionModel(
  world: World,
  id: RegionId,
  stores: readonly NodeId[],
  keys: readonly Bytes[],
) {
  const region = mapRegions(world).find((each) => each.id === id);
  const own = keys.filter((key) => regionOfKey(world, key) === id);
  const replicas = replicasOf(world, id);
  const last = Math.max(0, ...replicas.map((replica) => lastIndexOf(world, replica)));
  const first = Math.max(...replicas.map(({ log }) => log.firstIndex), last - ENTRIES + 2, 1);
  return {
    id,
    keys: own,
    range: rangeWords(region?.from ?? null, region?.to ?? null),
    cells: stores.flatMap((store) => {
      const replica = replicas.find((each) => each.store === store);
      return replica === undefined ? [] : [cellOf(world, replica, { first, own })];
    }),
  };
}

function rangeWords(from: string | null, to: string | null): string {
  if (from === null) return to === null ? t('all keys') : t('keys before {to}', { to });
  return to === null
    ? t('keys from {from} on', { from })
    : t('keys from {from} to {to}', { from, to });
}

function cellOf(
  world: World,
  replica: Replica,
  { first, own }: { readonly first: number; readonly own: readonly Bytes[] },
) {
  const { store, region, term } = replica;
  const status = replicaStatus(replica, isAlive(world, store));
  const leads = leaderOf(world, region)?.store === store;
  const entries = Array.from({ length: ENTRIES }, (_, i) => entryOf(world, replica, first + i));
  const lock = own
    .map((key) => versionsOn(world.transactions, store, key)?.lock ?? null)
    .find((each) => each !== null);
  const holder = lock ? txnOf(world, lock.startTs) : null;
  const standing = standingOf(world, replica);
  const word = standing === 'leader' && !leads ? t('old leader') : standingWord(standing);
  const done = entries.findLast(({ state }) => state === 'applied');
  const ariaLabel =
    standing === 'paused'
      ? t('{store}, paused {role} of Region {region}, term {term}', {
          store: nodeName(store),
          role: standingWord(roleOf(replica)),
          region,
          term,
        })
      : t('{store}, {role} of Region {region}, term {term}', {
          store: nodeName(store),
          role: word,
          region,
          term,
        });
  return {
    store,
    region,
    word,
    term,
    leads,
    down: status === 'down',
    asks: asksForVotes(status),
    entries,
    lock: lock ? (holder === null ? '' : letterOf(holder)) : null,
    ariaLabel: done?.word
      ? t('{replica}, last applied: {entry}', { replica: ariaLabel, entry: done.word })
      : ariaLabel,
  };
}

function entryOf(world: World, replica: Replica, index: number): CellEntry {
  const state = entryState(world, replica, index);
  const entry = state === 'missing' ? null : newestEntry(world, replica.region, index);
  return {
    index,
    word: entry === null ? null : wordOfEntry(entry.content),
    kind: entry === null ? 'plain' : entryKind(entry.content),
    state,
  };
}

const plain = (): EntryKind => 'plain';

const KINDS: ByType<EntryContent, EntryKind> = {
  empty: plain,
  put: plain,
  delete: plain,
  cas: plain,
  batch: plain,
  'delete-range': plain,
  admin: plain,
  txn: ({ does }) => {
    if (does === 'prewrite' || does === 'lock') return 'lock';
    if (does === 'commit') return 'commit';
    return does === 'rollback' || does === 'unlock' ? 'undo' : 'plain';
  },
};

export const entryKind = (content: EntryContent): EntryKind => byType(KINDS, content);

/** TiKV’s record of a commit is a row of WRITE; here the word of the protocol says more. */
export const wordOfEntry = (content: EntryContent): string =>
  content.type === 'txn' && content.does === 'commit' ? t('commit') : entryWord(content);
