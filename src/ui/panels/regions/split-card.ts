// What the panel says of a split: the Region before it and its two parts, and how far each store is. Plain data, made from
// a world.

import type { Bytes } from '../../../base/bytes.ts';
import { asksForVotes, replicaStatus } from '../../../projections/topics/raft/replica-status.ts';
import { t } from '../../../language/translate.ts';
import { endsOf } from '../../../projections/pictures/cluster/rows.ts';
import { storeNode, type Micros, type NodeId, type RegionId } from '../../../tikv/ids.ts';
import { regionHolds, type Region } from '../../../tikv/raftstore/region.ts';
import { newestEntry } from '../../../projections/topics/raft/entry.ts';
import { endsWords } from '../../../projections/topics/cluster/region.ts';
import { heldKeys } from '../../../projections/topics/transactions/key-home.ts';
import { KEYS_KEPT } from '../../../projections/state/mvcc.ts';
import { isAlive, leaderOf } from '../../../projections/topics/cluster/questions.ts';
import type { SplitMark } from '../../../projections/state/timeline.ts';
import { commas, nodeName } from '../../../projections/state/format.ts';
import type { World } from '../../../projections/state/world.ts';

export interface SplitCard {
  readonly title: string;
  readonly line: string;
  readonly heads: readonly [before: string, left: string, right: string];
  /** A row for each name: before, left, right. */
  readonly rows: readonly (readonly [name: string, before: string, left: string, right: string])[];
  readonly stores: readonly (readonly [store: string, words: string])[];
}

/** A split that no store has still to apply is news for so long after it began, in virtual time. */
const NEWS: Micros = 1_000_000;
/** Of more Regions than this a split is told only of the chosen one. */
const FEW = 12;

/** The newest split of the selected Region, or of any. Null if there was none recently. */
export function splitCard(world: World, now: Micros, focus: RegionId | null): SplitCard | null {
  if (focus === null && Object.keys(world.regions).length > FEW) return null;
  const { splits } = world.timeline;
  const split = splits.findLast((mark) =>
    focus === null ? true : mark.region === focus || mark.made === focus,
  );
  if (split === undefined || split.at > now) return null;
  const stores = split.before.peers.map(({ storeId }) => storeNode(storeId));
  const states = stores.map((store) => stateOf(world, store, split));
  const applied = states.filter((state) => state === 'applied').length;
  const isOver = states.every((state) => state === 'applied' || state === 'gone');
  if (isOver && now - split.at > NEWS) return null;
  return {
    title: t('Split of Region {region}', { region: split.region }),
    line: t('{entry}, applied on {applied} of {stores} stores', {
      entry: entryWords(world, split),
      applied,
      stores: stores.length,
    }),
    heads: [
      t('R{region} before', { region: split.region }),
      t('R{region}, new', { region: split.made }),
      t('R{region} now', { region: split.region }),
    ],
    rows: rowsOf(world, split),
    stores: stores.map((store) => [nodeName(store), storeWords(world, store, split)]),
  };
}

type StoreState = 'down' | 'gone' | 'waits' | 'has' | 'applied';

function stateOf(world: World, store: NodeId, { region, index }: SplitMark): StoreState {
  const replica = world.replicas[store]?.[region];
  if (replica === undefined) return 'gone';
  if (replica.applied >= index) return 'applied';
  if (!isAlive(world, store)) return 'down';
  return replica.log.lastIndex >= index ? 'has' : 'waits';
}

function storeWords(world: World, store: NodeId, split: SplitMark): string {
  const entry = commas(split.index);
  return {
    gone: t('no longer has this Region'),
    down: t('is down, and will apply entry {entry} when it restarts', { entry }),
    waits: t('does not have entry {entry} yet', { entry }),
    has: t('has entry {entry}, but has not applied it yet', { entry }),
    applied: appliedWords(world, store, split.made),
  }[stateOf(world, store, split)];
}

/** What the new Region does on a store that has applied the split. */
function appliedWords(world: World, store: NodeId, made: RegionId): string {
  const part = world.replicas[store]?.[made];
  if (part === undefined) return t('applied');
  const status = replicaStatus(part, isAlive(world, store));
  if (status === 'down') return t('applied, now down');
  if (status === 'leader') return t('applied, R{made} is the leader', { made });
  if (asksForVotes(status)) return t('applied, R{made} is asking for votes', { made });
  return part.leader === null
    ? t('applied, R{made} has no leader yet', { made })
    : t('applied, R{made} follows {leader}', { made, leader: nodeName(part.leader) });
}

function rowsOf(world: World, split: SplitMark): SplitCard['rows'] {
  const [left, right] = split.parts;
  const all = [split.before, left, right] as const;
  const row = (name: string, of: (region: Region) => string) =>
    [name, of(all[0]), of(all[1]), of(all[2])] as const;
  const leader = (region: Region) => {
    const found = leaderOf(world, region.id);
    return found === null ? t('none yet') : nodeName(found.store);
  };
  const rows = [
    row(t('Keys'), (region) => endsWords(endsOf(world, region))),
    row(t('Epoch'), ({ epoch }) => commas(epoch.version)),
  ];
  const keys = keysOf(world);
  const count = (region: Region) =>
    t('{count, plural, one {# key} other {# keys}}', {
      count: keys?.filter((key) => regionHolds(region, key)).length ?? 0,
    });
  if (keys !== null) rows.push([t('Holds'), '', count(left), count(right)]);
  rows.push([t('Leader'), leader(right), leader(left), leader(right)]);
  return rows;
}

/** Every key that holds something, encoded; null where there are more than are kept here. */
function keysOf(world: World): Bytes[] | null {
  const stores = Object.values(world.transactions.versions);
  const full = stores.some((versions) => versions.length >= KEYS_KEPT);
  return full ? null : [...heldKeys(world).keys()];
}

function entryWords(world: World, { region, index }: SplitMark): string {
  const entry = newestEntry(world, region, index);
  return entry === null
    ? t('log entry {index, number}', { index })
    : t('log entry {index, number} of term {term}', { index, term: entry.term });
}
