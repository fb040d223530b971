// Where the subject is stores and Regions, a replica shows one amount in place of its keys: their count, or its load.

import { max, sum } from 'd3';
import { t } from '../../../language/translate.ts';
import type { NodeId, RegionId } from '../../../tikv/ids.ts';
import type { Bounds } from '../../../tikv/raftstore/region.ts';
import { isAlive } from '../../cluster/questions.ts';
import { newestValue } from '../../state/mvcc.ts';
import { rawRowsIn, rowsIn } from '../../state/stored.ts';
import type { World } from '../../state/world.ts';
import type { Card, OpenRows } from '../cards.ts';
import type { Remark } from '../parts.ts';
import { isListComplete } from '../replica-keys.ts';
import { replicasOn } from '../rows.ts';
import { versionsOf } from '../store-keys.ts';
import type { Topic } from './topic.ts';

/** More stripes than this are too thin for words. */
const MOST_COUNTED = 24;

function keysOn(world: World, store: NodeId, range: Bounds): Remark {
  if (!isListComplete(world, range)) return { kind: 'keys', words: t('not kept'), tone: 'plain' };
  const count =
    rawRowsIn(world.stored[store]?.raw ?? [], range).length +
    rowsIn(versionsOf(world, store), range).filter((row) => newestValue(row) !== null).length;
  const words =
    count === 0 ? t('no keys') : t('{count, plural, one {# key} other {# keys}}', { count });
  return { kind: count === 0 ? 'empty' : 'keys', words, tone: 'plain' };
}

const withAmounts = (
  world: World,
  { rows, cards }: OpenRows,
  of: (card: Card) => Remark,
): OpenRows => ({
  rows: rows.map((row) => ({ ...row, more: 0 })),
  cards: cards.map((card) =>
    world.replicas[card.store]?.[card.region]?.initialized ? { ...card, amount: of(card) } : card,
  ),
});

export const STORES: Topic = {
  name: 'stores',
  overview(world, usual) {
    const rows = usual.rows.length > MOST_COUNTED ? [] : usual.rows;
    const amounts = usual.heads.map(({ node }) => [
      node,
      rows.map((row) => keysOn(world, node, row)),
    ]);
    const remarks = Object.entries(usual.remarks).filter(
      ([, { kind }]) => !['hot', 'new', 'filling'].includes(kind),
    );
    return { ...usual, amounts: Object.fromEntries(amounts), remarks: Object.fromEntries(remarks) };
  },
  rows: (world, _now, usual) =>
    withAmounts(world, usual, (card) => keysOn(world, card.store, card)),
};

/** As in PD, a write weighs on every replica, and a read only on the leader. */
function rateOn(world: World, store: NodeId, region: RegionId): number {
  const { writtenBytesRate = 0, readBytesRate = 0 } = world.pd.flow[region] ?? {};
  const replica = world.replicas[store]?.[region];
  if (!replica?.initialized || !isAlive(world, store)) return 0;
  return writtenBytesRate + (replica.role === 'leader' ? readBytesRate : 0);
}

const totalOn = (world: World, store: NodeId): number =>
  sum(replicasOn(world, store), ({ region }) => rateOn(world, store, region));

/** All meters have one scale, which the busiest store fills. */
function meterOf(world: World): (rate: number, isHot?: boolean) => Remark<'load'> {
  const most = max(Object.keys(world.replicas), (store) => totalOn(world, store)) || 1;
  return (rate, isHot) => ({
    kind: 'load',
    words: t('{rate, number} B/s', { rate }),
    tone: isHot ? 'fault' : 'replication',
    share: rate / most,
  });
}

export const LOAD: Topic = {
  name: 'load',
  overview(world, usual) {
    const meter = meterOf(world);
    const heads = usual.heads.map((it) => ({
      ...it,
      remark: it.remark ?? meter(totalOn(world, it.node)),
    }));
    return { ...usual, heads };
  },
  rows(world, _now, usual) {
    const meter = meterOf(world);
    return withAmounts(world, usual, ({ store, region }) =>
      meter(rateOn(world, store, region), world.pd.flow[region]?.hot),
    );
  },
};
