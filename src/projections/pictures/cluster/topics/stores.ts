// Adapts the cluster picture to lessons about stores and Regions. Each replica shows its key count instead of tiles.

import { t } from '../../../../language/translate.ts';
import type { NodeId } from '../../../../tikv/ids.ts';
import type { Bounds } from '../../../../tikv/raftstore/region.ts';
import { hasManyRegions } from '../../../topics/cluster/selectors.ts';
import { nodeName, series } from '../../../state/format.ts';
import { newestValue } from '../../../state/mvcc.ts';
import type { Replica } from '../../../state/raft.ts';
import { rawRowsIn, rowsIn } from '../../../state/stored.ts';
import type { World } from '../../../state/world.ts';
import type { Remark } from '../parts.ts';
import { isListComplete } from '../replica-keys.ts';
import { versionsOf } from '../store-keys.ts';
import type { PictureTopic } from './topic.ts';

function keysOn(world: World, store: NodeId, range: Bounds): Remark {
  if (!isListComplete(world, range)) return { kind: 'keys', words: t('not kept'), tone: 'plain' };
  const count =
    rawRowsIn(world.stored[store]?.raw ?? [], range).length +
    rowsIn(versionsOf(world, store), range).filter((row) => newestValue(row) !== null).length;
  const words =
    count === 0 ? t('no keys') : t('{count, plural, one {# key} other {# keys}}', { count });
  return { kind: count === 0 ? 'empty' : 'keys', words, tone: 'plain' };
}

/** Labels a replica with its term and vote. Used when there is only one Region, where all key counts would be equal. */
function voteOf({ term, votedFor }: Replica): Remark {
  const vote = votedFor === null ? [] : [t('voted for {store}', { store: nodeName(votedFor) })];
  return { kind: 'vote', words: series([t('term {term}', { term }), ...vote]), tone: 'plain' };
}

export const STORES: PictureTopic = {
  name: 'stores',
  hasNoTiles: true,
  overview(_world, usual) {
    const remarks = Object.entries(usual.remarks).filter(
      ([, { kind }]) => !['hot', 'new'].includes(kind),
    );
    return { ...usual, remarks: Object.fromEntries(remarks) };
  },
  cards(world, _now, usual) {
    const cards = usual.cards.map((card) => {
      const replica = world.replicas[card.store]?.[card.region];
      if (!replica?.initialized) return card;
      const showsKeys = hasManyRegions(world) || card.status === 'down';
      return { ...card, amount: showsKeys ? keysOn(world, card.store, card) : voteOf(replica) };
    });
    return { ...usual, cards };
  },
};
