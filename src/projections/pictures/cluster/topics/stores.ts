// Where the subject is stores and Regions, a replica shows one amount in place of its keys: their count, or its load.

import { t } from '../../../../language/translate.ts';
import type { NodeId } from '../../../../tikv/ids.ts';
import type { Bounds } from '../../../../tikv/raftstore/region.ts';
import { hasManyRegions, isAlive } from '../../../topics/cluster/questions.ts';
import { nodeName, series } from '../../../state/format.ts';
import { newestValue } from '../../../state/mvcc.ts';
import type { Replica } from '../../../state/raft.ts';
import { rawRowsIn, rowsIn } from '../../../state/stored.ts';
import type { World } from '../../../state/world.ts';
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

/** With one Region, no keys are spread over the stores, and what matters is who may lead. */
function voteOf({ term, votedFor }: Replica): Remark {
  const vote = votedFor === null ? [] : [t('voted for {store}', { store: nodeName(votedFor) })];
  return { kind: 'vote', words: series([t('term {term}', { term }), ...vote]), tone: 'plain' };
}

function withAmounts(world: World, usual: OpenRows, of: (replica: Replica, card: Card) => Remark) {
  const cards = usual.cards.map((card) => {
    const replica = world.replicas[card.store]?.[card.region];
    return replica?.initialized ? { ...card, amount: of(replica, card) } : card;
  });
  return { ...usual, cards };
}

export const STORES: Topic = {
  name: 'stores',
  hasNoTiles: true,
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
    withAmounts(world, usual, (replica, card) =>
      hasManyRegions(world) || card.status === 'down'
        ? keysOn(world, card.store, card)
        : voteOf(replica),
    ),
};

/** As in PD, a write weighs on every replica, and a read only on the leader. */
function rateOf(world: World, { store, region, role, initialized }: Replica): number {
  const flow = initialized && isAlive(world, store) && world.pd.flow[region];
  return flow ? flow.writtenBytesRate + (role === 'leader' ? flow.readBytesRate : 0) : 0;
}

const totalOn = (world: World, store: NodeId): number =>
  replicasOn(world, store).reduce((sum, replica) => sum + rateOf(world, replica), 0);

/** All meters have one scale, which the busiest store fills. */
function meterOf(world: World): (rate: number, isHot?: boolean) => Remark<'load'> {
  const most = Math.max(1, ...Object.keys(world.replicas).map((store) => totalOn(world, store)));
  return (rate, isHot) => ({
    kind: 'load',
    words: t('{rate, number} B/s', { rate }),
    tone: isHot ? 'fault' : 'replication',
    share: rate / most,
  });
}

export const LOAD: Topic = {
  name: 'load',
  hasNoTiles: true,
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
    return withAmounts(world, usual, (replica) =>
      meter(rateOf(world, replica), world.pd.flow[replica.region]?.hot),
    );
  },
};
