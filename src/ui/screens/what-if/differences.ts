// Finds how the two runs in the “What if” view differ at one instant: in their nodes, replicas and keys.

import type { Bytes } from '../../../base/bytes.ts';
import { keyPairs } from '../../../lab/what-if/key-values.ts';
import { t } from '../../../language/translate.ts';
import { requestWords } from '../../../projections/topics/clients/request-words.ts';
import {
  hasManyRegions,
  isAlive,
  leaderOf,
} from '../../../projections/topics/cluster/selectors.ts';
import type { CardModel } from '../../../projections/pictures/cluster/cards.ts';
import { clipBytes } from '../../../projections/pictures/cluster/entry-label.ts';
import type { ReplicaKey, ListedKey } from '../../../projections/pictures/cluster/parts.ts';
import { replicaKey } from '../../../projections/pictures/cluster/replica-keys.ts';
import {
  replicasOn,
  rangeAt,
  replicaTableOf,
} from '../../../projections/pictures/cluster/ranges.ts';
import { roleOf } from '../../../projections/topics/raft/replica-status.ts';
import { roleLabel } from '../../../projections/topics/raft/replica-words.ts';
import { series } from '../../../projections/state/format.ts';
import type { Replica } from '../../../projections/state/raft.ts';
import type { World } from '../../../projections/state/world.ts';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import { boundOf } from '../../../tikv/raftstore/key-space.ts';
import { regionHolds } from '../../../tikv/raftstore/region.ts';
import { nodeStatusWord } from '../../drawing/node-status.ts';
import { idOf } from '../../views/cluster/layout/layout.ts';

type Key = Pick<ListedKey, 'space' | 'key' | 'bound'>;

export interface HistoryDiff {
  readonly world: World;
  /** The cluster's state in the other run, at the same virtual time. */
  readonly beside: World;
  /** The keys that read differently in the two histories, or that are locked in only one. */
  readonly keys: readonly Key[];
  /** The number of keys whose values differ. */
  readonly changed: number;
  /** The Regions that contain those keys, followed by the Regions whose leaders differ. */
  readonly regions: readonly RegionId[];
}

export function historyDiffOf(world: World, beside: World): HistoryDiff {
  const pairs = keyPairs(world, beside);
  const keys = pairs
    .filter(({ yours, other }) => yours.value !== other.value || yours.locked !== other.locked)
    .map(({ yours: { space, key } }) => ({ space, key, bound: boundOf(space, key) }));
  const { ranges } = replicaTableOf(world);
  const regions = [
    ...keys.flatMap(({ bound }) => ranges[rangeAt(ranges, bound)] ?? []),
    ...ranges.filter(
      ({ region }) => leaderOf(world, region)?.store !== leaderOf(beside, region)?.store,
    ),
  ].map(({ region }) => region);
  const changed = pairs.filter(({ yours, other }) => yours.value !== other.value).length;
  return { world, beside, keys, changed, regions: [...new Set(regions)] };
}

/** Returns a label for each element that differs in the other run, by element id. A key's label goes on its replica. */
export function differencesOf(
  diff: HistoryDiff,
  cards: readonly CardModel[],
): Map<string, string | null> {
  const { world, beside } = diff;
  const found = new Map<string, string | null>();
  for (const node of Object.keys(world.nodes)) {
    const here = nodeFacts(world, node);
    const words = nodeFacts(beside, node).find((fact, i) => fact !== here[i]);
    if (words !== undefined) found.set(node, words);
  }
  for (const card of cards) {
    const { store } = card;
    // If a store's status differs, skip its replicas. The status says more than a list of everything the store missed.
    if (beside.nodes[store]?.status !== world.nodes[store]?.status) continue;
    const id = hasManyRegions(world) ? idOf.card(card) : store;
    const keys = keyDifferences(diff, card);
    const words = [found.get(id) ?? roleDifference(diff, card) ?? [], ...keys.values()].flat();
    if (words.length > 0)
      found.set(id, series(words.length > 2 ? [...words.slice(0, 2), '…'] : words));
    for (const bound of keys.keys()) found.set(idOf.tile(store, bound), null);
  }
  return found;
}

/** Returns short descriptions of a node's state, most important first. */
function nodeFacts(world: World, node: NodeId): string[] {
  const { kind, status } = world.nodes[node] ?? {};
  if (status === undefined) return [t('not there')];
  const pending = world.clients[node]?.open[0]?.request;
  const count = replicasOn(world, node).length;
  const work = pending ? t('asks to {request}', { request: requestWords(pending) }) : t('idle');
  const replicas = t('{count, plural, one {# replica} other {# replicas}}', { count });
  return [nodeStatusWord(status), kind === 'store' ? replicas : work];
}

/** Matches replicas by key range, because the same Region may have different ids in the two histories. */
function replicaAt(world: World, store: NodeId, bound: Bytes): Replica | undefined {
  const { ranges, replicas } = replicaTableOf(world);
  return replicas.get(store)?.[rangeAt(ranges, bound)];
}

function roleDifference(
  { world, beside }: HistoryDiff,
  { store, startKey }: CardModel,
): string | null {
  const [here, there] = [world, beside].map((each) => replicaAt(each, store, startKey));
  if (here === undefined || there === undefined) return t('not there');
  return isAlive(world, store) && roleOf(here) !== roleOf(there) ? roleLabel(roleOf(there)) : null;
}

/** Describes each key on the card that differs, including keys that exist only in the other run and so are not drawn. */
function keyDifferences({ world, beside, keys }: HistoryDiff, card: CardModel): Map<Bytes, string> {
  const drawn = card.parts.flatMap(({ tiles }) => tiles);
  const found = new Map<Bytes, string>();
  for (const key of [...drawn, ...keys.filter(({ bound }) => regionHolds(card, bound))]) {
    const [here, there] = [world, beside].map((each) => {
      const replica = replicaAt(each, card.store, key.bound);
      return replica && replicaKey(each, replica, key, each.at);
    });
    const words = here && there && keyDifference(clipBytes(key.key), here, there);
    if (words) found.set(key.bound, words);
  }
  return found;
}

function keyDifference(key: string, here: ReplicaKey, there: ReplicaKey): string | null {
  if (here.state === 'not-kept' || there.state === 'not-kept') return null;
  if (there.lock && !here.lock) return t('{list} locked', { list: key });
  if (here.value !== there.value)
    return there.value === null ? t('no {key}', { key }) : `${key} = ${clipBytes(there.value)}`;
  return here.lock && !there.lock ? t('{key} not locked', { key }) : null;
}
